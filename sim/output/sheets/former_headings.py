"""The headings that the main tables had in earlier releases. Scripts select columns and rows by them."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial

from sim.common.schema.outcomes.builtin import CONQUERED_AT_END
from sim.common.schema.outcomes.labels import FORMER_POWER_LABELS
from sim.common.schema.outcomes.on_request import find_power_role
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.storage.sheets import Sheet
from sim.output.summary.shown_outcomes import abbreviate_unit
from sim.studies.analysis.results import StudyResults

_UNCHANGED = (
    "alignment.end",
    "side.end",
    "hub_countries.end",
    "flashpoint_deterrence.mean",
    "crises.sum",
    "expected_wars.sum",
    "wars.sum",
    "war_loss.sum",
)
_PERIOD_IN_LABEL = re.compile(r", (end|(to )?\d{4})$")
_PERIODS = {"end": "in {year}", "mean": "mean to {year}", "first_ten_years": ""}


def find_former_heading(results: StudyResults, selected: ScopedOutcome) -> str | None:
    """Return the heading that 0.10.0 built from the catalogue's label, or None where it used today's."""
    outcome = selected.outcome
    is_conquest = results.get_builtin_name(outcome.name) == CONQUERED_AT_END.name
    if is_conquest and selected.members == (selected.scope,):
        return None
    if selected.key in _UNCHANGED and selected.key not in results.custom_outcomes:
        return None

    label = _PERIOD_IN_LABEL.sub("", outcome.label)
    if find_power_role(outcome) and outcome.column in FORMER_POWER_LABELS:
        label = results.insert_power_names(FORMER_POWER_LABELS[outcome.column])
    unit = outcome.unit.replace(f"to {outcome.until}", "over the horizon")
    undated = replace(selected, outcome=replace(outcome, label=label, unit=unit))
    period = _PERIODS.get(outcome.when, "by {year}").format(year=outcome.until or results.last_year)
    return ", ".join(filter(None, [undated.label, abbreviate_unit(undated), period]))


def restore_power_labels(results: StudyResults, text: str) -> str:
    """Name the powers' GDP as 0.11.0 did: "GDP of China", where the screen has "GDP of China before losses"."""
    for label in map(results.insert_power_names, FORMER_POWER_LABELS.values()):
        text = text.replace(f"{label} before losses", label)
    return text


def restore_power_labels_in_sheet(results: StudyResults, sheet: Sheet) -> Sheet:
    """Return a sheet whose headings and row labels name the powers' GDP as 0.11.0 did."""
    restore = partial(restore_power_labels, results)
    headings = [(restore(group), restore(heading)) for group, heading in sheet.split_headings()]
    rows = [[restore(cell) if isinstance(cell, str) else cell for cell in row] for row in sheet.rows]
    return replace(sheet, headings=headings, rows=rows)
