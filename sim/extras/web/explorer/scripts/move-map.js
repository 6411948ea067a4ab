/** Draw the main panel's map of each country's change in alignment. */

import { drawText, estimateTextWidth } from "./chart-drawing.js";
import { data } from "./data.js";
import { byId, setAttributes, svgElement } from "./dom.js";
import { map } from "./map.js";
import { message } from "./messages.js";
import { markIfPreview, showsPreview } from "./preview.js";
import { translate } from "./translation.js";

/** @import { Moves } from "./types.js" */

/**
 * @typedef {object} MoveLabel A country's change in alignment, as it is drawn.
 * @property {string} code
 * @property {string} name
 * @property {string} text
 * @property {string} colour
 */

/** Sizes in pixels of the badge that holds a country's number, and of a step of the key. */
const BADGE = { width: 36, previewWidth: 43, height: 13.5 };
const KEY_STEP = { width: 28, height: 9 };
const KEY_HEIGHT = 54;

/**
 * Return whether a colour is so dark that text on it must be white.
 * @param {string} colour Such as "#123f78".
 */
function isDark(colour) {
  return parseInt(colour.slice(1, 3), 16) * 0.3 + parseInt(colour.slice(3, 5), 16) * 0.6 < 110;
}

/**
 * Draw a country's name and its change, with a line to its land.
 * @param {MoveLabel} move
 */
function drawLabel({ code, name, text, colour }) {
  const { box, unit, labels } = data.moveMap;
  const { centre, line } = labels[code];
  const [x, y] = centre;
  const width = (showsPreview() ? BADGE.previewWidth : BADGE.width) * unit;
  const height = BADGE.height * unit;
  // The layout assumes English names, so a longer translation could leave the map.
  const halfWidth = (estimateTextWidth(translate(name)) * unit) / 2;
  const nameX = Math.max(box[0] + halfWidth, Math.min(x, box[0] + box[2] - halfWidth));
  return svgElement(
    "g",
    { class: "move", "data-code": code },
    svgElement("polyline", { points: line.join(" ") }),
    svgElement("text", { x: nameX, y: y - height / 2 }, name),
    svgElement("rect", { x: x - width / 2, y, width, height, rx: height / 2, fill: colour }),
    svgElement("text", { x, y: y + height / 2, class: isDark(colour) ? "value on-dark" : "value" }, new Text(text)),
  );
}

/**
 * Draw the countries and their labels.
 * @param {Moves} byCountry
 */
function drawCountries(byCountry) {
  const { box, unit, labels, challenger, colours } = data.moveMap;
  const moves = data.countries
    .filter(({ code }) => code in byCountry)
    .map(({ code, name }) => ({
      code,
      name,
      text: markIfPreview(byCountry[code].text),
      colour: colours[byCountry[code].colour],
    }));
  const nodes = [...map.querySelectorAll("path[data-code]")].map((path) => {
    const copy = /** @type {SVGElement} */ (path.cloneNode());
    copy.style.fill = moves.find(({ code }) => code === copy.dataset.code)?.colour ?? "";
    return copy;
  });
  if (challenger) {
    const [x, y] = labels[challenger.code].centre;
    nodes.push(svgElement("text", { x, y, class: "power-name" }, challenger.name));
  }
  nodes.push(...moves.filter(({ code }) => code in labels).map(drawLabel));

  const attributes = { viewBox: box.join(" "), style: `--unit: ${unit}px` };
  return svgElement("svg", { class: "move-map", ...attributes }, ...nodes);
}

/** Draw the key to the colours, and the note on borders. */
function drawKey() {
  const { limits } = data.moveMap;
  const colours = data.moveMap.colours.slice(0, -1);
  const width = colours.length * KEY_STEP.width;
  const steps = colours.map((fill, index) =>
    svgElement("rect", { x: index * KEY_STEP.width, y: 14, ...KEY_STEP, fill }),
  );
  const ticks = [...[...limits].reverse(), ...limits].map((limit, index) =>
    drawText(String(limit), (index + 1) * KEY_STEP.width, 31, "text-anchor: middle; font-size: 10px"),
  );
  return svgElement(
    "g",
    {},
    drawText(message("← away from {hub}", data.powers), 0, 6),
    drawText("closer →", width, 6, "text-anchor: end"),
    ...steps,
    ...ticks,
    drawText(byId("borders").textContent ?? "", 0, 44, "font-size: 10px"),
  );
}

/**
 * Draw the map above its key, as large as an area allows.
 * @param {Moves} moves
 * @param {number} width
 * @param {number} height
 */
export function drawMoveMap(moves, width, height) {
  const [, , mapWidth, mapHeight] = data.moveMap.box;
  const scale = Math.max(0, Math.min(width / mapWidth, (height - KEY_HEIGHT) / mapHeight));
  const countries = drawCountries(moves);
  setAttributes(countries, { width: scale * mapWidth, height: scale * mapHeight });
  const key = drawKey();
  setAttributes(key, { transform: `translate(0 ${scale * mapHeight})` });
  return svgElement("g", {}, countries, key);
}
