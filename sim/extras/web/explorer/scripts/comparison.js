/** Say what the reader's last change did, by comparing live answers that come from the same runs. */

import { data } from "./data.js";
import { message, toEnglish } from "./messages.js";
import { computeMean, CONQUERED_ALIGNMENT, formatSigned } from "./moves.js";
import { measureChange } from "./preview.js";

/** @import { ModelResponse, Phrase, Policy, Preview, Summary } from "./types.js" */

/**
 * @typedef {object} Measure What the line compares: a share of the runs, or a country's alignment.
 * @property {Phrase} title
 * @property {string} [share] The name of the outcome, if it is a share.
 * @property {(answer: ModelResponse) => number[]} listValues The value in each run.
 * @property {(answer: ModelResponse) => Phrase} formatLevel
 */

/**
 * @param {string} share
 * @param {Phrase} title
 * @returns {Measure}
 */
function measureShare(share, title) {
  return { title, share, listValues: ({ values }) => values[share], formatLevel: ({ levels }) => levels[share] };
}

/**
 * @param {{code: string, in: Phrase}} country
 * @returns {Measure}
 */
function measureAlignment(country) {
  /** @param {ModelResponse} answer */
  const listValues = ({ paired }) => paired.finals[1][country.code].map((value) => value ?? CONQUERED_ALIGNMENT);
  return {
    title: message("Alignment of {country} in {year}", { country: country.in, year: String(data.years.at(-1)) }),
    listValues,
    formatLevel: (answer) => formatSigned(computeMean(listValues(answer)), 2).replace("+", ""),
  };
}

/**
 * Return the policies that only one of two answers has.
 * @param {ModelResponse} before
 * @param {ModelResponse} after
 * @returns {Policy[]}
 */
function listChangedPolicies(before, after) {
  const policies = [before, after].flatMap(({ file }) => file.policies ?? []);
  const texts = policies.map((policy) => JSON.stringify(policy));
  return policies.filter((_, index) => texts.indexOf(texts[index]) === texts.lastIndexOf(texts[index]));
}

/**
 * Choose what answers a change. That is the chance of an offered pact, unless the change concerns only outsiders.
 * Else it is the alignment of a country that the change names, and else whatever clearly moves most.
 * @param {ModelResponse} before
 * @param {ModelResponse} after
 * @param {(ModelResponse | undefined)[]} others Further answers in which a country must be simulated.
 * @returns {Measure}
 */
function chooseMeasure(before, after, ...others) {
  const policies = listChangedPolicies(before, after);
  const answers = [before, after, ...others];
  const countries = data.countries.filter(({ code }) => answers.every((one) => !one || code in one.paired.finals[1]));
  const named = countries.filter(({ code }) => {
    const [from, to] = [before, after].map(({ file }) => JSON.stringify(file.countries?.[code] ?? {}));
    return from !== to || policies.some((policy) => [policy.country, policy.countries].flat().includes(code));
  });

  const [outcome, year] = after.pact_outcome;
  const isInvited = named.some(({ code }) => after.votes.some(({ country }) => country === code));
  const isOffered = after.votes.length && !after.file.policies?.some((policy) => policy.in_force);
  const pact = measureShare(outcome, message("Pact in force by {year}", { year }));
  if (isOffered && (isInvited || !named.length)) return pact;

  const defenders = measureShare("flashpoint_deterrence.mean", "Defenders prevail");
  const changesPact = policies.some(({ type }) => type === "formal_pact");
  if (changesPact && !named.length) return defenders; // members move by definition
  const measures = named.length ? named.map(measureAlignment) : [defenders, ...countries.map(measureAlignment)];
  const sizes = measures.map(({ listValues, share }) => {
    const [change, low, high] = measureChange(listValues(before), listValues(after), after);
    const range = share ? 1 : 2;
    return low > 0 || high < 0 ? Math.abs(change) / range : 0;
  });
  return measures[sizes.indexOf(Math.max(...sizes))];
}

/**
 * Describe how far a preview moves the measure. Its level in so few runs would mislead.
 * @param {Preview} preview
 * @param {Summary} shown
 */
function describePreview({ before, after }, shown) {
  const { title, share, listValues } = chooseMeasure(before, after);
  const changes = measureChange(listValues(before), listValues(after), after);
  if (!share) {
    const [change, low, high] = changes.map((value) => formatSigned(value, 2));
    const values = { outcome: title, change, low, high };
    return message("{outcome}: {change} (90% CI {low} to {high}) compared with the previous answer.", values);
  }
  // The share on display can gain or lose only so much.
  const level = shown.shares[share];
  const [largestLoss, largestGain] = level === undefined ? [1, 1] : [level, 1 - level];
  const [change, low, high] = changes.map((value) =>
    formatSigned(100 * Math.max(-largestLoss, Math.min(largestGain, value)), 1),
  );
  const values = { outcome: title, change, low, high };
  return message("{outcome}: {change} points (90% CI {low} to {high}) compared with the previous answer.", values);
}

/**
 * Describe the measure now, with the previous setting and without the reader's changes.
 * @param {Summary} shown The summary on display.
 * @returns {Phrase} Empty if there is nothing to compare with, or if nothing differs.
 */
export function describeComparison(shown) {
  if (data.preview) return describePreview(data.preview, shown);
  const { current, previous, unchanged } = data.live ?? {};
  if (!current || !unchanged) return "";

  const { title, formatLevel } = chooseMeasure(previous ?? unchanged, current, unchanged);
  const levels = [current, previous ?? unchanged, unchanged].map(formatLevel);
  if (new Set(levels.map((level) => toEnglish(level))).size === 1) return "";

  const values = { outcome: title, now: levels[0], unchanged: levels[2] };
  if (!previous || previous === unchanged) {
    return message("{outcome}: {now} now, {unchanged} without your changes, in the same runs.", values);
  }
  return message(
    "{outcome}: {now} now, {previous} before your last change, {unchanged} without your changes, in the same runs.",
    { ...values, previous: levels[1] },
  );
}
