/** Interaction with the animated map: select a country, follow a world, and adapt to the width. */

import { data, findCountry } from "./data.js";
import { byId, query } from "./dom.js";
import { selectCountry } from "./editor.js";
import { requestWorldReasons } from "./live-results.js";
import { arrangeDots, clusterLayer, findWorldAtPointer, highlightWorld, map } from "./map.js";
import { renderMap, renderSwitches, renderYear } from "./render.js";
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
  }
  renderSwitches();
  renderYear();
  scheduleUrlUpdate();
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
 * Return the country on whose land, name or dots an event occurred, or -1.
 * @param {Event} event
 */
function findEventCountry({ target }) {
  const place = /** @type {Element} */ (target).closest("[data-code]");
  return findCountry(place?.getAttribute("data-code") ?? null);
}

/** @param {MouseEvent} event */
function handleClick(event) {
  const country = findEventCountry(event);
  if (country >= 0) selectCountry(country);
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
  const runMenu = query("#run", HTMLSelectElement);
  runMenu.addEventListener("change", () => followWorld(Number(runMenu.value) - 1));
  query(".region", HTMLElement).addEventListener("click", ({ target }) => {
    if (!(target instanceof Element && target.matches(".load-run"))) return;
    requestWorldReasons(true);
    byId("run-status").scrollIntoView({ block: "nearest" });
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
