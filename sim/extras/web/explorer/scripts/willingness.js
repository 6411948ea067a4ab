/** The bars above the main chart: how often each invited country and the hub are willing to sign a pact. */

import { currentSummary } from "./answer.js";
import { data } from "./data.js";
import { element } from "./dom.js";
import { message } from "./messages.js";
import { markIfPreview, previewLabel, showsPreview } from "./preview.js";
import { translate } from "./translation.js";

/** @import { WillingShare } from "./types.js" */

/** Return the answers on display: those of a preview, or else of the summary. */
export function currentWillingness() {
  return data.preview?.willingness ?? currentSummary().willingness;
}

/** Return the title of the bars, and what they measure. */
function describeBars() {
  const { year } = currentWillingness();
  return {
    title: year ? message("Willing to sign in {year}", { year }) : "Willing to sign at the first offer",
    measure: "Share of runs",
  };
}

/**
 * Name a country's largest cost of signing, if it has one.
 * @param {WillingShare} vote
 */
function describeCost({ cost }) {
  return cost && message("largest cost: {cost}", { cost });
}

/**
 * Return a country's answer in the same runs without the reader's changes, if it is known and differs.
 * @param {WillingShare} vote
 */
function findUnchangedVote({ code, share }) {
  const summary = data.preview ? data.preview.unchanged : data.live?.unchanged?.say;
  const unchanged = summary?.willingness.votes.find((vote) => vote.code === code);
  return unchanged && Math.round(100 * unchanged.share) !== Math.round(100 * share) ? unchanged : undefined;
}

/**
 * Create one country's row.
 * @param {WillingShare} vote
 */
function voteRow(vote) {
  const track = element("span", { class: "track" }, element("i", { style: `width: ${100 * vote.share}%` }));
  const unchanged = findUnchangedVote(vote);
  if (unchanged) track.append(element("span", { class: "unchanged", style: `left: ${100 * unchanged.share}%` }));
  return element(
    "li",
    { "data-code": vote.code },
    element("span", { class: "name" }, vote.name),
    element("b", {}, new Text(markIfPreview(translate(vote.text)))),
    track,
    element("small", {}, describeCost(vote)),
  );
}

/** Create what the first screen may have no room for: the effect if all join, and the largest costs of signing. */
export function pactDetails() {
  const costs = currentWillingness().votes.filter(({ cost }) => cost);
  const items = costs.map((vote) => element("li", {}, element("b", {}, vote.name), new Text(" "), describeCost(vote)));
  return [element("p", {}, data.preview ? "" : currentSummary().allJoin), element("ul", {}, ...items)];
}

/** Create the figure of the bars, or nothing unless a pact is on offer. */
export function willingnessFigure() {
  const { votes } = currentWillingness();
  if (!votes.length) return [];
  const { title, measure } = describeBars();
  const heading = element("b", {}, title, showsPreview() ? previewLabel() : "");
  const caption = element("figcaption", {}, heading, element("small", {}, measure));
  if (votes.some(findUnchangedVote)) caption.append(element("small", { class: "mark-key" }, "Without your changes"));
  const rows = element("ul", {}, ...votes.map(voteRow));
  return [element("figure", { id: "willingness" }, caption, rows)];
}
