"""The row of large numbers at the top of the `overview` figure."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from matplotlib.axes import Axes

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import PACT_IN_TEN_YEARS
from sim.common.schema.outcomes.lists import SECURITY_OUTCOMES, names_of
from sim.common.schema.tables import ALL_RUNS
from sim.common.utils.formatting import format_percent
from sim.output.compare.answer.parts import Change, Pact, ScenarioSummary, SummaryRow
from sim.output.compare.answer.reversals import build_reversals
from sim.output.compare.answer.rows import rounds_to_zero
from sim.output.compare.answer.shares import format_share_pair
from sim.output.plotting.style import MUTED_COLOUR, count_wrapped_text_lines, wrap_label
from sim.studies.analysis.results import StudyResults

_N_KEY_NUMBERS = 4
_NO_CLEAR_CHANGE = "no clear change"
_ARROW = "\N{RIGHTWARDS ARROW}"
_LINE_LENGTH = 30
"""Characters in a line of a label or remark."""

# Lengths in inches.
_LINE_HEIGHT = 0.16
_VALUE_HEIGHT = 0.26


class KeyNumber(NamedTuple):
    """A large number, with a label above it and remarks below."""

    label: str
    value: str
    remarks: Sequence[str]


def list_key_numbers(results: StudyResults, summary: ScenarioSummary) -> tuple[list[KeyNumber], list[str]]:
    """List the chance of a pact on offer, the powers' GDP, the key outcomes and the likeliest conquests.

    Returns:
        The first few of these numbers, and the labels of the outcomes that have no clear change instead.
    """
    numbers = []
    if summary.pact and not summary.pact.is_imposed:
        numbers.append(_describe_chance(summary.pact, summary.runs))
    conquests = sorted(summary.conquests, key=_find_highest_level, reverse=True)
    unchanged = []
    for row in filter(None, [*summary.powers, *map(summary.find_row, names_of(SECURITY_OUTCOMES)), *conquests]):
        change = row.changes.get(ALL_RUNS)
        if summary.baseline is None or (
            change and change.is_clear and not rounds_to_zero(row.outcome, change.difference)
        ):
            numbers.append(_describe_outcome(results, summary, row))
        elif change:
            unchanged.append(row.label)
    return numbers[:_N_KEY_NUMBERS], unchanged


def _find_highest_level(row: SummaryRow) -> float:
    return max([row.level, *(change.after for change in row.changes.values())])


def _describe_chance(pact: Pact, runs: int) -> KeyNumber:
    value = pact.chance_text
    remarks = [pact.quorum_text]
    if pact.change and pact.change.is_clear:
        before, after = format_share_pair(pact.change.before, pact.chance, runs)
        value = f"{before} {_ARROW} {after}"
    elif pact.change:
        remarks.insert(0, _NO_CLEAR_CHANGE)
    if pact.range:
        low, high = sorted((pact.range.if_low, pact.range.if_high))
        span = f"{format_percent(low)} to {format_percent(high)}"
        remarks.append(f"{span} as one assumption alone varies")
    return KeyNumber(
        PACT_IN_TEN_YEARS.dated_label.format(year=pact.deadline), value, ["; ".join(filter(None, remarks))]
    )


def _describe_outcome(results: StudyResults, summary: ScenarioSummary, row: SummaryRow) -> KeyNumber:
    remarks = []
    if row in summary.conquests:
        remarks.append("share of runs")
    elif row in summary.powers:
        remarks.append(row.unit)
    elif row.outcome.when == "mean":
        remarks.append(f"mean of {summary.first_year}-{summary.last_year}")
    if summary.baseline is None:
        return KeyNumber(row.label, row.format_level(row.level), remarks)

    change = row.changes[ALL_RUNS]
    if row.scope == ALL:
        remarks += describe_reversals(results, summary.scenario, ALL_RUNS, row)
    return KeyNumber(row.label, format_level_pair(row, change), remarks)


def describe_reversals(results: StudyResults, scenario: str, basis: str, row: SummaryRow) -> list[str]:
    """Name what would reverse a change, after a phrase such as "But fewer crises if this assumption is low"."""
    reversals, _ = build_reversals(results, scenario, basis, [row])
    remarks = []
    for reversal in reversals:
        end = "low" if reversal.side == "below" else "high"
        remarks.append(f"But {reversal.effects} if this assumption is {end}: {reversal.assumption.meaning}")
    return remarks


def format_level_pair(row: SummaryRow, change: Change) -> str:
    """Return the levels before and after a change, unless their difference may be noise or is too small to show."""
    if not change.is_clear:
        return _NO_CLEAR_CHANGE
    before, after = row.format_level(change.before), row.format_level(change.after)
    return f"both near {before}" if before == after else f"{before} {_ARROW} {after}"


# --- Drawing ---


def measure_key_numbers(numbers: Sequence[KeyNumber]) -> float:
    """Return the height of the row, in inches."""
    heights = [_VALUE_HEIGHT + _LINE_HEIGHT * len(_wrap_remarks(number).splitlines()) for number in numbers]
    return _measure_labels(numbers) + max(heights, default=0) + 0.17


def draw_key_numbers(axes: Axes, numbers: Sequence[KeyNumber], width: float) -> None:
    """Write the numbers side by side, in axes whose data coordinates are inches from the top left corner."""
    top = _measure_labels(numbers)
    muted: Any = {"size": 8.5, "color": MUTED_COLOUR}
    for index, number in enumerate(numbers):
        x = index * width / _N_KEY_NUMBERS
        axes.text(x, top, wrap_label(number.label, _LINE_LENGTH), size=9.5, va="bottom")
        y = top + _VALUE_HEIGHT
        axes.text(x, y, number.value, size=13.5)
        axes.text(x, y + 0.09, _wrap_remarks(number), va="top", linespacing=1.3, **muted)


def _measure_labels(numbers: Sequence[KeyNumber]) -> float:
    line_counts = [count_wrapped_text_lines(wrap_label(number.label, _LINE_LENGTH)) for number in numbers]
    return 0.08 + _LINE_HEIGHT * max(line_counts, default=0)


def _wrap_remarks(number: KeyNumber) -> str:
    return "\n".join(wrap_label(remark, _LINE_LENGTH) for remark in number.remarks if remark)
