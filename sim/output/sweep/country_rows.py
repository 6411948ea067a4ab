"""Read the rows of the screen about one country from a grid."""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from sim.common.schema.outcomes.builtin import CONQUERED_AT_END, EXPECTED_CONQUESTS
from sim.output.compare.answer.country_rows import (
    INDEXED,
    MIN_POSTURE_SHARE,
    MIN_REGIONAL_CHANGE,
    PROFILE,
    label_alignment,
    label_willingness,
    list_country_rows,
)
from sim.output.compare.answer.focus import scope_outcome
from sim.output.compare.answer.rows import rounds_to_zero
from sim.output.compare.answer.standings import MEMBER
from sim.output.sweep.leading_effects import EffectFinder
from sim.output.sweep.outcomes import SweptOutcome
from sim.output.sweep.pact_offers import find_fixed_year_of_offer
from sim.output.sweep.row_reader import SweepRowReader
from sim.output.sweep.summary_parts import SweepRow, SweepSummary
from sim.studies.analysis.main_outcomes import ECONOMIC_LOSS, PACT_CHANCES
from sim.studies.analysis.results import StudyResults
from sim.studies.sweeps.overview import WILLING


def read_country_rows(reader: SweepRowReader, code: str) -> list[tuple[SweepRow, str]]:
    """Return the rows of a country that a grid has measured, each with its posture if it is the share of one."""
    member = SweptOutcome.from_scoped(scope_outcome(reader.results, f"posture.{MEMBER}.end", code))
    has_members = bool((reader.read(member, "").means > 0).any())
    rows = []
    conquests = _find_conquest_outcome(reader, code)
    listed = list_country_rows(reader.results, code, conquests, has_members=has_members)
    for selected, label, posture in listed:
        rows.append((reader.read(SweptOutcome.from_scoped(selected), label), posture))
    willing = replace(member, outcome=replace(member.outcome, name=WILLING, decimals=0))
    rows.append((reader.read(willing, label_willingness(find_fixed_year_of_offer(reader.results))), ""))
    return [(row, posture) for row, posture in rows if not np.isnan(row.means).all()]


def _find_conquest_outcome(reader: SweepRowReader, code: str) -> str:
    """Return the expected conquests, or the counted ones if the sweep is older or a conquest is certain."""
    for outcome in (CONQUERED_AT_END, EXPECTED_CONQUESTS):
        means = reader.read(SweptOutcome.from_scoped(scope_outcome(reader.results, outcome.name, code)), "").means
        if np.isnan(means).all() or (means >= 1).any():
            return CONQUERED_AT_END.name
    return EXPECTED_CONQUESTS.name


def narrow_to_country(
    results: StudyResults, summary: SweepSummary, code: str, *, with_others: bool, with_profile: bool = False
) -> SweepSummary:
    """Keep a country's alignment and postures, and its other rows that move; then also those of others."""
    reader = SweepRowReader(results)
    finder = EffectFinder(results, reader.factors)
    rows: list[SweepRow] = []
    for row, posture in read_country_rows(reader, code):
        name = row.selected.outcome.name
        if name in (*INDEXED, ECONOMIC_LOSS):
            row = row.relate_to_baseline(as_index=name in INDEXED)
        effect = finder.locate(row) if finder.axes else None
        moves = effect and effect.change.is_clear and not rounds_to_zero(row.selected.outcome, effect.size)
        is_held = not with_others and posture and (row.means >= MIN_POSTURE_SHARE).any()
        if not rows or moves or is_held or name == WILLING or (with_profile and name in PROFILE):
            rows.append(row)

    if with_others:
        others = [replace(row, label=label_alignment(results, row.selected.scope)) for row in summary.countries]
        others += [row for row in summary.outcomes if row.selected.key != "effort.mean" or row.is_requested]
        shown = {row.selected.key for row in rows}
        for row in others:
            effect = finder.find([row])
            is_large = effect is not None and effect.size >= MIN_REGIONAL_CHANGE * abs(effect.change.before)
            is_expected = row.is_requested or row.selected.key in PACT_CHANCES
            if row.selected.key not in shown and (is_large or is_expected):
                rows.append(row)
    return replace(summary, countries=(), outcomes=tuple(rows))
