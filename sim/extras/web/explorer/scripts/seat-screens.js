/** The screens of the single-player game: one for each decision, and one for the ending. See also seat-results.js. */

import { countryNames, data, describeShare, lastYear } from "./data.js";
import { element, headingRow } from "./dom.js";
import { currentScenario } from "./live-results.js";
import { joinSentences, joinWithCommas, message } from "./messages.js";
import { countRunsWithHub, runChoices, summarizeOutcome } from "./seat-runs.js";
import { ALL_PATHS, DECISIONS, describeCard, FIRST_SCORED_YEAR, getCapital, LIST_LABELS } from "./seat-script.js";
import { state } from "./state.js";
import { translate } from "./translation.js";

/** @import { SeatOutcome } from "./seat-runs.js" */
/** @import { ModelResponse, Phrase, Seat, Vote } from "./types.js" */

/** The utility terms of a vote. */
const VOTE_TERMS = /** @type {const} */ ([
  "security",
  "yielding",
  "trade",
  "market",
  "demands",
  "home",
  "threat",
  "unexplained",
]);

/** Advisers do not mention terms below this many per cent of GDP a year. */
const MIN_TERM_SIZE = 0.05;

/**
 * Create a button that leads to another point of the game. `seat.js` handles the click.
 * @param {string} choices The choices at that point, or "leave".
 * @param {...(Node | Phrase)} content
 */
export function choiceButton(choices, ...content) {
  return element("button", { type: "button", "data-did": choices }, ...content);
}

/**
 * Create a button that leads to the result of the last of some choices.
 * @param {string} choices
 * @param {...(Node | Phrase)} content
 */
export function resultButton(choices, ...content) {
  return element("button", { type: "button", "data-did": choices, "data-result": true }, ...content);
}

/**
 * Create a headline in which text between asterisks is emphasised.
 * @param {Phrase} phrase
 */
export function seatHeadline(phrase) {
  const parts = translate(phrase).split("*");
  const nodes = parts.map((part, index) => (index % 2 ? element("b", {}, new Text(part)) : new Text(part)));
  return element("h1", { class: "headline long" }, ...nodes);
}

/** @param {Seat} seat */
export function describeRole({ country }) {
  return message("You are {capital}.", { capital: getCapital(country) });
}

/**
 * Say what a run is.
 * @param {ModelResponse} response
 */
export function explainRuns({ worlds }) {
  return message("The model plays your game {number} times with different random draws; each time is one run.", {
    number: worlds,
  });
}

/** Say what the chance of holding out is. */
export function explainHoldingOut() {
  return joinSentences(
    "The chance of holding out is the probability that you, with any help, would withstand a serious challenge by China.",
    "It is a model index, not a forecast.",
  );
}

/**
 * Create the list of the game's stages, marking those that are done.
 * @param {Seat} seat
 */
export function progressList({ country, choices, showsResult }) {
  const stage = choices.length - (showsResult ? 1 : 0);
  const ending = {
    year: data.years[lastYear()],
    title: message("Your {country}", { country: countryNames()[country] }),
  };
  const items = [...DECISIONS, ending].map(({ year, title }, index) => {
    const item = element("li", {}, String(year), element("br"), title);
    item.classList.toggle("done", index < stage);
    item.classList.toggle("now", index === stage);
    return item;
  });
  return element("ol", { class: "moments" }, ...items);
}

/**
 * Run other choices in the background, and report their outcome unless the player has moved on.
 * @param {Seat} seat
 * @param {string} choices
 * @param {(outcome: SeatOutcome) => void} onOutcome
 */
async function previewChoices(seat, choices, onOutcome) {
  // A preview that fails keeps its placeholder.
  const response = await runChoices(seat.country, choices).catch(() => null);
  if (response && !response.problems && state.seat === seat) onOutcome(summarizeOutcome(response, seat.country));
}

/**
 * Create the section that lists what speaks for and against signing the pact.
 * @param {Vote} vote
 * @param {ModelResponse} response
 */
function adviceSection(vote, response) {
  const { names, terms: termPhrases } = data.reasons;
  const terms = VOTE_TERMS.map((name) => ({ value: vote[name], phrases: termPhrases[names.indexOf(name)] }));
  const notable = terms.filter(({ value }) => Math.abs(value) >= MIN_TERM_SIZE).sort((a, b) => b.value - a.value);
  const items = notable.map(({ value, phrases: [inFavour, against] }) => {
    const amount = element("small", {}, `${Math.abs(value).toFixed(2)}%`);
    return element("li", { class: value > 0 ? "for" : "against" }, value > 0 ? inFavour : against, amount);
  });
  const note = message("Left to itself, {capital} would be willing to sign at once in {runs}.", {
    capital: getCapital(vote.country),
    runs: describeShare(vote.signs, 1),
  });
  return [
    element("h2", {}, "What your advisers say signing is worth, in % of GDP a year"),
    element("ul", { class: "why" }, ...items),
    element("p", { class: "note" }, joinSentences(note, explainRuns(response))),
  ];
}

/**
 * Create the screen of the next decision.
 * @param {Seat} seat
 * @param {ModelResponse} response The run for the choices so far, which the page must be showing.
 */
export function decisionScreen(seat, response) {
  const decisionIndex = seat.choices.length;
  const isFirst = decisionIndex === 0;
  const sidesWithHub = countRunsWithHub(seat.country, DECISIONS[decisionIndex].year - 1) >= data.worlds / 2;
  const { headline, text, options } = describeCard(currentScenario(), seat.country, decisionIndex, sidesWithHub);

  const buttons = Object.entries(options).map(([letter, { label, detail }]) =>
    resultButton(seat.choices + letter, element("b", {}, label), element("small", {}, detail)),
  );
  const vote = response.votes.find(({ country }) => country === seat.country);
  return [
    seatHeadline(isFirst ? joinSentences(describeRole(seat), headline) : headline),
    element("p", { class: "more" }, text),
    element("div", { class: "choices" }, ...buttons),
    ...(isFirst && vote ? adviceSection(vote, response) : []),
  ];
}

/**
 * Create a row of the table of alternatives.
 * @param {Seat} seat
 * @param {string} choices Empty for the run in which the model decides.
 * @param {SeatOutcome | undefined} outcome Undefined while it is being computed.
 */
function alternativeRow(seat, choices, outcome) {
  const isPlayed = choices === seat.choices;
  const label = choices ? joinWithCommas([...choices].map((letter) => LIST_LABELS[letter])) : "As the model decides";
  const title = choices && !isPlayed ? choiceButton(choices, label) : label;
  const values = outcome
    ? [String(Math.round(outcome.security)), outcome.cost.toFixed(1), outcome.crises.toFixed(1)]
    : ["…", "", ""];
  return element("tr", { class: isPlayed ? "you" : "" }, ...[title, ...values].map((cell) => element("td", {}, cell)));
}

/**
 * Create the table of all sequences of choices. Its rows fill in as their runs finish.
 * @param {Seat} seat
 * @param {SeatOutcome} playedOutcome
 */
function alternativesTable(seat, playedOutcome) {
  const crisesHeading = message("crises by {year}", { year: data.years[lastYear()] });
  const headings = ["What you do", "holds out, %", "cost, % of GDP", crisesHeading];
  const rows = [...ALL_PATHS, ""].map((choices) => {
    if (choices === seat.choices) return alternativeRow(seat, choices, playedOutcome);
    const placeholder = alternativeRow(seat, choices, undefined);
    previewChoices(seat, choices, (outcome) => placeholder.replaceWith(alternativeRow(seat, choices, outcome)));
    return placeholder;
  });
  return element("table", { class: "roads" }, headingRow(headings), ...rows);
}

/**
 * Create the final screen: the outcome of the player's choices, beside all alternatives.
 * @param {Seat} seat
 * @param {ModelResponse} response
 */
export function endingScreen(seat, response) {
  const outcome = summarizeOutcome(response, seat.country);
  const headline = message("Your {country} has a *{number}%* chance of holding out.", {
    country: countryNames()[seat.country],
    number: Math.round(outcome.security),
  });
  const last = data.years[lastYear()];
  const details = [
    message("This is the mean from {first} to {last}.", { first: FIRST_SCORED_YEAR, last }),
    message("Defence and lost trade took {cost}% of GDP a year.", { cost: outcome.cost.toFixed(1) }),
    message("On average, the region had {crises} crises by {year}.", { crises: outcome.crises.toFixed(1), year: last }),
  ];
  if (outcome.nuclearShare > 0.1) {
    details.push(message("In {runs} you have nuclear weapons.", { runs: describeShare(outcome.nuclearShare, 1) }));
  }
  const note = joinSentences(
    "Each row shows the same three results for other decisions, with the same random draws.",
    explainRuns(response),
  );
  return [
    seatHeadline(headline),
    element("p", { class: "more" }, joinSentences(...details)),
    element("p", { class: "note" }, explainHoldingOut()),
    element("h2", {}, "The roads not taken"),
    alternativesTable(seat, outcome),
    element("p", { class: "note" }, note),
  ];
}
