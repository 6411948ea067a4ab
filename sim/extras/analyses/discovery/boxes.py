"""Cases and boxes, the data structures of scenario discovery.

A *case* is a point in a space of numeric or categorical dimensions, and is either of interest or not. A *box* restricts
some of the dimensions. Categories are stored as their index.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from sim.model.numerics import Flags, Floats

Indices = NDArray[np.int64]

MAX_RESTRICTED_DIMENSIONS = 4
"""Largest number of dimensions that a box may restrict, so that it stays easy to interpret."""


class BoxDimensionLimit(NamedTuple):
    """The restriction that a box places on one dimension.

    Attributes:
        low: Inclusive lower bound of a numeric dimension.
        high: Inclusive upper bound of a numeric dimension.
        excluded: Indices of the excluded categories of a categorical dimension.
    """

    low: float = -math.inf
    high: float = math.inf
    excluded: frozenset[int] = frozenset()

    def contains(self, values: Floats) -> Flags:
        """Return whether each value satisfies the limit."""
        if self.excluded:
            return ~np.isin(values, list(self.excluded))
        return (values >= self.low) & (values <= self.high)


@dataclass(frozen=True)
class ParameterBox:
    """A rectangular region of the space of cases.

    Attributes:
        limits: Limits by the index of their dimension. All other dimensions are unrestricted.
    """

    limits: Mapping[int, BoxDimensionLimit] = field(default_factory=dict)

    def contains(self, columns: Sequence[Floats]) -> Flags:
        """Return whether each case lies in the box, given the cases' values by dimension."""
        inside = np.ones(len(columns[0]), dtype=np.bool_)
        for dimension, limit in self.limits.items():
            inside &= limit.contains(columns[dimension])
        return inside

    def with_limit(self, dimension: int, limit: BoxDimensionLimit) -> ParameterBox:
        """Return a copy of the box with a new limit on one dimension."""
        return ParameterBox({**self.limits, dimension: limit})

    def without_limit(self, dimension: int) -> ParameterBox:
        """Return a copy of the box in which one dimension is unrestricted."""
        return ParameterBox({other: limit for other, limit in self.limits.items() if other != dimension})

    def iter_relaxations(self) -> Iterator[ParameterBox]:
        """Yield each box that results from removing one bound, or all exclusions of one categorical dimension."""
        for dimension, limit in self.limits.items():
            if math.isfinite(limit.low) and math.isfinite(limit.high):
                yield self.with_limit(dimension, limit._replace(low=-math.inf))
                yield self.with_limit(dimension, limit._replace(high=math.inf))
            else:
                yield self.without_limit(dimension)


class DiscoveryBoxCaseCount(NamedTuple):
    """The number of cases in a region, and the number of cases of interest among them."""

    cases: int
    of_interest: int

    @property
    def density(self) -> float:
        """Share of the cases that are of interest."""
        return self.of_interest / self.cases if self.cases else 0.0

    def gain_over(self, baseline: DiscoveryBoxCaseCount) -> float:
        """Return the excess of cases of interest over the number expected at the baseline's density.

        Coverage times density is a more common criterion, but it selects the whole space if most cases are of interest.
        """
        return self.of_interest - self.cases * baseline.density


@dataclass(frozen=True)
class DiscoveryCases:
    """The cases among which boxes are sought.

    Attributes:
        columns: Values of each dimension, shape (cases,).
        n_categories: Number of categories of each dimension, or 0 if it is numeric.
        of_interest: Whether each case is of interest, shape (cases,).
        groups: The design point of each case, shape (cases,). Cases of the same point are not independent.
    """

    columns: Sequence[Floats]
    n_categories: Sequence[int]
    of_interest: Flags
    groups: Indices

    def __len__(self) -> int:
        return len(self.of_interest)

    def is_categorical(self, dimension: int) -> bool:
        """Return whether a dimension's values are categories."""
        return self.n_categories[dimension] > 0

    def count_all(self) -> DiscoveryBoxCaseCount:
        """Count all cases."""
        return DiscoveryBoxCaseCount(len(self), int(self.of_interest.sum()))

    def count_in(self, box: ParameterBox) -> DiscoveryBoxCaseCount:
        """Count the cases in a box."""
        inside = box.contains(self.columns)
        return DiscoveryBoxCaseCount(int(inside.sum()), int(self.of_interest[inside].sum()))

    def min_box_size(self, mass: float) -> int:
        """Return the number of cases that a box needs in order to hold the share `mass` of all cases."""
        return max(1, math.ceil(mass * len(self)))

    def select(self, selection: Flags | Indices) -> DiscoveryCases:
        """Return the cases selected by a mask or by indices."""
        columns = [column[selection] for column in self.columns]
        return DiscoveryCases(columns, self.n_categories, self.of_interest[selection], self.groups[selection])


class BoxWithCaseCount(NamedTuple):
    """A box with the count of the cases in it."""

    box: ParameterBox
    counts: DiscoveryBoxCaseCount
