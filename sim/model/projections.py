"""Demographic paths and announced spending targets, as arrays for the countries of a scenario."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np

from sim.evidence.records import WORKFORCE_HORIZON, Projections
from sim.model.numerics import Floats


@dataclass(frozen=True)
class ProjectedChanges:
    """What the projections imply for each step of a scenario. All values are zero where there is no projection.

    The demographic paths contribute only their shape. Their level and average rate come from the parameters
    `median_age` and `working_age_change`, so that changing a parameter shifts the whole path.
    After the paths end, a workforce keeps the growth rate of their last year, and the median age stays constant.

    Attributes:
        workforce: log growth of each workforce beyond its constant rate; shape (steps, countries, 1).
        power_workforce: the same for the hub and the challenger, by role; shape (steps,).
        median_age: rise of the median age during the step, in years; shape (steps, countries, 1).
        spending_target: announced defence effort, % of GDP; shape (countries, 1).
        plan_progress: share of the time to the target's date that has passed; shape (steps, countries, 1).
    """

    workforce: Floats
    power_workforce: Mapping[str, Floats]
    median_age: Floats
    spending_target: Floats
    plan_progress: Floats

    @classmethod
    def interpolate(
        cls, projections: Projections, codes: Sequence[str], roles: Mapping[str, str], years: Floats
    ) -> ProjectedChanges:
        """Interpolate the projections.

        Args:
            projections: the yearly paths and the plans.
            codes: the countries.
            roles: "hub" or "challenger", by the code of the power.
            years: the start of each step.
        """
        elapsed = years - projections.first_year

        def workforce_changes(code: str) -> Floats:
            deviation = _deviation_from_constant_rate(projections.workforce.get(code, ()))
            return _changes_by_step(_continue_last_change(deviation, math.ceil(elapsed[-1])), elapsed)

        workforce = [workforce_changes(code) for code in codes]
        median_age = [_changes_by_step(projections.median_age.get(code, ()), elapsed) for code in codes]

        plans = [projections.spending_plans.get(code) for code in codes]
        targets = np.array([plan.target if plan else 0.0 for plan in plans])
        due_years = np.array([plan.year if plan else years[0] for plan in plans])
        progress = np.minimum((years[:, None] - years[0]) / np.maximum(due_years - years[0], 1), 1)
        return cls(
            workforce=np.stack(workforce, axis=1)[..., None],
            power_workforce={role: workforce_changes(code) for code, role in roles.items()},
            median_age=np.stack(median_age, axis=1)[..., None],
            spending_target=targets[:, None],
            plan_progress=progress[..., None],
        )


def _deviation_from_constant_rate(workforce: Sequence[float]) -> Floats:
    """Return the log of a yearly path minus that of steady growth at the rate of its first 15 years."""
    log_path = np.log(np.asarray(workforce, float))
    if not len(log_path):
        return np.zeros(0)
    rate = (log_path[WORKFORCE_HORIZON] - log_path[0]) / WORKFORCE_HORIZON
    return np.asarray(log_path - rate * np.arange(len(log_path)))


def _continue_last_change(path: Floats, years: int) -> Floats:
    """Extend a yearly path by some years, in each of which it changes as in its last one."""
    if not len(path):
        return path
    return np.append(path, path[-1] + (path[-1] - path[-2]) * np.arange(1, years + 1))


def _changes_by_step(path: Sequence[float] | Floats, elapsed: Floats) -> Floats:
    """Return the change of a yearly path in each step. It is zero in the base year and after the path has ended."""
    if not len(path):
        return np.zeros(len(elapsed))
    values = np.interp(elapsed, np.arange(len(path)), path)
    return np.diff(values, prepend=values[0])
