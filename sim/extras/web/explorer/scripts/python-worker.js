/** The web worker that runs the model in Pyodide. */

/** @import { RuntimeFiles, WorkerEvent } from "./types.js" */

/**
 * Load Python and the model, then answer requests.
 *
 * The worker is started from the source text of this function, so it must not refer to anything outside itself.
 * The first message to the worker holds the verified runtime files and the archive that bundle.py builds. Each later
 * one is a request in JSON. Each request gets one reply, in the order of arrival.
 */
export async function runPythonWorker() {
  const UNPACK_ARCHIVE = `
    import json, lzma, os, pickle, site, sys
    from pathlib import Path

    def unpack(archive):
        for name, content in pickle.loads(lzma.decompress(archive.to_bytes())).items():
            file = Path("/pactsim", name)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content)

    unpack
  `;
  const IMPORT_MODEL = `
    sys.path.append("/pactsim")
    from sim.extras.web.endpoint import answer_explorer_request

    # The file system is in memory, so delete the files that will not be read again.
    imported = {getattr(module, "__file__", None) for module in sys.modules.values()}
    for folder, _, names in os.walk(site.getsitepackages()[0]):
        for name in names:
            file = os.path.join(folder, name)
            if file in imported or file.endswith(".pyi") or "/tests/" in file:
                os.unlink(file)

    lambda request: json.dumps(answer_explorer_request(json.loads(request)))
  `;

  /** @type {{files: RuntimeFiles, archive: Uint8Array}} */
  const { files, archive } = await new Promise((resolve) => {
    self.onmessage = ({ data }) => resolve(data);
  });

  /** @param {WorkerEvent} event */
  function emit(event) {
    postMessage(event);
  }

  /** @param {unknown} error */
  function reportStartFailure(error) {
    const template = "This browser cannot run the model: {reason}";
    emit({ type: "startFailed", text: { template, args: { reason: String(error) } } });
  }

  /**
   * Answer Pyodide's request for a runtime file. Only the file name of the request is used.
   * @param {RequestInfo | URL} request
   */
  async function fetchRuntimeFile(request) {
    const file = String(request).split("/").pop() ?? "";
    // WebAssembly is compiled only from a response of this type.
    const type = file.endsWith(".wasm") ? "application/wasm" : "application/octet-stream";
    return new Response(files[file].content, { headers: { "Content-Type": type } });
  }

  /**
   * Import a JavaScript module of the runtime.
   * @param {string} file
   */
  function importRuntimeModule(file) {
    const { content, url } = files[file];
    const blobUrl = URL.createObjectURL(new Blob([content], { type: "text/javascript" }));
    // In a sandbox, WebKit refuses to import a blob.
    return import(blobUrl).catch(() => import(url));
  }

  /**
   * Describe a wheel as an entry of Pyodide's lock file.
   * @param {string} file
   * @returns {[string, object]}
   */
  function toLockEntry(file) {
    const [name, version] = file.split("-");
    const defaults = { install_dir: "site", package_type: "package", imports: [], depends: [] };
    return [name.replaceAll("_", "-"), { name, version, file_name: file, sha256: files[file].sha256, ...defaults }];
  }

  /** Start Pyodide with all wheels installed. */
  async function loadPython() {
    const [{ loadPyodide, version }, { default: createPyodideModule }] = await Promise.all([
      importRuntimeModule("pyodide.mjs"),
      importRuntimeModule("pyodide.asm.mjs"),
    ]);
    const wheels = Object.keys(files).filter((file) => file.endsWith(".whl"));
    const packages = Object.fromEntries(wheels.map(toLockEntry));
    const info = { abi_version: "2026_0", arch: "wasm32", platform: "emscripten_5_0_3", python: "3.14.2", version };
    return loadPyodide({
      createPyodideModule,
      // These are placeholders, since fetchRuntimeFile has the content of each file.
      indexURL: "https://runtime.invalid/",
      packageBaseUrl: "https://runtime.invalid/",
      lockFileContents: { info, packages },
      packages: Object.keys(packages),
    });
  }

  /**
   * Reply to the page's requests.
   *
   * A request with a `client` runs in slices until it is answered or the next one arrives. The worker starts each slice
   * itself, so the model keeps running while the page is busy.
   * @param {(request: string) => string} answer
   */
  function serveRequests(answer) {
    const PENDING = '{"pending": true}';
    /** @type {string | undefined} */
    let unfinished;

    // A slice waits behind the requests that have arrived. A timer would add a delay of 4 ms.
    const slices = new MessageChannel();
    let isSliceScheduled = false;

    /** @param {string} request */
    function scheduleSlice(request) {
      unfinished = request;
      if (!isSliceScheduled) slices.port1.postMessage(null);
      isSliceScheduled = true;
    }

    /** @param {string} request */
    function runRequest(request) {
      unfinished = undefined;
      try {
        const json = answer(request);
        if (json === PENDING) scheduleSlice(request);
        else emit({ type: "response", json });
      } catch (error) {
        const template = "The model could not answer: {reason}";
        emit({ type: "requestFailed", text: { template, args: { reason: String(error) } } });
      }
    }

    slices.port2.onmessage = () => {
      isSliceScheduled = false;
      if (unfinished) runRequest(unfinished);
    };
    self.onmessage = ({ data: request }) => {
      if (unfinished) emit({ type: "response", json: PENDING });
      if (JSON.parse(request).client) scheduleSlice(request);
      else runRequest(request);
    };
  }

  globalThis.fetch = fetchRuntimeFile;

  // If WebAssembly cannot start, loadPyodide never settles. The error is only logged as a warning, or left unhandled.
  const { warn } = console;
  let hasInstantiationFailed = false;
  console.warn = (...values) => {
    if (hasInstantiationFailed) reportStartFailure(values[0]);
    hasInstantiationFailed = values[0] === "wasm instantiation failed!";
    warn(...values);
  };
  self.onunhandledrejection = ({ reason }) => reportStartFailure(reason);

  try {
    const python = await loadPython();
    console.warn = warn;
    self.onunhandledrejection = null;
    for (const file of Object.keys(files)) delete files[file]; // Frees 20 MB.
    const unpack = python.runPython(UNPACK_ARCHIVE);
    unpack(archive);
    serveRequests(python.runPython(IMPORT_MODEL));
    emit({ type: "ready" });
  } catch (error) {
    reportStartFailure(error);
  }
}
