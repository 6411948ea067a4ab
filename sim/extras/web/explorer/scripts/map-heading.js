/** The map's heading, which tells the map's year from the headline's. */

import { data } from "./data.js";
import { byId, setText } from "./dom.js";
import { message, toEnglish } from "./messages.js";
import { findView, state } from "./state.js";

/** Return the index of the year that the headline refers to, or -1 if it names none. */
export function findHeadlineYear() {
  const headline = findView()?.say[state.scenario]?.lines[0] ?? "";
  return data.years.indexOf(toEnglish(headline).match(/\b(?:by|in) (\d{4})\b/i)?.[1] ?? "");
}

/** Name the map's year in its heading, and offer the headline's year if that is another. */
export function renderMapHeading() {
  setText(byId("map-title"), message("Where each country stands in {year}", { year: data.years[state.year] }));
  const headlineYear = findHeadlineYear();
  const button = byId("headline-year");
  button.hidden = headlineYear < 0 || headlineYear === state.year;
  if (!button.hidden) setText(button, message("Show {year}, as in the headline", { year: data.years[headlineYear] }));
}
