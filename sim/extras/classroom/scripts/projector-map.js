/** The projector's map: colour the countries by posture and place their labels. */

import { byId } from "./dom.js";

/** @import { ProjectorView } from "./types.js" */
/** @typedef {{x: number, y: number, width: number}} LabelBox */

/** Font sizes to try for the labels, until all fit. */
const LABEL_SIZES_REM = [1.35, 1.2, 1.05, 0.9];

/** Overlapping another label is this many times worse than covering another country. */
const OVERLAP_WEIGHT = 3;

/** Positions beside its country to try for a label, best first: to the right in label widths, and down in line heights. */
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
  const labels = [...byId("names").querySelectorAll("text")].filter((label) => {
    const isSeat = seats.some(({ seat }) => seat === label.dataset.code);
    label.style.display = isSeat ? "" : "none";
    return isSeat;
  });
  for (const size of LABEL_SIZES_REM) {
    if (placeLabels(map, labels, size) === 0) break;
  }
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
 * Place each label beside its country, clear of earlier labels and of the other countries. Return the collisions left.
 * @param {SVGSVGElement} map
 * @param {SVGTextElement[]} labels
 * @param {number} sizeInRem
 */
function placeLabels(map, labels, sizeInRem) {
  const unitsPerPixel = 1 / (map.getScreenCTM()?.a ?? 1);
  const fontSize = sizeInRem * unitsPerPixel * parseFloat(getComputedStyle(document.documentElement).fontSize);
  map.style.setProperty("--letters", `${fontSize}px`);

  // A label's `y` is its baseline, which lies below its centre.
  const countries = labels.map(({ dataset: { x, y } }) => ({ x: Number(x), y: Number(y) + 0.35 * fontSize, width: 0 }));
  /** @type {LabelBox[]} */
  const placedLabels = [];
  let total = 0;
  let leaders = "";
  for (const [index, label] of labels.entries()) {
    const width = label.getComputedTextLength();
    const candidates = LABEL_OFFSETS.map(([right, down]) => ({
      x: Number(label.dataset.x) + right * (width + fontSize),
      y: Number(label.dataset.y) + down * fontSize,
      width,
    }));
    const otherCountries = countries.filter((_, other) => other !== index);
    const collisions = candidates.map(
      (box) =>
        OVERLAP_WEIGHT * countCollisions(box, placedLabels, fontSize, map.viewBox.baseVal) +
        countCollisions(box, otherCountries, fontSize / 2, map.viewBox.baseVal),
    );
    const fewest = Math.min(...collisions);
    const best = candidates[collisions.indexOf(fewest)];
    total += fewest;
    placedLabels.push(best);
    label.setAttribute("x", String(best.x));
    label.setAttribute("y", String(best.y));
    // A label to the side of its country is joined to it by a line.
    const { x, y } = label.dataset;
    const nearestEnd = best.x + (Math.sign(Number(x) - best.x) * width) / 2;
    if (best.x !== Number(x)) leaders += `M${x} ${y}L${nearestEnd} ${best.y - 0.35 * fontSize}`;
  }
  byId("leaders").setAttribute("d", leaders);
  return total;
}
