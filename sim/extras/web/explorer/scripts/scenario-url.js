/** Read the reader's scenario and baseline from the URL. */

import { listChangedParameters } from "./assumptions.js";
import { data } from "./data.js";
import { byId, setText } from "./dom.js";
import { describeError } from "./engine.js";
import { upgradeLinkedScenario } from "./link-upgrade.js";
import { openScenario, restoreOriginal } from "./live-results.js";
import { message } from "./messages.js";
import { getDefaultValue, getParameter, setParameter } from "./scenario.js";
import { readStartingFile } from "./scenario-open.js";
import { state } from "./state.js";
import { readFragment } from "./url.js";

/** @import { Opening, Scenario, ScenarioSource } from "./types.js" */

/**
 * Parse a scenario in the URL fragment, which is either a name or JSON.
 * @param {string | null} text
 * @returns {ScenarioSource | undefined}
 */
function parseScenario(text) {
  if (!text) return undefined;
  const scenario = /^[{"]/.test(text) ? JSON.parse(text) : text;
  if (typeof scenario === "object") upgradeLinkedScenario(scenario, Number(readFragment().get("format")));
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
  upgradeLinkedScenario(scenario, 1);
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
 * @param {Scenario} scenario
 */
function readScenarioOnlyPaths(scenario) {
  const params = readFragment();
  const paths = params.get("only")?.split(",") ?? [];
  if (Number(params.get("format")) >= 2) return paths;
  // In format 1, a range came from a loaded file and was not listed.
  const changed = listChangedParameters({}, scenario);
  return [...paths, ...changed.filter((path) => typeof getParameter(scenario, path) === "object")];
}

/** Return the scenario that the link's changes refer to, if it has one. */
function readOpenedScenario() {
  const scenario = parseScenario(readFragment().get("start"));
  return typeof scenario === "object" ? { scenario } : undefined;
}

/**
 * Open a scenario that only the model can read, in the current entry of the browser's history.
 * @param {Opening | undefined} opening
 */
function openInPlace(opening) {
  // The caller first shows the stored results, which would abandon the request.
  if (opening) queueMicrotask(() => state.seat || openScenario(opening, true));
}

/** Set the reader's scenario and baseline from the URL, or report that the link is damaged. */
export function readScenarioFromUrl() {
  restoreOriginal();
  try {
    const [scenario, baseline] = parseUrl();
    if (typeof scenario === "string") openInPlace({ source: scenario, baseline });
    else if (scenario) {
      const scenarioOnlyPaths = readScenarioOnlyPaths(scenario);
      state.setup = { scenario, baseline, opened: readOpenedScenario(), scenarioOnlyPaths, file: history.state?.file };
    } else if (data.openFile) openInPlace(readStartingFile(data.openFile));
  } catch (error) {
    const reason = describeError(error);
    setText(byId("problems"), message("The change in this link could not be read ({reason}).", { reason }));
  }
}
