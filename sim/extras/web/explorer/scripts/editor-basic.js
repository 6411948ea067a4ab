/** The editor's controls for the terms of the pact, the great powers' policies and the countries' parameters. */

import { startingScenario } from "./assumptions.js";
import { countryNames, data } from "./data.js";
import { element } from "./dom.js";
import { checkboxGroup, radioGroup, slider } from "./form-controls.js";
import { currentScenario, editScenario, prefetchEdit } from "./live-results.js";
import {
  ensurePact,
  findCondition,
  findPolicy,
  getCentralValue,
  getParameter,
  getStartYear,
  moveParameter,
} from "./scenario.js";

/** @import { Policy, PolicySliderSpec, ScenarioDraft, SliderSpec } from "./types.js" */

/**
 * Edit the scenario's pact and keep its thresholds valid. A pact with fewer than two invited countries is removed.
 * @param {(pact: Policy) => void} edit
 */
function editPact(edit) {
  editScenario((draft) => {
    const pact = ensurePact(draft, []);
    edit(pact);
    const invitedCount = pact.invited.length;
    if (pact.quorum > 2) pact.quorum = invitedCount;
    if (pact.minimum) pact.minimum = Math.min(pact.minimum, Math.max(invitedCount, 1));
    if (invitedCount < 2) draft.policies = draft.policies.filter((policy) => policy !== pact);
  });
}

/**
 * Create the choice of how many countries must sign.
 * @param {Policy} pact
 */
function quorumControl(pact) {
  let selected = (pact.quorum ?? pact.invited.length) > 2 ? "all" : "two";
  if (pact.in_force) selected = "none";
  const labels = { all: "if all sign", two: "if two sign", none: "whatever they want" };
  return radioGroup("It holds", Object.entries(labels), selected, (value) =>
    editPact((draft) => {
      delete draft.in_force;
      if (value === "none") draft.in_force = true;
      draft.quorum = value === "two" ? 2 : draft.invited.length;
      draft.minimum = 2;
    }),
  );
}

/**
 * Create the choice of whether the pact replaces existing treaties.
 * @param {Policy} pact
 */
function treatiesControl(pact) {
  const labels = { "": "stay", treaties: "end with it" };
  return radioGroup("Existing treaties", Object.entries(labels), pact.replaces ?? "", (value) =>
    editPact((draft) => {
      if (value) draft.replaces = value;
      else delete draft.replaces;
    }),
  );
}

/**
 * Create the choice of what members owe each other.
 * @param {Policy} pact
 */
function dutyControl(pact) {
  const labels = { 1: "fight", "article 5": "choose, as in NATO", consult: "consult" };
  return radioGroup("If one is attacked, members", Object.entries(labels), String(pact.duty ?? 1), (value) =>
    editPact((draft) => {
      if (value === "1") delete draft.duty;
      else draft.duty = value;
    }),
  );
}

/** Create the controls for whom a pact invites and on what terms. */
export function pactControls() {
  const pact = findPolicy(currentScenario(), "formal_pact");
  const invitations = checkboxGroup("A defence pact is offered to", countryNames(), pact?.invited ?? [], (codes) =>
    editPact((draft) => {
      draft.invited = codes;
    }),
  );
  if (!pact || pact.invited.length < 2) {
    return [invitations, element("p", { class: "means" }, "Choose two countries or more.")];
  }
  return [invitations, quorumControl(pact), treatiesControl(pact), dutyControl(pact)];
}

/**
 * Return the listeners of a slider that edits the scenario. The model starts while the slider is still held.
 * @param {(draft: ScenarioDraft, value: number) => void} edit
 */
function createSliderListeners(edit) {
  return {
    onMove: (/** @type {number} */ value) => prefetchEdit((draft) => edit(draft, value)),
    onRelease: (/** @type {number} */ value) => editScenario((draft) => edit(draft, value)),
  };
}

/**
 * Create a slider that adds, changes or removes a great power's policy. It leaves those with a condition alone.
 * @param {PolicySliderSpec} spec
 */
export function policySlider(spec) {
  const { type, field, rest } = spec;
  const isOwn = (/** @type {Policy} */ policy) => policy.type === type && !findCondition(policy);
  const getValue = () => currentScenario().policies?.find(isOwn)?.[field] ?? rest;
  const listeners = createSliderListeners((draft, value) => {
    const policy = draft.policies.find(isOwn);
    if (value === rest) draft.policies = draft.policies.filter((other) => other !== policy);
    else if (policy) policy[field] = value;
    else draft.policies.push({ type, id: type, start: getStartYear(), [field]: value });
  });
  return slider(`slider-${type}`, spec, getValue, listeners);
}

/**
 * Create a slider for a parameter.
 * @param {string} path
 * @param {string} id
 * @param {Partial<SliderSpec>} overrides
 */
export function parameterSlider(path, id = `slider-${path}`, overrides = {}) {
  const [title, value, low, high, step, unit, about, evidenceLow, evidenceHigh, provenance] =
    data.controls.numbers[path];
  const isFixed = data.controls.held.includes(path);
  const evidence = { value, low: evidenceLow, high: evidenceHigh, provenance, isFixed };
  return slider(
    id,
    { title, low, high, step, unit, about, evidence, ...overrides },
    () => getCentralValue(getParameter(currentScenario(), path)),
    createSliderListeners((draft, newValue) => moveParameter(draft, path, newValue, startingScenario())),
  );
}

/**
 * Create a heading with a country's name, and sliders for its most disputed parameters.
 * @param {number} country
 */
export function countryControls(country) {
  const { code, name } = data.countries[country];
  const paths = data.controls.argued.map((parameter) => `countries.${code}.${parameter}`);
  const sliders = paths.filter((path) => path in data.controls.numbers).map((path) => parameterSlider(path).node);
  return [element("h3", {}, name), ...sliders];
}
