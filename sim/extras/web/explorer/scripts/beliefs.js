/** The form in which readers state their beliefs, and the table of answers by belief. */

import { data } from "./data.js";
import { byId, element, headingRow, inputsNamed, query, setText } from "./dom.js";
import { replaceControls } from "./form-controls.js";
import { message } from "./messages.js";
import { answeredBeliefs, BELIEF_SLOTS, beliefKey, findView, state } from "./state.js";
import { worlds } from "./worlds.js";

/** @import { BeliefAnswer } from "./types.js" */

/** The table shows one belief instead of two if fewer of the nine cells have enough worlds. */
const MIN_FILLED_CELLS = 5;

/** Return the index of the stored scenario that the table describes. */
function tableScenario() {
  return state.startingScenario ?? state.scenario;
}

/** Say how many runs the answers to all beliefs leave. */
function describeRunsInUse() {
  const [number, all] = [worlds.matching.length, data.fullWorlds].map((count) => count.toLocaleString("en"));
  return number === all ? "All runs are included." : message("{number} of {all} runs are included.", { number, all });
}

/** Update the belief form from the state. */
export function renderBeliefForm() {
  state.beliefs.forEach((beliefIndex, slot) => {
    const belief = data.beliefs[beliefIndex];
    const level = state.levels[slot];
    query(`#asked-${slot}`, HTMLSelectElement).value = String(beliefIndex);

    const [notSureInput, ...levelInputs] = inputsNamed(`belief-${slot}`);
    notSureInput.checked = level === null;
    levelInputs.forEach((input, index) => {
      input.checked = index === level;
      setText(/** @type {Element} */ (input.nextElementSibling), belief.steps[index]);
    });
    setText(byId(`means-${slot}`), level === null ? describeRunsInUse() : belief.means[level]);

    const chanceNote = byId(`chance-${slot}`);
    const isSignificant = data.significantBeliefs[tableScenario()].includes(beliefIndex);
    chanceNote.hidden = level === null || isSignificant || Boolean(data.live);
    const title = data.titles[tableScenario()];
    setText(
      chanceNote,
      message("{title}: this belief has no significant effect, so a change may be chance.", { title }),
    );
  });
  // The page has no room to store charts for each combination of beliefs.
  const note = document.getElementById("unfiltered");
  if (note) note.hidden = Boolean(data.live) || !answeredBeliefs().length || !findView();
}

/**
 * Return the stored cell for some answers, or nothing if too few runs match them.
 * @param {BeliefAnswer[]} answers
 */
function findCell(answers) {
  return data.storedViews[beliefKey(answers)]?.cells[tableScenario()];
}

/**
 * Create a cell of the table. Its button gives the answers.
 * @param {BeliefAnswer[]} answers
 */
function answerCell(answers) {
  const cell = findCell(answers);
  if (!cell) return element("td", {}, "too few runs");
  const [text, detail, strength] = cell;
  const attributes = {
    type: "button",
    "data-answers": JSON.stringify(answers),
    "aria-pressed": beliefKey(answers) === beliefKey(answeredBeliefs()),
    style: `--strength: ${(35 * strength).toFixed(0)}%`,
  };
  return element("td", {}, element("button", attributes, text, element("small", {}, detail)));
}

/**
 * List the three possible answers to a belief.
 * @param {number} belief
 */
function listAnswers(belief) {
  return data.beliefs[belief].steps.map((_, level) => ({ belief, level }));
}

/** Choose at most two beliefs with a significant trend, preferring those in the form. */
function chooseTableBeliefs() {
  const significant = data.significantBeliefs[tableScenario()];
  const inForm = state.beliefs.filter((belief) => significant.includes(belief));
  const chosen = [...new Set([...inForm, ...significant])].slice(0, BELIEF_SLOTS);
  if (chosen.length < 2) return chosen;
  const pairs = listAnswers(chosen[0]).flatMap((row) => listAnswers(chosen[1]).map((column) => [row, column]));
  return pairs.filter(findCell).length < MIN_FILLED_CELLS ? chosen.slice(0, 1) : chosen;
}

/**
 * Create the head and body of a table with one belief in its columns and, optionally, another in its rows.
 * @param {number} columnBelief
 * @param {number} [rowBelief]
 */
function createTableParts(columnBelief, rowBelief) {
  const { ask, steps } = data.beliefs[columnBelief];
  const question = element("tr", {}, element("th", { colspan: 3, scope: "colgroup" }, ask));
  const headings = headingRow(steps);
  const head = element("thead", {}, question, headings);
  const columns = listAnswers(columnBelief);
  if (rowBelief === undefined) {
    return [head, element("tbody", {}, element("tr", {}, ...columns.map((column) => answerCell([column]))))];
  }

  question.prepend(element("td"));
  headings.prepend(element("th", { scope: "col" }, data.beliefs[rowBelief].ask));
  const rows = listAnswers(rowBelief).map((row) => {
    const label = element("th", { scope: "row" }, data.beliefs[rowBelief].steps[row.level]);
    return element("tr", {}, label, ...columns.map((column) => answerCell([row, column])));
  });
  return [head, element("tbody", {}, ...rows)];
}

/** Show the stored answers by the beliefs that significantly affect them, or say that none does. */
export function renderBeliefTable() {
  const table = document.getElementById("table");
  const section = table?.parentElement;
  if (!table || !section) return;
  // A game ignores beliefs.
  section.hidden = Boolean(state.seat);
  if (section.hidden) return;

  const title = data.titles[tableScenario()];
  const heading = data.live ? message("{title}, without your changes:", { title }) : message("{title}:", { title });
  setText(byId("title"), heading);

  const [first, second] = chooseTableBeliefs();
  table.hidden = first === undefined;
  byId("no-trend").hidden = !table.hidden;
  if (table.hidden) replaceControls(table, []);
  else replaceControls(table, second === undefined ? createTableParts(first) : createTableParts(second, first));
}
