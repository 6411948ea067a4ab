/**
 * Measure changes in alignment by comparing answers run by run, for the main panel of a preview.
 *
 * The rules for noise, colours and conquests are those of `sim/output/compare/answer`; tests/browser checks that they agree.
 */

import { data } from "./data.js";

/** @import { Move, Moves, RunPair } from "./types.js" */

export const UNCLEAR_MARK = "?";
export const CONQUERED_ALIGNMENT = -1;

/** Ratio of the change in conquests to that in alignment from which conquest explains most of a move. */
const MIN_SHARE_OF_CONQUEST = 0.4;

/** @param {number[]} values */
export function computeMean(values) {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** @param {number[]} values */
export function computeVariance(values) {
  const mean = computeMean(values);
  return values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (values.length - 1);
}

/**
 * Format a number with its sign, unless it rounds to zero.
 * @param {number} value
 * @param {number} decimals
 */
export function formatSigned(value, decimals) {
  const rounded = Number(value.toFixed(decimals));
  return (rounded > 0 ? "+" : "") + rounded.toFixed(decimals).replace("-", "−");
}

/**
 * Return the rounded effect that a move shows, or NaN if there is none.
 * @param {Move | undefined} move
 */
function readEffect(move) {
  return move ? parseFloat(move.text.replace("−", "-")) : NaN;
}

/**
 * Return the kind of a move. One that is small or may be noise is "still".
 * @param {Move | undefined} move
 */
export function classifyMove(move) {
  const { limits, colours } = data.moveMap;
  if (!move || move.colour === limits.length) return "still";
  if (move.colour === colours.length - 1) return "conquered";
  return move.colour > limits.length ? "closer" : "away";
}

/**
 * Return a country's change in alignment in each run.
 * @param {RunPair} pair
 * @param {string} code
 */
function listDifferences({ finals: [from, to] }, code) {
  return to[code].map((value, run) => (value ?? CONQUERED_ALIGNMENT) - (from[code][run] ?? CONQUERED_ALIGNMENT));
}

/**
 * Return whether a country moves mainly because it is clearly conquered more often.
 * @param {RunPair} pair
 * @param {string} code
 */
function isConquest(pair, code) {
  const [from, to] = pair.finals.map((finals) => finals[code].map((value) => Number(value === null)));
  const spared = from.map((conquered, run) => conquered - to[run]);
  const share = computeMean(spared);
  const margin = (pair.tQuantile ?? NaN) * Math.sqrt(computeVariance(spared) / spared.length);
  return share < -margin && share / computeMean(listDifferences(pair, code)) >= MIN_SHARE_OF_CONQUEST;
}

/**
 * Return the text and the colour of an estimated change. One that may be noise is marked and has no colour.
 * @param {RunPair} pair
 * @param {string} code
 * @param {{difference: number, variance: number}} estimate
 * @returns {Move}
 */
function describeMove(pair, code, { difference, variance }) {
  const { limits, colours } = data.moveMap;
  const margin = (pair.tQuantile ?? NaN) * Math.sqrt(variance);
  const isClear = Math.abs(difference) > margin;
  const size = Number(Math.abs(difference).toFixed(2));
  const text = formatSigned(difference, 2) + (isClear || size === 0 ? "" : UNCLEAR_MARK);

  const steps = isClear ? limits.filter((limit) => size >= limit).length : 0;
  if (steps && isConquest(pair, code)) return { text, colour: colours.length - 1 };
  return { text, colour: limits.length + Math.sign(difference) * steps };
}

/**
 * Measure a country's change in alignment between two sets of the same runs.
 * @param {RunPair} pair
 * @param {string} code
 */
function measureMove(pair, code) {
  const differences = listDifferences(pair, code);
  const estimate = {
    difference: computeMean(differences),
    variance: computeVariance(differences) / differences.length,
  };
  return describeMove(pair, code, estimate);
}

/**
 * Estimate the moves after a change from a few runs, by adding their paired difference to those on display.
 *
 * A country whose move the change makes simpler, as withdrawing a pact does, is measured directly instead.
 * @param {{moves: Moves, runs: number}} shown The moves on display, and their number of runs.
 * @param {RunPair} before The first of those runs.
 * @param {RunPair} after The same runs with the change.
 * @returns {Moves}
 */
export function shiftMoves(shown, before, after) {
  /** @param {string} code */
  const shiftMove = (code) => {
    const level = readEffect(shown.moves[code]);
    if (Number.isNaN(level) || !(code in before.finals[1])) return measureMove(after, code);

    const [from, to] = [before, after].map((pair) => listDifferences(pair, code));
    const shifts = to.map((value, run) => value - from[run]);
    if (!shifts.some(Boolean)) return shown.moves[code];
    if (computeVariance(to) <= computeVariance(shifts)) return measureMove(after, code);

    // The first runs are among those on display. The shift is uncertain only for the others.
    const shiftVariance = computeVariance(shifts) * Math.max(0, 1 / to.length - 1 / shown.runs);
    const variance = computeVariance(to) / shown.runs + shiftVariance;
    return describeMove(after, code, { difference: level + computeMean(shifts), variance });
  };
  return Object.fromEntries(Object.keys(after.finals[1]).map((code) => [code, shiftMove(code)]));
}
