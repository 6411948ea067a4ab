/** Select the worlds that match the reader's beliefs, and the sample of them that the map draws. */

import { BASELINE, data, lastYear, postureAt } from "./data.js";
import { answeredBeliefs, findView, state } from "./state.js";

/** Indices of the selected worlds. Statistics use `matching`; the map has a dot for each of `drawn`. */
export const worlds = {
  matching: /** @type {number[]} */ ([]),
  drawn: /** @type {number[]} */ ([]),
};

/** @type {Map<string, number[][]>} */
const postureCountCache = new Map();

/** List the worlds of the full study that match the reader's beliefs. */
export function listBelievedWorlds() {
  const answers = answeredBeliefs();
  return [...Array(data.fullWorlds).keys()].filter((world) =>
    answers.every(({ belief, level }) => data.beliefLevels[belief * data.fullWorlds + world] === level),
  );
}

/** Stop following a world that is not selected. One that a preview lacks is followed again after refinement. */
function updateFollowedWorld() {
  const wanted = state.world >= 0 ? state.world : (state.awaitedWorld ?? -1);
  const isSelected = worlds.matching.includes(wanted);
  state.world = isSelected ? wanted : -1;
  state.awaitedWorld = data.isPreview && !isSelected && wanted >= 0 ? wanted : undefined;
}

/** Select the worlds that match the reader's beliefs, or all worlds if too few do. */
export function selectMatchingWorlds() {
  if (data.live) worlds.matching = data.live.worlds;
  else if (findView() && answeredBeliefs().length) worlds.matching = listBelievedWorlds();
  else worlds.matching = [...Array(data.worlds).keys()];
  updateFollowedWorld();
  postureCountCache.clear();
}

/**
 * Sort worlds by a score, and by their index where scores are equal.
 * @param {number[]} indices
 * @param {(world: number) => number} getScore
 */
export function sortWorlds(indices, getScore) {
  const scored = indices.map((world) => ({ world, score: getScore(world) }));
  scored.sort((a, b) => a.score - b.score || a.world - b.world);
  return scored.map(({ world }) => world);
}

/**
 * Select the worlds to draw: a systematic sample, ordered by the region's final alignment in the baseline.
 * @param {number} maxCount
 */
export function sampleDrawnWorlds(maxCount) {
  const sorted = sortWorlds(worlds.matching, (world) =>
    data.countries.reduce((sum, _, country) => sum + postureAt(BASELINE, country, world, lastYear()), 0),
  );
  const step = Math.max(1, sorted.length / maxCount);
  worlds.drawn = [];
  for (let position = step / 2; position < sorted.length; position += step) {
    worlds.drawn.push(sorted[Math.floor(position)]);
  }
  // The world that the reader follows always has a dot.
  if (state.world >= 0 && !worlds.drawn.includes(state.world)) worlds.drawn[0] = state.world;
}

/**
 * Count the matching worlds in which a country takes each posture.
 * @param {number} scenario
 * @param {number} country
 * @returns {number[][]} Counts by year and posture.
 */
export function countPostures(scenario, country) {
  const key = `${scenario}:${country}`;
  const cached = postureCountCache.get(key);
  if (cached) return cached;

  const counts = data.years.map(() => data.postures.map(() => 0));
  for (const world of worlds.matching) {
    for (let year = 0; year <= lastYear(); year++) counts[year][postureAt(scenario, country, world, year)] += 1;
  }
  postureCountCache.set(key, counts);
  return counts;
}
