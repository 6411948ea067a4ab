/** The notes that every export carries: what was compared, the number of runs, and a stamp of the inputs. */

import { describeScope, listBeliefChanges, listChanges } from "./changes.js";
import { data } from "./data.js";
import { byId } from "./dom.js";
import { joinSentences, message, toEnglish } from "./messages.js";
import { state } from "./state.js";
import { worlds } from "./worlds.js";

/** @import { Phrase } from "./types.js" */

/**
 * Return the 32-bit FNV-1a hash of a text as eight hexadecimal digits.
 * @param {string} text
 */
function hashText(text) {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, "0");
}

/** Return a sentence for each change, with the scenarios that it applies to, and for the decisions of a game. */
export function describeEdits(changes = listChanges()) {
  /** @type {Phrase[]} */
  const sentences = changes.map((change) =>
    message("{change} [{scope}]", { change: change.message, scope: describeScope(change) }),
  );
  if (state.seat) {
    const { events } = data.scenarios[state.scenario];
    sentences.push(...events.map(([year, text]) => message("{first}: {second}", { first: year, second: text })));
  }
  return sentences;
}

/** Return the model's account of how the scenario differs from its baseline, and the reader's beliefs and decisions. */
export function describeChanges() {
  return [...data.overviews[state.scenario].simulated, ...describeEdits(listBeliefChanges())];
}

/** Say how many runs the results on display come from, and whether they are a preview. */
export function describeRuns() {
  const number = worlds.matching.length.toLocaleString("en");
  return data.isPreview
    ? message("Preview from {number} runs. The final results may differ.", { number })
    : message("Monte Carlo runs: {number}.", { number });
}

/** Return the study's provenance, followed by a fingerprint of the reader's changes if there are any. */
export function describeStamp() {
  const source = /** @type {HTMLElement} */ (byId("stamp").firstElementChild);
  /** @type {Phrase} */
  const provenance = source.dataset.message ? JSON.parse(source.dataset.message) : source.textContent;
  const study = message("{clause}.", { clause: provenance });
  // The fingerprint does not depend on the language, or on the order in which the changes were made.
  const changes = describeEdits().map(toEnglish).sort();
  if (state.setup.opened) changes.push(JSON.stringify(state.setup.opened.scenario));
  if (!changes.length) return study;
  return joinSentences(study, message("Changes {fingerprint}.", { fingerprint: hashText(changes.join("\n")) }));
}
