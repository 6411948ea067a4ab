"""Build the scenarios that a sweep simulates at some of its points, to examine them before it starts."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

import numpy as np

from sim.errors import InputError
from sim.scenario.loader import override_resolved_scenario
from sim.scenario.models import Scenario
from sim.studies.sweeps.design import DimensionColumn, SweepDesignPoints, SweepDimension


def _build_scenario_at_point(
    base: Scenario, point: int, dimensions: Sequence[SweepDimension], points: SweepDesignPoints
) -> Scenario:
    """Return a base scenario with the values of all dimensions at one point."""
    resolved = base.resolved()
    overrides = []
    for dimension, column in zip(dimensions, points.columns, strict=True):
        overrides += dimension.list_overrides(column[point], resolved)
    return override_resolved_scenario(resolved, overrides, base.evidence)


def build_extreme_variants(
    base: Scenario, dimensions: Sequence[SweepDimension], points: SweepDesignPoints
) -> list[Scenario]:
    """Return the variants of a base scenario that show which parameters a sweep fixes, and when."""
    selected = {0, len(points) - 1}
    for dimension, column in zip(dimensions, points.columns, strict=True):
        if dimension.number is None:  # any other is fixed at every point
            selected.update(_find_extreme_points(column))
    variants = []
    for point in sorted(selected):
        with suppress(InputError):  # reported when the design is validated
            variants.append(_build_scenario_at_point(base, point, dimensions, points))
    return variants


def select_extreme_points(dimensions: Sequence[SweepDimension], points: SweepDesignPoints) -> list[int]:
    """Return the first and the last point, and those at which a dimension or the sum of all is most extreme."""
    selected = {0, len(points) - 1}
    numbers = []
    for dimension, column in zip(dimensions, points.columns, strict=True):
        if dimension.distribution != "even":  # that is the range of the evidence, which any run may draw
            selected.update(_find_extreme_points(column))
            if column.dtype != object:
                numbers.append(np.nan_to_num(column))
    if numbers:
        selected.update(_find_extreme_points(np.sum(numbers, axis=0)))
    return sorted(selected)


def _find_extreme_points(column: DimensionColumn) -> list[int]:
    """Return a point for each name in a column, or for its lowest number, its highest and an empty cell."""
    if column.dtype == object:
        _, first_points = np.unique(column.astype(str), return_index=True)
        return list(first_points.tolist())
    order = np.argsort(column, kind="stable")  # empty cells come last
    n_numbers = np.count_nonzero(~np.isnan(column))
    n_lowest = np.count_nonzero(column == column[order[0]])  # in a grid, the last of these has the others' last values
    return [int(order[0]), int(order[n_lowest - 1]), int(order[n_numbers - 1]), int(order[-1])]
