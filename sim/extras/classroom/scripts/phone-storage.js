/** What a phone remembers across reloads. The storage keys are shared with earlier releases. */

/** @import { Decision } from "./types.js" */

/**
 * Return local storage, or a stand-in if the browser blocks it. The URL then still holds the seat key.
 * @returns {Pick<Storage, "getItem" | "setItem" | "removeItem">}
 */
function openStorage() {
  try {
    localStorage.getItem("seat");
    return localStorage;
  } catch {
    return { getItem: () => null, setItem() {}, removeItem() {} };
  }
}

const storage = openStorage();

/** Return this phone's random id, with which it gets its seat even if the first response to a join was lost. */
export function getPhoneId() {
  const id = storage.getItem("phone") || Math.random().toString(36).slice(2);
  storage.setItem("phone", id);
  return id;
}

/** Return the key of this phone's seat, or an empty string if it has none. */
export function loadSeatKey() {
  return location.hash.slice(1) || storage.getItem("seat") || "";
}

/**
 * Save the key of this phone's seat in storage and in the URL.
 * @param {string} key Empty to forget the seat.
 */
export function saveSeatKey(key) {
  if (key) storage.setItem("seat", key);
  else storage.removeItem("seat");
  history.replaceState(null, "", key ? `#${key}` : location.pathname);
}

/**
 * Return the decision that the server has not confirmed yet.
 * @returns {Decision | null}
 */
export function loadUnsentDecision() {
  return JSON.parse(storage.getItem("waiting") || "null");
}

/**
 * Save a decision until the server confirms it.
 * @param {Decision | null} decision Null to forget it.
 */
export function saveUnsentDecision(decision) {
  if (decision) storage.setItem("waiting", JSON.stringify(decision));
  else storage.removeItem("waiting");
}
