/** Decide what the charts show: the outcomes on offer, the reader's choice, the values and the range of each axis. */

import { focusedCountry } from "./country-panel.js";
import { BASELINE, data } from "./data.js";
import { message } from "./messages.js";
import { state } from "./state.js";

/** @import { ChartContent, ChartLines, OutcomeSpec } from "./types.js" */

export const MAX_CHARTS = 4;

/** The choices for the selected country's alignment, and for that of all countries in small panels. */
const SELECTED_COUNTRY = "alignment";
export const ALL_COUNTRIES = "all";

/**
 * Return the regional outcomes by the name of their series. See `sim/extras/web/series.py`.
 * @returns {Record<string, OutcomeSpec>}
 */
function describeRegionalOutcomes() {
  const percent = { scale: 100, suffix: "%" };
  const shareOfGdp = { scale: 1, suffix: "%", decimals: 2 };
  return {
    pact_in_force: { title: "Pact in force", unit: "% of runs", ...percent, decimals: 0, step: 1, includes: [0, 1] },
    crises: { title: "Crises", unit: "Cumulative number", scale: 1, suffix: "", decimals: 1, step: 2, includes: [0] },
    defenders_prevail: { title: "Defenders prevail", unit: "% of clashes", ...percent, decimals: 1, step: 0.1 },
    trade_loss: { title: "Trade loss", unit: "% of GDP", ...shareOfGdp, step: 0.5, includes: [0] },
    defence_spending: { title: "Defence spending", unit: "% of GDP", ...shareOfGdp, step: 0.5 },
    trust: {
      title: message("Trust in {hub}", data.powers),
      unit: "Probability, %",
      ...percent,
      decimals: 0,
      step: 0.2,
    },
  };
}

/**
 * Describe a country's alignment as an outcome.
 * @param {string} country The country's name.
 * @returns {OutcomeSpec}
 */
function describeAlignment(country) {
  return {
    title: message("Alignment: {country}", { country }),
    unit: message("{challenger} = −1, {hub} = +1", data.powers),
    scale: 1,
    suffix: "",
    decimals: 2,
    step: 0.5,
  };
}

/**
 * Return the results on display. The previous setting is left out unless it has the same runs and years.
 * @returns {ChartContent}
 */
export function chartContent() {
  const { series, previousSeries, isPreview = false } = data;
  const isComparable = previousSeries?.runs === series.runs && String(previousSeries.years) === String(series.years);
  return {
    series: { ...series, scenarios: [series.scenarios[BASELINE], series.scenarios[state.scenario]] },
    previous: isComparable ? previousSeries : undefined,
    isPreview,
  };
}

/**
 * Return the lines of one series, or nothing if the results lack it.
 * @param {string} outcome The name of the series.
 * @param {OutcomeSpec} spec
 * @returns {ChartLines[]}
 */
function findLines(outcome, spec) {
  const { series, previous } = chartContent();
  const [baseline, scenario] = series.scenarios.map((values) => values[outcome]);
  if (!baseline || !scenario) return [];
  return [{ ...spec, outcome, baseline, scenario, previous: previous?.scenarios[1][outcome] }];
}

/**
 * Return the panels of a chart: one for most choices, one per country for `ALL_COUNTRIES`, none for an unknown name.
 * @param {string} choice
 * @returns {ChartLines[]}
 */
export function listPanels(choice) {
  if (choice !== SELECTED_COUNTRY && choice !== ALL_COUNTRIES) {
    const spec = new Map(Object.entries(describeRegionalOutcomes())).get(choice);
    return spec ? findLines(choice, spec) : [];
  }
  const panels = data.countries.flatMap((country) =>
    findLines(`alignment.${country.code}`, { ...describeAlignment(country.name), country }),
  );
  if (choice === ALL_COUNTRIES) return panels;
  return panels.filter(({ country }) => country === data.countries[focusedCountry()]);
}

/** Return the choices that the results have values for, with their titles. */
export function listChoices() {
  return [...Object.keys(describeRegionalOutcomes()), SELECTED_COUNTRY, ALL_COUNTRIES].flatMap((choice) => {
    const [panel] = listPanels(choice);
    if (!panel) return [];
    return [{ choice, title: choice === ALL_COUNTRIES ? "Alignment: all countries" : panel.title }];
  });
}

/** Return the lines of every outcome and country. */
export function listAllPanels() {
  return [...Object.keys(describeRegionalOutcomes()), ALL_COUNTRIES].flatMap(listPanels);
}

/** Return whether a pact comes into force in the results on display, or in the scenario that they started from. */
function hasPact() {
  const { series, previous } = chartContent();
  const starting = data.storedSeries.scenarios[state.startingScenario ?? state.scenario];
  const scenarios = [...series.scenarios, ...(previous?.scenarios ?? []), starting];
  return scenarios.some((values) => values.pact_in_force?.some((share) => share > 0));
}

/**
 * Return what each chart shows: the reader's choice if it is valid, or else the default.
 *
 * The panels of all countries need the room of all charts.
 * @param {number} count The number of charts for which there is room.
 */
export function listVisibleCharts(count) {
  const choices = listChoices();
  const defaults = hasPact()
    ? ["pact_in_force", SELECTED_COUNTRY, "defenders_prevail", "trade_loss"]
    : ["defenders_prevail", SELECTED_COUNTRY, "crises", "trade_loss"];
  const charts = defaults.slice(0, count).map((defaultChoice, slot) => {
    const [preferred] = [state.charts[slot], defaultChoice].flatMap((name) =>
      choices.filter(({ choice }) => choice === name),
    );
    return { slot, ...(preferred ?? choices[slot % choices.length]) };
  });
  const allCountries = charts.find(({ choice }) => choice === ALL_COUNTRIES);
  return allCountries ? [allCountries] : charts;
}

/**
 * Return the range of the vertical axis that some panels share, in the units of the series.
 *
 * It covers every stored scenario and ends on multiples of a coarse step, so that small changes leave it as it is.
 * @param {ChartLines[]} panels
 * @returns {[number, number]}
 */
export function computeAxisRange(panels) {
  const values = panels.flatMap(({ outcome, baseline, scenario, previous = [], includes = [] }) => [
    ...data.storedSeries.scenarios.flatMap((stored) => stored[outcome] ?? []),
    ...baseline,
    ...scenario,
    ...previous,
    ...includes,
  ]);
  const { step } = panels[0];
  const low = Math.floor(Math.min(...values) / step);
  const high = Math.max(low + 1, Math.ceil(Math.max(...values) / step));
  // 3 * 0.1 is slightly above 0.3, which would cost the axis its last tick.
  return [Number((low * step).toFixed(6)), Number((high * step).toFixed(6))];
}

/**
 * Format a value of a series, such as "28%" for 0.28.
 * @param {OutcomeSpec} spec
 * @param {number} value
 */
export function formatChartValue({ scale, decimals, suffix }, value) {
  // Rounding first avoids "-0.00".
  const rounded = Number((scale * value).toFixed(decimals));
  return rounded.toFixed(decimals).replace("-", "−") + suffix;
}
