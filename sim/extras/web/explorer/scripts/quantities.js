/** Format the values of parameters and policy fields with their units. */

import { message, toEnglish } from "./messages.js";

/** @import { Phrase } from "./types.js" */

/** Units of values that are stored as fractions and shown as percentages. */
export const FRACTION_UNITS = ["share", "probability", "relative"];

const DEFAULT_DIGITS = 3;
const MAX_DIGITS = 10;

/**
 * Format a value with its unit and a typographic minus sign.
 * @param {number} value
 * @param {string} unit
 * @param {{signed?: boolean, digits?: number, brief?: boolean}} [options] Whether to write a plus sign, the number of
 *   significant digits, and whether to write a multiplier as "×2", which fits into any sentence.
 * @returns {Phrase}
 */
export function formatQuantity(value, unit, { signed = unit === "relative", digits = DEFAULT_DIGITS, brief } = {}) {
  const isFraction = FRACTION_UNITS.includes(unit);
  const rounded = Number((isFraction ? 100 * value : value).toPrecision(digits));
  const number = (signed && value > 0 ? "+" : "") + String(rounded).replace("-", "\u2212");
  if (isFraction || unit === "%") return `${number}%`;
  if (unit === "multiplier") return brief ? `×${number}` : message("{number} times as much", { number });

  // The unit is part of the template, because some languages put it before the number.
  const separator = unit.startsWith("%") ? "" : "\u00a0";
  const word = Math.abs(value) === 1 ? unit.replace(/^points/, "point") : unit;
  return unit ? message(`{number}${separator}${word}`, { number }) : number;
}

/**
 * Format an old and a new value with as many digits as it takes to tell them apart.
 * @param {[number, number]} values
 * @param {string} unit
 * @param {boolean} [signed]
 */
export function formatQuantityPair(values, unit, signed) {
  for (let digits = DEFAULT_DIGITS; ; digits++) {
    const [before, after] = values.map((value) => formatQuantity(value, unit, { signed, digits, brief: true }));
    if (digits === MAX_DIGITS || toEnglish(before) !== toEnglish(after)) return { before, after };
  }
}
