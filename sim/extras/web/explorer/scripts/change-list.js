/** The list of the reader's changes, each with a button that undoes it. */

import { changeEvents, describeScope, listChanges } from "./changes.js";
import { byId, button, element, setAttributes } from "./dom.js";
import { message } from "./messages.js";
import { translate } from "./translation.js";

/** @import { Change } from "./types.js" */

/** The ids and texts of the changes on display. */
let shown = /** @type {string[]} */ ([]);

/**
 * Undo a change, and move the focus to the button that takes its place or else to the list's heading.
 * @param {string} id
 */
function undoChange(id) {
  const changes = listChanges();
  const index = changes.findIndex((change) => change.id === id);
  changes[index]?.undo();

  const buttons = byId("change-list").querySelectorAll("button");
  const target = buttons[Math.min(index, buttons.length - 1)] ?? byId("changes");
  target.focus({ preventScroll: true });
}

/** @param {Change} change */
function changeItem(change) {
  const undoButton = button("Undo", () => undoChange(change.id));
  setAttributes(undoButton, { "aria-label": message("Undo: {change}", { change: change.message }) });
  const text = element("span", {}, change.message, new Text(" "), element("small", {}, describeScope(change)));
  return element("li", {}, text, undoButton);
}

/** Show the current changes, and scroll the list to the first new one. An unchanged list keeps its focus. */
export function renderChangeList() {
  const changes = listChanges();
  const previous = shown;
  shown = changes.map((change) => `${change.id} ${change.kind} ${translate(change.message)}`);
  if (String(shown) === String(previous)) return;

  const list = byId("change-list");
  const items = changes.map(changeItem);
  const { scrollTop } = list;
  list.replaceChildren(...items);
  const newItem = items.find((_, index) => !previous.includes(shown[index]));
  list.scrollTop = newItem ? newItem.offsetTop - items[0].offsetTop : scrollTop;
}

/**
 * Set up the list.
 * @param {(event: Event) => void} onUndo Brings the page up to date after a change has been undone.
 */
export function initChangeList(onUndo) {
  byId("changes").tabIndex = -1;
  changeEvents.addEventListener("undo", onUndo);
  renderChangeList();
}
