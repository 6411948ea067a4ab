/** Entry point of the teacher's page, which advances the game and can play for any seat. */

import { pollGame, post, sleep } from "./connection.js";
import { byId, element, patchChildren } from "./dom.js";
import { capitalize, formatYears, joinNames } from "./format.js";
import { countdown, startCountdown } from "./widgets.js";

/** @import { Phase, TeacherSeat, TeacherView } from "./types.js" */
/** @typedef {{do: string, seat?: string, card?: string | null, address?: string}} Action */

/** @type {Partial<Record<Phase, string>>} */
const NEXT_LABELS = { lobby: "Begin", decide: "Close the round", result: "Next round" };

/** @type {Partial<Record<Phase, string>>} */
const BACK_LABELS = { decide: "One step back", result: "Undo the round", debrief: "One step back" };

const teacherKey = location.hash.slice(1);
let notice = "";
let isBusy = false;

/** @type {TeacherView | null} */
let currentView = null;

/**
 * Send an action together with the step that this page shows. The server ignores it if the game has moved on.
 * @param {Action} action
 */
async function sendAction(action) {
  if (!currentView) return;
  const { phase, round } = currentView;
  const roundsPlayed = phase === "result" || phase === "debrief" ? round + 1 : round;
  const response = await post("/teacher", { key: teacherKey, seen: [phase, roundsPlayed], ...action });
  notice = response ? (response.refused ?? "") : "That did not work. Try again; the terminal may say why.";
  render();
}

/**
 * Send a button's action and ignore further presses for a second, so that a double click counts once.
 * @param {Action} action
 */
async function handlePress(action) {
  if (isBusy) return;
  isBusy = true;
  render();
  await Promise.all([sendAction(action), sleep(1)]);
  isBusy = false;
  render();
}

/**
 * Create a button that sends an action. It uses aria-disabled because a disabled button would lose the focus.
 * @param {string} label
 * @param {Action} action
 * @param {Record<string, string>} attributes
 */
function actionButton(label, action, attributes = {}) {
  const onclick = () => handlePress(action);
  return element("button", { id: action.do, ...attributes, "aria-disabled": isBusy && "true", onclick }, label);
}

/**
 * Describe what the teacher should do next.
 * @param {TeacherView} view
 */
function describeNextStep({ phase, seats, left, round, rounds }) {
  if (phase === "lobby") {
    if (!seats.some(({ taken }) => taken)) return "Show the projector’s page, and let groups take their seats.";
    if (seats.every(({ taken }) => taken)) return "Everybody is here. Begin.";
    return "Wait for the others, or begin without them.";
  }
  if (phase === "decide") {
    if (!seats.some(({ taken }) => taken) && !seats.every(({ chosen }) => chosen)) {
      const hasCards = seats.some(({ chosen }) => chosen);
      return hasCards ? "Enter any other cards below. Then close the round." : "Nobody has decided. Enter cards below.";
    }
    const undecided = joinNames(seats.filter(({ chosen, taken }) => taken && !chosen).map(({ name }) => name));
    if (!undecided) return "All groups have decided. Close the round.";
    if (left) return `Let them negotiate. Still to decide: ${undecided}.`;
    return `Time is up. Ask for the card of ${undecided}, or close the round.`;
  }
  if (phase === "result") {
    const next = round + 1 < rounds ? "go on" : "open the debrief";
    return `Read the headlines aloud, and ask who expected this. Then ${next}.`;
  }
  return "Open the debrief. It ends with questions to talk about.";
}

/**
 * Name the seats that the model will play, or return an empty string if there are none.
 * @param {TeacherView} view
 */
function describeModelSeats({ phase, seats }) {
  if (phase !== "lobby" && phase !== "decide") return "";
  const names = seats.filter(({ taken, chosen }) => !taken && !chosen).map(({ name }) => name);
  return names.length ? `The model plays for ${joinNames(names)}.` : "";
}

/** @param {TeacherView} view */
function formatTitle({ phase, round, rounds, years }) {
  if (phase === "lobby") return "Before the game";
  if (phase === "debrief") return "After the game";
  return `Round ${round + 1} of ${rounds}: ${formatYears(years)}`;
}

/**
 * Create the menu with which the teacher plays a card for a seat.
 * @param {TeacherSeat} seat
 */
function cardMenu({ seat, name, taken, chosen, cards }) {
  /** @param {{target: HTMLSelectElement}} event */
  const onchange = ({ target }) => sendAction({ do: "card", seat, card: target.value || null });
  return element(
    "select",
    { id: `card-${seat}`, "aria-label": `Card of ${name}`, onchange },
    element("option", { value: "" }, taken ? "none yet" : "the model plays"),
    cards.map(({ card, title }) => element("option", { value: card, selected: card === chosen }, title)),
  );
}

/**
 * Create a seat's row in the table of seats.
 * @param {TeacherSeat} seat
 * @param {Phase} phase
 */
function seatRow(seat, phase) {
  const connection = seat.asleep ? "asleep" : "there";
  const freeButton = actionButton(
    "Free the seat",
    { do: "free", seat: seat.seat },
    { id: `free-${seat.seat}`, "aria-label": `Free the seat of ${seat.name}` },
  );
  return element(
    "tr",
    {},
    element("th", { scope: "row" }, capitalize(seat.name)),
    element("td", {}, element("code", {}, seat.key)),
    element("td", {}, seat.taken ? connection : "–"),
    element("td", {}, phase === "decide" && cardMenu(seat)),
    element("td", {}, seat.taken && freeButton),
  );
}

/** @param {TeacherView} view */
function seatTable({ seats, phase }) {
  const headings = ["Seat", "Key", "Phone", "Card"].map((text) => element("th", { scope: "col" }, text));
  const rows = seats.map((seat) => seatRow(seat, phase));
  const head = element("thead", {}, element("tr", {}, headings, element("td")));
  return element("div", { class: "scroll" }, element("table", {}, head, element("tbody", {}, rows)));
}

/**
 * Create the buttons that move the game forward and back.
 * @param {TeacherView} view
 * @param {number | null} [secondsLeft]
 */
function controlBar({ phase, round, rounds }, secondsLeft) {
  const isLastResult = phase === "result" && round + 1 === rounds;
  const nextLabel = isLastResult ? "To the debrief" : NEXT_LABELS[phase];
  const backLabel = BACK_LABELS[phase];
  return element(
    "div",
    { class: "bar" },
    phase === "decide" && countdown(secondsLeft),
    nextLabel && actionButton(nextLabel, { do: "next" }, { class: "play" }),
    phase === "debrief" && element("a", { class: "play", href: "/debrief", target: "_blank" }, "Open the debrief"),
    phase === "result" && !isLastResult && actionButton("End here, with the debrief", { do: "end" }),
    phase === "decide" && actionButton("One more minute", { do: "minute" }),
    backLabel && actionButton(backLabel, { do: "back" }),
  );
}

/**
 * Create the links to the projector's page and to the debrief.
 * @param {TeacherView} view
 */
function linkBar({ phase, projector, years: [, lastYear] }) {
  const download = `our-world-${lastYear}.html`;
  return element(
    "div",
    { class: "bar" },
    element("a", { href: projector, target: "_blank" }, "Projector"),
    phase === "debrief" && element("a", { href: "/debrief", download }, "Save the debrief"),
  );
}

/**
 * Show the address for phones, as a menu if this computer is on several networks.
 * @param {TeacherView} view
 */
function addressBar({ address, addresses }) {
  const choices = Object.entries(addresses);
  if (choices.length < 2) return element("p", {}, `Address for phones: ${address}`);
  /** @param {{target: HTMLSelectElement}} event */
  const onchange = ({ target }) => sendAction({ do: "address", address: target.value });
  const options = choices.map(([url, label]) => element("option", { value: url, selected: url === address }, label));
  return element(
    "p",
    { class: "bar" },
    element("label", { for: "address" }, "Address for phones"),
    element("select", { id: "address", onchange }, options),
  );
}

/**
 * List what may keep phones from reaching this computer.
 * @param {TeacherView} view
 */
function listConnectionHints({ address, addresses }) {
  if (/^http:\/\/(127\.|localhost|\[::1\])/.test(address)) {
    return ["Only this computer can open this address. Join a network, and start the game again without --host."];
  }
  const otherAddress = Object.keys(addresses).length > 1 ? " Choose that network’s address above." : "";
  return [
    `Phones must be on the same Wi-Fi as this computer, not on mobile data.${otherAddress}`,
    "This computer’s firewall may block them. Allow incoming connections for Python, which may need an administrator.",
    "School and guest Wi-Fi often isolates devices from each other. Connect everybody to a hotspot instead.",
  ];
}

/**
 * Create the live region that gives hints once phones are overdue.
 * @param {TeacherView} view
 */
function connectionHint(view) {
  const items = listConnectionHints(view).map((hint) => element("li", {}, hint));
  const content = [element("b", {}, "No phone has joined yet."), element("ul", {}, items)];
  return element("div", { id: "hint", role: "status" }, view.unreached && content);
}

/**
 * Update the page from the latest view.
 * @param {number | null} [secondsLeft] Given only when the view has just arrived.
 */
function render(secondsLeft) {
  const view = currentView;
  if (!view) return;
  const waitingNote =
    view.phase === "debrief"
      ? "The debrief takes a few seconds."
      : "The ministries are still at work; phones show their advice in a few seconds.";
  patchChildren(
    byId("room"),
    element("h1", {}, formatTitle(view)),
    element("p", { class: "headline", role: "status" }, describeNextStep(view)),
    element("p", { class: "more" }, describeModelSeats(view)),
    controlBar(view, secondsLeft),
    element("p", { id: "note", role: "alert" }, notice),
    view.notices.map((text) => element("p", { class: "more" }, text)),
    linkBar(view),
    addressBar(view),
    connectionHint(view),
    !view.ready && element("p", { class: "small" }, waitingNote),
    seatTable(view),
    element(
      "p",
      { class: "small" },
      "During the game, a locked phone shows as asleep and keeps its seat. " +
        "A group whose phone fails joins from another one with the key of its seat.",
    ),
  );
}

/**
 * Show a view that has arrived from the server.
 * @param {TeacherView} view
 * @param {boolean} isNewConnection
 */
function handleView(view, isNewConnection) {
  if (view.refused) {
    patchChildren(byId("room"), element("p", { class: "more" }, view.refused));
    return;
  }
  // A notice is about an action in one step of the game, over one connection.
  if (isNewConnection || view.phase !== currentView?.phase || view.round !== currentView.round) notice = "";
  currentView = view;
  render(view.left);
}

startCountdown();
pollGame({ page: "teacher", getKey: () => teacherKey, onView: handleView });
