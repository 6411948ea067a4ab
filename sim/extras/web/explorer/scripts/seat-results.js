/** The screens of the single-player game that report what followed a decision. */

import { countryNames, data, describeShare, findCountry } from "./data.js";
import { element, headingRow } from "./dom.js";
import { seatScenario } from "./live-results.js";
import { joinSentences, message, toMessage } from "./messages.js";
import { findPolicy } from "./scenario.js";
import { countRunsWithHub, findYear, getMean, getPactShare, getRatifiedShare } from "./seat-runs.js";
import { explainHoldingOut, explainRuns, seatHeadline } from "./seat-screens.js";
import { DECISIONS } from "./seat-script.js";
import { countPostures } from "./worlds.js";

/** @import { ModelResponse, Phrase, Policy, Seat } from "./types.js" */

/** A country's reason for refusing is given if it refuses in at least this share of the runs. */
const NOTABLE_REFUSAL_SHARE = 0.25;

/** @param {number} share */
function formatShare(share) {
  return `${Math.round(100 * share)}%`;
}

/**
 * Create a table whose first column holds the labels of the rows.
 * @param {Phrase[]} headings
 * @param {Phrase[][]} rows
 */
function resultTable(headings, rows) {
  const body = rows.map((cells) => element("tr", {}, ...cells.map((cell) => element("td", {}, cell))));
  return element("table", { class: "roads result" }, headingRow(headings), ...body);
}

/**
 * Say whether the pact has formed.
 * @param {number} share Share of the runs in which it is in force.
 * @param {number} year
 */
function describePactVerdict(share, year) {
  if (share === 1) return message("By {year}, the pact *has formed*.", { year });
  if (share >= 0.5) return message("By {year}, the pact *has probably formed*.", { year });
  if (share > 0) return message("By {year}, the pact *has probably not formed*.", { year });
  return message("By {year}, the pact *has not formed*.", { year });
}

/**
 * Say whether the player's parliament has agreed.
 * @param {Seat} seat
 * @param {ModelResponse} response
 * @param {number} year
 */
function describeParliament({ country, choices }, response, year) {
  if (choices[0] === "r") return "You refused, so your parliament did not vote.";
  const signed = getMean(response, "signed", country, year);
  if (signed === 0) return "You could not sign yet, so your parliament did not vote.";
  return joinSentences(
    message("Enough others agreed for you to sign in {runs}.", { runs: describeShare(signed, 1) }),
    message("Your parliament has ratified the pact in {runs}.", {
      runs: describeShare(getRatifiedShare(response, country, year), 1),
    }),
  );
}

/**
 * Name the least willing of the other countries and its largest cost, if it often refuses.
 * @param {Seat} seat
 * @param {ModelResponse} response
 */
function describeMainRefusal({ country }, { votes }) {
  const [vote] = votes.filter((other) => other.country !== country).sort((a, b) => a.signs - b.signs);
  if (!vote || 1 - vote.signs < NOTABLE_REFUSAL_SHARE) return "";
  return message("{country} refuses at first in {runs}; largest cost: {cost}.", {
    country: { template: "{name}", args: { name: data.countries[findCountry(vote.country)].in }, capital: true },
    // Rounded like the share that is willing, so that the two add up to 100%.
    runs: describeShare(100 - Math.round(100 * vote.signs), 100),
    cost: vote.cost,
  });
}

/**
 * Report on the pact: whether it formed, whether the player's parliament agreed, and who else signed.
 * @param {Seat} seat
 * @param {ModelResponse} response
 */
function pactResult(seat, response) {
  const { resultYear: year } = DECISIONS[0];
  const pact = /** @type {Policy} */ (findPolicy(seatScenario(seat.country, seat.choices), "formal_pact"));
  const share = getPactShare(response, year);

  const countries = new Set([seat.country, ...pact.invited, ...(pact.open_to ?? [])]);
  const rows = [...countries]
    .filter((code) => findCountry(code) >= 0)
    .map((code) => {
      const vote = response.votes.find(({ country }) => country === code);
      const shares = [getMean(response, "signed", code, year), getRatifiedShare(response, code, year)];
      return [countryNames()[code], vote ? formatShare(vote.signs) : "–", ...shares.map(formatShare)];
    });
  const headings = [
    "Share of runs",
    "Willing at first",
    message("Signed by {year}", { year }),
    message("Ratified by {year}", { year }),
  ];
  const summary = joinSentences(
    message("The pact is in force in {runs}.", { runs: describeShare(share, 1) }),
    describeParliament(seat, response, year),
    describeMainRefusal(seat, response),
    response.consent,
  );
  const note = joinSentences(
    "Governments decide again every year, and sign only if enough others are willing.",
    "Each parliament then takes its own time to ratify.",
    explainRuns(response),
  );
  return [
    seatHeadline(describePactVerdict(share, year)),
    element("p", { class: "more" }, summary),
    resultTable(headings, rows),
    element("p", { class: "note" }, note),
  ];
}

/**
 * Say which posture a country most often has in a year of the results on display. Pact members count as allies.
 * @param {string} code
 * @param {number} year
 */
function describeUsualPosture(code, year) {
  const country = findCountry(code);
  const counts = [...countPostures(1, country)[findYear(year)]];
  const { pactPosture } = data.reasons;
  counts[pactPosture - 1] += counts[pactPosture];
  counts[pactPosture] = 0;
  const count = Math.max(...counts);

  // Subject and predicate form one template, because other languages order them differently.
  const predicate = toMessage(data.postures[counts.indexOf(count)].does);
  const args = { ...predicate.args, country: data.countries[country].in, runs: describeShare(count, data.worlds) };
  return { ...message(`{country} ${predicate.template} in {runs}.`, args), capital: true };
}

/**
 * Report on the boycott or the retreat, with the country's position before the event and after the decision.
 * @param {Seat} seat
 * @param {ModelResponse} response
 */
function eventResult({ country, choices }, response) {
  const { year: eventYear, resultYear: year } = DECISIONS[choices.length - 1];
  const years = [eventYear - 1, year];

  /** @type {(variable: string, at: number) => string} */
  const formatCost = (variable, at) => getMean(response, variable, country, at).toFixed(2);
  const headline =
    choices.length === 2
      ? message("In {year}, lost trade costs you *{cost}% of GDP*.", { year, cost: formatCost("trade_loss", year) })
      : message("In {year}, defence costs you *{cost}% of GDP*.", { year, cost: formatCost("effort", year) });
  const delay = choices[2] === "a" ? "Spending takes several years to reach your target." : "";
  const runs = describeShare(countRunsWithHub(country, year), data.worlds);
  const boycott = choices[1] === "h" && !choices[2] ? message("The boycott hits you in {runs}.", { runs }) : "";
  const rows = [
    ["Chance of holding out", ...years.map((at) => formatShare(getMean(response, "deterrence", country, at)))],
    ["Defence spending, % of GDP", ...years.map((at) => formatCost("effort", at))],
    ["Trade lost to coercion and tariffs, % of GDP", ...years.map((at) => formatCost("trade_loss", at))],
    ["Pact in force, share of runs", ...years.map((at) => formatShare(getPactShare(response, at)))],
  ];
  return [
    seatHeadline(headline),
    element("p", { class: "more" }, joinSentences(delay, boycott, describeUsualPosture(country, year))),
    resultTable(["Mean of all runs", ...years.map(String)], rows),
    element("p", { class: "note" }, joinSentences(explainHoldingOut(), explainRuns(response))),
  ];
}

/**
 * Create the screen that reports what followed the latest decision, up to the year before the next.
 * @param {Seat} seat
 * @param {ModelResponse} response The run for the choices so far, which the page must be showing.
 */
export function resultScreen(seat, response) {
  return seat.choices.length === 1 ? pactResult(seat, response) : eventResult(seat, response);
}
