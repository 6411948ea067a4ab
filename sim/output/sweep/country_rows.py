"""Read the rows of the screen about one country from a grid."""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from sim.common.schema.outcomes.builtin import ALIGNMENT, CONQUERED_AT_END, ECONOMIC_LOSS, EFFORT, EXPECTED_CONQUESTS
from sim.common.schema.outcomes.lists import INDEXED, names_of
from sim.common.utils.messages import capitalize_first
from sim.output.compare.answer.country_rows import label_willingness, list_country_rows
from sim.output.compare.answer.focus import scope_outcome
from sim.output.compare.answer.standings import MEMBER
from sim.output.compare.answer.subjects import name_subject
from sim.output.sweep.outcomes import SweptOutcome
from sim.output.sweep.pact_offers import find_fixed_year_of_offer
from sim.output.sweep.row_reader import SweepRowReader
from sim.output.sweep.summary_parts import SweepRow, SweepSummary
from sim.studies.analysis.results import StudyResults
from sim.studies.sweeps.overview import WILLING


def read_country_rows(reader: SweepRowReader, code: str) -> list[tuple[SweepRow, str]]:
    """Return the rows of a country that a grid has measured, each with its posture if it is the share of one."""
    results = reader.results
    member = SweptOutcome.from_scoped(scope_outcome(results, f"posture.{MEMBER}.end", code))
    has_members = _is_held(reader.read(member, ""))
    listed = list_country_rows(results, code, _find_conquest_outcome(reader, code), has_members=has_members)
    rows = []
    for selected, label, posture in listed:
        is_heading = selected.outcome.name == ALIGNMENT.name
        label = capitalize_first(name_subject(results, selected)) if is_heading else f"  {label}"
        row = reader.read(SweptOutcome.from_scoped(selected), label)
        rows.append((row, posture))
    willing = replace(member, outcome=replace(member.outcome, name=WILLING, decimals=0))
    rows.append((reader.read(willing, f"  {label_willingness(find_fixed_year_of_offer(results))}"), ""))
    return [(row, posture) for row, posture in rows if not np.isnan(row.means).all()]


def _is_held(row: SweepRow) -> bool:
    """Return whether any run of a point or of a baseline ends in a row's posture."""
    return any((shares > 0).any() for shares in (row.means, row.baselines) if shares is not None)


def _find_conquest_outcome(reader: SweepRowReader, code: str) -> str:
    """Return the expected conquests, or the counted ones if a conquest is certain."""
    for outcome in (CONQUERED_AT_END, EXPECTED_CONQUESTS):
        means = reader.read(SweptOutcome.from_scoped(scope_outcome(reader.results, outcome.name, code)), "").means
        if (means >= 1).any():
            return CONQUERED_AT_END.name
    return EXPECTED_CONQUESTS.name


def narrow_to_country(results: StudyResults, summary: SweepSummary, code: str) -> SweepSummary:
    """Replace the countries by the fixed rows of one. The summary's other outcomes follow them."""
    rows = {}
    for row, posture in read_country_rows(SweepRowReader(results), code):
        name = row.selected.outcome.name
        if name in (*names_of(INDEXED), ECONOMIC_LOSS.name):
            row = row.relate_to_baseline(as_index=name in names_of(INDEXED))
        if not posture or _is_held(row):
            rows[row.selected.key] = row
    for row in summary.outcomes:
        if row.selected.key != EFFORT.name or row.is_requested:  # as in a comparison, costs are shown by country
            rows.setdefault(row.selected.key, row)
    return replace(summary, countries=(), outcomes=tuple(rows.values()))
