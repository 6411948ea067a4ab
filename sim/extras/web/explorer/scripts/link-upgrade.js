/** Keep the meaning of a scenario in a link from before format 4, as `migrations/scenarios.py` does for studies. */

import { countryNames, data } from "./data.js";

/** @import { Policy, Scenario } from "./types.js" */

const STRENGTH_TYPES = ["coercion", "inducement", "assertiveness"];
const DAYS_IN_YEAR = 365.25;
const DAY_MS = 86_400_000;

/**
 * Return the start of a year or a day in years, or its end.
 * @param {number | string} moment
 * @param {number} closing 1 for the end.
 */
function toTime(moment, closing = 0) {
  if (typeof moment === "number") return moment + closing;
  const year = Number(moment.slice(0, 4));
  return year + ((Date.parse(moment) - Date.UTC(year, 0)) / DAY_MS + closing) / DAYS_IN_YEAR;
}

/**
 * Return a copy of a strength for each later start of its type. Strengths that start together still multiply.
 * @param {Policy} policy
 * @param {Policy[]} dated
 */
function restartStrength(policy, dated) {
  const start = toTime(policy.start);
  const end = policy.end ? toTime(policy.end, 1) : start + (policy.duration ?? Infinity);
  const starts = new Set(dated.filter(({ type }) => type === policy.type).map((other) => other.start));
  return [...starts]
    .filter((moment) => start < toTime(moment) && toTime(moment) < end)
    .map((moment) => {
      /** @type {Policy} */
      const copy = { ...policy, start: moment };
      delete copy.id;
      if (copy.duration) copy.duration = end - toTime(moment);
      return copy;
    });
}

/**
 * State what a policy meant, and remove the fields that were ignored.
 * @param {Policy} policy
 * @param {Policy[]} policies All policies of its scenario.
 */
function upgradePolicy(policy, policies) {
  if (policy.type === "tariff") {
    if (policy.exempt?.ally !== undefined) policy.exempt.pact ??= 0;
    if (typeof policy.rate === "number" && Object.keys(policy.exempt ?? {}).length) policy.exempt_from_cut = true;
    // Without a name, the tariffs of one size fell on the same goods.
    const hasTwin = policies.some((other) => other !== policy && other.coverage === policy.coverage);
    if (policy.coverage < 1 && hasTwin) policy.sector ??= `${Number((100 * policy.coverage).toFixed(10))}% of exports`;
  } else if (policy.type === "minilateral" && policies.some(({ type }) => type === "formal_pact")) {
    delete policy.duty;
  } else if (policy.type === "formal_pact" && policy.in_force && !policy.open_to?.length && !policy.when) {
    delete policy.end;
    delete policy.duration;
  }
}

/**
 * List the page's countries in a scenario that names another one, because naming a country did not add it.
 * @param {Scenario} scenario
 */
function keepCountries(scenario) {
  const codes = Object.keys(countryNames());
  const named = JSON.stringify([scenario.countries, scenario.policies]).match(/\b[A-Z]{3}\b/g) ?? [];
  if (named.some((code) => !codes.includes(code) && !data.controls.owners[`powers.${code}`]))
    scenario.include ??= codes;
}

/**
 * Upgrade a scenario in place.
 * @param {Scenario} scenario
 */
export function upgradeLinkedScenario(scenario) {
  keepCountries(scenario);
  const { policies } = scenario;
  if (!Array.isArray(policies)) return;
  for (const policy of policies) upgradePolicy(policy, policies);
  const dated = policies.filter(
    (policy) => STRENGTH_TYPES.includes(policy.type) && policy.start && !policy.when && !policy.while,
  );
  policies.push(...dated.flatMap((policy) => restartStrength(policy, dated)));
}
