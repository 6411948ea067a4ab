"""Say when a zero stands for something that the model does not simulate."""

from __future__ import annotations

from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.utils.formatting import add_article_to_country_name
from sim.model.mechanisms.economy import GIVEN_COLUMNS
from sim.studies.analysis.results import StudyResults


def describe_omission(results: StudyResults, selected: ScopedOutcome, *, is_identical: bool = False) -> str:
    """Say that the model lacks an outcome or, if no pair of runs differs, any effect on it. Empty if it has both."""
    outcome = selected.outcome
    if not results.is_modelled(selected):
        is_one = selected.members == (selected.scope,)
        places = add_article_to_country_name(selected.scope_name) if is_one else "any of these countries"
        return f"Not modelled: an invasion of {places}."
    # Up to an earlier year, a change to the column's own inputs may not have begun.
    if is_identical and outcome.column in GIVEN_COLUMNS and outcome.formula is None and outcome.until is None:
        return results.insert_power_names(GIVEN_COLUMNS[outcome.column].sentence)
    return ""
