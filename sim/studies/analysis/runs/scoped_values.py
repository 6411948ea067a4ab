"""Read one outcome of a stored study run by run, for any scope and up to any year."""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np

from sim.common.schema.outcomes import YEAR_SEPARATOR, Array
from sim.common.schema.outcomes.measurement import average_over_members, measure_mean_of_members, measure_outcome
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.errors import InputError
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories, find_measurable_outcomes

if TYPE_CHECKING:
    from numpy.typing import NDArray


def read_scoped_values(worlds: StoredWorldTrajectories, selected: ScopedOutcome, source: str) -> Array:
    """Return an outcome in every scenario and run, shape (scenarios, requested runs).

    A run is NaN if it did not finish, or if the outcome needs yearly detail that was not kept for it.

    Raises:
        InputError: At `source`, such as an option, if the study's tables do not give the outcome.
    """
    study = worlds.study
    outcome = selected.outcome
    if study.has_table("worlds"):
        table = study.recorded_table("worlds")
        if selected.key not in table:
            message = f"{selected.key} needs the yearly tables; compare again with --keep, or rank by it"
            raise InputError.at(source, message)
        by_scenario = table.groupby("scenario", observed=True)[selected.key]
        return np.stack([by_scenario.get_group(name).to_numpy(dtype=np.float64) for name in study.scenarios])

    replicates: NDArray[np.integer]
    if worlds.has_outcome_table and worlds.outcome_table.has_column(outcome.name):
        reader = worlds.outcome_table
        replicates = reader.replicates
        scopes = [scope for _, scope in reader.scopes]
        rows = [scopes.index(member) for member in selected.members or [selected.scope]]
        found = average_over_members(outcome, lambda needed: reader.read_column(needed.name)[:, rows].swapaxes(0, 1))
    else:
        found = measure_in_kept_runs(worlds, selected, source)
        replicates = worlds.panel(outcome.table).replicates
    values = np.full((len(study.scenarios), study.manifest.replicates), np.nan)
    values[:, replicates] = found
    return values


def measure_in_kept_runs(worlds: StoredWorldTrajectories, selected: ScopedOutcome, source: str) -> Array:
    """Measure an outcome from the yearly tables, shape (scenarios, kept runs). Unfinished runs are NaN."""
    name = selected.outcome.name.partition(YEAR_SEPARATOR)[0]
    if not find_measurable_outcomes(worlds, [name]):
        raise InputError.at(source, f"{name} cannot be measured from this study's yearly tables")
    outcome = worlds.outcomes[selected.outcome.name]  # a stored definition lacks its formula
    panel = worlds.panel(outcome.table)
    if selected.members:
        values = measure_mean_of_members(outcome, panel.arrays, selected.members)
    else:
        values = measure_outcome(outcome, panel.arrays).total
    return np.where(panel.present, values, np.nan)
