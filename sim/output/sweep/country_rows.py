"""Read the rows of the screen about one country or the hub from a grid."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product

import numpy as np

from sim.common.schema.outcomes.builtin import (
    ALIGNMENT,
    CONQUERED_AT_END,
    ECONOMIC_LOSS,
    EFFORT,
    EXPECTED_CONQUESTS,
    HUB_UTILITY,
)
from sim.common.schema.outcomes.lists import INDEXED, names_of
from sim.common.schema.outcomes.on_request import HUB_UTILITY_TERMS
from sim.common.schema.tables import HUB_TERMS
from sim.common.utils.messages import capitalize_first
from sim.output.compare.answer.country_rows import label_willingness, list_country_rows
from sim.output.compare.answer.focus import is_hub, scope_outcome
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
    if is_hub(results, code):
        return [(row, "") for row in _read_hub_rows(reader, code)]
    member = SweptOutcome.from_scoped(scope_outcome(results, f"posture.{MEMBER}.end", code))
    has_members = _is_held(reader.read(member, ""))
    listed = list_country_rows(results, code, _find_conquest_outcome(reader, [code]), has_members=has_members)
    rows = []
    for selected, label, posture in listed:
        is_heading = selected.outcome.name == ALIGNMENT.name
        label = capitalize_first(name_subject(results, selected)) if is_heading else f"  {label}"
        row = reader.read(SweptOutcome.from_scoped(selected), label)
        rows.append((row, posture))
    willing = replace(member, outcome=replace(member.outcome, name=WILLING, decimals=0))
    rows.append((reader.read(willing, f"  {label_willingness(find_fixed_year_of_offer(results))}"), ""))
    return [(row, posture) for row, posture in rows if not np.isnan(row.means).all()]


def _read_hub_rows(reader: SweepRowReader, code: str) -> list[SweepRow]:
    """Return the hub's utility, and then its terms and measures that differ."""
    results = reader.results
    rows = [reader.read_gain_of_hub()]
    for term, outcome in HUB_UTILITY_TERMS.items():
        row = reader.read(SweptOutcome(replace(outcome, decimals=2)), f"  Gain: {HUB_TERMS[term]}")
        if row.relate_to_baseline(as_index=False).means.round(2).any():
            rows.append(row)
    conquests = _find_conquest_outcome(reader, list(results.manifest.facts.countries))
    for selected, label, _ in list_country_rows(results, code, conquests, has_members=False):
        rows.append(reader.read(SweptOutcome.from_scoped(selected), label))
    return [row for row in rows if not np.isnan(row.means).all() and (row is rows[0] or not row.is_identical)]


def _is_held(row: SweepRow) -> bool:
    """Return whether any run of a point or of a baseline ends in a row's posture."""
    return any((shares > 0).any() for shares in (row.means, row.baselines) if shares is not None)


def _find_conquest_outcome(reader: SweepRowReader, codes: Sequence[str]) -> str:
    """Return the expected conquests, or the counted ones if a conquest is certain."""
    for outcome, code in product((CONQUERED_AT_END, EXPECTED_CONQUESTS), codes):
        means = reader.read(SweptOutcome.from_scoped(scope_outcome(reader.results, outcome.name, code)), "").means
        if (means >= 1).any():
            return CONQUERED_AT_END.name
    return EXPECTED_CONQUESTS.name


def narrow_to_country(results: StudyResults, summary: SweepSummary, code: str) -> SweepSummary:
    """Replace the countries by the fixed rows of one. The summary's other outcomes follow them."""
    rows = {}
    for row, posture in read_country_rows(SweepRowReader(results), code):
        name = row.selected.outcome.name
        if name in names_of([*INDEXED, ECONOMIC_LOSS, HUB_UTILITY, *HUB_UTILITY_TERMS.values()]):
            row = row.relate_to_baseline(as_index=name in names_of(INDEXED))
        if not posture or _is_held(row):
            rows[row.selected.key] = row
    for row in summary.outcomes:
        if row.selected.key != EFFORT.name or row.is_requested:  # as in a comparison, costs are shown by country
            rows.setdefault(row.selected.key, row)
    return replace(summary, countries=(), outcomes=tuple(rows.values()))
