"""The rows of the screen about one country, which comparisons, sweeps and `--country` share."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from sim.common.schema.outcomes.builtin import EXPECTED_CONQUESTS
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import MINUS
from sim.common.utils.messages import capitalize_first
from sim.output.compare.answer.focus import scope_outcome
from sim.output.compare.answer.parts import MARKS_LEGEND
from sim.output.compare.answer.standings import ALLY
from sim.output.compare.answer.subjects import name_subject
from sim.studies.analysis.main_outcomes import ALIGNMENT, ECONOMIC_LOSS
from sim.studies.analysis.results import StudyResults

CAPABILITY = "capability.end"
INDEXED = ("gdp.end", CAPABILITY)
"""The measures that are shown as an index of the baseline's level."""

MIN_POSTURE_SHARE = 0.05
"""With `--country`, a posture has a row, even if it does not move, once the country holds it in this share of runs."""

MIN_REGIONAL_CHANGE = 0.01
"""A row of the region is shown if it changes by this share of its level."""

OWN_REST_NOTE = "Other measures are shown only if they clearly change; --outcome shows any."

PROFILE = ("trust.mean", "effort.mean", CAPABILITY, "nuclear.end")
"""The measures that `--country` shows even if they do not change."""

_MEASURES = {
    "trust.mean": ("Mean trust in {hub}, 0 to 1", 2),
    "effort.mean": ("Defence spending, % of GDP", 2),
    "gdp.end": ("GDP before losses, baseline = 100", 0),
    CAPABILITY: ("Capability, baseline = 100", 0),
    "nuclear.end": ("Nuclear-armed, % of runs", 0),
    ECONOMIC_LOSS: ("Extra GDP lost, % of a year", 1),
}


class CountryRow(NamedTuple):
    """An outcome with the decimals to show, its label, and its posture if it is the share of runs in one."""

    selected: ScopedOutcome
    label: str
    posture: str = ""


def list_country_rows(results: StudyResults, code: str, conquests: str, *, has_members: bool) -> list[CountryRow]:
    """List a country's alignment, its postures from the hub's side down, its `conquests`, and its other measures."""

    def build(name: str, label: str, decimals: int, posture: str = "") -> CountryRow:
        selected = scope_outcome(results, name, code)
        return CountryRow(replace(selected, outcome=replace(selected.outcome, decimals=decimals)), label, posture)

    rows = [build(ALIGNMENT, label_alignment(results, code), 2)]
    for posture in [name for name in reversed(results.postures) if name != CONQUERED]:
        label = results.posture_label(posture)
        if has_members and posture == ALLY:
            label += ", no pact"
        rows.append(build(f"posture.{posture}.end", f"  {label}, % of runs", 0, posture))
    if conquests == EXPECTED_CONQUESTS.name:
        rows.append(build(conquests, "  Expected conquest, % of runs", 1, CONQUERED))
    else:
        rows.append(build(conquests, f"  {results.posture_label(CONQUERED)}, % of runs", 0, CONQUERED))
    for name, (label, decimals) in _MEASURES.items():
        if name in results.outcomes:  # a user's outcome may have displaced it
            rows.append(build(name, f"  {results.insert_power_names(label)}", decimals))
    return [row for row in rows if row.selected.outcome.name not in results.custom_outcomes]


def label_alignment(results: StudyResults, code: str) -> str:
    """Label the row of a country's alignment."""
    return capitalize_first(name_subject(results, scope_outcome(results, ALIGNMENT, code)))


def write_legend(results: StudyResults) -> list[str]:
    """Explain the table."""
    scale = f"Alignment runs from {MINUS}1 ({{challenger}}, or conquered) to +1 ({{hub}})."
    periods = "Spending is the mean of all years, GDP lost is their total."
    return [results.insert_power_names(scale), periods, f"Means of all runs, not a forecast.   {MARKS_LEGEND}"]


def label_willingness(year: int | None) -> str:
    """Label the share of runs in which a country accepts the first offer, with its year if there is only one."""
    return f"  Willing to sign in {year}, % of runs" if year else "  Willing at first offer, % of runs"
