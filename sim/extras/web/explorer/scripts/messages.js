/** Build messages and render them in English. A message is a template with `{gaps}`, and their values. */

/** @import { Message, Phrase } from "./types.js" */

/**
 * Create a message. Write the template as a single string literal, so that tests can check it against words.csv.
 * @param {string} template
 * @param {Record<string, Phrase | number>} values
 * @returns {Message}
 */
export function message(template, values = {}) {
  const entries = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === "number" ? String(value) : value,
  ]);
  return { template, args: Object.fromEntries(entries) };
}

/**
 * Return a phrase as a message. A plain string becomes a template without gaps.
 * @param {Phrase} phrase
 * @returns {Message}
 */
export function toMessage(phrase) {
  return typeof phrase === "string" ? { template: phrase } : phrase;
}

/**
 * Convert the first letter to upper case.
 * @param {string} text
 */
export function capitalize(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/**
 * Render a phrase in English.
 * @param {Phrase} phrase
 * @returns {string}
 */
export function toEnglish(phrase) {
  if (typeof phrase === "string") return phrase;
  const { template, args = {}, capital } = phrase;
  const text = template.replace(/\{(\w+)\}/g, (gap, name) => (name in args ? toEnglish(args[name]) : gap));
  return capital ? capitalize(text) : text;
}

/** An error with an explanation that can be translated. */
export class PhraseError extends Error {
  /** @param {Phrase} phrase */
  constructor(phrase) {
    super(toEnglish(phrase));
    this.phrase = phrase;
  }
}

/**
 * Add a full stop to a phrase.
 * @param {Phrase} phrase
 * @returns {Phrase}
 */
export function withFullStop(phrase) {
  return typeof phrase === "string" ? `${phrase}.` : { ...phrase, template: `${phrase.template}.` };
}

/**
 * Join sentences into one phrase, skipping empty ones. Each is translated on its own.
 * @param {...Phrase} sentences
 * @returns {Phrase}
 */
export function joinSentences(...sentences) {
  const present = sentences.filter(Boolean);
  if (!present.length) return "";
  return present.reduceRight((second, first) => message("{first} {second}", { first, second }));
}

/**
 * Join one or more clauses as "A; B; C".
 * @param {Phrase[]} clauses
 */
export function joinClauses(clauses) {
  return clauses.reduceRight((second, first) => message("{first}; {second}", { first, second }));
}

/**
 * Join one or more items as "A, B, C".
 * @param {Phrase[]} items
 */
export function joinWithCommas(items) {
  return items.reduceRight((others, first) => message("{first}, {others}", { first, others }));
}

/**
 * Join one or more names as "A, B and C".
 * @param {Phrase[]} names
 */
export function joinNames(names) {
  const last = names[names.length - 1];
  if (names.length === 1) return last;
  return message("{others} and {last}", { others: joinWithCommas(names.slice(0, -1)), last });
}

/**
 * Write a file's name as an argument of a command.
 * @param {string} name
 */
export function quoteFileName(name) {
  return /^[\p{L}\p{N}_.-]+$/u.test(name) ? name : `"${name}"`;
}
