/**
 * Describe one change in one sentence, with its old and new value.
 *
 * The gaps of these sentences hold only names and quantities, never clauses, so that each can be translated as a whole.
 */

import { countryNames, data, payerNames } from "./data.js";
import { joinNames, joinWithCommas, message } from "./messages.js";
import { formatQuantity, formatQuantityPair } from "./quantities.js";
import { getCentralValue, getChallengerRate, getStartYear, taxesChallenger } from "./scenario.js";

/** @import { FieldSpec, Message, Phrase, Policy } from "./types.js" */

/** The titles of a pact's main terms, by field. */
export const TERM_TITLES = {
  quorum: "Who must sign",
  duty: "If one is attacked, members",
  command: "Who decides on other wars",
};

/** The labels of a pact's `duty`. */
export const DUTY_LABELS = { full: "fight", "article 5": "choose, as in NATO", consult: "consult" };

/** The labels of a pact's `command`. */
export const COMMAND_LABELS = { us: "the US alone", national: "each member", veto: "all, by veto" };

/**
 * The labels of the values of policy fields that are stored as keywords.
 * @type {Record<string, Phrase | undefined>}
 */
const KEYWORD_LABELS = { ...DUTY_LABELS, treaties: "Existing treaties" };

/** Policy fields that hold a calendar year. */
const YEAR_FIELDS = ["start", "end"];

/**
 * Describe a setting that has changed.
 * @param {Phrase} setting
 * @param {{before: Phrase, after: Phrase}} values
 * @param {Phrase} [owner] The country or policy that has the setting.
 */
function describeSettingChange(setting, values, owner) {
  return owner
    ? message("{owner}: “{setting}” changed from {before} to {after}.", { owner, setting, ...values })
    : message("“{setting}” changed from {before} to {after}.", { setting, ...values });
}

/**
 * Return the name of a country, power, flashpoint, institution, posture or other keyword.
 * @param {string} keyword
 * @param {string} fieldName
 * @returns {Phrase}
 */
export function labelKeyword(keyword, fieldName) {
  const [[hub], [challenger]] = data.controls.telling;
  const fieldLabels = fieldName === "command" ? COMMAND_LABELS : data.controls.options[fieldName];
  /** @type {Record<string, Phrase | undefined>} */
  const labels = { hub, challenger, ...KEYWORD_LABELS, ...payerNames(), ...fieldLabels };
  const label = Object.hasOwn(labels, keyword) ? labels[keyword] : undefined;
  if (fieldName === "parameter") return labelParameter(keyword);
  return label ?? keyword.replaceAll("_", " ");
}

/**
 * Return a parameter's title with its owner, or its path if the page has no control for it.
 * @param {string} path
 * @returns {Phrase}
 */
export function labelParameter(path) {
  if (!Object.hasOwn(data.controls.numbers, path)) return path;
  const [title] = data.controls.numbers[path];
  const owner = findParameterOwner(path);
  return owner ? message("{first}: {second}", { first: owner, second: title }) : title;
}

/**
 * Return the name of the country, power or flashpoint that a parameter belongs to, if any.
 * @param {string} path
 */
function findParameterOwner(path) {
  const [section, code] = path.split(".");
  return section === "countries" ? countryNames()[code] : data.controls.owners[`${section}.${code}`];
}

/**
 * Format any value that a scenario file can hold.
 * @param {unknown} value
 * @param {{name: string, unit: string}} field
 * @returns {Phrase}
 */
export function formatSettingValue(value, field) {
  if (value === undefined || value === null) return field.name === "replaces" ? "none" : "default";
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value === "string") return labelKeyword(value, field.name);
  if (typeof value === "number") {
    const isPlain = !field.unit || field.unit === "countries" || YEAR_FIELDS.includes(field.name);
    return isPlain ? formatQuantity(value, "", { digits: 10 }) : formatQuantity(value, field.unit, { brief: true });
  }
  const items = Array.isArray(value)
    ? value.map((item) => formatSettingValue(item, field))
    : Object.entries(value).map(([key, item]) =>
        message("{first}: {second}", { first: labelKeyword(key, ""), second: formatSettingValue(item, field) }),
      );
  return items.length ? joinWithCommas(items) : "none";
}

/**
 * Describe a changed parameter, or another setting of a scenario file that is not a policy.
 * @param {string} path
 * @param {unknown} before
 * @param {unknown} after
 */
export function describeParameterChange(path, before, after) {
  const spec = Object.hasOwn(data.controls.numbers, path) ? data.controls.numbers[path] : undefined;
  const field = { name: path, unit: spec?.[5] ?? "" };
  const [oldNumber, newNumber] = [before, after].map(getCentralValue);
  const values =
    spec && typeof oldNumber === "number" && typeof newNumber === "number" && oldNumber !== newNumber
      ? formatQuantityPair([oldNumber, newNumber], field.unit)
      : { before: formatSettingValue(before, field), after: formatSettingValue(after, field) };
  return spec ? describeSettingChange(spec[0], values, findParameterOwner(path)) : describeSettingChange(path, values);
}

/**
 * Return a policy's title. A custom policy is named by its type.
 * @param {Policy} policy
 */
function labelPolicy({ type }) {
  return data.controls.policies[type]?.title ?? type;
}

/**
 * Return the description of a policy's field, which is its name if the page has no control for it.
 * @param {Policy} policy
 * @param {string} name
 * @returns {Pick<FieldSpec, "name" | "title" | "unit" | "default">}
 */
export function findField({ type }, name) {
  const field = data.controls.policies[type]?.fields.find((candidate) => candidate.name === name);
  return field ?? { name, title: name === "end" ? "End" : name, unit: "" };
}

/**
 * Return the main slider that creates a policy, if the policy has no settings beyond that slider's.
 * @param {Policy} policy
 */
export function findPolicySlider(policy) {
  const { telling, challengerTariff } = data.controls;
  const isOnChallenger = taxesChallenger(policy) && policy.countries.length === 1 && policy.exclusive;
  const specs = isOnChallenger ? [challengerTariff] : telling.flatMap(([, sliders]) => sliders);
  const spec = specs.find((one) => one?.type === policy.type && typeof policy[one.field] === "number");
  if (!spec || policy.start !== getStartYear()) return undefined;
  const names = ["type", "id", "start", spec.field, ...(isOnChallenger ? ["countries", "exclusive"] : [])];
  return Object.keys(policy).every((name) => names.includes(name)) ? spec : undefined;
}

/**
 * Describe a changed field of a policy.
 * @param {Policy} policy
 * @param {string} name
 * @param {unknown} before
 * @param {unknown} after
 */
export function describeFieldChange(policy, name, before, after) {
  const field = findField(policy, name);
  const slider = findPolicySlider(policy);
  if (slider?.field === name && typeof before === "number" && typeof after === "number") {
    return describeSettingChange(slider.title, formatQuantityPair([before, after], slider.unit, slider.rest === 0));
  }
  const values = { before: formatSettingValue(before, field), after: formatSettingValue(after, field) };
  /** @type {Record<string, Phrase | undefined>} */
  const titles = policy.type === "formal_pact" ? TERM_TITLES : {};
  return describeSettingChange(titles[name] ?? field.title, values, labelPolicy(policy));
}

/**
 * Name the countries that a pact newly invites, and those that it no longer invites.
 * @param {Policy} before
 * @param {Policy} after
 */
export function describeInvitationChange(before, after) {
  /** @type {(template: string, codes: string[], others: string[]) => Message[]} */
  const describeDifference = (template, codes, others) => {
    const names = codes.filter((code) => !others.includes(code)).map((code) => labelKeyword(String(code), "invited"));
    return names.length ? [message(template, { items: joinNames(names) })] : [];
  };
  const added = describeDifference("with {items}", after.invited, before.invited);
  const dropped = describeDifference("without {items}", before.invited, after.invited);
  const clauses = [...added, ...dropped];
  const second = clauses.length ? joinWithCommas(clauses) : "reordered";
  return message("{first}: {second}.", { first: labelPolicy(after), second });
}

/**
 * Give a pact's old and new quorum, each out of the countries invited.
 * @param {Policy} original
 * @param {Policy} pact
 * @param {boolean} namesPolicy
 */
export function describeQuorumChange(original, pact, namesPolicy) {
  const [before, after] = [original, pact].map(({ quorum, invited }) =>
    message("{number} of {total}", { number: quorum ?? invited.length, total: invited.length }),
  );
  return describeSettingChange(TERM_TITLES.quorum, { before, after }, namesPolicy ? labelPolicy(pact) : undefined);
}

/**
 * Describe a policy that was added or removed, with all its settings.
 * @param {Policy} policy
 * @param {boolean} isAdded
 * @param {Policy[]} others The policies of the scenario that lacks it.
 * @returns {Message}
 */
export function describePolicyChange(policy, isAdded, others = []) {
  const slider = findPolicySlider(policy);
  if (typeof slider?.rest === "number") {
    const values = [taxesChallenger(policy) ? getChallengerRate(others) : slider.rest, policy[slider.field]];
    const [before, after] = isAdded ? values : values.reverse();
    return describeFieldChange(policy, slider.field, before, after);
  }

  const fields = Object.keys(policy)
    .filter((name) => name !== "type" && name !== "id")
    .map((name) => findField(policy, name))
    .map((field) =>
      message("{first}: {second}", { first: field.title, second: formatSettingValue(policy[field.name], field) }),
    );
  const settings = fields.length
    ? fields.reduceRight((second, first) => message("{first} / {second}", { first, second }))
    : "default";
  const values = { policy: labelPolicy(policy), settings };
  return isAdded ? message("{policy} added ({settings}).", values) : message("{policy} removed ({settings}).", values);
}
