/** The single-player game of `pactsim play`: the reader decides for one country and the model for all others. */

import { focusedCountry } from "./country-panel.js";
import { data, findCountry, lastYear } from "./data.js";
import { button, byId, element, setText } from "./dom.js";
import { renderEditor } from "./editor.js";
import { describeError } from "./engine.js";
import { currentScenario, requestResults, restoreOriginal, scheduleRefinement, showResponse } from "./live-results.js";
import { message } from "./messages.js";
import { showStatus } from "./model.js";
import { renderResults, renderYear } from "./render.js";
import { resultScreen } from "./seat-results.js";
import { findYear, runChoices } from "./seat-runs.js";
import {
  choiceButton,
  decisionScreen,
  describeRole,
  endingScreen,
  progressList,
  resultButton,
  seatHeadline,
} from "./seat-screens.js";
import { ALL_PATHS, DECISIONS, findObstacle } from "./seat-script.js";
import { resetBeliefs, state } from "./state.js";
import { pushUrl, readFragment } from "./url.js";

/** @import { ModelResponse, Phrase, Seat } from "./types.js" */

const panel = byId("seat");

/** Set the seat and its choices from the URL. */
export function readSeatFromUrl() {
  const params = readFragment();
  const country = (params.get("seat") ?? "").toUpperCase();
  const choices = params.get("did") ?? "";
  state.seat = undefined;
  if (findCountry(country) >= 0) {
    const areValid = choices !== "" && ALL_PATHS.some((path) => path.startsWith(choices));
    state.seat = { country, choices: areValid ? choices : "", showsResult: areValid && params.has("result") };
  } else if (country) {
    setText(byId("problems"), message("There is no country '{country}' to play.", { country }));
  }
}

/**
 * Dim the previous screen while the model runs, or show a placeholder if there is none.
 * @param {Seat} seat
 */
function showWaitingScreen(seat) {
  if (panel.children.length) {
    panel.classList.add("old");
    return;
  }
  const status = element("p", { class: "more status", role: "status" }, "The model is getting ready.");
  panel.append(seatHeadline(describeRole(seat)), status);
}

/**
 * Create the buttons that go back one decision and that leave the game.
 * @param {Seat} seat
 */
function exitButtons({ choices }) {
  return [choices ? choiceButton(choices.slice(0, -1), "Take it back") : "", choiceButton("leave", "Leave the seat")];
}

/**
 * Say why the game cannot go on.
 * @param {Seat} seat
 * @param {Phrase} reason
 * @param {...Node} buttons
 */
function showProblem(seat, reason, ...buttons) {
  panel.replaceChildren(
    seatHeadline(describeRole(seat)),
    element("p", { class: "more", role: "alert" }, reason),
    element("div", { class: "row" }, ...buttons, ...exitButtons(seat)),
  );
  panel.classList.remove("old");
}

/** Start the model again after a failure. */
function retry() {
  panel.replaceChildren();
  renderSeat();
}

/**
 * Show the result of the latest decision, the next decision or the ending, with the map in the matching year.
 * @param {Seat} seat
 * @param {ModelResponse} response
 */
function showScreen(seat, response) {
  const { choices, showsResult } = seat;
  const nextDecision = DECISIONS.at(choices.length);
  let content;
  if (showsResult) {
    const next = element("div", { class: "choices" }, choiceButton(choices, element("b", {}, "Continue")));
    content = [...resultScreen(seat, response), next];
    state.year = findYear(DECISIONS[choices.length - 1].resultYear);
  } else if (nextDecision) {
    content = decisionScreen(seat, response);
    state.year = findYear(nextDecision.year - 1);
  } else {
    content = endingScreen(seat, response);
    state.year = lastYear();
  }
  const reviewButton = choices && !showsResult ? resultButton(choices, "Last result") : "";
  const buttons = element("div", { class: "row" }, reviewButton, ...exitButtons(seat));
  panel.replaceChildren(progressList(seat), ...content, buttons);
  panel.classList.remove("old");

  state.country = findCountry(seat.country);
  renderYear();
}

/** Run the model for the choices so far and show the game, or hide the game if the reader has no seat. */
export async function renderSeat() {
  const { seat } = state;
  panel.hidden = !seat;
  document.documentElement.classList.toggle("seated", Boolean(seat));
  // While decisions remain, the style sheet hides everything that would reveal the future.
  const isPlaying = seat && (seat.showsResult || seat.choices.length < DECISIONS.length);
  document.documentElement.classList.toggle("playing", Boolean(isPlaying));
  if (!seat) {
    panel.replaceChildren();
    return;
  }

  const obstacle = findObstacle(currentScenario(), seat.country);
  if (obstacle) {
    showProblem(seat, obstacle);
    return;
  }

  showWaitingScreen(seat);
  let response;
  try {
    response = await runChoices(seat.country, seat.choices);
  } catch (error) {
    if (state.seat === seat) showProblem(seat, describeError(error), button("Try again", retry));
    return;
  }
  // The reader may have moved on while the model ran.
  if (state.seat !== seat) return;

  if (response.problems) {
    showProblem(seat, message("The model could not answer: {reason}", { reason: response.problems.join(" ") }));
    return;
  }
  showResponse(response);
  showStatus("");
  showScreen(seat, response);
}

/** Return to the results of the reader's scenario, or to the stored ones. */
function leaveSeat() {
  const { setup } = state;
  restoreOriginal();
  state.setup = setup;
  resetBeliefs();
  renderResults();
  renderEditor();
  if (setup.scenario) requestResults();
  else scheduleRefinement();
}

/**
 * Move to another point of the game, and add it to the browser's history.
 * @param {Seat | undefined} seat Undefined to leave the game.
 */
function navigate(seat) {
  state.seat = seat;
  if (!seat) leaveSeat();
  pushUrl();
  renderSeat();
  // The button that had the focus is about to be removed.
  panel.focus({ preventScroll: true });
  scrollTo({ top: 0 });
}

/** Set up the game's event listeners, and start it if the URL names a seat. */
export function initSeat() {
  byId("sit").addEventListener("click", () =>
    navigate({ country: data.countries[focusedCountry()].code, choices: "" }),
  );
  panel.addEventListener("click", ({ target }) => {
    const { did: choices, result } = /** @type {Element} */ (target).closest("button")?.dataset ?? {};
    if (choices === undefined || !state.seat) return;
    navigate(choices === "leave" ? undefined : { country: state.seat.country, choices, showsResult: Boolean(result) });
  });
  readSeatFromUrl();
  renderSeat();
}
