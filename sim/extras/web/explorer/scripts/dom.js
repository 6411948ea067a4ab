/** Find and create elements. All text that passes through here is translated. */

import { isEnglish, translate } from "./translation.js";

/** @import { Phrase } from "./types.js" */
/** @typedef {Record<string, Phrase | number | boolean | undefined>} Attributes */

export const SVG_NAMESPACE = "http://www.w3.org/2000/svg";

/** Attributes that readers see or hear. */
const TRANSLATED_ATTRIBUTES = ["aria-label", "label", "placeholder"];

/**
 * The source of each text node or attribute, from which it is translated again when the language changes.
 * @type {WeakMap<Node, {phrase: Phrase, english?: string}>}
 */
const sources = new WeakMap();

/**
 * Return the element that matches a selector, which must exist and be of the given class.
 * @template {Element} T
 * @param {string} selector
 * @param {new () => T} elementClass
 */
export function query(selector, elementClass) {
  const found = document.querySelector(selector);
  if (!(found instanceof elementClass)) throw new Error(`the page has no ${elementClass.name} ${selector}`);
  return found;
}

/**
 * Return the HTML element with an id, which must exist.
 * @param {string} id
 */
export function byId(id) {
  return query(`#${id}`, HTMLElement);
}

/**
 * Return the inputs of a radio group.
 * @param {string} name
 */
export function inputsNamed(name) {
  return /** @type {HTMLInputElement[]} */ ([...document.getElementsByName(name)]);
}

/**
 * Create a text node in the reader's language.
 * @param {Phrase} phrase
 */
function translatedText(phrase) {
  const node = new Text(translate(phrase));
  sources.set(node, { phrase });
  return node;
}

/**
 * Replace the content of an element with a phrase.
 * @param {Element} target
 * @param {Phrase} phrase
 */
export function setText(target, phrase) {
  if (phrase === "") target.replaceChildren();
  else target.replaceChildren(translatedText(phrase));
}

/**
 * Set attributes of an element, skipping undefined values.
 * @param {Element} target
 * @param {Attributes} attributes
 */
export function setAttributes(target, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined) continue;
    const isPhrase = TRANSLATED_ATTRIBUTES.includes(name);
    target.setAttribute(name, isPhrase ? translate(/** @type {Phrase} */ (value)) : String(value));
  }
}

/**
 * Give a new element its attributes and children.
 * @template {Element} T
 * @param {T} node
 * @param {Attributes} attributes
 * @param {(Node | Phrase)[]} children
 */
function populate(node, attributes, children) {
  setAttributes(node, attributes);
  for (const child of children) {
    if (child instanceof Node) node.append(child);
    else if (child !== "") node.append(translatedText(child));
  }
  return node;
}

/**
 * Create an HTML element. Phrases become text nodes, never markup. Pass a `Text` node to avoid translation.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes} attributes
 * @param {...(Node | Phrase)} children
 */
export function element(tag, attributes = {}, ...children) {
  return populate(document.createElement(tag), attributes, children);
}

/**
 * Create an SVG element.
 * @template {keyof SVGElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes} attributes
 * @param {...(Node | Phrase)} children
 */
export function svgElement(tag, attributes = {}, ...children) {
  return populate(document.createElementNS(SVG_NAMESPACE, tag), attributes, children);
}

/**
 * Create the row that heads a table's columns.
 * @param {Phrase[]} headings
 */
export function headingRow(headings) {
  return element("tr", {}, ...headings.map((text) => element("th", { scope: "col" }, text)));
}

/**
 * Create a row that starts with its label.
 * @param {(Node | Phrase)[]} cells
 */
export function labelledRow([label, ...cells]) {
  return element("tr", {}, element("th", { scope: "row" }, label), ...cells.map((cell) => element("td", {}, cell)));
}

/**
 * Create a table whose rows start with their labels.
 * @param {Phrase[][]} rows The first holds the headings.
 */
export function textTable([headings, ...rows]) {
  return element(
    "table",
    {},
    element("thead", {}, headingRow(headings)),
    element("tbody", {}, ...rows.map(labelledRow)),
  );
}

/**
 * Create a button.
 * @param {Phrase} label
 * @param {() => void} onClick
 */
export function button(label, onClick) {
  const node = element("button", { type: "button" }, label);
  node.addEventListener("click", onClick);
  return node;
}

/**
 * Create the coloured dot that stands for a posture in a legend.
 * @param {number} posture
 */
export function postureSwatch(posture) {
  return element("i", { style: `background: var(--posture-${posture})` });
}

/** Return the text nodes and ARIA labels that are in the document. */
function listTextNodes() {
  /** @type {Node[]} */
  const nodes = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) nodes.push(walker.currentNode);
  for (const labelled of document.querySelectorAll("[aria-label]")) {
    nodes.push(/** @type {Attr} */ (labelled.getAttributeNode("aria-label")));
  }
  return nodes;
}

/**
 * Register the text of the HTML template for translation. Call this before anything is rendered.
 *
 * An element whose text is a message carries it as JSON in the attribute `data-message`.
 */
export function registerStaticText() {
  for (const node of listTextNodes()) {
    const english = node.nodeValue ?? "";
    if (!english.trim() || node.parentElement?.closest("script, noscript, code, #language, #answer")) continue;
    const json = node.parentElement?.dataset.message;
    sources.set(node, { phrase: json ? JSON.parse(json) : english, english });
  }
}

/** Translate the text that is in the document again, after the language has changed. */
export function retranslateDocument() {
  for (const node of listTextNodes()) {
    const source = sources.get(node);
    if (source) node.nodeValue = isEnglish() && source.english ? source.english : translate(source.phrase);
  }
}
