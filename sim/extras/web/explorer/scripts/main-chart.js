/** Draw the main chart: every country's mean alignment over time, with the scenario's effect beside its name. */

import { chartContent, computeAxisRange, listAlignmentPanels } from "./chart-data.js";
import {
  drawText,
  drawValueAxis,
  drawYearAxis,
  estimateTextWidth,
  placePanel,
  separateLabels,
  shortenText,
} from "./chart-drawing.js";
import { focusedCountry } from "./country-panel.js";
import { line } from "./d3.js";
import { data } from "./data.js";
import { svgElement } from "./dom.js";
import { message } from "./messages.js";
import { classifyMove } from "./moves.js";
import { markIfPreview } from "./preview.js";
import { translate } from "./translation.js";

/** @import { DrawnPanel, Move, Moves } from "./types.js" */

/** Sizes in pixels. The widths of names are those of `estimateTextWidth`, which assumes a slightly smaller font. */
const MARGIN = { left: 30, top: 22, bottom: 34 };
const LABEL = { indent: 14, maxNameWidth: 100, effectWidth: 62, height: 16, fontSize: 12.5 };

/** The axis reaches at least this far below zero, so that both sides appear. */
const HIGHEST_AXIS_START = -0.1;

/**
 * Draw a country's line, its gap to the baseline, its name and its effect.
 * @param {DrawnPanel} panel
 * @param {Move | undefined} move Undefined if too few runs match the reader's beliefs.
 * @param {{y: number, right: number, fontSize: number}} label
 */
function drawCountry({ lines, box, x, y }, move, label) {
  const { years } = chartContent().series;
  /** @param {number[]} values */
  const toPoints = (values) => years.map((year, index) => [x(year), y(values[index])]);
  const scenario = toPoints(lines.scenario);
  const baseline = toPoints(lines.baseline).reverse();

  const name = shortenText(lines.country?.name ?? "", LABEL.maxNameWidth);
  const nameX = box.right + LABEL.indent;
  const effect = move ? markIfPreview(move.text) : "";
  return svgElement(
    "g",
    { class: `move ${classifyMove(move)}`, "data-code": lines.country?.code, "font-size": label.fontSize },
    svgElement("path", { class: "gap", d: line()([...scenario, ...baseline]) }),
    svgElement("path", { class: "baseline", d: line()(baseline) }),
    svgElement("path", { class: "scenario", d: line()(scenario) }),
    svgElement("path", { class: "leader", d: `M${scenario.at(-1)}L${nameX - 3},${label.y}` }),
    svgElement("text", { x: nameX, y: label.y }, new Text(name)),
    svgElement("text", { x: label.right, y: label.y, class: "value" }, new Text(effect)),
  );
}

/**
 * Place all countries on the same axes, in the order in which their lines end, from the top.
 * @param {number} width
 * @param {number} height
 */
function placeCountries(width, height) {
  const { years } = chartContent().series;
  const last = years.length - 1;
  const countries = listAlignmentPanels().sort((a, b) => b.scenario[last] - a.scenario[last]);

  const longestName = Math.max(...data.countries.map(({ name }) => estimateTextWidth(translate(name))));
  const labelWidth = LABEL.indent + Math.min(longestName, LABEL.maxNameWidth) + LABEL.effectWidth;
  const box = { left: MARGIN.left, top: MARGIN.top, right: width - labelWidth, bottom: height - MARGIN.bottom };
  const [lowest] = computeAxisRange(countries);
  return countries.map((lines) => placePanel(lines, box, years, [Math.min(lowest, HIGHEST_AXIS_START), 1]));
}

/**
 * Draw the chart in an area of some size.
 * @param {Moves} moves
 * @param {number} width
 * @param {number} height
 */
export function drawMainChart(moves, width, height) {
  const { years } = chartContent().series;
  const last = years.length - 1;
  const panels = placeCountries(width, height);
  const { box } = panels[0];

  const spacing = Math.min(LABEL.height, (height - box.top) / panels.length);
  const fontSize = Math.min(LABEL.fontSize, spacing);
  const ends = panels.map(({ lines, y }) => y(lines.scenario[last]));
  const positions = separateLabels(ends, box.top, height - spacing, spacing);

  // Several gaps would hide each other, so the others appear only under the pointer.
  const highlighted = data.countries[focusedCountry()].code;
  const countries = panels.map((panel, index) => {
    const code = panel.lines.country?.code ?? "";
    const country = drawCountry(panel, moves[code], { y: positions[index], right: width, fontSize });
    country.classList.toggle("highlighted", code === highlighted);
    return country;
  });

  const heading = message("Effect in {year}", { year: Math.floor(years[last]) });
  return svgElement(
    "g",
    { class: "main-chart" },
    ...drawValueAxis(panels[0]),
    ...drawYearAxis(panels[0]),
    drawText(message("↑ with {hub}", data.powers), box.left + 2, box.top - 9),
    drawText(message("↓ with {challenger}", data.powers), box.left + 2, height - 9),
    drawText(heading, width, positions[0] - spacing, "text-anchor: end"),
    ...countries,
  );
}
