/** Read the reader's scenario and baseline from the URL. */

import { listChangedParameters } from "./assumptions.js";
import { byId, setText } from "./dom.js";
import { describeError } from "./engine.js";
import { upgradeLinkedScenario } from "./link-upgrade.js";
import { restoreOriginal } from "./live-results.js";
import { message } from "./messages.js";
import { getDefaultValue, getParameter, setParameter } from "./scenario.js";
import { state } from "./state.js";
import { readFragment } from "./url.js";

/** @import { OpenedScenario, Scenario, ScenarioSource } from "./types.js" */

/**
 * Parse a scenario in the URL fragment, which is either a name or JSON.
 * @param {string | null} text
 * @returns {ScenarioSource | undefined}
 */
function parseScenario(text) {
  if (!text) return undefined;
  const scenario = /^[{"]/.test(text) ? JSON.parse(text) : text;
  if (typeof scenario === "object" && Number(readFragment().get("format")) < 4) upgradeLinkedScenario(scenario);
  return scenario;
}

/**
 * Build a scenario from the query string that older dashboards used: a name, its policies, and shared parameters.
 * @param {URLSearchParams} params
 * @param {"scenario" | "against"} key
 */
function parseLegacyScenario(params, key) {
  /** @type {Scenario} */
  const scenario = { extends: params.get(key), title: params.get(key) };
  const policies = params.get(`${key}.policies`);
  if (policies) scenario.policies = JSON.parse(policies);
  for (const [path, value] of params) {
    const isChanged = /^(countries|parameters)\./.test(path) && Number(value) !== getDefaultValue(path);
    if (isChanged) setParameter(scenario, path, Number(value));
  }
  upgradeLinkedScenario(scenario);
  return scenario;
}

/** Return the scenario and the baseline in the URL. Either may be undefined. */
function parseUrl() {
  const legacyParams = new URLSearchParams(location.search);
  if (!location.hash && legacyParams.has("scenario")) {
    return [parseLegacyScenario(legacyParams, "scenario"), parseLegacyScenario(legacyParams, "against")];
  }
  const params = readFragment();
  return [parseScenario(params.get("change")), parseScenario(params.get("against"))];
}

/**
 * Return the changed parameters that do not apply to the baseline.
 * @param {ScenarioSource | undefined} scenario
 */
function readScenarioOnlyPaths(scenario) {
  const params = readFragment();
  const paths = params.get("only")?.split(",") ?? [];
  if (Number(params.get("format")) >= 2 || !scenario || typeof scenario !== "object") return paths;
  // In format 1, a range came from a loaded file and was not listed.
  const changed = listChangedParameters({}, scenario);
  return [...paths, ...changed.filter((path) => typeof getParameter(scenario, path) === "object")];
}

/**
 * Return the opened scenario that the link's changes refer to, if it has one.
 * @param {ScenarioSource | undefined} scenario The link's scenario.
 * @returns {OpenedScenario | undefined}
 */
function readOpenedScenario(scenario) {
  const start = parseScenario(readFragment().get("start"));
  if (typeof start !== "object" || typeof scenario !== "object") return undefined;
  // The link may be anybody's, so the file that this dashboard started with does not belong to it.
  state.openFile = history.state?.openFile;
  return { scenario: start, file: state.openFile };
}

/** Set the reader's scenario and baseline from the URL, or report that the link is damaged. */
export function readScenarioFromUrl() {
  restoreOriginal();
  // An opened file is too long for the URL. It stays with its entry in the browser's history.
  if (readFragment().has("change") && history.state) state.openFile = history.state.openFile;
  try {
    const [scenario, baseline] = parseUrl();
    state.opened = readOpenedScenario(scenario);
    state.customScenario = scenario;
    state.customBaseline = baseline;
    state.scenarioOnlyPaths = readScenarioOnlyPaths(scenario);
  } catch (error) {
    const reason = describeError(error);
    setText(byId("problems"), message("The change in this link could not be read ({reason}).", { reason }));
  }
}
