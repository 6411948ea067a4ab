"""Tabulate a scenario's conclusions, and what would reverse them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

lazy import pandas as pd

from sim.common.schema.outcomes import Outcome
from sim.common.schema.outcomes.builtin import COUNTED_WARS
from sim.common.schema.tables import ALL_RUNS, ANALYSIS_TABLES, IF_IMPOSED, SIGN_ERROR_RATE, WHERE_FORMED
from sim.common.utils.formatting import format_count, format_percent
from sim.common.utils.text_table import RowStyle, TextTable
from sim.output.compare.answer.assumptions import name_assumption
from sim.output.compare.answer.reversal_phrases import Conclusion, find_effect_rows
from sim.output.compare.answer.rows import rounds_to_zero
from sim.output.compare.answer.shown_outcomes import show_stored_outcome
from sim.output.compare.details.result_tables import OutcomeDifference
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.scenario_facts import find_chance_interval

_BASIS_LABELS = {ALL_RUNS: "Over all runs", IF_IMPOSED: "If all join"}

_NO_EFFECT = "no significant effect"

_NOTE = (
    "A sign holds if it is significant in the lowest and the highest fifth of runs by every sampled assumption. It "
    "reverses if the opposite sign is significant at one end of an assumption; the turning point is rough. Noise "
    f"causes either verdict for at most {format_percent(SIGN_ERROR_RATE)} of effects. Assumptions are examined one "
    "at a time, while all others vary. Percentages differ in points. Tiny effects are omitted."
)

_PACT_NOTE = "If all join: every invited country is a member, against the same scenario without a pact."


def tabulate_conclusions(results: StudyResults, scenario: str) -> TextTable:
    """Tabulate each main effect and what would reverse it, as offered and if all join. It may have no rows."""
    by_basis = {basis: list(find_effect_rows(results, scenario, basis).values()) for basis in _BASIS_LABELS}
    has_pact = bool(by_basis[IF_IMPOSED])
    cells: list[Sequence[str]] = []
    styles: list[RowStyle] = []
    for basis, rows in by_basis.items():
        shown = [row for row in rows if _is_shown(results, row)]
        shown.sort(key=lambda row: results.outcomes.sort_key(row["outcome"]))
        body = list(filter(None, (_format_row(results, row) for row in shown)))
        if body and has_pact:
            cells.append((f"{_BASIS_LABELS[basis]} ({format_count(rows[0]['worlds'], 'run')})", "", ""))
            styles.append("group")
        cells += body
        styles += [""] * len(body)
    title = "Main effects across the sampled assumptions"
    if len(results.scenarios) > 2:
        title += f": {results.manifest.title(scenario)}"
    note = f"{_NOTE} {_PACT_NOTE}" if has_pact else _NOTE
    return TextTable(("Outcome", "Effect [90% CI]", "Conclusion"), cells, title, note, styles)


def build_conclusions_frame(results: StudyResults, scenario: str) -> pd.DataFrame:
    """Return a scenario's rows of both tables, with each conclusion in words."""
    rows = [
        row for basis in (*_BASIS_LABELS, WHERE_FORMED) for row in find_effect_rows(results, scenario, basis).values()
    ]
    phrases = [_state_conclusion(results, row) for row in rows]
    frame = pd.DataFrame(rows, columns=[column.name for column in ANALYSIS_TABLES["reversals"].columns])
    frame.insert(0, "conclusion", phrases)
    return frame.drop(columns="scenario").set_index(["basis", "outcome", "scope"]).sort_index()


def _is_shown(results: StudyResults, row: Row) -> bool:
    outcome = row["outcome"]
    return outcome != COUNTED_WARS.name and results.has_meaning(outcome, row["scenario"], row["scope"])


def _state_conclusion(results: StudyResults, row: Row) -> str:
    if not results.has_meaning(row["outcome"], row["scenario"], row["scope"]):
        return "cannot be compared"
    return str(Conclusion(results, row).phrase) if row["sign"] else _NO_EFFECT


def _format_row(results: StudyResults, row: Row) -> tuple[str, ...]:
    """Format an effect and its conclusion. One that is about zero gets no cells."""
    shown = show_stored_outcome(results, row["outcome"], row["scope"])
    interval = find_chance_interval(results, row["outcome"], row["scenario"]) if row["basis"] == ALL_RUNS else {}
    difference = OutcomeDifference(shown.outcome, {**row, **interval})
    outcome = replace(shown.outcome, decimals=shown.outcome.decimals + difference.extra_decimals)
    if _is_negligible(row, outcome):
        return ()
    conclusion = Conclusion(results, row)
    if not row["sign"]:
        return shown.label, difference.cell_text, _NO_EFFECT
    text = "sign holds" if conclusion.verdict == "holds" else conclusion.condition
    if others := [name_assumption(results, path) for path in row["other_parameters"].split()]:
        text += f". Also decisive: {'; '.join(others)}"
    return shown.label, difference.cell_text, text


def _is_negligible(row: Row, outcome: Outcome) -> bool:
    """Return whether an effect rounds to zero, also beyond its turning point."""
    sizes = [row["difference"], *([row["reversed_difference"]] if row["verdict"] == "reverses" else [])]
    return all(rounds_to_zero(outcome, size) for size in sizes)
