/** Find the changed parameters, and among them the reader's assumptions, which apply to the baseline too. */

import { BASELINE, countryNames, data } from "./data.js";
import { getParameter } from "./scenario.js";
import { state } from "./state.js";

/** @import { Scenario } from "./types.js" */

/** Smaller differences are not changes. The editor uses one to show a slider for a parameter at its default. */
export const TOLERANCE = 1e-8;

/** Return the scenario that the reader started from: the page's own, unless the reader began with another. */
export function startingScenario() {
  return state.setup.opened?.scenario ?? data.files[state.startingScenario ?? state.scenario];
}

/**
 * Return the numbers of a fixed value or a range, or none for anything else that a link may hold.
 * @param {any} value
 * @returns {number[]}
 */
function listNumbers(value) {
  const numbers =
    typeof value === "object" ? [value.low, value.value, value.high].concat(value.unclipped ?? []) : [value];
  return numbers.every(Number.isFinite) ? numbers : [];
}

/**
 * List the paths of the parameters whose values differ between two scenarios.
 * @param {Scenario} before
 * @param {Scenario} after
 * @param {string} prefix The start of the paths to compare.
 */
export function listChangedParameters(before, after, prefix = "") {
  return Object.keys(data.controls.numbers).filter((path) => {
    if (!path.startsWith(prefix)) return false;
    const [oldNumbers, newNumbers] = [before, after].map((scenario) => listNumbers(getParameter(scenario, path)));
    if (!newNumbers.length) return false;
    if (newNumbers.length !== oldNumbers.length) return true;
    return newNumbers.some((number, index) => Math.abs(number - oldNumbers[index]) >= TOLERANCE);
  });
}

/**
 * List the codes of the countries whose parameters differ between a scenario and the page's baseline.
 * @param {Scenario} scenario
 */
export function listTweakedCountries(scenario) {
  const baseline = data.files[BASELINE];
  const codes = Object.keys(countryNames()).filter((code) => scenario.countries?.[code] ?? baseline.countries?.[code]);
  return codes.filter((code) => listChangedParameters(baseline, scenario, `countries.${code}.`).length);
}

/**
 * List the codes of the countries that are named by a scenario's policies, other than those of the page's baseline.
 * @param {Scenario} scenario
 */
export function listTargetedCountries({ policies = [] }) {
  const shared = (data.files[BASELINE].policies ?? []).map((policy) => JSON.stringify(policy));
  const own = policies.filter((policy) => !shared.includes(JSON.stringify(policy)));
  const named = own.flatMap((policy) => policy.country ?? policy.countries ?? []);
  if (!named.length) named.push(...own.flatMap((policy) => policy.invited ?? []));
  return Object.keys(countryNames()).filter((code) => named.includes(code));
}

/** List the reader's assumptions. */
export function listAssumptions({ scenario, scenarioOnlyPaths = [] } = state.setup) {
  if (!scenario) return [];
  return listChangedParameters(startingScenario(), scenario)
    .filter((path) => !scenarioOnlyPaths.includes(path))
    .map((path) => ({ path, value: getParameter(scenario, path) }));
}

/** Return the reader's assumptions in the form of a request's `assume`. */
export function getAssumedValues(setup = state.setup) {
  return Object.fromEntries(listAssumptions(setup).map(({ path, value }) => [path, value]));
}

/** Return where the changed parameters apply, or else where the next one will. A file can have both kinds. */
export function findParameterScope() {
  const changed = listChangedParameters(startingScenario(), state.setup.scenario ?? startingScenario()).length;
  const shared = listAssumptions().length;
  if (!changed) return state.sharesParameters ? "both" : "scenario";
  if (!shared) return "scenario";
  return shared === changed ? "both" : "mixed";
}
