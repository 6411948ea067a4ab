/**
 * List the reader's changes by comparing the current scenario with the one that the reader started from.
 *
 * Nothing is recorded when a control moves, so changes from any control, file or link are listed in the same way.
 */

import { getAssumedValues, startingScenario, TOLERANCE } from "./assumptions.js";
import {
  describeFieldChange,
  describeInvitationChange,
  describeParameterChange,
  describePolicyChange,
  describeQuorumChange,
  findField,
} from "./change-sentences.js";
import { BASELINE, data } from "./data.js";
import { joinSentences, message, toMessage } from "./messages.js";
import { createDraft, getEvidenceValue, limitThresholds, setNestedValue } from "./scenario.js";
import { state } from "./state.js";

/** @import { Change, Policy, Scenario, ScenarioDraft, ScenarioSource } from "./types.js" */

/** Keys of a scenario file that are not compared as settings. */
const IGNORED_KEYS = [
  "extends",
  "name",
  "title",
  "description",
  "question",
  "label",
  "sentence",
  "subject",
  "events",
  "policies",
];

/** Settings that the baseline takes from the scenario. */
const COMMON_KEYS = ["seed", "draws"];

/** Dispatches an "undo" event after a change has been removed from the state. The results are then out of date. */
export const changeEvents = new EventTarget();

/**
 * Return whether two values of a setting mean the same. The order of a list of names does not matter.
 * @param {unknown} a
 * @param {unknown} b
 */
function isSameValue(a, b) {
  if (typeof a === "number" && typeof b === "number") return Math.abs(a - b) < TOLERANCE;
  const [first, second] = [a, b].map((value) => JSON.stringify(Array.isArray(value) ? [...value].sort() : value));
  return first === second;
}

/** Return the setup without the reader's changes. A scenario that the reader began with stays. */
export function startingSetup() {
  const { opened } = state.setup;
  return { opened, scenario: opened?.scenario };
}

/**
 * Modify a copy of a setup's scenario, and discard it if no change remains.
 * @param {(draft: ScenarioDraft) => void} edit
 */
function revert(edit, setup = state.setup) {
  const draft = createDraft(/** @type {Scenario} */ (setup.scenario));
  edit(draft);
  const hasChanges = setup.baseline || compareScenarios(startingScenario(), draft).length;
  state.setup = hasChanges ? { ...setup, scenario: draft } : startingSetup();
  changeEvents.dispatchEvent(new Event("undo"));
}

// --- assumptions -----------------------------------------------------------------------------------------------------

/**
 * Yield each setting in a section of a scenario with the keys that lead to it. A range counts as one setting.
 * @param {Record<string, any>} section
 * @param {string[]} parents
 * @returns {Generator<{keys: string[], value: unknown}>}
 */
function* iterateSettings(section, parents = []) {
  for (const [key, value] of Object.entries(section)) {
    if (!parents.length && IGNORED_KEYS.includes(key)) continue;
    const keys = [...parents, key];
    if (value?.constructor === Object && !("low" in value)) yield* iterateSettings(value, keys);
    else yield { keys, value };
  }
}

/**
 * Return a scenario's settings by path.
 * @param {Scenario} scenario
 */
function collectSettings(scenario) {
  const settings = [...iterateSettings(scenario)];
  return new Map(settings.map((setting) => [setting.keys.join(".").replace(".what_if.", "."), setting]));
}

/**
 * List the parameters and other settings that differ between two scenarios.
 * @param {Scenario} start
 * @param {Scenario} current
 * @returns {Change[]}
 */
function compareSettings(start, current) {
  const oldSettings = collectSettings(start);
  const newSettings = collectSettings(current);
  const assumed = getAssumedValues();
  return [...new Set([...oldSettings.keys(), ...newSettings.keys()])].flatMap((path) => {
    const oldSetting = oldSettings.get(path);
    const newSetting = newSettings.get(path);
    const defaultValue = Object.hasOwn(data.controls.numbers, path) ? getEvidenceValue(path) : undefined;
    const before = oldSetting?.value ?? defaultValue;
    const after = newSetting?.value ?? defaultValue;
    if (isSameValue(before, after)) return [];

    const undo = () =>
      revert((draft) => {
        if (newSetting) setNestedValue(draft, newSetting.keys, undefined);
        if (oldSetting) setNestedValue(draft, oldSetting.keys, oldSetting.value);
      });
    const kind = Object.hasOwn(assumed, path) || COMMON_KEYS.includes(path) ? "assumption" : "policy";
    const replacesRange = typeof after === "number" && typeof before === "object";
    return [{ id: path, kind, replacesRange, message: describeParameterChange(path, before, after), undo }];
  });
}

// --- policies --------------------------------------------------------------------------------------------------------

/**
 * Return the value of a policy's field, or its default.
 * @param {Policy} policy
 * @param {string} name
 */
function getFieldValue(policy, name) {
  if (name === "quorum") return policy.quorum ?? policy.invited?.length;
  if (name === "duty" && policy.type === "formal_pact") return policy.duty ?? "full";
  if (name === "command" && policy.type === "formal_pact") return policy.command ?? "national";
  return policy[name] ?? findField(policy, name).default;
}

/**
 * List the fields that differ between two versions of a policy.
 * @param {Policy} before
 * @param {Policy} after
 */
function listChangedFields(before, after) {
  return Object.keys({ ...before, ...after }).filter(
    (name) => name !== "id" && !isSameValue(getFieldValue(before, name), getFieldValue(after, name)),
  );
}

/**
 * Describe a changed field. A pact's invitations come with its quorum, unless that is a change of its own.
 * @param {Policy} original
 * @param {Policy} policy
 * @param {string} name
 */
function describeEditedField(original, policy, name) {
  const isPact = [original, policy].every(({ type, invited }) => type === "formal_pact" && Array.isArray(invited));
  if (isPact && name === "quorum") return describeQuorumChange(original, policy, true);
  if (!isPact || name !== "invited") {
    return describeFieldChange(policy, name, getFieldValue(original, name), getFieldValue(policy, name));
  }
  const invitations = describeInvitationChange(original, policy);
  const hasSameSize = original.invited.length === policy.invited.length;
  if (hasSameSize || policy.in_force || listChangedFields(original, policy).includes("quorum")) return invitations;
  return toMessage(joinSentences(invitations, describeQuorumChange(original, policy, false)));
}

/**
 * Give a field of a policy its original value, and keep the thresholds of a pact valid.
 * @param {Policy} policy
 * @param {Policy} original
 * @param {string} name
 */
function restoreField(policy, original, name) {
  setNestedValue(policy, [name], original[name]);
  if (policy.invited) limitThresholds(policy);
}

/**
 * Pair the current policies with the original ones: first those that are unchanged, then by type and id.
 * @param {Policy[]} originals
 * @param {Policy[]} policies
 * @returns {Map<Policy, Policy>} The original of each current policy that has one.
 */
function matchPolicies(originals, policies) {
  /** @type {((a: Policy, b: Policy) => boolean)[]} */
  const criteria = [(a, b) => !listChangedFields(a, b).length, (a, b) => a.type === b.type && a.id === b.id];
  const matches = new Map();
  const unmatched = new Set(originals);
  for (const isMatch of criteria) {
    for (const policy of policies) {
      const original = !matches.has(policy) && [...unmatched].find((candidate) => isMatch(candidate, policy));
      if (!original) continue;
      matches.set(policy, original);
      unmatched.delete(original);
    }
  }
  return matches;
}

/**
 * List the policies that were removed or added, and the changed fields of the others.
 * @param {Policy[]} originals
 * @param {Policy[]} policies
 */
function comparePolicies(originals, policies) {
  const matches = matchPolicies(originals, policies);
  /** @type {Change[]} */
  const changes = [];
  /** @type {(id: string, sentence: Change["message"], edit: (draft: ScenarioDraft) => void) => void} */
  const addChange = (id, sentence, edit) => {
    changes.push({ id, kind: "policy", message: sentence, undo: () => revert(edit) });
  };

  originals.forEach((original, index) => {
    if ([...matches.values()].includes(original)) return;
    const endsPact = original.type === "formal_pact" && !policies.some(({ type }) => type === "formal_pact");
    const sentence = endsPact ? message("No pact.") : describePolicyChange(original, false, policies);
    addChange(`removed.${original.type}.${index}`, sentence, (draft) =>
      draft.policies.splice(index, 0, structuredClone(original)),
    );
  });
  policies.forEach((policy, index) => {
    const id = `policies.${policy.type}.${index}`;
    const original = matches.get(policy);
    if (!original) {
      addChange(id, describePolicyChange(policy, true, originals), (draft) => draft.policies.splice(index, 1));
      return;
    }
    for (const name of listChangedFields(original, policy)) {
      const sentence = describeEditedField(original, policy, name);
      addChange(`${id}.${name}`, sentence, (draft) => restoreField(draft.policies[index], original, name));
    }
  });
  return changes;
}

/**
 * Return a scenario's policies. A link may hold anything here; the model reports what is invalid.
 * @param {Scenario} scenario
 */
function listPolicies({ policies }) {
  return Array.isArray(policies) ? policies.filter((policy) => typeof policy?.type === "string") : [];
}

/**
 * List all differences between two scenarios.
 * @param {Scenario} start
 * @param {Scenario} current
 */
function compareScenarios(start, current) {
  return [...comparePolicies(listPolicies(start), listPolicies(current)), ...compareSettings(start, current)];
}

// --- the baseline and the beliefs ------------------------------------------------------------------------------------

/**
 * Return the title of a baseline that the reader has chosen.
 * @param {ScenarioSource} baseline
 */
function labelBaseline(baseline) {
  if (typeof baseline !== "string") return String(baseline.title ?? baseline.extends);
  const entries = data.controls.scenarios.flatMap(([, scenarios]) => scenarios);
  return entries.find(([name]) => name === baseline)?.[1] ?? baseline;
}

/** @returns {Change[]} */
function listBaselineChanges() {
  if (!state.setup.baseline) return [];
  const before = data.files[BASELINE].label ?? data.files[BASELINE].title ?? "Nothing changes";
  const after = labelBaseline(state.setup.baseline);
  const sentence = message("The baseline changed from “{before}” to “{after}”.", { before, after });
  const undo = () => revert(() => {}, { ...state.setup, baseline: undefined });
  return [{ id: "baseline", kind: "baseline", message: sentence, undo }];
}

/** @returns {Change[]} */
export function listBeliefChanges() {
  return state.beliefs.flatMap((index, slot) => {
    const level = state.levels[slot];
    if (level === null) return [];
    const { ask, steps } = data.beliefs[index];
    const values = { question: ask, before: "Not sure", after: steps[level] };
    const sentence = message("Your answer to “{question}” changed from “{before}” to “{after}”.", values);
    const undo = () => {
      state.levels[slot] = null;
      changeEvents.dispatchEvent(new Event("undo"));
    };
    return [{ id: `belief.${index}`, kind: "assumption", message: sentence, undo }];
  });
}

/** List the differences between the reader's scenario and the one that the reader started from. */
function listEdits() {
  return compareScenarios(startingScenario(), state.setup.scenario ?? startingScenario());
}

/** Return whether the reader has changed the scenario or its baseline. */
export function hasEdits() {
  return Boolean(state.setup.baseline || listEdits().length);
}

/** Return whether the starting scenario's question still applies: its policies are unchanged, or it still has none. */
export function keepsStartingPolicies() {
  if (!state.setup.scenario) return true;
  const [originals, policies] = [startingScenario(), state.setup.scenario].map(listPolicies);
  if (!originals.length) return !policies.length;
  return originals.every((original) => policies.some((policy) => !listChangedFields(original, policy).length));
}

/**
 * List the reader's changes: the baseline, policies, assumptions and beliefs, in that order.
 * @returns {Change[]}
 */
export function listChanges() {
  return [...listBaselineChanges(), ...listEdits(), ...listBeliefChanges()];
}

/**
 * Say which of the two compared scenarios a change applies to, and whether it fixes a value that runs would draw.
 * @param {Change} change
 */
export function describeScope({ kind, replacesRange }) {
  if (replacesRange && kind === "assumption") return "Both scenarios; replaces the range";
  return { assumption: "Both scenarios", policy: "Scenario only", baseline: "Baseline only" }[kind];
}
