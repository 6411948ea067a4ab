/** Elements that several classroom pages show: the news and the countdown. */

import { element, patchNode } from "./dom.js";
import { toSentence } from "./format.js";

/** @import { Headline } from "./types.js" */

const TICK_MS = 500;

/** When the round ends, in milliseconds on this device's clock. */
let deadline = 0;

/**
 * Create a list of headlines with their explanations.
 * @param {Headline[]} headlines
 */
export function newsList(headlines) {
  const items = headlines.map(({ text, why }) =>
    element("li", {}, element("b", {}, text), why && element("span", {}, toSentence(why))),
  );
  return element("ol", { class: "news" }, items);
}

/**
 * Create the countdown to the end of the round.
 * @param {number | null} [secondsLeft] The server's latest value. Without it, the previous deadline is kept.
 */
export function countdown(secondsLeft) {
  if (secondsLeft != null) deadline = Date.now() + 1000 * secondsLeft;
  const remaining = Math.max(0, Math.round((deadline - Date.now()) / 1000));
  const minutes = Math.floor(remaining / 60);
  const seconds = String(remaining % 60).padStart(2, "0");
  const text = remaining ? `${minutes}:${seconds}` : "Time is up";
  return element("time", { id: "clock", role: "timer", class: remaining < 60 && "short" }, text);
}

/** Keep the countdown running whenever the page shows one. */
export function startCountdown() {
  setInterval(() => {
    const clock = document.getElementById("clock");
    if (clock) patchNode(clock, countdown());
  }, TICK_MS);
}
