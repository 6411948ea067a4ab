/** Format the reader's changes, the options, the charts' series and the postures as one CSV table in English. */

import { chartData } from "./charts.js";
import { BASELINE, data } from "./data.js";
import { describeChanges, describeRuns, describeStamp } from "./export-notes.js";
import { toEnglish } from "./messages.js";
import { listActors } from "./options.js";
import { state } from "./state.js";
import { countPostures, worlds } from "./worlds.js";

/** @import { Options, Phrase } from "./types.js" */
/** @typedef {Record<string, Phrase | number | undefined>} Row */

/** `record` says what a row holds: a change, a note, a value of a series or of an option, or the share of a posture. */
const COLUMNS = [
  "scenario",
  "country",
  "year",
  "posture",
  "% of runs",
  "record",
  "outcome",
  "value",
  "unit",
  "runs",
  "text",
];

/**
 * Format a CSV cell. Text that a spreadsheet would run as a formula is escaped with an apostrophe.
 * @param {Row[string]} value
 */
function formatCsvCell(value) {
  if (value === undefined) return "";
  if (typeof value === "number") return String(value);
  const text = toEnglish(value)
    .replaceAll("\u00a0", " ")
    .replace(/^(?:\s*[=+\-@＝＋－＠]|[\t\r\n])/, "'$&");
  return `"${text.replaceAll('"', '""')}"`;
}

/**
 * Yield a row for each outcome, scenario and year of the charts, including the charts that are not on display.
 * @returns {Generator<Row>}
 */
function* seriesRows() {
  const { runs, years, charts } = chartData(true);
  for (const { outcome, country, unit, scale, baseline, scenario } of charts) {
    const series = { record: "series", outcome: outcome.replace(/\.[^.]*$/, ""), country: country?.name, unit, runs };
    for (const [index, values] of new Map([
      [BASELINE, baseline],
      [state.scenario, scenario],
    ])) {
      for (const [step, year] of years.entries()) {
        const value = Number((scale * values[step]).toPrecision(10));
        yield { ...series, scenario: data.scenarios[index].label, year, value };
      }
    }
  }
}

/**
 * Yield a row for each year and posture that occurs for a country in a scenario.
 * @param {number} scenario
 * @param {number} country
 * @returns {Generator<Row>}
 */
function* postureRows(scenario, country) {
  const runs = worlds.matching.length;
  const row = {
    record: "posture",
    scenario: data.scenarios[scenario].label,
    country: data.countries[country].name,
    runs,
  };
  for (const [year, counts] of countPostures(scenario, country).entries()) {
    for (const [posture, count] of counts.entries()) {
      if (count === 0) continue;
      const percentage = Number(((100 * count) / runs).toFixed(1));
      yield { ...row, year: data.years[year], posture: data.postures[posture].name, "% of runs": percentage };
    }
  }
}

/**
 * Yield the verdicts and the notes of a table of options, and a row for each of its cells.
 * @param {Options} options
 * @returns {Generator<Row>}
 */
function* optionRows({ code, heading, verdicts, notes, table: [[, ...titles], ...rows], values }) {
  const country = listActors().find((actor) => actor.code === code)?.name;
  for (const text of [heading, ...verdicts, ...notes]) yield { record: "note", country, text };
  for (const [label, ...cells] of rows) {
    const outcome = toEnglish(label).trim();
    for (const [index, text] of cells.entries()) {
      const value = values[outcome]?.[index] ?? undefined;
      if (text) yield { record: "option", scenario: titles[index], country, outcome, value, text };
    }
  }
}

/**
 * Return the results on display as CSV.
 * @param {Options | null} [options] Those of the chosen country.
 */
export function formatResultsCsv(options) {
  /** @type {Row[]} */
  const rows = [
    ...describeChanges().map((text) => ({ record: "change", text })),
    ...[describeRuns(), describeStamp()].map((text) => ({ record: "note", text })),
    ...(options ? optionRows(options) : []),
    ...seriesRows(),
  ];
  for (const scenario of [BASELINE, state.scenario]) {
    for (const country of data.countries.keys()) rows.push(...postureRows(scenario, country));
  }
  const lines = [COLUMNS, ...rows.map((row) => COLUMNS.map((column) => row[column]))];
  return lines.map((cells) => `${cells.map(formatCsvCell).join(",")}\r\n`).join("");
}
