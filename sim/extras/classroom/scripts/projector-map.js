/** The projector's map: colour the countries by posture and place their labels. */

import { byId } from "./dom.js";

/** @import { ProjectorView } from "./types.js" */
/** @typedef {{x: number, y: number, width: number}} LabelBox */

const LABEL_SIZE_REM = 1.35;

/** Positions to try for a label, best first: to the right in label widths, and down in line heights. */
const LABEL_OFFSETS = [
  [0, 0.35],
  [0, -0.6],
  [0, 1.3],
  [0.6, 0.35],
  [-0.6, 0.35],
  [0.6, -0.6],
  [0.6, 1.3],
  [-0.6, 1.3],
  [-0.6, -0.6],
  [0, 2.2],
  [0, -1.5],
];

/**
 * Update the year, the colours, the legend and the labels of the map.
 * @param {ProjectorView} view
 */
export function renderMap({ phase, years: [firstYear, lastYear], map: postures, seats }) {
  const map = /** @type {SVGSVGElement} */ (document.querySelector("svg#map"));
  const isClosed = phase === "result" || phase === "debrief";
  byId("year").textContent = String(isClosed ? lastYear : firstYear - 1);

  /** @type {Map<string | undefined, string>} */
  const colours = new Map();
  for (const item of byId("key").querySelectorAll("li")) {
    const posture = item.dataset.posture ?? "";
    colours.set(posture, item.querySelector("i")?.style.background ?? "");
    item.hidden = !Object.values(postures).includes(posture);
  }
  for (const shape of map.querySelectorAll("path")) {
    shape.style.fill = colours.get(postures[shape.dataset.code ?? ""]) ?? "";
  }
  placeLabels(map, new Set(seats.map(({ seat }) => seat)));
}

/**
 * Count the labels that a label would overlap, plus one if it would leave the map.
 * @param {LabelBox} label
 * @param {LabelBox[]} placedLabels
 * @param {number} fontSize In map units.
 * @param {DOMRect} viewBox
 */
function countCollisions({ x, y, width }, placedLabels, fontSize, viewBox) {
  const isClipped = x - width / 2 < viewBox.x || x + width / 2 > viewBox.x + viewBox.width;
  const overlapping = placedLabels.filter(
    (other) => Math.abs(x - other.x) < (width + other.width) / 2 + fontSize / 4 && Math.abs(y - other.y) < fontSize,
  );
  return Number(isClipped) + overlapping.length;
}

/**
 * Label the countries that are seats, each as close to its country as the earlier labels allow.
 * @param {SVGSVGElement} map
 * @param {Set<string>} seatCodes
 */
function placeLabels(map, seatCodes) {
  const unitsPerPixel = 1 / (map.getScreenCTM()?.a ?? 1);
  const fontSize = LABEL_SIZE_REM * unitsPerPixel * parseFloat(getComputedStyle(document.documentElement).fontSize);
  map.style.setProperty("--letters", `${fontSize}px`);

  /** @type {LabelBox[]} */
  const placedLabels = [];
  for (const label of byId("names").querySelectorAll("text")) {
    const isSeat = seatCodes.has(label.dataset.code ?? "");
    label.style.display = isSeat ? "" : "none";
    if (!isSeat) continue;

    const width = label.getComputedTextLength();
    const candidates = LABEL_OFFSETS.map(([right, down]) => ({
      x: Number(label.dataset.x) + right * (width + fontSize),
      y: Number(label.dataset.y) + down * fontSize,
      width,
    }));
    const collisions = candidates.map((box) => countCollisions(box, placedLabels, fontSize, map.viewBox.baseVal));
    const best = candidates[collisions.indexOf(Math.min(...collisions))];
    placedLabels.push(best);
    label.setAttribute("x", String(best.x));
    label.setAttribute("y", String(best.y));
  }
}
