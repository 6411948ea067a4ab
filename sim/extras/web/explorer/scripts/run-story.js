/** The dated events of the run that the reader follows, as `pactsim story` tells them. */

import { BASELINE, data } from "./data.js";
import { byId, element } from "./dom.js";
import { message } from "./messages.js";
import { isModelAvailable } from "./model.js";
import { findView, state } from "./state.js";

/** @import { Phrase, StoryLine } from "./types.js" */

/** Return whether the page's model gives the runs on display. A study from another model has no stored reasons. */
export function canRepeatRuns() {
  return Boolean(data.live) || (data.modelVersions.stored === data.modelVersions.live && Boolean(findView()?.why));
}

/** Return the story of the followed run if it is stored in the page or has been computed. */
function findStory() {
  const known = [data.stories[state.scenario], state.worldReasons];
  return known.find((one) => one?.world === state.world)?.story;
}

/**
 * Create a button that loads the model to repeat the followed run, if that is needed. See `map-events.js`.
 * @param {Phrase} label
 */
export function loadingControls(label) {
  if (state.world < 0 || isModelAvailable() || !canRepeatRuns()) return [];
  return [
    element("button", { type: "button", class: "load-run" }, label),
    element("p", { class: "note" }, "To answer, the page loads 14 MB, once."),
  ];
}

/**
 * Create a dated list. Events after the map's year are muted.
 * @param {StoryLine[]} lines
 */
function eventList(lines) {
  const items = lines.map(([year, text, reason, differs], index) => {
    const date = element("time", year === lines[index - 1]?.[0] ? { class: "repeated" } : {}, new Text(year));
    const sentence = element("p", {}, element(differs ? "b" : "span", {}, text), element("small", {}, reason));
    return element("li", Number(year) > Number(data.years[state.year]) ? { class: "later" } : {}, date, sentence);
  });
  return element("ol", {}, ...items);
}

/** Show the story of the followed run. */
export function renderStory() {
  const section = byId("run-story");
  const story = findStory();
  // In a game, the story would reveal the coming events.
  if (state.world < 0 || state.seat) return section.replaceChildren();
  if (!story) return section.replaceChildren(...loadingControls("Tell its story"));

  const baseline = { scenario: data.scenarios[BASELINE].label };
  const values = { number: state.world + 1, scenario: data.scenarios[state.scenario].label };
  section.replaceChildren(
    element("h3", {}, message("The story of run {number}: {scenario}", values)),
    element("p", { class: "note" }, message("Bold: not in the same run of “{scenario}”.", baseline)),
    eventList(story.lines),
    ...(story.onlyInBaseline.length
      ? [element("h3", {}, message("Only under “{scenario}”", baseline)), eventList(story.onlyInBaseline)]
      : []),
    element("p", { class: "note" }, story.note),
  );
}
