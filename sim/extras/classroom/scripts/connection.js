/** Talk to the classroom server: send actions and long-poll for the state of the game. */

import { byId } from "./dom.js";

/** @import { GameView, ServerResponse } from "./types.js" */

const POLL_TIMEOUT_SECONDS = 20;
const POST_TIMEOUT_SECONDS = 8;

export const OFFLINE_NOTICE = "No connection. Trying again …";

let currentPoll = new AbortController();

/**
 * Wait for some time.
 * @param {number} seconds
 */
export function sleep(seconds) {
  return new Promise((resolve) => setTimeout(resolve, 1000 * seconds));
}

/**
 * Fetch JSON, or return null if the server cannot be reached in time.
 * @param {string} url
 * @param {RequestInit} options
 * @param {number} timeoutSeconds
 */
async function fetchJson(url, options, timeoutSeconds, controller = new AbortController()) {
  const timer = setTimeout(() => controller.abort(), 1000 * timeoutSeconds);
  try {
    const response = await fetch(url, { ...options, signal: controller.signal, cache: "no-store" });
    return await response.json();
  } catch {
    return null;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Send an action once, without retrying.
 * @param {string} url
 * @param {object} body
 * @returns {Promise<ServerResponse | null>} Null if the server cannot be reached.
 */
export function post(url, body) {
  const options = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
  return fetchJson(url, options, POST_TIMEOUT_SECONDS);
}

/**
 * Show a notice about the connection, or hide it if the text is empty.
 * @param {string} text
 */
export function showConnectionNotice(text) {
  const notice = byId("lost");
  // A screen reader would announce the same text again if it were rewritten.
  if (notice.textContent !== text) notice.textContent = text;
}

/** Abandon the pending poll, so that a new one starts at once. */
export function restartPoll() {
  currentPoll.abort();
}

/** Poll again when the device wakes up or changes network, because the pending response is probably lost. */
function restartPollOnWake() {
  for (const event of ["online", "offline", "pageshow"]) addEventListener(event, restartPoll);
  document.addEventListener("visibilitychange", () => {
    if (!document.hidden) restartPoll();
  });
}

/**
 * Long-poll the server for as long as the page is open, and report each new view of the game.
 * @template {GameView} View
 * @param {object} options
 * @param {"phone" | "projector" | "teacher"} options.page
 * @param {() => string} options.getKey Returns the key that admits this page.
 * @param {(view: View, isNewConnection: boolean) => void} options.onView Also called when the server refuses the key.
 * @param {string} [options.phone] The identifier of a group's phone.
 * @param {() => string} [options.getOfflineNotice]
 */
export async function pollGame({ page, getKey, onView, phone = "", getOfflineNotice = () => OFFLINE_NOTICE }) {
  restartPollOnWake();
  let seenVersion = "";
  let failures = 0;
  while (true) {
    const query = new URLSearchParams({ key: getKey(), phone, seen: seenVersion });
    currentPoll = new AbortController();
    /** @type {View | null} */
    const view = await fetchJson(`/${page}.json?${query}`, {}, POLL_TIMEOUT_SECONDS, currentPoll);

    if (!view) {
      // A single failure is normal after sleep, so the first retry is immediate and silent.
      failures += 1;
      seenVersion = "";
      if (failures > 1) showConnectionNotice(getOfflineNotice());
      await sleep(failures > 1 ? 1 : 0);
      continue;
    }

    failures = 0;
    showConnectionNotice("");
    if (view.refused || view.version !== seenVersion) {
      onView(view, seenVersion === "");
      seenVersion = view.version;
      if (view.refused) await sleep(2);
    }
  }
}
