/** Bring the page up to date with the state. Call the narrowest function that covers a change. */

import { renderAnswer } from "./answer.js";
import { renderBeliefForm, renderBeliefTable } from "./beliefs.js";
import { renderChangeList } from "./change-list.js";
import { renderCharts } from "./charts.js";
import { renderCountryPanel } from "./country-panel.js";
import { countCrises, data, lastYear } from "./data.js";
import { byId, inputsNamed, query, setText } from "./dom.js";
import { arrangeDots, layOutMap, paintDots, renderLegend, sampleWorldsForMap } from "./map.js";
import { joinClauses, message } from "./messages.js";
import { renderMainPanel } from "./main-panel.js";
import { renderOverview } from "./overview.js";
import { renderStory } from "./run-story.js";
import { mappedScenario, state } from "./state.js";
import { scheduleUrlUpdate } from "./url.js";
import { selectMatchingWorlds, worlds } from "./worlds.js";

/** An event stays on display for this many years, so that it can be read during playback. */
const EVENT_DISPLAY_YEARS = 4;

/** Describe the scenario's most recent events, or return an empty string if there are none. */
function describeRecentEvents() {
  const currentYear = Number(data.years[state.year]);
  const recent = data.scenarios[mappedScenario()].events.filter(
    ([year]) => year <= currentYear && currentYear < year + EVENT_DISPLAY_YEARS,
  );
  if (!recent.length) return "";
  const [latestYear] = recent[recent.length - 1];
  const texts = recent.filter(([year]) => year === latestYear).map(([, text]) => text);
  return message("{first}: {second}", { first: latestYear, second: joinClauses(texts) });
}

/** Show the number of crises up to the current year: that of the followed run, or else the mean. */
function renderCrisesSoFar() {
  const runs = state.world < 0 ? worlds.matching : [state.world];
  const total = runs.reduce((sum, world) => sum + countCrises(mappedScenario(), world, state.year), 0);
  const number = (total / runs.length).toFixed(runs.length > 1 ? 1 : 0);
  const [inAll, soFar] =
    number === "1"
      ? ["{number} crisis in all", "{number} crisis so far"]
      : ["{number} crises in all", "{number} crises so far"];
  setText(byId("crises"), message(state.year === lastYear() ? inAll : soFar, { number }));

  const mean = message("Mean of {number} runs", { number: runs.length.toLocaleString("en") });
  setText(byId("crises-runs"), runs.length > 1 ? mean : message("Run {number}", { number: runs[0] + 1 }));
}

/** Update the menu of the runs that can be followed. */
function renderRunMenu() {
  const menu = query("#run", HTMLSelectElement);
  const numbers = worlds.matching.map((world) => String(world + 1));
  // Replacing the options would interrupt a reader who types a number.
  if (String(numbers) !== String([...menu.options].map(({ value }) => value))) {
    menu.replaceChildren(...numbers.map((number) => new Option(number)));
  }
  menu.value = String(state.world + 1);
}

/** Update everything that depends on the year. */
export function renderYear() {
  const slider = query("#slide", HTMLInputElement);
  slider.value = String(state.year);
  slider.setAttribute("aria-valuetext", data.years[state.year]);
  setText(byId("year"), data.years[state.year]);
  renderCrisesSoFar();
  setText(byId("event"), describeRecentEvents());
  setText(byId("map-title"), message("Where each country stands in {year}", { year: data.years[state.year] }));
  paintDots();
  renderCountryPanel();
  renderStory();
}

/** Update the switches for the scenario, the map and the followed world. */
export function renderSwitches() {
  const scenario = state.startingScenario ?? state.scenario;
  for (const input of inputsNamed("scenario")) input.checked = !state.setup.opened && Number(input.value) === scenario;
  for (const input of inputsNamed("side")) input.checked = (input.value === "0") === state.showBaseline;
  setText(byId("follow"), state.world < 0 ? "Follow one run" : "Another run");
  for (const id of ["run-menu", "all", "run-status"]) byId(id).hidden = state.world < 0;
  if (state.world >= 0) renderRunMenu();
}

/** Lay out and draw the map again, after its width or the language has changed. */
export function renderMap() {
  layOutMap();
  renderLegend();
  arrangeDots();
  renderYear();
}

/** Update all results, after the scenario, a belief or the data have changed. */
export function renderResults() {
  selectMatchingWorlds();
  sampleWorldsForMap();
  renderAnswer();
  renderChangeList();
  renderMainPanel();
  renderCharts();
  renderOverview();
  renderSwitches();
  renderBeliefForm();
  renderBeliefTable();
  renderLegend();
  arrangeDots();
  renderYear();
  scheduleUrlUpdate();
}
