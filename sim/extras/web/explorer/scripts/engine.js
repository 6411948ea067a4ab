/** Run the model: in the `pactsim dashboard` process if that serves the page, or else in a web worker. */

import { readEmbeddedBytes } from "./data.js";
import { joinSentences, message, PhraseError } from "./messages.js";
import { runPythonWorker } from "./python-worker.js";
import { downloadRuntime } from "./runtime-download.js";

/** @import { ModelRequest, ModelResponse, Phrase, RunModel, WorkerEvent } from "./types.js" */

/**
 * Return the explanation of an error that was caught.
 * @param {unknown} error
 * @returns {Phrase}
 */
export function describeError(error) {
  if (error instanceof PhraseError) return error.phrase;
  return error instanceof Error ? error.message : String(error);
}

/** Return the URL at which the dashboard server runs the model, or undefined for a standalone page. */
export function serverUrl() {
  return document.documentElement.dataset.engine;
}

/**
 * Run the model on the dashboard server.
 * @param {string} url
 * @param {ModelRequest} request
 * @returns {Promise<ModelResponse>}
 */
async function postToServer(url, request) {
  const options = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(request) };
  let response;
  try {
    response = await fetch(url, options);
  } catch {
    throw new PhraseError(joinSentences("The server of this page has stopped.", "Run the same command again."));
  }
  if (response.ok) return response.json();
  const reason = await response.text();
  throw new PhraseError(message("The server rejected the request: {reason}", { reason }));
}

/** Create the worker that runs Python. */
function createWorker() {
  const type = "text/javascript";
  const source = `(${runPythonWorker})()`;
  // A local file cannot start a module worker from a blob. On the web, a blob gives the worker the page's origin.
  const url =
    origin === "null"
      ? `data:${type},${encodeURIComponent(source)}`
      : URL.createObjectURL(new Blob([source], { type }));
  return new Worker(url, { type: "module" });
}

/**
 * Start Python in a worker and wait until the model is ready.
 * @param {(text: Phrase) => void} onProgress
 * @returns {Promise<RunModel>}
 */
async function startWorker(onProgress) {
  const files = await downloadRuntime(onProgress);
  onProgress("Starting the model");
  const worker = createWorker();

  /**
   * The callers that wait for a reply. The worker replies in the order of the requests.
   * @type {{resolve: (json: string) => void, reject: (error: Error) => void}[]}
   */
  const pending = [];
  /** @type {PhraseError | undefined} */
  let fatalError;

  /** @param {Phrase} reason */
  const terminate = (reason) => {
    fatalError = new PhraseError(reason);
    worker.terminate();
    for (const { reject } of pending.splice(0)) reject(fatalError);
  };

  /** @returns {Promise<string>} */
  const nextReply = () => new Promise((resolve, reject) => pending.push({ resolve, reject }));

  worker.onerror = ({ message: reason }) => {
    const stopped = reason ? message("The model has stopped: {reason}.", { reason }) : "The model has stopped.";
    terminate(joinSentences(stopped, "Load the page again."));
  };
  worker.onmessage = (/** @type {MessageEvent<WorkerEvent>} */ { data: event }) => {
    if (event.type === "ready") pending.shift()?.resolve("");
    else if (event.type === "response") pending.shift()?.resolve(event.json);
    else if (event.type === "requestFailed") pending.shift()?.reject(new PhraseError(event.text));
    else terminate(event.text);
  };

  const archive = readEmbeddedBytes("model");
  worker.postMessage({ files, archive }, [archive.buffer, ...Object.values(files).map(({ content }) => content)]);
  await nextReply();

  return async (request) => {
    if (fatalError) throw fatalError;
    worker.postMessage(JSON.stringify(request));
    return JSON.parse(await nextReply());
  };
}

/**
 * Start the model and return the function that runs it.
 * @param {(text: Phrase) => void} onProgress Called with a description of what is being loaded.
 * @returns {Promise<RunModel>}
 */
export async function startEngine(onProgress) {
  const url = serverUrl();
  if (url) return (request) => postToServer(url, request);
  return startWorker(onProgress);
}
