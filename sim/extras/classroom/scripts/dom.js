/** Create elements and update the document in place. */

/** @import { Child } from "./types.js" */

const EVENT_HANDLERS = /** @type {const} */ (["onclick", "onchange", "onsubmit"]);

/**
 * Return the element with an id, which must exist.
 * @param {string} id
 */
export function byId(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`the page has no element #${id}`);
  return found;
}

/**
 * Flatten nested children and drop the empty ones.
 * @param {Child[]} children
 * @returns {(Node | string)[]}
 */
function flattenChildren(children) {
  return children.flatMap((child) => {
    if (Array.isArray(child)) return flattenChildren(child);
    return child ? [child] : [];
  });
}

/**
 * Create an element. Strings become text nodes, never markup.
 * @param {string} tag
 * @param {Record<string, unknown>} attributes Attributes and event handlers (`onclick`). False and null are skipped.
 * @param {...Child} children
 */
export function element(tag, attributes = {}, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) {
      Object.assign(node, { [name]: value });
    } else if (value === true) {
      node.setAttribute(name, "");
    } else if (value !== false && value != null) {
      node.setAttribute(name, String(value));
    }
  }
  node.append(...flattenChildren(children));
  return node;
}

/**
 * Make an element's children match new ones. Nodes are reused, which preserves focus, open lists and scrolling.
 * @param {Element} parent
 * @param {...Child} children
 */
export function patchChildren(parent, ...children) {
  const oldNodes = [...parent.childNodes];
  const newNodes = flattenChildren(children).map((child) => (typeof child === "string" ? new Text(child) : child));
  newNodes.forEach((node, index) => {
    if (index < oldNodes.length) patchNode(oldNodes[index], node);
    else parent.append(node);
  });
  for (const node of oldNodes.slice(newNodes.length)) node.remove();
}

/**
 * Make a node of the document match a new one, or replace it if the tag or id differs.
 * @param {ChildNode} node
 * @param {Node} target
 */
export function patchNode(node, target) {
  if (node instanceof Text && target instanceof Text) {
    if (node.data !== target.data) node.data = target.data;
    return;
  }
  const areElements = node instanceof HTMLElement && target instanceof HTMLElement;
  if (areElements && node.nodeName === target.nodeName && node.id === target.id) patchElement(node, target);
  else node.replaceWith(target);
}

/**
 * Copy attributes, event handlers, children and form values onto an element with the same tag.
 * @param {HTMLElement} node
 * @param {HTMLElement} target
 */
function patchElement(node, target) {
  for (const { name } of [...node.attributes]) {
    // The user, not the page, decides whether a <details> element is open.
    if (!target.hasAttribute(name) && name !== "open") node.removeAttribute(name);
  }
  for (const { name, value } of target.attributes) {
    if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  }
  for (const handler of EVENT_HANDLERS) Object.assign(node, { [handler]: target[handler] });
  patchChildren(node, ...target.childNodes);

  if (node instanceof HTMLInputElement && target instanceof HTMLInputElement && node.type === "radio") {
    node.checked = target.checked;
  }
  if (node instanceof HTMLSelectElement && target instanceof HTMLSelectElement) node.value = target.value;
}
