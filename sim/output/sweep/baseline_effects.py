"""The effects on the screen of a grid, which are measured from its baseline, as plain data for `--json`."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import numpy as np

from sim.common.schema.outcomes.builtin import HUB_UTILITY, MEAN_TRUST
from sim.common.schema.outcomes.on_request import GDP
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.output.compare.answer.focus import scope_outcome
from sim.output.sweep.country_rows import read_country_rows
from sim.output.sweep.outcomes import SweptOutcome
from sim.output.sweep.row_reader import SweepRowReader
from sim.output.sweep.summary import build_sweep_summary
from sim.output.sweep.summary_parts import BASELINE
from sim.studies.analysis.results import StudyResults


def list_baseline_effects(results: StudyResults, selected: Sequence[ScopedOutcome] = ()) -> list[dict[str, Any]]:
    """Return a record for each cell, and for each outcome that the screen or a selection can show."""
    reader, summary = SweepRowReader(results), build_sweep_summary(results)
    rows = [*summary.countries, *summary.outcomes]
    rows += [reader.read(SweptOutcome.from_scoped(outcome), "") for outcome in selected]
    subjects = [*selected, summary.focus.selected] if summary.focus else selected
    for code in dict.fromkeys(subject.scope for subject in subjects if subject.members == (subject.scope,)):
        rows += [row for row, _ in read_country_rows(reader, code)]
        for name in (MEAN_TRUST.name, GDP.name):  # the screen has no row for these
            if name in results.outcomes and name not in results.custom_outcomes:
                rows.append(reader.read(SweptOutcome.from_scoped(scope_outcome(results, name, code)), ""))

    if results.manifest.facts.hub and any(subject.key == HUB_UTILITY.name for subject in subjects):
        rows += [row for row, _ in read_country_rows(reader, results.manifest.facts.hub.code)]

    records = []
    for row in {row.selected.key: row for row in rows}.values():
        subject = {"outcome": row.selected.outcome.name, "scope": row.selected.scope}
        for cell in np.ndindex(row.means.shape):
            change = row.find_change(BASELINE, cell)
            if change is not None:
                records.append(subject | reader.describe_change(cell, change))
    return records
