/** The dated events of the run that the reader follows, as `pactsim story` tells them. */

import { data } from "./data.js";
import { button, byId, element, setText } from "./dom.js";
import { describeError } from "./engine.js";
import { requestWorldReasons } from "./live-results.js";
import { message } from "./messages.js";
import { isModelAvailable, showStatus } from "./model.js";
import { findView, state } from "./state.js";

/** Return whether the page's model gives the runs on display. A study from another model has no stored reasons. */
export function canRepeatRuns() {
  return Boolean(data.live) || (data.modelVersions.stored === data.modelVersions.live && Boolean(findView()?.why));
}

/** Return the story of the followed run if it is stored in the page or has been computed. */
function findStory() {
  const known = [data.stories[state.scenario], state.worldReasons];
  return known.find((one) => one?.world === state.world)?.story;
}

/** Create the button that loads the model for a story, and the line that reports on the download. */
function loadingControls() {
  const status = element("p", { class: "status", role: "status" });
  const load = () =>
    requestWorldReasons(true).then(
      () => showStatus(""),
      (error) => setText(status, describeError(error)),
    );
  return [
    button("Tell its story", load),
    element("p", { class: "note" }, "To answer, the page loads 14 MB, once."),
    status,
  ];
}

/** Show the story of the followed run. Events after the map's year are muted. */
export function renderStory() {
  const section = byId("run-story");
  const story = findStory();
  // In a game, the story would reveal the coming events.
  if (state.world < 0 || state.seat || (!story && (isModelAvailable() || !canRepeatRuns()))) {
    return section.replaceChildren();
  }
  if (!story) return section.replaceChildren(...loadingControls());

  const items = story.lines.map(([year, text, reason], index) => {
    const date = element("b", year === story.lines[index - 1]?.[0] ? { class: "repeated" } : {}, new Text(year));
    const sentence = element("span", {}, text, ...(reason ? [new Text(" "), element("small", {}, reason)] : []));
    return element(
      "li",
      Number(year) > Number(data.years[state.year]) ? { class: "later" } : {},
      date,
      new Text(" "),
      sentence,
    );
  });
  const values = { number: state.world + 1, scenario: data.scenarios[state.scenario].label };
  section.replaceChildren(
    element("h3", {}, message("The story of run {number}: {scenario}", values)),
    element("ol", {}, ...items),
    element("p", { class: "note" }, story.note),
  );
}
