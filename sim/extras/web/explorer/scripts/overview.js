/** The overview of a scenario: every country's change of alignment, the main outcomes, and what would reverse them. */

import { drawText, estimateTextWidth, shortenText } from "./chart-drawing.js";
import { scaleLinear } from "./d3.js";
import { data } from "./data.js";
import { byId, element, svgElement } from "./dom.js";
import { joinClauses, message } from "./messages.js";
import { state } from "./state.js";
import { isEnglish, translate } from "./translation.js";

/** @import { DifferenceRow, Overview } from "./types.js" */

/** Sizes in pixels. */
const HEADER_HEIGHT = 16;
const FOOTER_HEIGHT = 14;
const MIN_ROW_HEIGHT = 10;
const VALUE_WIDTH = 44;

/** The axis reaches at least this far, so that a negligible change does not look large. */
const MIN_AXIS_EXTENT = 0.05;

/** Follows a change whose sign depends on an assumption. */
const REVERSAL_MARK = "*";

/** @param {DifferenceRow} row */
function formatChange({ text, reverses }) {
  return translate(text) + (reverses ? REVERSAL_MARK : "");
}

/**
 * Select the countries that move most, in their given order.
 * @param {DifferenceRow[]} rows
 * @param {number} count
 */
function selectLargest(rows, count) {
  const largest = [...rows].sort((a, b) => Math.abs(b.value ?? 0) - Math.abs(a.value ?? 0)).slice(0, count);
  return rows.filter((row) => largest.includes(row));
}

/**
 * Draw each country's paired difference in alignment, with its 90% interval.
 * @param {Overview} overview
 * @param {number} width
 * @param {number} height
 */
export function drawDifferences({ countries, basis }, width, height) {
  const plotHeight = height - HEADER_HEIGHT - FOOTER_HEIGHT;
  const rows = selectLargest(countries, Math.floor(plotHeight / MIN_ROW_HEIGHT));
  const rowHeight = plotHeight / rows.length;
  const left = Math.min(width / 3, Math.max(...rows.map(({ label }) => estimateTextWidth(translate(label)))) + 10);
  const ends = rows.flatMap(({ value, low, high }) => [value, low, high].map((one) => one ?? 0));
  const range = [Math.min(-MIN_AXIS_EXTENT, ...ends), Math.max(MIN_AXIS_EXTENT, ...ends)];
  const x = scaleLinear(range, [left + 4, width - VALUE_WIDTH - 4]);

  const nodes = rows.flatMap((row, index) => {
    const y = HEADER_HEIGHT + (index + 0.5) * rowHeight;
    const value = row.value ?? 0;
    const colour = row.isSignificant ? "var(--accent)" : "var(--soft)";
    const interval = `M${x(row.low ?? value)},${y}H${x(row.high ?? value)}`;
    const fill = row.isSignificant ? colour : "none";
    return [
      svgElement("path", { d: `M${left},${y}H${width - VALUE_WIDTH}`, style: "stroke: var(--line); opacity: .6" }),
      drawText(shortenText(row.label, left), 0, y, "fill: var(--ink)"),
      svgElement("path", { d: interval, style: `stroke: ${colour}; stroke-width: 2` }),
      svgElement("circle", { cx: x(value), cy: y, r: 3, style: `stroke: ${colour}; fill: ${fill}` }),
      drawText(formatChange(row), width - VALUE_WIDTH + 6, y, row.isSignificant ? `fill: ${colour}` : ""),
    ];
  });
  const selection = message("largest {number} of {all}", { number: rows.length, all: data.countries.length });
  const header = rows.length < data.countries.length ? joinClauses([basis, selection]) : basis;
  const bottom = height - FOOTER_HEIGHT / 2;
  return svgElement(
    "svg",
    { width, height, viewBox: `0 0 ${width} ${height}`, "data-chart": "differences" },
    drawText(shortenText(header, 1.1 * width), 0, HEADER_HEIGHT / 2 - 1),
    svgElement("path", { d: `M${x(0)},${HEADER_HEIGHT}v${plotHeight}`, style: "stroke: var(--soft)" }),
    ...nodes,
    drawText("Lines: 90% CI", 0, bottom),
    drawText(message("towards {hub} →", data.powers), width - VALUE_WIDTH, bottom, "text-anchor: end"),
  );
}

/**
 * Describe the chart of differences for readers who cannot see it.
 * @param {Overview} overview
 */
export function describeDifferences({ countries }) {
  return joinClauses(countries.map(({ label, text }) => message("{first}: {second}", { first: label, second: text })));
}

/** @param {Overview} overview */
function outcomeTable({ outcomes, basis }) {
  const names = [data.scenarios[0].label, data.scenarios[state.scenario].label];
  const headings = [element("th", { scope: "col" }, names[0], new Text(" → "), names[1])];
  const rows = outcomes.map((row) =>
    element(
      "tr",
      row.isSignificant ? { class: "significant" } : {},
      element("th", { scope: "row" }, row.label),
      element("td", {}, new Text(row.levels)),
      element("td", {}, new Text(formatChange(row))),
    ),
  );
  const head = element("tr", {}, element("td"), ...headings, element("th", { scope: "col" }, "Difference"));
  const parts = [element("caption", {}, basis), element("thead", {}, head), element("tbody", {}, ...rows)];
  return element("table", { class: "roads" }, ...parts);
}

/**
 * Create the section on what would reverse a conclusion. The model in a browser does not test that, so the stored
 * conclusions stay after a change.
 * @param {Overview} overview
 */
function conclusionSection(overview) {
  const stored = data.storedOverviews[state.startingScenario ?? state.scenario];
  const source = overview.conclusions.length || !stored ? overview : stored;
  if (!source.conclusions.length) return [];
  const items = source.conclusions.map((phrase) => element("li", {}, phrase));
  return [
    element("h2", {}, "What would reverse this?"),
    ...(source === overview ? [] : [element("p", { class: "note" }, "Without your changes.")]),
    ...(source.assumption ? [element("p", {}, source.assumption)] : []),
    element("p", { class: "note" }, source.basis),
    element("ul", { id: "conclusions" }, ...items),
  ];
}

/** Show the main outcomes of the current scenario, and what they rest on. */
export function renderOverview() {
  const overview = data.overviews[state.scenario];
  if (!overview) return byId("overview").replaceChildren();
  // The headings are composed in English only. The chart and the table hold the same findings.
  const headings = isEnglish() ? [element("p", {}, new Text(`${overview.headings.join(". ")}.`))] : [];
  byId("overview").replaceChildren(
    element("div", {}, element("h2", {}, "At a glance"), ...headings, outcomeTable(overview)),
    element("div", {}, ...conclusionSection(overview)),
  );
}
