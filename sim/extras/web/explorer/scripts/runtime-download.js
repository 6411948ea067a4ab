/** Download the Python runtime and verify it. Each failure is reported with its cause. */

import { joinSentences, message, PhraseError } from "./messages.js";
import { RUNTIME_FILES, RUNTIME_SOURCES } from "./runtime-files.js";

/** @import { Phrase, RuntimeFiles } from "./types.js" */

/**
 * @typedef {object} Transfer The state that the simultaneous downloads share.
 * @property {AbortSignal} signal Cancels all downloads.
 * @property {Map<string, number>} bytesByHost Bytes received from each host.
 * @property {(file: string, bytes: number) => void} onData Called with the bytes of a file received so far.
 */

/** A download is abandoned when its host has sent nothing for this long. */
const STALL_SECONDS = 20;

/** Progress is reported in steps of this many per cent, because screen readers announce each report. */
const PROGRESS_STEP = 20;

/**
 * Return the name of a runtime file.
 * @param {string} path
 */
function toFileName(path) {
  return path.slice(path.lastIndexOf("/") + 1);
}

/**
 * Return the URLs of a file: in the folder given with `--runtime`, or else at its publisher and a mirror.
 * @param {{source: string, path: string}} file
 */
function listUrls({ source, path }) {
  const { runtime } = document.documentElement.dataset;
  if (!runtime) return RUNTIME_SOURCES[source].map((folder) => new URL(path, folder));
  const folder = new URL(runtime, location.href);
  if (!folder.pathname.endsWith("/")) folder.pathname += "/";
  return [new URL(toFileName(path), folder)];
}

/**
 * Return whether content has a SHA-256 checksum.
 * @param {Blob} content
 * @param {string} sha256 In hexadecimal.
 */
async function hasChecksum(content, sha256) {
  const expected = sha256.replace(/../g, (hex) => String.fromCharCode(parseInt(hex, 16)));
  if (crypto.subtle) {
    const digest = await crypto.subtle.digest("SHA-256", await content.arrayBuffer());
    return String.fromCharCode(...new Uint8Array(digest)) === expected;
  }
  // Pages on plain HTTP have no Web Crypto, but fetch can still check integrity.
  const url = URL.createObjectURL(content);
  const response = await fetch(url, { integrity: `sha256-${btoa(expected)}` }).catch(() => null);
  URL.revokeObjectURL(url);
  return response !== null;
}

/**
 * Call a function when a host has sent nothing for `STALL_SECONDS`, and return the timer.
 *
 * Data for any file counts, since a request may be queued behind others. Ticks are counted instead of elapsed time,
 * since a phone suspends pages in the background.
 * @param {string} host
 * @param {Transfer} transfer
 * @param {() => void} onStall
 */
function watchForStall(host, { bytesByHost }, onStall) {
  let lastBytes = bytesByHost.get(host);
  let idleSeconds = 0;
  return setInterval(() => {
    idleSeconds = bytesByHost.get(host) === lastBytes ? idleSeconds + 1 : 0;
    lastBytes = bytesByHost.get(host);
    if (idleSeconds >= STALL_SECONDS) onStall();
  }, 1000);
}

/**
 * Download one URL, whatever its MIME type.
 * @param {URL} url
 * @param {Transfer} transfer
 * @returns {Promise<Blob>}
 * @throws {PhraseError} If the host cannot be reached, returns an error or stops sending.
 */
async function downloadUrl(url, transfer) {
  const host = url.host || url.href;
  const file = toFileName(url.pathname);
  const controller = new AbortController();
  transfer.signal.addEventListener("abort", () => controller.abort());
  const timer = watchForStall(host, transfer, () => controller.abort());

  // Only a host that was given with `--runtime` can lack the CORS header.
  let failure = document.documentElement.dataset.runtime
    ? message("{host} cannot be reached, or does not allow access from this page (CORS).", { host })
    : message("{host} cannot be reached.", { host });
  try {
    const response = await fetch(url, { signal: controller.signal });
    if (response.ok && response.body) {
      failure = message("The connection to {host} was lost.", { host });
      const reader = response.body.getReader();
      const chunks = [];
      let received = 0;
      for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
        chunks.push(chunk.value);
        received += chunk.value.length;
        transfer.bytesByHost.set(host, (transfer.bytesByHost.get(host) ?? 0) + chunk.value.length);
        transfer.onData(file, received);
      }
      return new Blob(chunks);
    }
    failure = message("{host} returned HTTP status {status}.", { host, status: response.status });
  } catch {
    if (controller.signal.aborted) {
      failure = message("{host} sent nothing for {seconds} seconds.", { host, seconds: STALL_SECONDS });
    }
  } finally {
    clearInterval(timer);
  }
  throw new PhraseError(failure);
}

/**
 * Download a file from the first of its URLs that returns an intact copy.
 * @param {{source: string, path: string, sha256: string}} file
 * @param {Transfer} transfer
 * @returns {Promise<[string, RuntimeFiles[string]]>}
 * @throws {PhraseError} With the cause of the failure at each URL.
 */
async function downloadFile(file, transfer) {
  const { path, sha256 } = file;
  const causes = [];
  for (const url of listUrls(file)) {
    if (transfer.signal.aborted) break;
    try {
      const content = await downloadUrl(url, transfer);
      if (await hasChecksum(content, sha256)) {
        return [toFileName(path), { url: url.href, sha256, content: await content.arrayBuffer() }];
      }
      causes.push(message("The copy at {host} has the wrong checksum.", { host: url.host }));
    } catch (error) {
      if (!(error instanceof PhraseError)) throw error;
      causes.push(error.phrase);
    }
  }
  throw new PhraseError(joinSentences(message("Could not download {file}.", { file: toFileName(path) }), ...causes));
}

/**
 * Download all files of the runtime at the same time. The first file that fails cancels the others.
 * @param {(text: Phrase) => void} onProgress
 * @returns {Promise<RuntimeFiles>}
 */
export async function downloadRuntime(onProgress) {
  const totalBytes = RUNTIME_FILES.reduce((sum, { bytes }) => sum + bytes, 0);
  /** @type {Map<string, number>} */
  const bytesByFile = new Map();
  let reportedPercent = -1;

  const reportProgress = () => {
    const share = Math.min(1, [...bytesByFile.values()].reduce((sum, bytes) => sum + bytes, 0) / totalBytes);
    const percent = PROGRESS_STEP * Math.floor((100 * share) / PROGRESS_STEP);
    if (percent === reportedPercent) return;
    reportedPercent = percent;
    onProgress(message("Loading Python (14 MB, kept by the browser): {percent}%", { percent }));
  };

  const controller = new AbortController();
  /** @type {Transfer} */
  const transfer = {
    signal: controller.signal,
    bytesByHost: new Map(),
    onData(file, bytes) {
      bytesByFile.set(file, bytes);
      if (!controller.signal.aborted) reportProgress();
    },
  };
  reportProgress();
  try {
    return Object.fromEntries(await Promise.all(RUNTIME_FILES.map((file) => downloadFile(file, transfer))));
  } finally {
    controller.abort();
  }
}
