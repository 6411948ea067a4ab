/**
 * Translate phrases by looking up their English template in words.csv, as gettext does.
 *
 * Text without a translation stays as it is, since it may be the reader's own.
 */

import { resolveParticles } from "./korean.js";
import { capitalize, toEnglish } from "./messages.js";

/** @import { Message, Phrase, Summary } from "./types.js" */

/** A gap in a translation. `{amount*10}` scales a number, for languages that count in hundred millions. */
const GAP = /\{(\w+)(?:\*([\d.]+))?\}/g;

/** Spaces at which a line must not break, as in "(25 to 30)". */
const UNBREAKABLE_SPACE = /(?<=\d) (?=to \d+\))|(?<=\d to) (?=\d+\))/g;

/**
 * Translations by key, or null while the page is in English.
 * @type {Map<string, string> | null}
 */
let catalogue = null;

/**
 * Messages by their English text. See `toTranslatableString`.
 * @type {Map<string, Message>}
 */
const registeredMessages = new Map();

/**
 * Normalise a row of the table: remove the final full stop, and convert `{#Name}` to `{name}`.
 * @param {string} template
 */
function normalizeTemplate(template) {
  return template.replace(/(?<=.)[.。]$/, "").replace(/\{#?(\w+)/g, (_, name) => `{${name.toLowerCase()}`);
}

/**
 * Return the key of an English text, which ignores its initial capital, final full stop and typography.
 * @param {string} english
 */
function toKey(english) {
  const text = normalizeTemplate(english.replaceAll("\u00a0", " ").replaceAll("’", "'").trim());
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/**
 * Select the language into which phrases are translated.
 * @param {Record<string, string[]>} words Translations by English text, with one column for each language.
 * @param {number} column The language's column, or -1 for English.
 */
export function loadCatalogue(words, column) {
  if (column < 0) {
    catalogue = null;
    return;
  }
  catalogue = new Map();
  for (const [english, translations] of Object.entries(words)) {
    if (translations[column]) catalogue.set(toKey(english), normalizeTemplate(translations[column]));
  }
}

/** Return whether the page is in English. */
export function isEnglish() {
  return catalogue === null;
}

/**
 * Return the translation of a template or plain string, without its full stop, or undefined if there is none.
 * @param {string} english
 */
export function lookUp(english) {
  const key = toKey(english);
  return catalogue?.get(key) ?? catalogue?.get(toKey(key.replace(/^the /, "")));
}

/**
 * Return a message's English text, and remember the message so that this text can be translated later.
 *
 * This is for text that makes a round trip through the model as a plain string, such as a scenario's label.
 * @param {Message} source
 */
export function toTranslatableString(source) {
  const english = toEnglish(source);
  registeredMessages.set(english, source);
  return english;
}

/**
 * Give a translation the initial capital and the full stop of its English template.
 * @param {string} translation
 * @param {Message} source
 */
function restorePunctuation(translation, { template, capital }) {
  const text = capital || /^\p{Lu}/u.test(template) ? capitalize(translation) : translation;
  return /.\.$/.test(template) ? text + (lookUp(".") ?? ".") : text;
}

/**
 * Translate a phrase and, recursively, the values of its gaps.
 * @param {Phrase} phrase
 * @returns {string}
 */
function translateParts(phrase) {
  if (typeof phrase === "string") {
    const translation = lookUp(phrase);
    if (translation !== undefined) return restorePunctuation(translation, { template: phrase });
    const registered = registeredMessages.get(phrase);
    return registered ? translateParts(registered) : phrase;
  }

  const args = phrase.args ?? {};
  const template = lookUp(phrase.template) ?? phrase.template.replace(/\.$/, "");
  const filled = template.replace(GAP, (gap, name, factor) => {
    if (!(name in args)) return gap;
    if (!factor) return translateParts(args[name]);
    const scaled = Number(toEnglish(args[name]).replaceAll(",", "")) * Number(factor);
    return String(Number(scaled.toPrecision(3)));
  });
  return restorePunctuation(filled, phrase);
}

/**
 * Render a phrase in the reader's language.
 * @param {Phrase} phrase
 */
export function translate(phrase) {
  if (isEnglish()) return toEnglish(phrase);
  // Chinese and Japanese have no space between sentences.
  return resolveParticles(translateParts(phrase)).replace(/(?<=[。？！]) /g, "");
}

/**
 * Replace the spaces within "(25 to 30)" with no-break spaces.
 * @param {string} text
 */
export function keepNumbersTogether(text) {
  return text.replace(UNBREAKABLE_SPACE, "\u00a0");
}

/**
 * Translate the headline of a summary and locate the number that is emphasised in it.
 * @param {Summary} summary
 * @returns {{text: string, start: number, end: number}}
 */
export function translateHeadline({ lines: [headline], number: [start, end] }) {
  const text = translate(headline);
  if (isEnglish()) return { text, start, end };

  const highlight = typeof headline === "string" ? "" : (headline.highlight ?? "");
  // A translation may split the highlighted phrase; then only its digits are emphasised.
  const digits = toEnglish(highlight).match(/[\d.,]+/)?.[0];
  const emphasis = [translate(highlight), digits].find((candidate) => candidate && text.includes(candidate)) ?? "";
  const index = text.indexOf(emphasis);
  return { text, start: index, end: index + emphasis.length };
}
