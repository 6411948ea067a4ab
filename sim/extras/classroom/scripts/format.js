/** Format text and numbers for the classroom pages. */

/**
 * Format the years of a round, such as "2027 to 2029".
 * @param {[number, number]} years
 */
export function formatYears([first, last]) {
  return `${first} to ${last}`;
}

/**
 * Convert the first letter to upper case.
 * @param {string} text
 */
export function capitalize(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/**
 * Capitalize a clause and add a full stop, unless it already ends in punctuation.
 * @param {string} text
 */
export function toSentence(text) {
  return capitalize(text) + (/[.!?”]$/.test(text) ? "" : ".");
}

/**
 * Join names as "A, B and C".
 * @param {string[]} names
 */
export function joinNames(names) {
  if (names.length < 2) return names.join("");
  return `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

/**
 * Format points with their sign, with one decimal place below ten.
 * @param {number} value
 */
export function formatPoints(value) {
  const magnitude = Math.abs(value);
  const digits = magnitude.toFixed(magnitude < 9.95 ? 1 : 0).replace(/\.0$/, "");
  if (digits === "0") return "0";
  return `${value > 0 ? "+" : "\u2212"}${digits}`;
}
