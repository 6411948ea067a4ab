/**
 * Ask the model so that an obsolete request can be abandoned, and remember recent answers.
 *
 * When the model receives another request, it replies to the unfinished one that the answer is pending.
 */

import { runModel } from "./model.js";

/** @import { ModelRequest, ModelResponse } from "./types.js" */

/** An answer with 1,000 runs takes about 1 MB. */
const MAX_CACHED_ANSWERS = 24;

/** After a prefetch, other work waits this long, because the reader is likely to move the slider again. */
const PREFETCH_GRACE_MS = 1000;

/** Tells this page's unfinished request from those of other tabs that use the same server. */
const CLIENT = Math.random().toString(36).slice(2);

/**
 * Answers by request, least recently used first.
 * @type {Map<string, ModelResponse>}
 */
const answers = new Map();

/**
 * The latest request, in JSON, until the model has replied to it.
 * @type {{key: string, replied: Promise<number | undefined>} | undefined}
 */
let outstanding;

/**
 * The prefetch that has the model to itself.
 * @type {{ended: Promise<void>, end: () => void} | undefined}
 */
let currentPrefetch;

/**
 * Return the answer to a request if it is cached.
 * @param {ModelRequest} request
 */
export function findCachedAnswer(request) {
  const key = JSON.stringify(request);
  const answer = answers.get(key);
  if (answer) {
    answers.delete(key);
    answers.set(key, answer);
  }
  return answer;
}

/**
 * Send a request, and cache the answer unless it is pending. Then return its progress, if it has any.
 * @param {ModelRequest} request
 */
async function sendRequest(request) {
  // The table of options can be in view together with a split, and neither may abandon the other.
  const response = await runModel({ ...request, client: request.options ? `${CLIENT} options` : CLIENT });
  if (response.pending) return response.progress;
  answers.set(JSON.stringify(request), response);
  if (answers.size > MAX_CACHED_ANSWERS) answers.delete([...answers.keys()][0]);
  return undefined;
}

/**
 * Let the model work on a request until its next reply. If that fails, all who wait for it fail.
 * @param {ModelRequest} request
 */
function advanceRequest(request) {
  const key = JSON.stringify(request);
  if (outstanding?.key === key) return outstanding.replied;

  const replied = sendRequest(request).finally(() => {
    if (outstanding?.replied === replied) outstanding = undefined;
  });
  outstanding = { key, replied };
  return replied;
}

/**
 * Return the answer to a request, or undefined if it has become obsolete. A prefetch takes precedence.
 * @param {ModelRequest} request
 * @param {() => boolean} isObsolete Checked after each reply of the model.
 * @param {(share: number) => void} [onProgress]
 */
export async function fetchAnswer(request, isObsolete, onProgress) {
  while (!isObsolete() && !findCachedAnswer(request)) {
    const progress = await (currentPrefetch?.ended ?? advanceRequest(request));
    if (typeof progress === "number") onProgress?.(progress);
  }
  return isObsolete() ? undefined : findCachedAnswer(request);
}

/** Stop prefetching, and let other work continue. If that asks for the same answer, the model resumes where it was. */
export function endPrefetch() {
  currentPrefetch?.end();
  currentPrefetch = undefined;
}

/**
 * Compute answers that will probably be asked for next. This replaces an earlier prefetch, and pauses all other work.
 * @param {ModelRequest[]} requests
 * @returns {Promise<boolean>} False if it was replaced or ended before it could finish.
 */
export async function prefetchAnswers(requests) {
  endPrefetch();
  /** @type {() => void} */
  let end = () => {};
  /** @type {Promise<void>} */
  const ended = new Promise((resolve) => {
    end = resolve;
  });
  const prefetch = { ended, end };
  currentPrefetch = prefetch;
  const isObsolete = () => currentPrefetch !== prefetch;

  try {
    for (const request of requests) {
      while (!isObsolete() && !findCachedAnswer(request)) await advanceRequest(request);
    }
  } catch {
    // The request for the reader's change reports the failure.
  }
  setTimeout(() => isObsolete() || endPrefetch(), PREFETCH_GRACE_MS);
  return !isObsolete();
}
