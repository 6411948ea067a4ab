/** Both sides of a pact's terms, before and after the last change: how often it forms, and what it does if all join. */

import { currentSummary } from "./answer.js";
import { data } from "./data.js";
import { byId, element, headingRow, labelledRow } from "./dom.js";
import { message } from "./messages.js";
import { state } from "./state.js";

/** @import { ModelResponse } from "./types.js" */

/**
 * Return a level if all join, with the pact's effect on it. These are the last results to arrive.
 * @param {Pick<ModelResponse, "say" | "overview">} answer
 * @param {string} key A key of `Overview.allJoinRows`.
 */
function formatAllJoin({ say, overview }, key) {
  const row = overview.allJoinRows[key];
  if (row === undefined) return "—";
  const [, level] = say.levels[row];
  const [, , effect] = say.cells[row];
  if (level) return `${level} (${effect})`;
  return data.live ? "…" : "—";
}

/** Show the table, or nothing unless a pact is on offer. */
export function renderPactTrade() {
  const now = { say: currentSummary(), overview: data.overviews[state.scenario] };
  const previous = data.live?.previous;
  const { allJoinRows, labels } = now.overview;
  const table = byId("trade");
  table.replaceChildren();
  if (!now.say.chance || !Object.keys(allJoinRows).length) return;

  const answers = previous ? [previous, now] : [now];
  const headings = ["The pact", ...(previous ? ["Previous"] : []), "Now"];
  const [year] = now.say.chance;
  const chances = answers.map(({ say }) => (say.chance?.[0] === year ? say.chance[1] : "—"));
  const subheading = element("th", { scope: "rowgroup", colspan: headings.length }, "If all join (the pact’s effect)");
  const effects = Object.entries(allJoinRows).map(([key, row]) => {
    const cells = answers.map((answer) => new Text(formatAllJoin(answer, key)));
    return labelledRow([labels[row], ...cells]);
  });
  table.classList.toggle("compares", Boolean(previous));
  table.append(
    element("thead", {}, headingRow(headings)),
    element("tbody", {}, labelledRow([message("Forms by {year}, share of runs", { year }), ...chances])),
    element("tbody", {}, element("tr", {}, subheading), ...effects),
  );
}
