"""Give a sweep's outcomes the labels that they have in a comparison."""

from __future__ import annotations

from dataclasses import replace

from sim.common.schema.labels import build_power_name_placeholders
from sim.common.schema.manifest import Manifest, find_measured_years
from sim.common.schema.outcomes import FIRST_YEARS, Outcome
from sim.common.schema.outcomes.builtin import ALIGNMENT, PACT_EVER
from sim.common.schema.outcomes.lists import PACT_CHANCES, SUMMARY_OUTCOMES, names_of


def name_last_year(manifest: Manifest) -> str:
    """Return the last year that a sweep's outcomes cover, as it follows "in" or "by"."""
    years = find_measured_years(manifest)
    return str(years[1]) if years else "the last year"


def name_pact_deadline(manifest: Manifest, outcome: str) -> str:
    """Return the last year that one of the two outcomes of a pact's chance counts."""
    if outcome == PACT_EVER.name:
        return name_last_year(manifest)
    years = find_measured_years(manifest)
    return str(min(years[0] + FIRST_YEARS - 1, years[1])) if years else "the tenth year"


def relabel_outcome(manifest: Manifest, outcome: Outcome) -> Outcome:
    """Return an outcome with its label in a comparison's summary. Others, and the user's own, keep their label."""
    name = outcome.name
    last_year = name_last_year(manifest)
    if name in names_of(SUMMARY_OUTCOMES):
        label = outcome.dated_label.format(year=last_year, **build_power_name_placeholders(manifest.facts))
    elif name == ALIGNMENT.name:
        label = f"{outcome.base_label} in {last_year}"
    elif name in names_of(PACT_CHANCES):
        label = outcome.dated_label.format(year=name_pact_deadline(manifest, name))
    else:
        return outcome
    return replace(outcome, label=label)
