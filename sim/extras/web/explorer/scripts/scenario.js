/** Read and modify scenarios in the form that their YAML files have. */

import { data } from "./data.js";
import { toEnglish } from "./messages.js";

/** @import { ParameterRange, ParameterValue, Policy, Scenario, ScenarioDraft } from "./types.js" */

/** The ends of a shifted range are rounded, so that 0.15 - 0.02 is written as 0.13. */
const SHIFT_DECIMALS = 9;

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
  for (const key of ["question", "label", "sentence", "subject", "events"]) delete draft[key];
  return { ...draft, policies: draft.policies ?? [] };
}

/**
 * Return the key of a policy's condition, if it has one. A custom type may have its own field of that name.
 * @param {Policy} policy
 */
export function findCondition(policy) {
  const ownFields = data.controls.policies[policy.type]?.fields.map(({ name }) => name) ?? [];
  return ["when", "while"].find((key) => policy[key] && !ownFields.includes(key));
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
 * Keep a pact's thresholds valid. A pact that invites fewer countries than its quorum needs all of them.
 * @param {Policy} pact
 */
export function limitThresholds(pact) {
  if (pact.quorum > pact.invited.length) delete pact.quorum;
  if (pact.minimum) pact.minimum = Math.min(pact.minimum, pact.quorum ?? pact.invited.length);
}

/** @param {Policy} policy */
export function taxesChallenger({ type, countries = [] }) {
  const power = data.controls.challengerTariff;
  return type === "tariff" && [countries].flat().some((name) => power && [power.code, power.name].includes(name));
}

/**
 * Return the rate that some policies set on the challenger. The slider's own tariff replaces the others.
 * @param {Policy[]} policies
 */
export function getChallengerRate(policies = []) {
  const spec = data.controls.challengerTariff;
  const tariffs = policies.filter((one) => taxesChallenger(one) && !findCondition(one));
  const tariff = tariffs.find((one) => one.id === `tariff_${spec?.code}`) ?? tariffs[0];
  return tariff?.rate ?? Number(spec?.rest) + (tariff?.change ?? 0);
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
 * Return the entry of a scenario that holds a parameter, if it has one.
 * @param {Scenario} scenario
 * @param {string} path
 * @returns {Record<string, any> | undefined}
 */
function findSection(scenario, path) {
  return splitPath(path).sectionKeys.reduce((parent, key) => parent?.[key], scenario);
}

/**
 * Return the range from which runs draw a parameter unless a scenario sets it, or else its one value.
 * @param {string} path
 * @returns {ParameterValue}
 */
export function getEvidenceValue(path) {
  const [, value, , , , , , low, high] = data.controls.numbers[path];
  return low < high && !data.controls.held.includes(path) ? { low, value, high } : value;
}

/**
 * Return the value or the range that a scenario runs with.
 * @param {Scenario} scenario
 * @param {string} path
 * @returns {ParameterValue}
 */
export function getParameter(scenario, path) {
  const section = findSection(scenario, path);
  const { name } = splitPath(path);
  return section?.what_if?.[name] ?? section?.[name] ?? getEvidenceValue(path);
}

/**
 * Return a number, or the central value of a range.
 * @param {any} value
 */
export function getCentralValue(value) {
  return value?.constructor === Object && "low" in value ? value.value : value;
}

/**
 * Return the central value that the model runs with. Unless it is set, `gdp_ppp` changes in proportion to `gdp`.
 * @param {Scenario} scenario
 * @param {string} path
 */
export function getSimulatedValue(scenario, path) {
  const value = getCentralValue(getParameter(scenario, path));
  const gdp = path.replace(/\.gdp_ppp$/, ".gdp");
  const section = findSection(scenario, path);
  const isSet = (section?.what_if?.gdp_ppp ?? section?.gdp_ppp) !== undefined;
  if (gdp === path || isSet || !(gdp in data.controls.numbers)) return value;
  return value * (getCentralValue(getParameter(scenario, gdp)) / getDefaultValue(gdp));
}

/**
 * Give a parameter a value or a range in a scenario. Undefined removes its override.
 * @param {Scenario} scenario
 * @param {string} path
 * @param {ParameterValue | undefined} value
 */
export function setParameter(scenario, path, value) {
  const { sectionKeys, name } = splitPath(path);
  const section = findSection(scenario, path);
  const whatIfKeys = [...sectionKeys, "what_if", name];
  // The entry that adds a country, power or flashpoint is its evidence, and so is a range outside `what_if`.
  const isDefinition = Boolean(section?.name || section?.like || section?.role || section?.adversary);
  const isWhatIf = isDefinition || (sectionKeys[0] !== "parameters" && typeof value === "object");
  setNestedValue(scenario, whatIfKeys, isWhatIf ? value : undefined);
  if (!isDefinition) setNestedValue(scenario, [...sectionKeys, name], isWhatIf ? undefined : value);
}

/**
 * Set a nested value. Undefined removes the value, and the sections that are then empty.
 * @param {Record<string, any>} section
 * @param {string[]} keys
 * @param {unknown} value
 */
export function setNestedValue(section, [key, ...rest], value) {
  if (rest.length) {
    section[key] ??= {};
    setNestedValue(section[key], rest, value);
    if (!Object.keys(section[key]).length) delete section[key];
  } else if (value === undefined) delete section[key];
  else section[key] = structuredClone(value);
}

/**
 * Return a range with another central value. As with `--set PATH+=`, each run's draw moves by the same amount.
 * @param {ParameterRange} range
 * @param {number} value
 * @param {[number, number]} limits The valid values, to which the draws are clipped.
 * @returns {ParameterRange}
 */
function shiftRange(range, value, [minimum, maximum]) {
  const quantiles = range.unclipped ?? [range.low, range.value, range.high];
  const shifted = quantiles.map((quantile) => Number((quantile - quantiles[1] + value).toFixed(SHIFT_DECIMALS)));
  const [low, , high] = [...shifted].sort((a, b) => a - b).map((end) => Math.min(Math.max(end, minimum), maximum));
  const moved = { low, value: shifted[1], high };
  return shifted[0] === low && shifted[2] === high ? moved : { ...moved, unclipped: shifted };
}

/**
 * Give a parameter the setting that it has in another scenario.
 * @param {Scenario} scenario
 * @param {string} path
 * @param {Scenario} source
 */
function restoreParameter(scenario, path, source) {
  const original = getParameter(source, path);
  const isEvidence = JSON.stringify(original) === JSON.stringify(getEvidenceValue(path));
  setParameter(scenario, path, isEvidence ? undefined : original);
}

/**
 * Move the central value of a parameter, as its slider does. A range stays a range, and a fixed value stays fixed.
 * @param {Scenario} scenario
 * @param {string} path
 * @param {number} value
 * @param {Scenario} start The scenario that the reader started from. Its central value restores its setting.
 */
export function moveParameter(scenario, path, value, start) {
  const current = getParameter(scenario, path);
  if (value === getCentralValue(getParameter(start, path))) restoreParameter(scenario, path, start);
  else if (typeof current === "object") {
    const limits = data.controls.numbers[path][10];
    setParameter(scenario, path, shiftRange(current, value, limits));
  } else setParameter(scenario, path, value);
}
