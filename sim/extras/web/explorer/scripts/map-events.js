/** Interaction with the animated map: select a country, follow a world, and adapt to the width. */

import { renderCountryPanel } from "./country-panel.js";
import { data } from "./data.js";
import { byId } from "./dom.js";
import { selectCountry } from "./editor.js";
import { describeError } from "./engine.js";
import { requestWorldReasons } from "./live-results.js";
import { arrangeDots, clusterLayer, findWorldAtPointer, highlightWorld, map, paintDots } from "./map.js";
import { showStatus } from "./model.js";
import { renderMap, renderSwitches } from "./render.js";
import { renderStory } from "./run-story.js";
import { state } from "./state.js";
import { scheduleUrlUpdate } from "./url.js";
import { sampleDrawnWorlds, worlds } from "./worlds.js";

/**
 * How far each key moves the selection through the countries.
 * @type {Record<string, number | undefined>}
 */
const KEY_STEPS = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1, Enter: 0, " ": 0 };

/**
 * Follow one run through all countries and years.
 * @param {number} world -1 to return to all worlds.
 */
export function followWorld(world) {
  state.world = world;
  if (world >= 0 && !worlds.drawn.includes(world)) {
    sampleDrawnWorlds(worlds.drawn.length);
    arrangeDots();
    paintDots();
  }
  renderSwitches();
  highlightWorld(world);
  scheduleUrlUpdate();
  renderCountryPanel();
  renderStory();
  requestWorldReasons();
}

/** Follow the next drawn world. The first is the study's typical run, or else from the middle of the sample. */
function followNextWorld() {
  const typical = data.stories[state.scenario]?.world ?? -1;
  if (state.world < 0 && worlds.matching.includes(typical)) return followWorld(typical);
  const { drawn } = worlds;
  const position = state.world < 0 ? Math.floor(drawn.length / 2) : drawn.indexOf(state.world) + 1;
  followWorld(drawn[position % drawn.length]);
}

/**
 * Return the country of the cluster in which an event occurred, or -1.
 * @param {Event} event
 */
function findEventCountry({ target }) {
  const cluster = /** @type {Element} */ (target).closest(".cluster");
  return cluster ? Number(cluster.getAttribute("data-country")) : -1;
}

/** @param {MouseEvent} event */
function handleClick(event) {
  const country = findEventCountry(event);
  if (country < 0) return;
  if (state.world >= 0) followWorld(findWorldAtPointer(event));
  selectCountry(country);
}

/** @param {KeyboardEvent} event */
function handleKey(event) {
  const step = KEY_STEPS[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const count = data.countries.length;
  selectCountry((findEventCountry(event) + step + count) % count);
  clusterLayer.querySelectorAll("g")[state.country].focus();
}

/** Load the model to tell the story of the followed run. */
async function loadStory() {
  try {
    await requestWorldReasons(true);
    showStatus("");
  } catch (error) {
    showStatus(describeError(error));
  }
}

/** Lay out the map again when its width changes. */
function watchMapWidth() {
  let width = map.clientWidth;
  const observer = new ResizeObserver(() => {
    if (map.clientWidth === 0 || map.clientWidth === width) return;
    width = map.clientWidth;
    renderMap();
  });
  observer.observe(map);
}

/** Set up the map's event listeners. */
export function initMapEvents() {
  byId("follow").addEventListener("click", followNextWorld);
  byId("run-story").addEventListener("click", ({ target }) => {
    if (/** @type {Element} */ (target).id === "tell") loadStory();
  });
  byId("all").addEventListener("click", () => {
    followWorld(-1);
    byId("follow").focus();
  });
  map.addEventListener("pointermove", (event) => {
    if (event.pointerType === "mouse" && state.world < 0) highlightWorld(findWorldAtPointer(event));
  });
  map.addEventListener("pointerleave", () => {
    if (state.world < 0) highlightWorld(-1);
  });
  map.addEventListener("click", handleClick);
  clusterLayer.addEventListener("keydown", handleKey);
  watchMapWidth();
}
