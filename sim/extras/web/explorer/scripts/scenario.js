/** Read and modify scenarios in the form that their YAML files have. */

import { data } from "./data.js";
import { toEnglish } from "./messages.js";

/** @import { Policy, Scenario, ScenarioDraft } from "./types.js" */

/** Return the year in which a policy that the reader adds begins: the second of the study. */
export function getStartYear() {
  return Number(data.years[0]) + 1;
}

/** Return the title of a scenario that the reader has edited. Studies of other regions have another challenger. */
export function getCustomTitle() {
  return toEnglish(data.powers.challenger) === "China" ? "My Asia" : "My scenario";
}

/**
 * Return a copy of a scenario for editing, without the texts that describe the original.
 * @param {Scenario} scenario
 * @returns {ScenarioDraft}
 */
export function createDraft(scenario) {
  const draft = structuredClone(scenario);
  for (const key of ["question", "label", "sentence", "events"]) delete draft[key];
  return { ...draft, policies: draft.policies ?? [] };
}

/**
 * Return a scenario's first policy of a type, if it has one.
 * @param {Scenario} scenario
 * @param {string} type
 */
export function findPolicy(scenario, type) {
  return scenario.policies?.find((policy) => policy.type === type);
}

/**
 * Return a draft's pact, after adding one if it has none.
 * @param {ScenarioDraft} draft
 * @param {string[]} invited Codes of the countries to invite to a new pact.
 * @returns {Policy}
 */
export function ensurePact(draft, invited) {
  const existing = findPolicy(draft, "formal_pact");
  if (existing) return existing;
  const pact = { type: "formal_pact", id: "pact", start: getStartYear(), invited };
  draft.policies.push(pact);
  return pact;
}

/**
 * Return the value that the evidence gives a parameter.
 * @param {string} path Such as `countries.JPN.hub_trust`.
 */
export function getDefaultValue(path) {
  const [, value] = data.controls.numbers[path];
  return value;
}

/**
 * Split a parameter's path into the keys of its section and its name.
 * @param {string} path
 */
function splitPath(path) {
  const keys = path.split(".");
  return { sectionKeys: keys.slice(0, -1), name: keys[keys.length - 1] };
}

/**
 * Return the value of a parameter in a scenario. A file may give a range instead of a number.
 * @param {Scenario} scenario
 * @param {string} path
 * @returns {number}
 */
export function getParameter(scenario, path) {
  const { sectionKeys, name } = splitPath(path);
  const section = sectionKeys.reduce((parent, key) => parent?.[key], scenario);
  return section?.what_if?.[name] ?? section?.[name] ?? getDefaultValue(path);
}

/**
 * Return a number, or the central value of a range.
 * @param {any} value
 */
export function getCentralValue(value) {
  return value?.constructor === Object && "low" in value ? value.value : value;
}

/**
 * Override a parameter in a scenario, or remove the override if the value is the default.
 * @param {Scenario} scenario
 * @param {string} path
 * @param {number} value
 */
export function setParameter(scenario, path, value) {
  const { sectionKeys, name } = splitPath(path);
  let section = scenario;
  for (const key of sectionKeys) {
    section[key] ??= {};
    section = section[key];
  }
  // The entry that adds a country is that country's evidence, so an override goes under `what_if`.
  if (section.name || section.like) {
    section.what_if ??= {};
    section = section.what_if;
  } else if (section.what_if) {
    // A range is stored there, and would take precedence over the new value.
    delete section.what_if[name];
    if (!Object.keys(section.what_if).length) delete section.what_if;
  }
  if (value === getDefaultValue(path)) delete section[name];
  else section[name] = value;
}
