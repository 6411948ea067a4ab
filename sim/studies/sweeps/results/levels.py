"""Group the points of a design into the levels of each dimension, binning continuous values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from sim.common.utils.formatting import MINUS, format_number
from sim.studies.sweeps.design import DimensionColumn, Floats, SweepDesignPoints, SweepDimension, is_missing_cell
from sim.studies.sweeps.plan import SweepPlan

MAX_DISTINCT_LEVELS = 12
"""A dimension with more distinct values than this is binned."""

MAX_BINS = 9
"""Largest number of bins. Each holds about the same number of points."""

UNCHANGED_LABEL = "as in the scenario"
"""Label of the level at which a dimension keeps the scenario's value."""


@dataclass(frozen=True)
class SweepDimensionLevels:
    """The levels of one dimension of a sweep.

    Attributes:
        level_of_point: Level of each point; -1 where a one-at-a-time design varies another dimension, and for an
            empty cell among binned numbers.
        labels: Label of each level; empty strings if the levels are numeric.
        begin: Smallest value in each level; NaN if the levels are categorical.
        end: Largest value in each level.
        middle: Mean value in each level.
        binned: Whether a level contains several values.
    """

    level_of_point: NDArray[np.int64]
    labels: Sequence[str]
    begin: Floats
    end: Floats
    middle: Floats
    binned: bool = False

    def __len__(self) -> int:
        return len(self.labels)

    @property
    def is_numeric(self) -> bool:
        """Whether the levels are numbers, in ascending order."""
        return not any(self.labels)

    @property
    def outer(self) -> tuple[slice, slice]:
        """The lowest and the highest level, or the lowest and the highest third of the bins."""
        width = max(1, len(self) // 3) if self.binned else 1
        return slice(0, width), slice(len(self) - width, len(self))

    def format_span(self, part: slice) -> str:
        """Format consecutive levels as a label, a single value, or a range such as `0.1 to 0.3`."""
        if not self.is_numeric:
            return str(self.labels[part.start])
        digits = 3 if self.binned else 6  # values that the user listed are shown in full
        lowest = format_number(float(self.begin[part.start]), digits)
        highest = format_number(float(self.end[part.stop - 1]), digits)
        return lowest if lowest == highest else f"{lowest} to {highest}"


def assign_sweep_dimension_levels(plan: SweepPlan, points: SweepDesignPoints) -> list[SweepDimensionLevels]:
    """Return the levels of each dimension of a sweep."""
    one_at_a_time = plan.design.type == "one_at_a_time"
    levels = []
    for index, (dimension, column) in enumerate(zip(plan.dimensions, points.columns, strict=True)):
        used = _mask_one_at_a_time_points(index, points) if one_at_a_time else np.ones(len(points), dtype=bool)
        if column.dtype != object:
            is_number = ~np.isnan(column)
            numeric = _assign_numeric_levels(column, used & is_number, allow_bins=not one_at_a_time)
            if is_number.all() or numeric.binned:
                levels.append(numeric)
                continue
        levels.append(_assign_categorical_levels(dimension, column, used))
    return levels


def _mask_one_at_a_time_points(dimension_index: int, points: SweepDesignPoints) -> NDArray[np.bool_]:
    """Return a mask of the points at which all other dimensions are at their centre, which is the first point."""
    selected = np.ones(len(points), dtype=bool)
    for index, column in enumerate(points.columns):
        if index == dimension_index:
            continue
        centre = column[0]
        if column.dtype != object and np.isnan(centre):
            selected &= np.isnan(column)
        else:
            selected &= column == centre
    return selected


def _assign_categorical_levels(
    dimension: SweepDimension, column: DimensionColumn, used: NDArray[np.bool_]
) -> SweepDimensionLevels:
    """Create a level for each distinct cell: the scenario's value, the listed values in order, then other numbers."""
    point_labels = [_format_level_label(cell) for cell in column]
    listed_labels = [UNCHANGED_LABEL, *map(_format_level_label, dimension.to_column(dimension.values))]
    numbers = {_format_level_label(cell): float(cell) for cell in column if isinstance(cell, float)}

    def sort_key(label: str) -> tuple[int, float]:
        if label in listed_labels:
            return listed_labels.index(label), 0.0
        return len(listed_labels), numbers.get(label, 0.0)

    labels = sorted(set(point_labels), key=sort_key)
    level_of_point = np.array([labels.index(label) for label in point_labels], dtype=np.int64)
    level_of_point[~used] = -1
    no_values = np.full(len(labels), np.nan)
    return SweepDimensionLevels(level_of_point, labels, no_values, no_values, no_values)


def _format_level_label(cell: float | str | None) -> str:
    """Format a cell as the label of a level, without rounding noise such as 0.39999999999999997."""
    if is_missing_cell(cell):
        return UNCHANGED_LABEL
    return cell if isinstance(cell, str) else f"{cell:.12g}".replace("-", MINUS)


def _assign_numeric_levels(
    column: DimensionColumn, used: NDArray[np.bool_], *, allow_bins: bool
) -> SweepDimensionLevels:
    """Create a level for each distinct value, or equal-frequency bins if there are many."""
    values, value_indices, counts = np.unique(column[used], return_inverse=True, return_counts=True)
    level_of_point = np.full(len(column), -1, dtype=np.int64)
    if not allow_bins or len(values) <= MAX_DISTINCT_LEVELS:
        level_of_point[used] = value_indices
        return SweepDimensionLevels(level_of_point, [""] * len(values), values, values, values)

    # Bin by mean rank, so that equal values share a bin.
    mean_ranks = np.cumsum(counts) - (counts + 1) / 2
    _, bin_of_value = np.unique((mean_ranks * MAX_BINS // counts.sum()).astype(np.int64), return_inverse=True)
    level_of_point[used] = bin_of_value[value_indices]
    bins = [column[level_of_point == level] for level in range(bin_of_value.max() + 1)]
    return SweepDimensionLevels(
        level_of_point,
        labels=[""] * len(bins),
        begin=np.array([members.min() for members in bins]),
        end=np.array([members.max() for members in bins]),
        middle=np.array([members.mean() for members in bins]),
        binned=True,
    )
