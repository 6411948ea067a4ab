/** Keep the meaning of a scenario in a link of an earlier format, as `migrations/scenarios.py` does for studies. */

import { countryNames, data } from "./data.js";

/** @import { Policy, Scenario } from "./types.js" */

const STRENGTH_TYPES = ["coercion", "inducement", "assertiveness"];
const LEVEL_TYPES = [...STRENGTH_TYPES, "embargo", "export_controls", "base_veto", "burden_demand"];
const TRENDING_PATH = /\.(gdp|gdp_ppp|median_age|export_share_challenger|hub_trust|defence_effort)$/;
// A test runs up to a keyword or a closing bracket. It can have brackets of its own, as in `posture.Korea (South)`.
const KEYWORD_OR_TEST = /\b(?:and|or|not)\b|[^\s()!](?:(?!\s*(?:\b(?:and|or|not)\b|\)|$))(?:\([^()]*\)|[^(]))*/gi;
const TEST_OF_ALLY = /^(.*\bposture\b.*?)\s*(==|!=|≠).*ally/is;
const TEST_OF_ROLE = /^war\.(?!taiwan|korea$|.*sea$)[^<>=!≤≥≠]+$/i;
/** @type {Record<string, string[]>} */
const CLAIMANTS = {
  taiwan_strait: ["TWN"],
  south_china_sea: ["PHL", "VNM", "MYS", "IDN", "TWN", "BRN"],
  east_china_sea: ["JPN", "TWN"],
  korea: ["KOR"],
};
const DAY_MS = 86_400_000;
const YEAR_MS = 365.25 * DAY_MS;

/**
 * Return the start of a year or a day in milliseconds, or its end.
 * @param {number | string} moment
 * @param {number} closing 1 for the end.
 */
function toTime(moment, closing = 0) {
  return typeof moment === "number" ? Date.UTC(moment + closing, 0) : Date.parse(moment) + closing * DAY_MS;
}

/**
 * Return the year or the day that begins at a time, or that ends there.
 * @param {number} time
 * @param {number} closing 1 for the end.
 */
function toMoment(time, closing = 0) {
  const year = new Date(time).getUTCFullYear();
  if (time === Date.UTC(year, 0)) return year - closing;
  return new Date(time - closing * DAY_MS).toISOString().slice(0, 10);
}

/** @param {Policy} policy */
function toSpan(policy) {
  const start = toTime(policy.start);
  return { start, end: policy.end ? toTime(policy.end, 1) : start + (policy.duration ?? Infinity) * YEAR_MS };
}

/**
 * Return the parts of a level in which no later one is in force.
 * @param {Policy} policy
 * @param {Policy[]} levels
 * @param {string[]} everyone
 */
function omitReplacedPeriods(policy, levels, everyone) {
  const { start, end } = toSpan(policy);
  /** @type {string[]} */
  const own = policy.countries ?? everyone;
  const later = levels
    .map((other) => ({ ...toSpan(other), countries: other.countries ?? own }))
    .filter((other) => start < other.start && other.start < end);
  if (!later.length) return [{ ...policy, combines: true }];

  const dates = new Set([start, ...later.flatMap((other) => [other.start, other.end])]);
  // The model refuses a part that starts after the last year.
  const limit = Math.min(end, toTime(Number(data.years.at(-1)), 1));
  const starts = [...dates].filter((date) => date === start || date < limit).sort((first, second) => first - second);
  return starts.flatMap((first, index) => {
    const last = starts[index + 1] ?? end;
    const replacing = later.filter((other) => other.start <= first && first < other.end);
    const countries = own.filter((code) => !replacing.some((other) => other.countries.includes(code)));
    /** @type {Policy} */
    const part = { ...policy, combines: true, start: toMoment(first) };
    delete part.duration;
    if (index) delete part.id;
    if (last < Infinity) part.end = toMoment(last, 1);
    if (countries.length < own.length) part.countries = countries;
    return countries.length ? [part] : [];
  });
}

/**
 * Let the levels that start together combine, until a later one replaces them all.
 * @param {Policy[]} policies
 * @param {string[]} everyone
 */
function combineEqualStarts(policies, everyone) {
  for (const type of LEVEL_TYPES) {
    const levels = policies.filter((one) => one.type === type && one.start && !(one.when || one.while || one.combines));
    if (new Set(levels.map((policy) => toTime(policy.start))).size === levels.length) continue;
    for (const policy of levels) {
      const [first, ...copies] = omitReplacedPeriods(policy, levels, everyone);
      policies[policies.indexOf(policy)] = first;
      policies.push(...copies);
    }
  }
}

/**
 * Leave the members of a pact out of a test for the posture `ally`, and spell out a country's part in an invasion.
 * @param {string} text
 */
function restateTest(text) {
  const [, name, sign] = TEST_OF_ALLY.exec(text) ?? [];
  if (!name) return text.replace(TEST_OF_ROLE, "$& >= 1");
  return sign === "==" ? `(${text} and ${name} != pact)` : `(${text} or ${name} == pact)`;
}

/**
 * State what a scenario meant before format 5.
 * @param {Scenario} scenario
 * @param {Policy[]} policies
 */
function upgradeFromFormat4(scenario, policies) {
  /** @type {string[]} */
  const everyone = scenario.include ?? Object.keys(countryNames());
  for (const policy of policies) {
    for (const keyword of ["when", "while"].filter((name) => policy[name])) {
      policy[keyword] = policy[keyword].replace(KEYWORD_OR_TEST, restateTest);
      if (LEVEL_TYPES.includes(policy.type) && hasRival(policy, policies)) policy.combines = true;
    }
    if (policy.type === "set_parameter" && TRENDING_PATH.test(policy.parameter)) policy.base_year = true;
    const invited = new Set(policy.type === "formal_pact" && scenario.include ? policy.invited : []);
    if (invited.size > 1 && [...invited].some((code) => !everyone.includes(code))) policy.quorum ??= invited.size;
  }
  combineEqualStarts(policies, everyone);

  const absent = scenario.edition ? ["BRN", ...(scenario.edition === 1951 ? ["MYS"] : [])] : [];
  for (const [name, codes] of Object.entries(CLAIMANTS)) {
    const claims = scenario.flashpoints?.[name]?.claims ?? {};
    if (Object.keys(claims).length) for (const code of codes) if (!absent.includes(code)) claims[code] ??= 0;
  }
}

/**
 * @param {Policy} policy
 * @param {Policy[]} policies All policies of its scenario.
 */
function hasRival(policy, policies) {
  return policies.some((other) => other !== policy && other.type === policy.type);
}

/**
 * State what a policy meant before format 4, and remove the fields that were ignored.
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
  } else if (STRENGTH_TYPES.includes(policy.type) && hasRival(policy, policies)) {
    policy.combines = true;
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
 * @param {number} format That of its link.
 */
export function upgradeLinkedScenario(scenario, format) {
  const policies = Array.isArray(scenario.policies) ? scenario.policies : [];
  if (format < 4) {
    keepCountries(scenario);
    for (const policy of policies) upgradePolicy(policy, policies);
  }
  if (format < 5) upgradeFromFormat4(scenario, policies);
}
