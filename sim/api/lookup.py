"""Look up the outcomes that users pass to a study's methods, and their rows of `levels` and `comparison`."""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import TYPE_CHECKING

import numpy as np

from sim.common.schema.outcomes import ALL
from sim.errors import InputError, SourceLocation, log_warning, suggest_similar_name
from sim.studies.analysis.caveats import is_void

if TYPE_CHECKING:
    import pandas as pd

    from sim.common.schema.outcomes.resolver import ScopedOutcome
    from sim.common.storage.studies import StoredStudy
    from sim.studies.analysis.results import Row, StudyResults
    from sim.studies.analysis.runs.samples import OutcomeSamples

_DIFFERENCE_COLUMNS = ("difference", "ci_low", "ci_high", "p_better")


def resolve_outcome_argument(results: StudyResults, name: str, of: str | None = None) -> ScopedOutcome:
    """Return the outcome that the arguments `outcome` and `of` of a method name."""
    for argument, value in (("outcome", name), ("of", "" if of is None else of)):
        if not isinstance(value, str):
            raise InputError.at(argument, f"must be a name, not {value!r}")
    resolver = results.outcome_resolver
    selected = resolver.resolve(name, SourceLocation("outcome"))
    if of is None:
        return selected
    if selected.scope != ALL:
        raise InputError.at("of", f"'{name}' already names {selected.scope_name}; give the scope only once")
    return resolver.add_scope(selected, of, SourceLocation("of"))


def find_level_rows(study: StoredStudy, selected: ScopedOutcome) -> pd.DataFrame:
    """Return an outcome's rows of the table `levels`, computing them if the table lacks them."""
    from sim.studies.analysis.tables.comparison import build_outcome_levels_table

    table = study.table("levels")
    rows = table[(table["outcome"] == selected.outcome.name) & (table["scope"] == selected.scope)]
    return rows if len(rows) else build_outcome_levels_table(_read_samples(study, selected))


def find_comparison_row(study: StoredStudy, results: StudyResults, selected: ScopedOutcome, scenario: str) -> Row:
    """Return an outcome's row of the table `comparison`, computing it if the table lacks it."""
    from sim.studies.analysis.results import dataframe_to_dicts
    from sim.studies.analysis.tables.comparison import build_comparison_table

    row = results.comparison_rows(selected.outcome.name, scenario, selected.kind).get(selected.scope)
    if row is None:
        samples = _read_samples(study, selected)
        (row,) = dataframe_to_dicts(build_comparison_table(samples, 0, study.scenarios.index(scenario)))
    if is_void(study.manifest, selected, scenario):
        return {**row, **dict.fromkeys(_DIFFERENCE_COLUMNS, math.nan)}
    return row


def _read_samples(study: StoredStudy, selected: ScopedOutcome) -> OutcomeSamples:
    """Read an outcome run by run, and warn if that leaves out the runs without yearly detail."""
    from sim.studies.analysis.runs.samples import OutcomeSamples, OutcomeSeriesKey
    from sim.studies.analysis.runs.scoped_values import read_scoped_values
    from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories

    values = read_scoped_values(StoredWorldTrajectories(study), selected, "outcome")[:, None]
    n_runs = study.manifest.replicates
    n_read = int(np.isfinite(values).any(axis=0).sum())
    if n_read < n_runs - study.manifest.failures:
        log_warning(f"{selected.key} needs yearly detail, so it covers {n_read:,} of {n_runs:,} runs; see keep")
    series = (OutcomeSeriesKey(selected.outcome.name, selected.kind, selected.scope),)
    outcomes = {selected.outcome.name: selected.outcome}
    return OutcomeSamples(study.scenarios, np.arange(n_runs), outcomes, series, values, series, values)


def make_unknown_name_error(category: str, name: str, known_names: Iterable[str]) -> InputError:
    """Return the error for a name that a study does not have, with a suggestion."""
    return InputError.at("study", f"has no {category} '{name}'", suggest_similar_name(name, known_names))
