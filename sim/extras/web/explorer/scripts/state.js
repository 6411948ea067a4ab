/** What the reader has chosen. `url.js` keeps it in the URL fragment. */

import { BASELINE, data } from "./data.js";

/** @import { BeliefAnswer, BeliefView, State } from "./types.js" */

/** Number of beliefs that the form asks about at a time. */
export const BELIEF_SLOTS = 2;

/** @type {State} */
export const state = {
  setup: {},
  scenario: 1,
  showBaseline: false,
  beliefs: [],
  levels: [],
  year: 0,
  country: -1,
  world: -1,
  language: "",
  tab: "chart",
  charts: [],
};

/** Return the index of the scenario that the map shows. */
export function mappedScenario() {
  return state.showBaseline ? BASELINE : state.scenario;
}

/** Ask about the beliefs that matter most in the current scenario, and clear the answers. */
export function resetBeliefs() {
  state.beliefs = data.order[state.scenario].slice(0, BELIEF_SLOTS);
  state.levels = state.beliefs.map(() => null);
}

/**
 * Put a belief into a slot of the form. If another slot holds it, the two are swapped.
 * @param {number} slot
 * @param {number} belief
 * @returns {number} The slot that held the belief before, or -1.
 */
export function assignBelief(slot, belief) {
  const previousSlot = state.beliefs.indexOf(belief);
  if (previousSlot >= 0) state.beliefs[previousSlot] = state.beliefs[slot];
  state.beliefs[slot] = belief;
  return previousSlot;
}

/**
 * Answer some beliefs, and clear the other answers.
 * @param {BeliefAnswer[]} answers At most `BELIEF_SLOTS`.
 */
export function answerBeliefs(answers) {
  state.levels = state.beliefs.map(() => null);
  answers.forEach(({ belief, level }, slot) => {
    assignBelief(slot, belief);
    state.levels[slot] = level;
  });
}

/**
 * Return the beliefs that have an answer, with their levels, in slot order.
 * @returns {BeliefAnswer[]}
 */
export function answeredBeliefs() {
  return state.beliefs.flatMap((belief, slot) => {
    const level = state.levels[slot];
    return level === null ? [] : [{ belief, level }];
  });
}

/**
 * Return the key of a combination of beliefs in `data.views`, such as "0:2,3:1".
 * @param {BeliefAnswer[]} answers
 */
export function beliefKey(answers) {
  const sorted = [...answers].sort((a, b) => a.belief - b.belief);
  return sorted.map(({ belief, level }) => `${belief}:${level}`).join(",");
}

/**
 * Return the results on display, or undefined if too few runs match the reader's beliefs.
 * @returns {BeliefView | undefined}
 */
export function findView() {
  // Live results hold only the runs that match the beliefs with which they were requested.
  return data.views[data.live ? "" : beliefKey(answeredBeliefs())];
}
