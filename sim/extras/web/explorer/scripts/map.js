/** The map. Each country has a cluster of dots, one for each drawn world, coloured by its posture in that world. */

import { BASELINE, data, describeShare, lastYear, postureAt } from "./data.js";
import { byId, element, postureSwatch, query, setAttributes, setText, svgElement } from "./dom.js";
import { joinSentences, message, toMessage } from "./messages.js";
import { mappedScenario, state } from "./state.js";
import { describeWorld } from "./world-story.js";
import { countPostures, sampleDrawnWorlds, sortWorlds, worlds } from "./worlds.js";

/** @import { Country } from "./types.js" */

/**
 * @typedef {object} Cluster
 * @property {number} x
 * @property {number} y
 * @property {number[]} worlds The world of each dot, in the order of `dotOffsets`.
 */

/** Maps narrower than this many pixels have fewer dots. */
const NARROW_WIDTH = 520;
const MAX_DOTS = { narrow: 61, wide: 121 };

const HINT = matchMedia("(hover: hover)").matches
  ? joinSentences("Point at a dot: the same run lights up in every country.", "Click on a country for its reasons.")
  : "Tap a country for its reasons.";

export const map = query("#map", SVGSVGElement);
export const clusterLayer = query("#clusters", SVGGElement);

// All lengths below are in map units.
let unitsPerPixel = 1;
let clusterRadius = 0;
let dotSpacing = 0;

/** @type {Cluster[]} */
let clusters = [];

/**
 * Positions of the dots relative to the centre of their cluster, from left to right.
 * @type {[number, number][]}
 */
let dotOffsets = [];

/**
 * Select as many worlds to draw as a map has room for.
 * @param {number} width In pixels.
 */
export function sampleWorldsForMap(width = map.clientWidth) {
  sampleDrawnWorlds(width < NARROW_WIDTH ? MAX_DOTS.narrow : MAX_DOTS.wide);
}

/**
 * Create the line from a country to its cluster, unless the cluster covers the country.
 * @param {Cluster} cluster
 * @param {Country} country
 */
function leaderLine(cluster, { x, y }) {
  const distance = Math.hypot(cluster.x - x, cluster.y - y);
  if (distance < clusterRadius * 1.05) return [];
  const fraction = (clusterRadius + 3 * unitsPerPixel) / distance;
  const end = { x2: cluster.x + (x - cluster.x) * fraction, y2: cluster.y + (y - cluster.y) * fraction };
  return [svgElement("line", { x1: x, y1: y, ...end }), svgElement("circle", { cx: x, cy: y, r: 2.5 * unitsPerPixel })];
}

/**
 * Create a cluster's group: a background, an empty path for the dots of each posture, and the country's name.
 * @param {Cluster} cluster
 * @param {number} country
 * @param {number} fontSize
 */
function clusterGroup({ x, y }, country, fontSize) {
  return svgElement(
    "g",
    { class: "cluster", role: "button", tabindex: -1, "data-code": data.countries[country].code },
    svgElement("circle", { cx: x, cy: y, r: clusterRadius + 4 * unitsPerPixel }),
    ...data.postures.map((_, posture) => svgElement("path", { style: `stroke: var(--posture-${posture})` })),
    svgElement("text", { x, y: y + clusterRadius + fontSize * 1.15 }, data.countries[country].name),
  );
}

/** Place the clusters and labels, using the layout that Python computed for the map's width. */
export function layOutMap() {
  const width = map.clientWidth;
  const layout = data.layouts.findLast((candidate) => candidate.width <= width) ?? data.layouts[0];
  unitsPerPixel = layout.span / width;
  clusterRadius = layout.radius;
  clusters = layout.spots.map(([x, y]) => ({ x, y, worlds: [] }));
  const fontSize = layout.letters * unitsPerPixel;

  map.setAttribute("viewBox", `${layout.left} 0 ${layout.span} ${map.viewBox.baseVal.height}`);
  map.style.setProperty("--unit", `${unitsPerPixel}px`);
  map.style.setProperty("--size", `${fontSize}px`);
  setAttributes(query("#fade", SVGElement), { x: layout.left });
  map.querySelectorAll(".name-of-power").forEach((label, index) => {
    const [x, y] = layout.names[index];
    setAttributes(label, { x, y });
  });
  sampleWorldsForMap(width);

  const leaderLines = clusters.flatMap((cluster, country) => leaderLine(cluster, data.countries[country]));
  query("#leads", SVGElement).replaceChildren(...leaderLines);
  clusterLayer.replaceChildren(...clusters.map((cluster, country) => clusterGroup(cluster, country, fontSize)));

  // The layout assumes English names, so a longer translation could leave the map.
  for (const label of clusterLayer.querySelectorAll("text")) {
    const halfWidth = label.getComputedTextLength() / 2;
    const x = Math.min(layout.left + layout.span - halfWidth, Number(label.getAttribute("x")));
    setAttributes(label, { x: Math.max(layout.left + halfWidth, x) });
  }
}

/**
 * Fill a cluster with the points of a hexagonal grid that are closest to its centre.
 * @param {number} count
 */
function packDots(count) {
  let rings = 0;
  while (1 + 3 * rings * (rings + 1) < count) rings += 1;
  const spacing = (2 * clusterRadius) / (2 * rings + 1.2);

  /** @type {[number, number][]} */
  const grid = [];
  for (let row = -rings - 2; row <= rings + 2; row++) {
    for (let column = -rings - 2; column <= rings + 2; column++) {
      grid.push([(column + (row & 1) / 2) * spacing, (row * spacing * Math.sqrt(3)) / 2]);
    }
  }
  /** @type {(a: number[], b: number[]) => number} */
  const leftToRight = (a, b) => a[0] - b[0] || a[1] - b[1];
  grid.sort((a, b) => Math.hypot(...a) - Math.hypot(...b) || leftToRight(a, b));
  return { spacing, offsets: grid.slice(0, count).sort(leftToRight) };
}

/** Give each drawn world a dot in every cluster, from the challenger's side on the left to the hub's on the right. */
export function arrangeDots() {
  const { spacing, offsets } = packDots(worlds.drawn.length);
  dotSpacing = spacing;
  dotOffsets = offsets;
  map.style.setProperty("--dot", `${dotSpacing * 0.86}px`);

  const scenario = mappedScenario();
  clusters.forEach((cluster, country) => {
    // A world keeps its dot in all years. The final posture decides, and the postures over time break ties.
    cluster.worlds = sortWorlds(worlds.drawn, (world) => {
      const total = data.years.reduce((sum, _, year) => sum + postureAt(scenario, country, world, year), 0);
      return postureAt(scenario, country, world, lastYear()) * 1e5 + total;
    });
  });
}

/**
 * Return the SVG path of one dot: a very short line, drawn with round caps.
 * @param {Cluster} cluster
 * @param {number} dot
 */
function dotPath({ x, y }, dot) {
  const [dx, dy] = dotOffsets[dot];
  return `M${(x + dx).toFixed(1)} ${(y + dy).toFixed(1)}h.01`;
}

/**
 * Describe a country's most common posture in the current year, for screen readers.
 * @param {number} country
 */
function describeCluster(country) {
  const counts = countPostures(mappedScenario(), country)[state.year];
  const highest = Math.max(...counts);
  const predicate = toMessage(data.postures[counts.indexOf(highest)].does);
  return message(`{country} ${predicate.template} in {runs}`, {
    ...predicate.args,
    country: data.countries[country].name,
    runs: describeShare(highest, worlds.matching.length),
  });
}

/** Colour the dots by the postures of the current year. */
export function paintDots() {
  clusters.forEach((cluster, country) => {
    const paths = data.postures.map(() => "");
    cluster.worlds.forEach((world, dot) => {
      paths[postureAt(mappedScenario(), country, world, state.year)] += dotPath(cluster, dot);
    });
    const group = clusterLayer.children[country];
    group.querySelectorAll("path").forEach((path, posture) => path.setAttribute("d", paths[posture]));
    setAttributes(group, { "aria-label": describeCluster(country) });
  });
  highlightWorld(state.world);
}

/**
 * Highlight one world's dot in every cluster, and describe that world below the map.
 * @param {number} world Negative to highlight none.
 */
export function highlightWorld(world) {
  const marks = clusters.flatMap((cluster, country) => {
    const dot = cluster.worlds.indexOf(world);
    if (dot < 0) return [];
    const d = dotPath(cluster, dot);
    const posture = postureAt(mappedScenario(), country, world, state.year);
    return [
      svgElement("path", { class: "ring", d }),
      svgElement("path", { d, style: `stroke: var(--posture-${posture})` }),
    ];
  });
  map.classList.toggle("following", marks.length > 0);
  query("#followed", SVGElement).replaceChildren(...marks);
  setText(byId("story"), world >= 0 ? describeWorld(world) : HINT);
}

/**
 * Return the world whose dot is closest to the pointer, or -1 if the pointer is outside all clusters.
 * @param {MouseEvent} event
 */
export function findWorldAtPointer({ clientX, clientY }) {
  const box = map.getBoundingClientRect();
  const x = map.viewBox.baseVal.x + (clientX - box.left) * unitsPerPixel;
  const y = (clientY - box.top) * unitsPerPixel;
  const cluster = clusters.find((other) => Math.hypot(other.x - x, other.y - y) < clusterRadius + dotSpacing);
  if (!cluster) return -1;
  const distances = dotOffsets.map(([dx, dy]) => Math.hypot(cluster.x + dx - x, cluster.y + dy - y));
  return cluster.worlds[distances.indexOf(Math.min(...distances))];
}

/**
 * Return whether any country takes a posture in the first or last year of the scenario or the baseline.
 * @param {number} posture
 */
function isPostureUsed(posture) {
  const counts = data.countries.flatMap((_, country) => [
    countPostures(BASELINE, country),
    countPostures(state.scenario, country),
  ]);
  return counts.some((byYear) => byYear[0][posture] > 0 || byYear[lastYear()][posture] > 0);
}

/** Show the legend of the map. */
export function renderLegend() {
  const number = worlds.drawn.length;
  const all = worlds.matching.length;
  const caption =
    number < all
      ? message("Each dot is a run: {number} of {all}.", { number, all: all.toLocaleString("en") })
      : "Each dot is a run.";
  const entries = data.postures.flatMap(({ name }, posture) =>
    isPostureUsed(posture) ? [element("li", {}, postureSwatch(posture), name)] : [],
  );
  byId("key").replaceChildren(element("li", {}, caption), ...entries);
}
