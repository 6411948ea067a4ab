/**
 * Estimate the effect of a change from a few runs, without their sampling error in the levels.
 *
 * The first runs of a study can be far from its mean. A preview therefore takes only the paired difference from them,
 * between the new setting and the one on display, and adds it to the results on display.
 */

import { BASELINE, data } from "./data.js";
import { element } from "./dom.js";
import { computeMean, computeVariance, shiftMoves } from "./moves.js";
import { worlds } from "./worlds.js";

/** @import { ModelResponse, Moves, Series, Willingness } from "./types.js" */

/** The number of runs in a preview. More would delay it noticeably in Pyodide; see results/benchmarks.md. */
export const PREVIEW_WORLDS = 50;

/** Return whether the numbers on display are estimates: of a change, or the dashboard's opening results. */
export function showsPreview() {
  return Boolean(data.preview || data.isPreview);
}

/**
 * Mark a formatted number as approximate while a preview is on display.
 * @param {string} text
 */
export function markIfPreview(text) {
  return showsPreview() ? `≈${text}` : text;
}

/** Create the label that heads the numbers of a preview. */
export function previewLabel() {
  return element("mark", {}, "Preview");
}

/**
 * Return the range of values that a series can take.
 * @param {string} name
 */
function findBounds(name) {
  if (name === "trade_loss") return [-Infinity, Infinity];
  if (name.startsWith("alignment.")) return [-1, 1];
  return ["crises", "wars", "expected_wars", "nuclear", "defence_spending"].includes(name) ? [0, Infinity] : [0, 1];
}

/**
 * Add the paired difference between two previews to the series on display.
 * @param {Series} shown The baseline and the scenario, from all runs.
 * @param {Series} before The preview of the same setting.
 * @param {Series} after The preview of the new setting.
 * @returns {Series}
 */
export function shiftSeries(shown, before, after) {
  /** @type {(scenario: number, name: string) => number[] | undefined} */
  const shift = (scenario, name) => {
    const [levels, from, to] = [shown, before, after].map(({ scenarios }) => scenarios[scenario][name]);
    if (!levels || !from || !to) return undefined;
    const [low, high] = findBounds(name);
    return levels.map((level, year) => Math.max(low, Math.min(high, level + (to[year] - from[year]))));
  };
  // A change that makes the scenario equal to its baseline, such as withdrawing the pact, must leave no gap.
  /** @param {Series} series */
  const hasNoEffect = ({ scenarios }) => JSON.stringify(scenarios[0]) === JSON.stringify(scenarios[1]);
  const sources = [BASELINE, hasNoEffect(after) && !hasNoEffect(before) ? BASELINE : 1];
  const scenarios = sources.map((source) =>
    Object.fromEntries(Object.keys(shown.scenarios[source]).map((name) => [name, shift(source, name)])),
  );
  // The same holds for a pact that has been withdrawn while other policies remain.
  /** @param {Series} series */
  const hasPact = ({ scenarios: [, values] }) => values.pact_in_force?.some(Boolean);
  if (hasPact(before) && !hasPact(after)) scenarios[1].pact_in_force = after.scenarios[1].pact_in_force;
  return { ...shown, scenarios };
}

/**
 * Return the mean paired difference between the values of two answers' runs, and its 90% confidence interval.
 * @param {number[]} before
 * @param {number[]} after
 * @param {ModelResponse} answer Either of the two.
 */
export function measureChange(before, after, { paired }) {
  const differences = after.map((value, run) => value - before[run]);
  const mean = computeMean(differences);
  const margin = (paired.tQuantile ?? NaN) * Math.sqrt(computeVariance(differences) / differences.length);
  return [mean, mean - margin, mean + margin];
}

/**
 * Estimate the moves of a new setting.
 * @param {Moves} shown The moves on display.
 * @param {ModelResponse} before The preview of the same setting.
 * @param {ModelResponse} after The preview of the new setting.
 */
export function previewMoves(shown, before, after) {
  return shiftMoves({ moves: shown, runs: worlds.matching.length }, before.paired, after.paired);
}

/**
 * Add the paired difference between two previews to the willingness on display. A preview does not examine costs.
 * @param {Willingness} shown
 * @param {Willingness} before The preview of the same setting.
 * @param {Willingness} after The preview of the new setting.
 * @returns {Willingness}
 */
export function shiftWillingness(shown, before, after) {
  const votes = after.votes.map((vote) => {
    const [level, from] = [shown, before].map((one) => one.votes.find(({ code }) => code === vote.code));
    const estimate = level && from ? level.share + vote.share - from.share : vote.share;
    const share = Math.max(0, Math.min(1, estimate));
    return { ...vote, share, text: `${Math.round(100 * share)}%`, cost: "" };
  });
  return { ...after, votes };
}
