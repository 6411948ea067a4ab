/** Sliders, radio groups, checkbox groups and menus for the scenario editor. */

import { element, setText } from "./dom.js";
import { joinSentences, message, toEnglish, withFullStop } from "./messages.js";
import { formatQuantity, FRACTION_UNITS } from "./quantities.js";
import { translate } from "./translation.js";

/** @import { Phrase, SliderSpec } from "./types.js" */
/** @typedef {[value: string, label: Phrase]} Choice */
/** @typedef {{node: HTMLElement, update: () => void}} LiveControl A control that can show a new value in place. */

/** @type {Record<string, string>} */
const EVIDENCE_TEMPLATES = {
  published: "{value} ({low} to {high}), published",
  derived: "{value} ({low} to {high}), derived",
  estimated: "{value} ({low} to {high}), estimated",
};

/** The controls that can have the keyboard focus. */
const FOCUSABLE = "input, select, button, summary";

/**
 * Format the value of a slider with its unit.
 * @param {number} value
 * @param {Pick<SliderSpec, "unit" | "rest" | "isLevel">} spec
 * @returns {Phrase}
 */
function formatValue(value, { unit, rest, isLevel }) {
  if (value === rest && !isLevel) return "unchanged";
  if (unit === "multiplier" && value === 0) return "none";
  return formatQuantity(value, unit, { signed: rest === 0 });
}

/**
 * Describe a slider's default, evidence range and provenance in the format of its value, followed by its help text.
 * @param {SliderSpec} spec
 */
function describeSlider({ evidence, unit, about = "" }) {
  if (!evidence) return about;
  // A per cent sign is repeated within the range; a longer unit is not.
  const rangeUnit = FRACTION_UNITS.includes(unit) ? unit : (unit.match(/^%/)?.[0] ?? "");
  const range = message(EVIDENCE_TEMPLATES[evidence.provenance], {
    value: formatValue(evidence.value, { unit }),
    low: formatValue(evidence.low, { unit: rangeUnit }),
    high: formatValue(evidence.high, { unit: rangeUnit }),
  });
  const markedRange = evidence.isFixed ? message("{range}, fixed in all runs", { range }) : range;
  const summary = evidence.low < evidence.high ? markedRange : formatValue(evidence.value, { unit });
  return about ? joinSentences(withFullStop(summary), about) : summary;
}

/**
 * Create a slider whose track marks the default and the evidence range. It snaps to the default within half a step.
 * @param {string} id
 * @param {SliderSpec} spec
 * @param {() => number} getValue
 * @param {{onMove: (value: number) => void, onRelease: (value: number) => void}} listeners
 * @returns {LiveControl}
 */
export function slider(id, spec, getValue, { onMove, onRelease }) {
  const { step, evidence } = spec;
  const defaultValue = evidence?.value ?? spec.rest ?? spec.low;
  const description = describeSlider(spec);
  const input = element("input", {
    type: "range",
    id,
    step,
    "aria-describedby": description ? `${id}-help` : undefined,
  });
  const valueText = element("span", { class: "value", "aria-hidden": true });
  const help = description ? element("small", { id: `${id}-help` }, description) : "";
  const node = element("div", { class: "slider" }, element("label", { for: id }, spec.title), valueText, input, help);

  /** @param {number} value */
  function showValue(value) {
    const text = formatValue(value, spec);
    setText(valueText, text);
    input.setAttribute("aria-valuetext", translate(text));
    node.classList.toggle("changed", value !== defaultValue);
  }

  function readValue() {
    const value = Number(input.value);
    return Math.abs(value - defaultValue) <= step / 2 ? defaultValue : value;
  }

  let scenarioValue = NaN;
  function update() {
    // Leave the thumb alone unless the value is new, because the reader may be dragging it.
    if (getValue() === scenarioValue) return;
    scenarioValue = getValue();

    // A scenario file can set a value beyond the usual range.
    const low = Math.min(spec.low, scenarioValue);
    const high = Math.max(spec.high, scenarioValue);
    Object.assign(input, { min: low, max: high, value: scenarioValue });
    // A rate has no default, so its mark lies outside the track.
    const mark = evidence || spec.rest !== undefined ? defaultValue : 2 * low - high;
    const marks = { default: mark, low: evidence?.low ?? defaultValue, high: evidence?.high ?? defaultValue };
    for (const [name, value] of Object.entries(marks)) {
      node.style.setProperty(`--${name}`, String((value - low) / (high - low)));
    }
    node.classList.toggle("sourced", Boolean(evidence));
    showValue(scenarioValue);
  }

  input.addEventListener("input", () => {
    showValue(readValue());
    onMove(readValue());
  });
  input.addEventListener("change", () => onRelease(readValue()));
  update();
  return { node, update };
}

/**
 * Replace the controls in a container. The keyboard focus and the unfolded sections stay where they were.
 * @param {HTMLElement} container
 * @param {HTMLElement[]} controls
 */
export function replaceControls(container, controls) {
  const listFocusable = () => /** @type {HTMLElement[]} */ ([...container.querySelectorAll(FOCUSABLE)]);
  const focusIndex = listFocusable().findIndex((control) => control === document.activeElement);
  const focusId = document.activeElement?.id;
  const wereOpen = [...container.querySelectorAll("details")].map((section) => section.open);

  container.replaceChildren(...controls);
  const sections = container.querySelectorAll("details");
  if (sections.length >= wereOpen.length) {
    sections.forEach((section, index) => {
      section.open = wereOpen[index] ?? false;
    });
  }
  if (focusIndex < 0) return;
  const focusable = listFocusable();
  const sameControl = focusable.find(({ id }) => id && id === focusId);
  (sameControl ?? focusable[focusIndex] ?? focusable.at(-1))?.focus({ preventScroll: true });
}

/**
 * Create labelled radio buttons.
 * @param {string} name
 * @param {Choice[]} choices
 * @param {string} selected
 * @param {(value: string) => void} onChange
 */
export function radioButtons(name, choices, selected, onChange) {
  return choices.map(([value, label]) => {
    const input = element("input", { type: "radio", name, value });
    input.checked = value === selected;
    input.addEventListener("change", () => onChange(value));
    return element("label", {}, input, element("span", {}, label));
  });
}

/**
 * Create a group of radio buttons with a legend.
 * @param {Phrase} legend
 * @param {Choice[]} choices
 * @param {string} selected
 * @param {(value: string) => void} onChange
 */
export function radioGroup(legend, choices, selected, onChange) {
  const buttons = radioButtons(toEnglish(legend), choices, selected, onChange);
  return element("fieldset", {}, element("legend", {}, legend), element("div", { class: "steps" }, ...buttons));
}

/**
 * Create a group of checkboxes with a legend.
 * @param {Phrase} legend
 * @param {Record<string, Phrase>} labels By value.
 * @param {string[]} selected
 * @param {(values: string[]) => void} onChange Called with the checked values, in the order of `labels`.
 */
export function checkboxGroup(legend, labels, selected, onChange) {
  const inputs = Object.keys(labels).map((value) => element("input", { type: "checkbox", value }));
  const listChecked = () => inputs.filter(({ checked }) => checked).map(({ value }) => value);
  const boxes = inputs.map((input) => {
    input.checked = selected.includes(input.value);
    input.addEventListener("change", () => onChange(listChecked()));
    return element("label", {}, input, element("span", {}, labels[input.value]));
  });
  return element("fieldset", {}, element("legend", {}, legend), element("div", { class: "choose" }, ...boxes));
}

/**
 * Create the options of a menu.
 * @param {Choice[]} choices
 */
export function menuOptions(choices) {
  return choices.map(([value, label]) => element("option", { value }, label));
}

/**
 * Create a drop-down menu.
 * @param {Phrase | undefined} ariaLabel Undefined if the menu will be inside a label.
 * @param {HTMLElement[]} options
 * @param {string} selected
 * @param {(value: string) => void} onChange
 */
export function menu(ariaLabel, options, selected, onChange) {
  const select = element("select", { "aria-label": ariaLabel }, ...options);
  select.value = selected;
  select.addEventListener("change", () => onChange(select.value));
  return select;
}
