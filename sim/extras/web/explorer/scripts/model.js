/** Start the model when it is first needed, and report its status to the reader. */

import { getAssumedValues } from "./assumptions.js";
import { BASELINE, data } from "./data.js";
import { button, setText } from "./dom.js";
import { describeError, serverUrl, startEngine } from "./engine.js";
import { joinSentences, PhraseError } from "./messages.js";
import { state } from "./state.js";

/** @import { ModelRequest, Phrase, RunModel } from "./types.js" */

/** @type {Promise<RunModel> | undefined} */
let engine;
let hasStarted = false;

/**
 * Callbacks of the requests that wait for the reader to allow the download.
 * @type {(() => void)[]}
 */
const awaitingConsent = [];

/**
 * Show a phrase in the status lines of the editor and of the seat.
 * @param {Phrase} phrase
 */
export function showStatus(phrase) {
  for (const line of document.querySelectorAll(".status")) setText(line, phrase);
}

/**
 * Wait until the reader allows the download of Python.
 * @returns {Promise<void>}
 */
function askForConsent() {
  const grant = () => awaitingConsent.splice(0).forEach((resolve) => resolve());
  showStatus("To answer, the page loads 14 MB, once.");
  for (const line of document.querySelectorAll(".status")) line.append(" ", button("Load it", grant));
  return new Promise((resolve) => awaitingConsent.push(resolve));
}

/** Return the running engine, starting it if necessary. After a failure, the next call tries again. */
async function getEngine() {
  // A small screen suggests a metered connection.
  if (!engine && !serverUrl() && matchMedia("(max-width: 899px)").matches) await askForConsent();
  engine ??= startEngine(showStatus);
  try {
    const run = await engine;
    hasStarted = true;
    return run;
  } catch (error) {
    engine = undefined;
    showStatus("");
    throw new PhraseError(joinSentences("The model did not load. It needs the internet.", describeError(error)));
  }
}

/** Return whether the model can run without a download. */
export function isModelAvailable() {
  return hasStarted || Boolean(serverUrl());
}

/**
 * Run a scenario against the reader's baseline, or else against the page's. The reader's assumptions apply to both.
 * @param {ModelRequest} request
 */
export async function runModel(request) {
  const against = state.setup.baseline ?? data.files[BASELINE];
  const assume = request.assume ?? getAssumedValues();
  const run = await getEngine();
  return run({ against, assume, ...request });
}
