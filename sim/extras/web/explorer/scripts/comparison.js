/** Say what the reader's changes did, by comparing live answers that come from the same runs. */

import { listChanges } from "./changes.js";
import { data, describeShare, findCountry, lastYear } from "./data.js";
import { joinSentences, message } from "./messages.js";
import { measureChange } from "./preview.js";

/** @import { ModelResponse, Phrase, Preview, Vote } from "./types.js" */

/** More changes than this are counted in an explanation instead of being repeated. */
const MAX_NAMED_CHANGES = 3;

/** A smaller change in a share of runs is described as hardly any change. */
const MIN_SHARE_CHANGE = 0.015;

/** A smaller change in a utility term is not mentioned, in % of GDP a year. */
const MIN_UTILITY_CHANGE = 0.005;

/** The utility terms of a vote, in the order of `data.reasons.names`. */
const VOTE_TERMS = /** @type {const} */ (["security", "yielding", "trade", "market", "demands", "home"]);

/**
 * Return the main outcome of some answers and its title: whether the pact forms or, without one, whether defenders win.
 * @param {(ModelResponse | undefined)[]} answers
 */
function chooseMainOutcome(answers) {
  const withPact = answers.find((answer) => answer?.votes.length);
  if (!withPact) return { outcome: "flashpoint_deterrence.mean", title: "Defenders prevail" };
  const [outcome, year] = withPact.pact_outcome;
  return { outcome, title: message("Pact in force by {year}", { year }) };
}

/**
 * Describe how far a preview moves the main outcome. Its level in so few runs would mislead.
 * @param {Preview} preview
 */
function describePreview({ before, after }) {
  const { outcome, title } = chooseMainOutcome([after, before]);
  const [change, low, high] = measureChange(before, after, outcome).map((share) => {
    const points = Number((100 * share).toFixed(1));
    return (points > 0 ? "+" : "") + points.toFixed(1).replace("-", "−");
  });
  const values = { outcome: title, change, low, high };
  return message("{outcome}: {change} points (90% CI {low} to {high}) compared with the dimmed result.", values);
}

/**
 * Describe the main outcome now, with the previous setting and without the reader's changes.
 * @returns {Phrase} Empty if there is nothing to compare with.
 */
export function describeComparison() {
  if (data.preview) return describePreview(data.preview);
  const { current, previous, unchanged } = data.live ?? {};
  if (!current || !unchanged) return "";

  const { outcome, title } = chooseMainOutcome([current, previous, unchanged]);
  const values = {
    outcome: title,
    now: current.levels[outcome],
    unchanged: unchanged.levels[outcome],
  };
  if (!previous || previous === unchanged) {
    return message("{outcome}: {now} now, {unchanged} without your changes, in the same runs.", values);
  }
  return message(
    "{outcome}: {now} now, {previous} before your last change, {unchanged} without your changes, in the same runs.",
    { ...values, previous: previous.levels[outcome] },
  );
}

/**
 * Name the utility term that changes most in a country's gain from signing, unless none changes notably.
 * @param {Vote} before
 * @param {Vote} after
 * @returns {Phrase}
 */
function describeUtilityShift(before, after) {
  const shifts = VOTE_TERMS.map((term) => after[term] - before[term]);
  const magnitudes = shifts.map(Math.abs);
  const index = magnitudes.indexOf(Math.max(...magnitudes));
  if (magnitudes[index] < MIN_UTILITY_CHANGE) return "";
  const values = { term: data.reasons.names[index], amount: magnitudes[index].toFixed(2) };
  return shifts[index] < 0
    ? message("Its utility of signing falls by {amount}% of GDP a year through {term}.", values)
    : message("Its utility of signing rises by {amount}% of GDP a year through {term}.", values);
}

/**
 * Describe how a country's response to the pact changes.
 * @param {Vote} before
 * @param {Vote} after
 */
function describeVoteShift(before, after) {
  const size = Math.abs(after.signs - before.signs);
  const values = {
    country: data.countries[findCountry(after.country)].in,
    runs: describeShare(1 - after.signs, 1),
    before: describeShare(1 - before.signs, 1),
  };
  const effect =
    size < MIN_SHARE_CHANGE
      ? message("This hardly changes how often {country} refuses the pact at first: in {runs}.", values)
      : message("As a result, {country} refuses the pact at first in {runs}, instead of {before}.", values);
  return { size, text: joinSentences(effect, describeUtilityShift(before, after)) };
}

/**
 * Count the runs of an answer's scenario in which a country ends in each posture.
 * @param {ModelResponse} answer
 * @param {number} country
 */
function countFinalPostures({ scenarios: [, { postures }], worlds }, country) {
  const bytes = atob(postures);
  const counts = data.postures.map(() => 0);
  for (let world = 0; world < worlds; world++) {
    counts[bytes.charCodeAt((country * worlds + world) * data.years.length + lastYear())] += 1;
  }
  return counts;
}

/**
 * Describe the final posture that a country takes more often than before.
 * @param {ModelResponse} unchanged
 * @param {ModelResponse} current
 * @param {number} country
 */
function describePostureShift(unchanged, current, country) {
  const [before, after] = [unchanged, current].map((answer) => countFinalPostures(answer, country));
  const gains = after.map((count, posture) => count - before[posture]);
  const posture = gains.indexOf(Math.max(...gains));
  const size = gains[posture] / current.worlds;
  const values = {
    country: data.countries[country].in,
    does: data.postures[posture].does,
    year: data.years[lastYear()],
    runs: describeShare(after[posture], current.worlds),
    before: describeShare(before[posture], current.worlds),
  };
  const text =
    size < MIN_SHARE_CHANGE
      ? message("This hardly changes the posture of {country} in {year}.", values)
      : message("As a result, {country} {does} in {year} in {runs}, instead of {before}.", values);
  return { size, text };
}

/**
 * Name the reader's changes, and describe their effect on one country.
 * @param {number} [country] By default the most affected one, among the changed countries if nothing else changed.
 * @returns {Phrase} Empty if there is nothing to compare with.
 */
export function explainChanges(country) {
  const { current, unchanged } = data.live ?? {};
  // Beliefs select the runs of both answers, so they explain no difference between them.
  const changes = listChanges().filter(({ id }) => !id.startsWith("belief."));
  if (!current || !unchanged || !changes.length || !data.live?.isUpToDate()) return "";

  const changed = changes.map(({ id }) => findCountry(/^countries\.(\w+)\./.exec(id)?.[1] ?? null));
  const affected = changed.includes(-1) ? [...data.countries.keys()] : changed;
  const effects = (country === undefined ? affected : [country]).map((index) => {
    const { code } = data.countries[index];
    const [before, after] = [unchanged, current].map(({ votes }) => votes.find((vote) => vote.country === code));
    return before && after ? describeVoteShift(before, after) : describePostureShift(unchanged, current, index);
  });
  const largest = effects.reduce((best, effect) => (effect.size > best.size ? effect : best));

  const causes =
    changes.length > MAX_NAMED_CHANGES
      ? [message("You made {number} changes.", { number: changes.length })]
      : changes.map((change) => change.message);
  return joinSentences(...causes, largest.text);
}
