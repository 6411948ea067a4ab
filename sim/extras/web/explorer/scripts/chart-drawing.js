/** Draw line charts as SVG. */

import { computeAxisRange, formatChartValue, nameScenarios } from "./chart-data.js";
import { line, scaleLinear } from "./d3.js";
import { svgElement } from "./dom.js";
import { message } from "./messages.js";
import { translate } from "./translation.js";

/** @import { ChartLines, DrawnPanel, LineStyle, Phrase } from "./types.js" */
/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */

/**
 * Return the lines of a chart in the order of the legend. Colour is left to the main chart, where it means a direction.
 * @returns {LineStyle[]}
 */
export function listLineStyles() {
  const { scenario, baseline } = nameScenarios();
  const dotted = "stroke-width: 2; stroke-dasharray: 0 4; stroke-opacity: .6";
  return [
    { key: "scenario", name: scenario, colour: "var(--ink)", stroke: "stroke-width: 2.5" },
    { key: "baseline", name: baseline, colour: "var(--soft)", stroke: "stroke-width: 1.25; stroke-dasharray: 4 4" },
    { key: "previous", name: "Previous", colour: "var(--soft)", stroke: dotted },
  ];
}

/** Sizes in pixels. */
const FONT_SIZE = 11;
const LINE_HEIGHT = 13;
const TICK_LABEL_WIDTH = 28;
const END_VALUE_WIDTH = 44;

/** A narrower plot leaves the names of its lines to the legend, instead of showing them beside their last values. */
const MIN_WIDTH_BESIDE_NAMES = 200;

/**
 * Draw a line of text.
 * @param {Phrase} text
 * @param {number} x
 * @param {number} y The vertical centre.
 * @param {string} style
 */
export function drawText(text, x, y, style = "") {
  return svgElement(
    "text",
    { x, y, dy: ".35em", style: `fill: var(--soft); font-size: ${FONT_SIZE}px; ${style}` },
    text,
  );
}

/**
 * Draw a path in the style of one of the lines.
 * @param {LineStyle} style
 * @param {string} path
 */
export function drawLine({ key, colour, stroke }, path) {
  const style = `fill: none; stroke: ${colour}; stroke-linejoin: round; stroke-linecap: round; ${stroke}`;
  return svgElement("path", { d: path, "data-line": key, style });
}

/**
 * Return the lines that a panel has, each with its style.
 * @param {ChartLines} panel
 */
export function listLines(panel) {
  return listLineStyles().flatMap((style) => {
    const values = panel[style.key];
    return values ? [{ ...style, values }] : [];
  });
}

/**
 * Translate a label, and cut it to a width in pixels.
 * @param {Phrase} phrase
 * @param {number} width
 */
export function shortenText(phrase, width) {
  const characters = [...translate(phrase)];
  if (estimateTextWidth(characters.join("")) <= width) return characters.join("");
  while (characters.length > 1 && estimateTextWidth(`${characters.join("")}…`) > width) characters.pop();
  return `${characters.join("")}…`;
}

/**
 * Mark the value that the headline states, as a point in its year.
 * @param {DrawnPanel} panel
 */
function drawHeadlineMark({ lines, box, x, y }) {
  if (!lines.mark) return [];
  const { year, value: level } = lines.mark;
  const value = formatChartValue(lines, level);
  const text = message("{value} in {year}", { value, year: Math.floor(year) });
  const centre = x(Math.min(year, x.domain()[1]));
  const halfWidth = 0.6 * estimateTextWidth(translate(text));
  const left = Math.max(box.left + halfWidth, Math.min(centre, box.right - halfWidth));
  const halo = "paint-order: stroke; stroke: var(--paper); stroke-width: 4px; stroke-linejoin: round";
  const style = `fill: var(--ink); font-size: 13px; font-weight: 700; text-anchor: middle; ${halo}`;
  const label = drawText(text, left, y(level) - LINE_HEIGHT, style);
  label.classList.add("headline-mark");
  const guide = `M${centre},${y(level)}V${box.bottom}`;
  return [
    svgElement("path", { d: guide, style: "stroke: var(--ink); stroke-dasharray: 2 3" }),
    svgElement("circle", { cx: centre, cy: y(level), r: 4.5, style: "fill: var(--ink)" }),
    label,
  ];
}

/**
 * Move labels apart until they are a line apart and within a range.
 * @param {number[]} positions In ascending order.
 * @param {number} min
 * @param {number} max
 * @param {number} spacing The height of a line.
 */
export function separateLabels(positions, min, max, spacing = LINE_HEIGHT) {
  let limit = min - spacing;
  const pushedDown = positions.map((position) => (limit = Math.max(position, limit + spacing)));
  limit = max + spacing;
  return pushedDown
    .reverse()
    .map((position) => (limit = Math.min(position, limit - spacing)))
    .reverse();
}

/**
 * Draw the last value of each line beside its end.
 * @param {DrawnPanel} panel
 * @param {boolean} withNames
 */
function drawEndLabels({ lines, box, y }, withNames) {
  const ends = listLines(lines).map((style) => ({ ...style, value: style.values[style.values.length - 1] }));
  ends.sort((a, b) => b.value - a.value);
  const positions = separateLabels(
    ends.map(({ value }) => y(value)),
    box.top,
    box.bottom,
  );
  return ends.map(({ key, name, colour, value }, index) => {
    const text = formatChartValue(lines, value) + (withNames ? ` ${translate(name)}` : "");
    const style = `fill: ${colour}; font-weight: ${key === "previous" ? 400 : 600}`;
    const label = drawText(text, box.right + 5, positions[index], style);
    label.classList.add("end-label");
    return label;
  });
}

/**
 * Draw the horizontal grid lines and their values.
 * @param {DrawnPanel} panel
 */
export function drawValueAxis({ lines, box, y }) {
  const height = box.bottom - box.top;
  /** @type {number[]} */
  const ticks = height < 60 ? y.domain() : y.ticks(height < 130 ? 3 : 4);
  return ticks.flatMap((tick) => {
    const rule = svgElement("path", { d: `M${box.left},${y(tick)}H${box.right}`, style: "stroke: var(--line)" });
    const text = String(Number((lines.scale * tick).toPrecision(6))).replace("-", "−");
    return [rule, drawText(text, box.left - 5, y(tick), "text-anchor: end")];
  });
}

/**
 * Draw the first and last year, and the round years between them for which there is room.
 * @param {DrawnPanel} panel
 */
export function drawYearAxis({ box, x }) {
  const [first, last] = x.domain();
  /** @param {number} year */
  const hasRoom = (year) => Number.isInteger(year) && x(year) > box.left + 50 && x(year) < box.right - 50;
  /** @type {number[]} */
  const between = x.ticks((box.right - box.left) / 55).filter(hasRoom);
  /**
   * @param {number} year
   * @param {string} anchor
   */
  const drawYear = (year, anchor) =>
    drawText(String(Math.floor(year)), x(year), box.bottom + LINE_HEIGHT - 2, `text-anchor: ${anchor}`);
  const ticks = [first, ...between, last].map((year) => `M${x(year)},${box.bottom}v4`);
  return [
    svgElement("path", { d: `M${box.left},${box.bottom}H${box.right}${ticks.join("")}`, style: "stroke: var(--line)" }),
    drawYear(first, "start"),
    ...between.map((year) => drawYear(year, "middle")),
    drawYear(last, "end"),
  ];
}

/**
 * Draw a panel's lines, with the scenario on top.
 * @param {DrawnPanel} panel
 * @param {number[]} years
 */
function drawLines({ lines, x, y }, years) {
  return listLines(lines)
    .reverse()
    .map((style) => drawLine(style, line()(style.values.map((value, index) => [x(years[index]), y(value)]))));
}

/**
 * Give a panel its place and scales.
 * @param {ChartLines} lines
 * @param {Box} box
 * @param {number[]} years
 * @param {[number, number]} range
 * @returns {DrawnPanel}
 */
export function placePanel(lines, box, years, range) {
  const x = scaleLinear([years[0], years[years.length - 1]], [box.left, box.right]);
  return { lines, box, x, y: scaleLinear(range, [box.bottom, box.top]) };
}

/**
 * Estimate the width of a label in pixels. East Asian characters are about twice as wide as Latin ones.
 * @param {string} text
 */
export function estimateTextWidth(text) {
  return [...text].reduce((sum, character) => sum + (character > "\u2e7f" ? 1 : 0.55) * FONT_SIZE, 0);
}

/**
 * Draw a chart with its unit and axes.
 * @param {ChartLines} lines
 * @param {number[]} years
 * @param {number} width
 * @param {number} height
 */
export function drawChart(lines, years, width, height) {
  const nameWidth = Math.max(...listLineStyles().map(({ name }) => estimateTextWidth(translate(name))));
  const withNames = width - TICK_LABEL_WIDTH - END_VALUE_WIDTH - nameWidth >= MIN_WIDTH_BESIDE_NAMES;
  const right = width - END_VALUE_WIDTH - (withNames ? nameWidth : 0);
  const box = { left: TICK_LABEL_WIDTH, top: LINE_HEIGHT + 10, right, bottom: height - LINE_HEIGHT - 5 };
  const panel = placePanel(lines, box, years, computeAxisRange([lines]));
  const svg = svgElement(
    "svg",
    { width, height, viewBox: `0 0 ${width} ${height}` },
    drawText(lines.axisTitle ?? lines.unit, 0, LINE_HEIGHT / 2),
    ...drawValueAxis(panel),
    ...drawYearAxis(panel),
    ...drawLines(panel, years),
    ...drawEndLabels(panel, withNames),
    ...drawHeadlineMark(panel),
  );
  return { svg, panel };
}
