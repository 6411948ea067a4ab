/** Choose the language of the page. */

import { data } from "./data.js";
import { byId, query, retranslateDocument } from "./dom.js";
import { state } from "./state.js";
import { loadCatalogue } from "./translation.js";

/**
 * Return the first of the browser's languages that the page supports, or English.
 * @param {string[]} translated Codes of the languages other than English.
 */
function detectLanguage(translated) {
  const preferred = navigator.languages.map((tag) => tag.split("-")[0]);
  return preferred.find((code) => code === "en" || translated.includes(code)) ?? "en";
}

/** Switch to the language that the reader has chosen, or else to the browser's. */
export function applyLanguage() {
  const { names, words } = data.languages;
  const translated = Object.keys(names);
  const code = state.language || detectLanguage(translated);
  if (document.documentElement.lang === code) return;

  loadCatalogue(words, translated.indexOf(code));
  document.documentElement.lang = code;
  query("#language", HTMLSelectElement).value = code;
  byId("made").textContent = names[code]?.[1] ?? "";
  retranslateDocument();
}
