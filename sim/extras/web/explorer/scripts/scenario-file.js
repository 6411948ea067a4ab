/** Write the reader's scenario as a YAML file, with the command that reproduces the page's results. */

import { listAssumptions } from "./assumptions.js";
import { BASELINE, data } from "./data.js";
import { describeError } from "./engine.js";
import { describeEdits, describeStamp } from "./export-notes.js";
import { currentScenario, getOpenFile, seatScenario } from "./live-results.js";
import { quoteFileName, toEnglish } from "./messages.js";
import { runModel, showStatus } from "./model.js";
import { getCustomTitle } from "./scenario.js";
import { answeredBeliefs, state } from "./state.js";

/** @import { ParameterValue, Phrase, Scenario } from "./types.js" */

export const BASELINE_FILE = "my_baseline.yaml";

/** Begins the comment that holds a copy of that file, because a page can read only the file that it is given. */
export const BASELINE_COMMENT = "Baseline: ";

/** Tells the file from earlier downloads, which the commands migrate. */
const FORMAT_COMMENT = "Format 4";

/** Text that needs no quotation marks, unless it is one of the words that YAML reads as a Boolean or as null. */
const PLAIN_TEXT = /^[a-z](?:[\w -]*\w)?$/i;
const RESERVED_WORDS = /^(?:y|n|yes|no|on|off|true|false|null)$/i;

/** Characters that end a line in YAML, or that it does not allow. */
const CONTROL_CHARACTERS = /[\p{Cc}\u2028\u2029\ufffe\uffff]/gu;

/** Characters of a file name that a shell interprets even within quotation marks. */
const SHELL_CHARACTERS = /["$`\\!%]/g;

/**
 * Format text as a YAML scalar.
 * @param {string} text
 */
function formatText(text) {
  if (PLAIN_TEXT.test(text) && !RESERVED_WORDS.test(text)) return text;
  /** @param {string} character */
  const toEscape = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(text).replace(CONTROL_CHARACTERS, toEscape);
}

/**
 * Format an entry of a mapping. Keys that are years stay numbers.
 * @param {[string, unknown]} entry
 */
function formatEntry([key, value]) {
  return `${/^\d+$/.test(key) ? key : formatText(key)}: ${toFlowYaml(value)}`;
}

/**
 * Format a value in YAML's flow style.
 * @param {unknown} value
 * @returns {string}
 */
function toFlowYaml(value) {
  if (Array.isArray(value)) return `[${value.map(toFlowYaml).join(", ")}]`;
  if (value && typeof value === "object") return `{${Object.entries(value).map(formatEntry).join(", ")}}`;
  return typeof value === "string" ? formatText(value) : String(value);
}

/**
 * Return a parameter's name or path with the name that users type, such as `trust_in_us` for `hub_trust`.
 * @param {string} path
 */
export function toTypedPath(path) {
  const { typedNames } = data.controls;
  return path.replace(/[^.]+$/, (name) => (Object.hasOwn(typedNames, name) ? typedNames[name] : name));
}

/**
 * Return the section `countries`, or a part of it, with the names that users type.
 * @param {any} section
 * @returns {unknown}
 */
function withTypedNames(section) {
  if (section?.constructor !== Object) return section;
  return Object.fromEntries(Object.entries(section).map(([key, value]) => [toTypedPath(key), withTypedNames(value)]));
}

/**
 * Return a number or a range with its unit, if the commands might refuse it as ambiguous without one.
 * @param {any} value
 * @param {[number, number, string] | undefined} check The smallest and the largest plausible size, and the unit.
 * @returns {any}
 */
function withUnit(value, check) {
  if (value?.constructor === Object) return { ...value, value: withUnit(value.value, check) };
  if (typeof value !== "number" || !value || !check) return value;
  const [low, high, unit] = check;
  if (low <= Math.abs(value) && Math.abs(value) <= high) return value;
  const [number, suffix] = unit === "relative" ? [100 * value, "%"] : [value, unit];
  return number.toFixed(12).replace(/\.?0+$/, "") + suffix;
}

/**
 * Return a part of a scenario in which no number is ambiguous.
 * @param {any} part
 * @param {string} path Its path, in which a policy is named by its type.
 * @returns {any}
 */
function withUnits(part, path) {
  const { plausible } = data.controls;
  if (Object.hasOwn(plausible, path)) return withUnit(part, plausible[path]);
  if (part?.constructor !== Object) return part;
  /** @param {string} key */
  const toPath = (key) => {
    if (path === "set_parameter" && key === "value") return part.parameter;
    return key === "what_if" ? path : [path, key].filter(Boolean).join(".");
  };
  return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, withUnits(value, toPath(key))]));
}

/**
 * Format a scenario as a YAML file that the commands accept.
 * @param {Scenario} scenario
 * @param {Phrase[]} comments One per line.
 * @param {string[]} table The lines of a country table.
 */
export function toYaml({ policies = [], ...sections }, comments = [], table = []) {
  const { countries, ...settings } = withUnits(sections, "");
  const typedPolicies = policies
    .map((policy) => withUnits(policy, policy.type))
    .map((policy) =>
      policy.type === "set_parameter" ? { ...policy, parameter: toTypedPath(String(policy.parameter)) } : policy,
    );
  const lines = [
    ...comments.map((comment) => `# ${toEnglish(comment).replace(CONTROL_CHARACTERS, " ")}`.trimEnd()),
    ...Object.entries(settings).map(formatEntry),
    ...table,
    ...(countries ? [formatEntry(["countries", withTypedNames(countries)])] : []),
    policies.length ? "policies:" : "policies: []",
    ...typedPolicies.map((policy) => `  - ${toFlowYaml(policy)}`),
  ];
  return `${lines.join("\n")}\n`;
}

/**
 * Return the baseline as a built-in scenario's name, or else as the content of a file.
 * @returns {string | Scenario}
 */
export function resolveBaseline(baseline = state.setup.baseline ?? data.files[BASELINE]) {
  // A built-in scenario takes the last year and the step of the file that it is compared with.
  const isShared = (/** @type {string} */ key) => ["horizon", "step"].includes(key) && key in currentScenario();
  const keys = Object.keys(baseline).filter((key) => !isShared(key));
  if (typeof baseline !== "string" && keys.join() !== "extends") return baseline;
  const name = typeof baseline === "string" ? baseline : baseline.extends;
  // The name becomes part of a shell command, and a link may hold anything in its place.
  return typeof name === "string" && /^\w+$/.test(name) ? name : { extends: name };
}

/**
 * Format an argument of `--set`. A range needs quotation marks, and keeps only the keys that hold its numbers.
 * @param {string} path
 * @param {ParameterValue | string} entry
 */
function formatSetting(path, entry) {
  if (typeof entry === "number") return `${path}=${entry}`;
  if (typeof entry === "string") return `"${path}=${entry}"`;
  const { low, value, high, unclipped } = entry;
  return `"${path}=${toFlowYaml(unclipped ? { low, value, high, unclipped } : { low, value, high })}"`;
}

/**
 * Return the command that gives the page's results. Assumptions apply to both scenarios, as `--set` does.
 * @param {string} baseline A scenario's name or file.
 * @param {string} scenario A file.
 */
function formatCommand(baseline, scenario) {
  const runs = state.seat ? data.worlds : data.fullWorlds;
  const settings = listAssumptions().map(
    ({ path, value }) => ` --set ${formatSetting(toTypedPath(path), withUnits(value, path))}`,
  );
  if (runs !== data.controls.defaultRuns) settings.unshift(` --replicates ${runs}`);
  return `pactsim compare ${baseline} ${quoteFileName(scenario)}${settings.join("")}`;
}

/**
 * Move a scenario's values into the country table of the open file. If that fails, they stay under `countries`.
 * @param {Scenario} scenario
 * @returns {Promise<{file: Scenario, table: string[]}>}
 */
async function fillCountryTable(scenario) {
  const opened = getOpenFile()?.text;
  try {
    const response = opened ? await runModel({ scenario, opened }) : undefined;
    if (response?.problems) showStatus(response.problems.join(" "));
    else if (response) return response;
  } catch (error) {
    showStatus(describeError(error));
  }
  return { file: scenario, table: [] };
}

/** Return the scenario's file by name, and the baseline's if the commands do not know it by name. */
export async function formatScenarioFiles() {
  const baseline = resolveBaseline();
  const defaultName = `${getCustomTitle().toLowerCase().replace(" ", "_")}.yaml`;
  const fileName = getOpenFile()?.name.replace(SHELL_CHARACTERS, "_") ?? defaultName;
  const comments = [formatCommand(typeof baseline === "string" ? baseline : BASELINE_FILE, fileName)];
  if (answeredBeliefs().length)
    comments.push("The command uses all runs; the page uses those that match your answers.");
  const changes = describeEdits().map((change) => `- ${toEnglish(change)}`);
  if (changes.length) comments.push("", "Changes:", ...changes, "");
  comments.push(toEnglish(describeStamp()), FORMAT_COMMENT);
  if (typeof baseline !== "string") comments.push(BASELINE_COMMENT + JSON.stringify(baseline));

  const { seat } = state;
  const scenario = seat ? seatScenario(seat.country, seat.choices) : currentScenario();
  const { file, table } = await fillCountryTable(scenario);
  const files = new Map([[fileName, toYaml(file, comments, table)]]);
  if (typeof baseline !== "string") files.set(BASELINE_FILE, toYaml(baseline, [`The baseline of ${fileName}.`]));
  return files;
}
