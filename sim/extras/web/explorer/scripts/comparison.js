/** Say what the reader's changes did, by comparing live answers that come from the same runs. */

import { data } from "./data.js";
import { message, toEnglish } from "./messages.js";
import { formatSigned } from "./moves.js";
import { measureChange } from "./preview.js";

/** @import { ModelResponse, Phrase, Preview, Summary } from "./types.js" */

/**
 * Return the main outcome of an answer and its title: whether the pact forms or, without one, whether defenders win.
 * @param {ModelResponse} answer
 */
function chooseMainOutcome(answer) {
  if (!answer.votes.length) return { outcome: "flashpoint_deterrence.mean", title: "Defenders prevail" };
  const [outcome, year] = answer.pact_outcome;
  return { outcome, title: message("Pact in force by {year}", { year }) };
}

/**
 * Describe how far a preview moves the main outcome. Its level in so few runs would mislead.
 * @param {Preview} preview
 * @param {Summary} shown
 */
function describePreview({ before, after }, shown) {
  const { outcome, title } = chooseMainOutcome(after);
  const [change, low, high] = measureChange(before, after, outcome, shown.shares[outcome]).map((share) =>
    formatSigned(100 * share, 1),
  );
  const values = { outcome: title, change, low, high };
  return message("{outcome}: {change} points (90% CI {low} to {high}) compared with the previous answer.", values);
}

/**
 * Describe the main outcome now, with the previous setting and without the reader's changes.
 * @param {Summary} shown The summary on display.
 * @returns {Phrase} Empty if there is nothing to compare with, or if the values are equal.
 */
export function describeComparison(shown) {
  if (data.preview) return describePreview(data.preview, shown);
  const { current, previous, unchanged } = data.live ?? {};
  if (!current || !unchanged) return "";

  const { outcome, title } = chooseMainOutcome(current);
  const levels = [current, previous ?? unchanged, unchanged].map((answer) => toEnglish(answer.levels[outcome]));
  if (new Set(levels).size === 1) return "";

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
