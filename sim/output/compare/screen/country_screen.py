"""The table of a comparison about one country: its own rows, and then whatever else moves."""

from __future__ import annotations

from collections.abc import Iterator

from sim.common.schema.outcomes import Outcome
from sim.common.schema.tables import ALL_RUNS
from sim.common.utils.formatting import format_outcome_value, format_percent_without_symbol, format_signed
from sim.common.utils.text_table import TextTable
from sim.output.compare.answer.capability import measure_capability, measure_in_stored_runs
from sim.output.compare.answer.country_rows import (
    CAPABILITY,
    INDEXED,
    MIN_POSTURE_SHARE,
    MIN_REGIONAL_CHANGE,
    PROFILE,
    label_alignment,
    label_willingness,
    list_country_rows,
)
from sim.output.compare.answer.parts import UNCLEAR_MARK, Change, ScenarioSummary
from sim.output.compare.answer.rows import build_change, format_effect, rounds_to_zero
from sim.output.compare.answer.standings import MEMBER, read_final_posture_shares
from sim.output.compare.answer.title import find_moves
from sim.output.compare.answer.votes import find_common_year_of_offer
from sim.output.compare.screen.screen_table import list_screen_rows
from sim.output.shared.changes import is_before_after
from sim.studies.analysis.main_outcomes import ALIGNMENT, ECONOMIC_LOSS
from sim.studies.analysis.results import StudyResults


def tabulate_country(results: StudyResults, summary: ScenarioSummary, code: str, *, with_others: bool) -> TextTable:
    """Tabulate a country's alignment, postures and rows that move; then those of others, or its `PROFILE`."""
    rows = list(_iter_own_rows(results, summary, code, with_profile=not with_others))
    if with_others:
        alignment = summary.alignment.countries[0].outcome
        moves = sorted(find_moves(summary).items(), key=lambda move: -abs(move[1].difference))
        rows += [_format(label_alignment(results, other), alignment, move) for other, move in moves if other != code]
        for row in list_screen_rows(summary):
            change = row.changes.get(ALL_RUNS)
            is_large = change is not None and abs(change.difference) >= MIN_REGIONAL_CHANGE * abs(change.before)
            if row.scope != code and change and is_large and _moves(row.outcome, change):
                rows.append(_format(row.full_label, row.outcome, change))
    levels = ("Before", "After") if is_before_after(results) else ("Baseline", "Scenario")
    return TextTable(["", *levels, "Effect "], rows)


def _iter_own_rows(
    results: StudyResults, summary: ScenarioSummary, code: str, *, with_profile: bool
) -> Iterator[list[str]]:
    names = (results.scenarios[0], summary.scenario)
    has_members = any(read_final_posture_shares(results, name)[code].get(MEMBER) for name in names)
    conquests = results.find_conquest_outcome(summary.scenario)
    always_shown = (ALIGNMENT, *PROFILE) if with_profile else (ALIGNMENT,)
    rows = list_country_rows(results, code, conquests, has_members=has_members)
    for selected, label, posture in rows:
        outcome = selected.outcome
        if outcome.name == CAPABILITY:
            change = measure_capability(results, summary.scenario).get(code)
        elif outcome.name in INDEXED:
            change = measure_in_stored_runs(results, selected)
        elif row := results.effect_rows(outcome.name, summary.scenario, "country").get(code):
            relative = {"level_a": 0.0, "level_b": row["difference"]} if outcome.name == ECONOMIC_LOSS else {}
            change = build_change(outcome, {**row, **relative})
        else:
            continue
        is_held = bool(with_profile and posture and change and max(change.before, change.after) >= MIN_POSTURE_SHARE)
        if change and (outcome.name in always_shown or is_held or _moves(outcome, change)):
            yield _format(label, outcome, change)

    before, after = (_read_willingness(results, name) for name in names)
    if code in after:
        # The stored votes have no paired interval, so they get no effect.
        shares = [format_percent_without_symbol(votes[code]) if code in votes else "" for votes in (before, after)]
        yield [label_willingness(find_common_year_of_offer(results, summary.scenario)), *shares, ""]


def _read_willingness(results: StudyResults, scenario: str) -> dict[str, float]:
    return {row["country"]: row["signs"] for row in results.scenario_rows("pact_votes", scenario)}


def _moves(outcome: Outcome, change: Change) -> bool:
    return change.is_clear and not rounds_to_zero(outcome, change.difference)


def _format(label: str, outcome: Outcome, change: Change) -> list[str]:
    levels = [format_outcome_value(outcome, value).removesuffix("%") for value in (change.before, change.after)]
    effect = format_effect(outcome, change)
    if outcome.name in INDEXED and not rounds_to_zero(outcome, change.difference):
        effect = format_signed(change.difference, 0) + ("" if change.is_clear else UNCLEAR_MARK)
    return [label, *levels, effect if effect.endswith(UNCLEAR_MARK) else f"{effect} "]
