/** Run the model for a sequence of choices in the single-player game, and summarise the outcome. */

import { data, findCountry } from "./data.js";
import { decodeBase64, seatScenario } from "./live-results.js";
import { runModel } from "./model.js";
import { DECISIONS, FIRST_SCORED_YEAR } from "./seat-script.js";
import { state } from "./state.js";
import { countPostures } from "./worlds.js";

/** @import { ModelResponse } from "./types.js" */

/**
 * @typedef {object} SeatOutcome
 * @property {number} security Chance in per cent of holding out in a serious challenge, from `FIRST_SCORED_YEAR` on.
 * @property {number} cost Defence spending and lost trade, in % of GDP a year.
 * @property {number} crises Mean number of crises in the region.
 * @property {number} nuclearShare Share of the worlds in which the country ends with nuclear weapons.
 */

/** @type {Map<string, Promise<ModelResponse>>} */
const responseCache = new Map();

/**
 * The last run that was requested. Runs take turns, so that results arrive in the order in which they are needed.
 * @type {Promise<unknown>}
 */
let lastRun = Promise.resolve();

/**
 * Return the model's response for a sequence of choices. Each sequence is run only once, unless that fails.
 * @param {string} country
 * @param {string} choices
 */
export function runChoices(country, choices) {
  const key = JSON.stringify([country, choices, state.setup]);
  const cached = responseCache.get(key);
  if (cached) return cached;

  const scenario = seatScenario(country, choices);
  const response = lastRun.then(() => runModel({ scenario, impose: false }));
  lastRun = response.catch(() => responseCache.delete(key));
  responseCache.set(key, response);
  return response;
}

/**
 * Return the index of the first time step in or after a year, or -1 if the study ends before.
 * @param {number} year
 */
export function findYear(year) {
  return data.years.findIndex((label) => Number(label) >= year);
}

/**
 * Return a country's mean of a variable over all runs.
 * @param {ModelResponse} response
 * @param {string} variable
 * @param {string} country
 * @param {number} year
 */
export function getMean({ scenarios: [, results] }, variable, country, year) {
  return results.means[variable][findCountry(country)][findYear(year)];
}

/**
 * Return the share of the runs in which a country has ratified the pact.
 * @param {ModelResponse} response
 * @param {string} country
 * @param {number} year
 */
export function getRatifiedShare({ scenarios: [, results] }, country, year) {
  return results.ratified[findCountry(country)][findYear(year)];
}

/**
 * Return the share of the runs in which the pact is in force.
 * @param {ModelResponse} response
 * @param {number} year
 */
export function getPactShare({ series }, year) {
  return series.scenarios[1].pact_in_force?.[findYear(year)] ?? NaN;
}

/**
 * Count the runs on display in which a country sides with the US.
 * @param {string} country
 * @param {number} year
 */
export function countRunsWithHub(country, year) {
  const counts = countPostures(1, findCountry(country))[findYear(year)];
  return counts.filter((_, posture) => data.postures[posture].side > 0).reduce((sum, count) => sum + count, 0);
}

/**
 * Summarise a run from the point of view of the player's country.
 * @param {ModelResponse} response
 * @param {string} country
 * @returns {SeatOutcome}
 */
export function summarizeOutcome({ scenarios: [, results], worlds }, country) {
  const firstDecisionStep = findYear(DECISIONS[0].year);
  /** @type {(variable: string, firstStep: number) => number} */
  const meanFrom = (variable, firstStep) => {
    const values = results.means[variable][findCountry(country)].slice(firstStep);
    return values.reduce((sum, value) => sum + value, 0) / values.length;
  };
  const crisisCount = decodeBase64([results.crises]).filter((severity) => severity > 0).length;
  return {
    security: 100 * meanFrom("deterrence", findYear(FIRST_SCORED_YEAR)),
    cost: meanFrom("effort", firstDecisionStep) + meanFrom("trade_loss", firstDecisionStep),
    crises: crisisCount / worlds,
    nuclearShare: meanFrom("nuclear", -1),
  };
}
