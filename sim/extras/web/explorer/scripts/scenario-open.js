/** Open a file. A saved one's baseline and its values for both scenarios come from the command in its first line. */

import { BASELINE, data } from "./data.js";
import { openScenario, showRefusal } from "./live-results.js";
import { message, quoteFileName } from "./messages.js";
import { BASELINE_COMMENT, BASELINE_FILE, resolveBaseline, toTypedPath } from "./scenario-file.js";
import { state } from "./state.js";

/** @import { OpenFile, Opening } from "./types.js" */

/** The command that every release has saved, with its baseline and its options. */
const SAVED_COMMAND = /^# pactsim compare (\w+|my_baseline\.yaml) (?:".+?"|\S+\.ya?ml)(.*)/;

/**
 * Return what a file is compared with. Its baseline is `BASELINE_FILE` if the page cannot know that file.
 * @param {OpenFile} file
 * @returns {Opening}
 */
function readComparison(file) {
  // The model tells the text of a file from a scenario's name by a line break.
  const source = `${file.text}\n`;
  const [, name, options] = SAVED_COMMAND.exec(source) ?? [];
  if (!name) return { source, file, baseline: state.setup.baseline };

  const paths = [...options.matchAll(/--set "?([^=\s]+)=/g)].map(([, path]) => toTypedPath(path));
  const sharedPaths = Object.keys(data.controls.numbers).filter((path) => paths.includes(toTypedPath(path)));
  const own = resolveBaseline(data.files[BASELINE]);
  let baseline = name === BASELINE_FILE && typeof own === "object" ? own : name;
  const [, copy] = new RegExp(`^# ${BASELINE_COMMENT}({.*})`, "m").exec(source) ?? [];
  try {
    if (name === BASELINE_FILE) baseline = JSON.parse(copy);
  } catch {
    // Earlier releases saved no copy.
  }
  return {
    source,
    file,
    sharedPaths,
    baseline: JSON.stringify(baseline) === JSON.stringify(own) ? undefined : baseline,
  };
}

/**
 * Return what the dashboard's own file records beyond its scenario, if anything. A baseline from `--against` stays.
 * @param {OpenFile} file
 */
export function readStartingFile(file) {
  const opening = readComparison(file);
  if (opening.baseline === BASELINE_FILE || resolveBaseline() !== "status_quo") delete opening.baseline;
  return opening.baseline || opening.sharedPaths?.length ? opening : undefined;
}

/**
 * Take the values of a file, if the model accepts it and its baseline is known.
 * @param {OpenFile} file
 */
export function openFile(file) {
  const opening = readComparison(file);
  const command = `pactsim dashboard ${quoteFileName(file.name)} --against ${BASELINE_FILE}`;
  const problem = message("The scenario has its baseline in another file. Open it with `{command}`.", { command });
  if (opening.baseline === BASELINE_FILE) showRefusal(problem, file);
  else openScenario(opening);
}
