/** The summary of a scenario, with its parts in the order of the terminal. See `sim/output/compare/answer`. */

import { currentSummary } from "./answer.js";
import { data } from "./data.js";
import { byId, element, headingRow } from "./dom.js";
import { joinSentences } from "./messages.js";
import { previewLabel } from "./preview.js";
import { answeredBeliefs, state } from "./state.js";

/** @import { Overview, Phrase, Summary } from "./types.js" */

/**
 * Create a heading with paragraphs, or nothing if there are none.
 * @param {Phrase} heading
 * @param {Phrase[]} sentences
 */
function textSection(heading, sentences) {
  if (!sentences.length) return [];
  return [element("h2", {}, heading), ...sentences.map((sentence) => element("p", {}, sentence))];
}

/**
 * Create the table of alignment and outcomes.
 * @param {Overview} overview
 * @param {Summary} summary
 */
function summaryTable({ heading, labels, shownRows, countries }, { cells, levels }) {
  if (!cells.length) return [];
  // A subset of the runs lacks the column "All join" if the study cannot be repeated.
  const levelHeadings = ["Scenario", "All join"].slice(0, levels[0].length);
  const headings = [heading, data.scenarios[0].label, ...levelHeadings, "Effect"];
  const table = cells.map(([baseline, effect], row) => [baseline, ...levels[row], effect]);
  const rows = shownRows.map((row, position) =>
    element(
      "tr",
      { class: position === countries.length ? "region-starts" : undefined },
      element("th", { scope: "row" }, labels[row]),
      ...table[row].map((text) => element("td", { class: text.endsWith("?") ? "unclear" : undefined }, new Text(text))),
    ),
  );
  const head = headingRow(headings);
  if (data.isPreview) head.firstElementChild?.append(previewLabel());
  return [element("table", { class: "roads" }, element("thead", {}, head), element("tbody", {}, ...rows))];
}

/**
 * Say what would reverse the result. A browser does not test that, so the stored answer stays after a change.
 * @param {Overview} overview
 * @returns {Phrase[]}
 */
function describeReversal({ reversal, hasReversalAtTop }) {
  if (reversal && (data.live || !answeredBeliefs().length)) return hasReversalAtTop ? [] : [reversal];
  if (state.setup.opened) return [];
  const stored = data.storedOverviews[state.startingScenario ?? state.scenario].reversal;
  return stored ? ["In all runs, without your changes:", stored] : [];
}

/** Show the summary of the current scenario under the reader's beliefs. */
export function renderOverview() {
  const overview = data.overviews[state.scenario];
  const summary = currentSummary();
  // A game hides the top of the page.
  const sentences = state.seat ? summary.lines.slice(1) : summary.details;
  const notes = element("p", { class: "note" }, joinSentences(...overview.notes));
  byId("overview").replaceChildren(
    element("div", { id: "happens" }, ...textSection("What was simulated", overview.simulated)),
    element("div", { id: "more" }, ...sentences.map((sentence) => element("p", {}, sentence))),
    element("div", { id: "outcomes" }, ...summaryTable(overview, summary), notes),
    element("div", { id: "reversal" }, ...textSection("What would reverse this?", describeReversal(overview))),
  );
}
