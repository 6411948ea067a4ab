"""Say which assumptions would reverse the changes that a summary shows."""

from __future__ import annotations

from collections.abc import Sequence

from sim.common.schema.outcomes import ALL
from sim.common.schema.tables import IF_IMPOSED
from sim.common.utils.formatting import attach_unit, format_number, format_unit
from sim.common.utils.messages import Message, join_list, join_semicolons, join_sentences, translatable
from sim.output.compare.answer.assumptions import describe_assumption, label_assumption_at
from sim.output.compare.answer.parts import Reversal, SummaryRow
from sim.output.compare.answer.reversal_phrases import Conclusion, find_effect_rows
from sim.output.compare.answer.rows import find_clear_change, rounds_to_zero
from sim.studies.analysis.caveats import is_ended_by_conquest
from sim.studies.analysis.results import Row, StudyResults

_MAX_DESCRIBED = 2
"""Further assumptions are only named."""


def build_reversals(
    results: StudyResults, scenario: str, basis: str, shown: Sequence[SummaryRow]
) -> tuple[tuple[Reversal, ...], str]:
    """Return what would reverse the changes in some of the region's rows, and the same in words."""
    found = find_effect_rows(results, scenario, basis)
    examined = [(row.outcome, found[row.outcome.name, ALL]) for row in shown if (row.outcome.name, ALL) in found]
    if not any(row["candidates"] for _, row in examined):
        return (), ""

    by_end: dict[tuple[str, str], list[Row]] = {}
    for outcome, row in examined:
        if row["verdict"] != "reverses" or rounds_to_zero(outcome, row["reversed_difference"]):
            continue
        if rounds_to_zero(outcome, row["difference"]):  # there is nothing to reverse
            continue
        if not is_ended_by_conquest(results.manifest, outcome, scenario, row["sign"]):
            by_end.setdefault((row["parameter"], row["side"]), []).append(row)
    if not by_end:
        return (), Message("These runs show no assumption that reverses a change; more runs might.")

    groups = sorted(by_end.values(), key=lambda rows: -max(float(row["reversed_share"]) for row in rows))
    reversals = tuple(_build_reversal(results, rows) for rows in groups)
    described = list(dict.fromkeys(reversal.assumption for reversal in reversals))[:_MAX_DESCRIBED]
    opening = Message("If all join, effects can reverse." if basis == IF_IMPOSED else "Effects can reverse.")
    by_assumption = [[end for end in reversals if end.assumption == assumption] for assumption in described]
    sentences = [opening, *map(state_reversals, by_assumption)]
    named = {assumption.meaning for assumption in described}
    if others := [meaning for meaning in _list_meanings(results, groups) if meaning not in named]:
        quoted = [Message("“{meaning}”", meaning=meaning) for meaning in others]
        sentences.append(Message("Also decisive: {names}.", names=join_list(quoted)))
    return reversals, join_sentences(sentences)


def find_exception(results: StudyResults, scenario: str, basis: str, row: SummaryRow) -> Reversal | None:
    """Return what would reverse a clear effect, if that takes a value other than the assumption's central one."""
    change = find_clear_change(row, basis)
    reversals, _ = build_reversals(results, scenario, basis, [row])
    if change is None or not reversals:
        return None
    conclusion = Conclusion(results, find_effect_rows(results, scenario, basis)[row.outcome.name, ALL])
    if conclusion.row["sign"] * change.difference < 0:  # the exception has the direction of the mean
        return None
    distance = conclusion.row["turning_point"] - conclusion.central_value
    includes_centre = distance >= 0 if reversals[0].side == "below" else distance <= 0
    return None if includes_centre else reversals[0]


def _build_reversal(results: StudyResults, rows: Sequence[Row]) -> Reversal:
    """Describe the effects that reverse at the same end of one assumption."""
    side = rows[0]["side"]
    turning_points = [Conclusion(results, row).threshold for row in rows]
    lowest, highest = min(turning_points), max(turning_points)
    value = attach_unit(format_number(highest, 4), format_unit(rows[0]["unit"]))
    if lowest < highest:
        value = Message("{low} to {high}", low=format_number(lowest, 4), high=value)
    return Reversal(
        outcomes=tuple(row["outcome"] for row in rows),
        assumption=describe_assumption(results, rows[0]),
        side=side,
        turning_point=value,
        effects=join_list([Conclusion(results, row).reversed_direction for row in rows]),
    )


def describe_threshold(reversal: Reversal) -> str:
    """Return a phrase such as "below about 0.4"."""
    template = translatable("below about {value}" if reversal.side == "below" else "above about {value}")
    return Message(template, value=reversal.turning_point)


def state_reversals(reversals: Sequence[Reversal]) -> str:
    """Say what reverses at one or both ends of an assumption, whose label opens the sentence."""
    assumption = reversals[0].assumption
    template = translatable("{effects} if it is {threshold}")
    clauses = [Message(template, effects=end.effects, threshold=describe_threshold(end)) for end in reversals]
    return Message(
        "{meaning} (range {span}): {clauses}." if assumption.span else "{meaning}: {clauses}.",
        meaning=assumption.meaning,
        span=assumption.span,
        clauses=join_semicolons(clauses),
    )


def _list_meanings(results: StudyResults, groups: Sequence[Sequence[Row]]) -> list[str]:
    """Name every assumption that reverses one of the effects."""
    paths = []
    for rows in groups:
        for row in rows:
            paths += [row["parameter"], *row["other_parameters"].split()]
    return [label_assumption_at(results, path) for path in dict.fromkeys(paths)]
