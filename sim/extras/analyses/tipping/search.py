"""Locate the thresholds of a response along one parameter, by a grid search followed by bisection."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from itertools import pairwise

BISECTION_STEPS = 5
"""Number of times that a bracket is halved. For an integer parameter, halving continues until the ends are adjacent."""


@dataclass(frozen=True)
class TippingResponsePoint:
    """The simulated result at one parameter value. The fields are columns of the `response` table.

    Attributes:
        value: Value of the first varied parameter; NaN if the scenario does not set it.
        estimate: Share of worlds in which the event occurs, or mean over worlds.
        ci_low: Lower end of the estimate's 90% confidence interval; NaN if there is no interval.
        ci_high: Upper end of that interval.
        holds: Whether the estimate meets the condition.
        decided: Whether the interval excludes the condition's limit.
        worlds: Number of worlds that finished.
    """

    value: float
    estimate: float
    ci_low: float
    ci_high: float
    holds: bool
    decided: bool
    worlds: int


@dataclass(frozen=True)
class TippingThreshold:
    """A parameter value at which the condition starts or stops holding. The fields are columns of `thresholds`.

    Attributes:
        threshold: The evaluated value closest to the change at which the condition holds.
        above: Whether the condition holds above the threshold rather than below it.
        low: Lower end of the threshold's 90% confidence interval.
        high: Upper end of that interval.
        low_open: Whether the interval reaches the lower end of the searched range.
        high_open: Whether the interval reaches the upper end of the searched range.
    """

    threshold: float
    above: bool
    low: float
    high: float
    low_open: bool
    high_open: bool


@dataclass(frozen=True)
class TippingResponseCurve:
    """The response along the first varied parameter.

    Attributes:
        points: All evaluated points, in ascending order of value.
        thresholds: The thresholds, in ascending order.
        second_value: The fixed value of the second parameter; NaN if only one parameter is varied.
    """

    points: Sequence[TippingResponsePoint]
    thresholds: Sequence[TippingThreshold]
    second_value: float = math.nan

    @property
    def is_flat(self) -> bool:
        """Whether the result is the same at every point."""
        return len({(point.estimate, point.ci_low) for point in self.points}) == 1

    @property
    def holding_ranges(self) -> list[tuple[float | None, float | None]]:
        """Start and end of each range in which the condition holds. None stands for an end of the searched range."""
        boundaries: list[float | None] = [threshold.threshold for threshold in self.thresholds]
        if self.points[0].holds:
            boundaries.insert(0, None)
        if len(boundaries) % 2:
            boundaries.append(None)
        return list(zip(boundaries[::2], boundaries[1::2], strict=True))


def find_tipping_thresholds(
    evaluate: Callable[[float], TippingResponsePoint], grid: Sequence[float], *, is_integer: bool = False
) -> TippingResponseCurve:
    """Evaluate a grid and locate a threshold between each two neighbours at which the condition differs.

    Two thresholds between the same neighbours cancel out and are not found.

    Args:
        evaluate: Returns the result at a value. It is called at most once per value.
        grid: Initial values, in ascending order.
        is_integer: Whether to evaluate only integers.
    """
    search = _BisectionSearch(evaluate, grid, is_integer=is_integer)

    # Narrow all brackets first, so that the search for the confidence intervals can use their points.
    brackets = []
    for left, right in pairwise(grid):
        if search.points[left].holds == search.points[right].holds:
            continue
        if search.points[right].holds:
            brackets.append(search.bisect(right, left, lambda point: point.holds))
        else:
            brackets.append(search.bisect(left, right, lambda point: point.holds))

    thresholds = []
    for holding_value, failing_value in brackets:
        lower, upper = sorted((holding_value, failing_value))
        low, low_open = search.find_interval_end(lower, upwards=False)
        high, high_open = search.find_interval_end(upper, upwards=True)
        holds_above = holding_value > failing_value
        thresholds.append(TippingThreshold(holding_value, holds_above, low, high, low_open, high_open))
    return TippingResponseCurve([search.points[value] for value in sorted(search.points)], thresholds)


class _BisectionSearch:
    """Bisection on a response, which keeps every evaluated point in `points`."""

    def __init__(
        self, evaluate: Callable[[float], TippingResponsePoint], grid: Iterable[float], *, is_integer: bool
    ) -> None:
        self._evaluate = evaluate
        self._is_integer = is_integer
        self.points = {value: evaluate(value) for value in grid}

    def bisect(
        self, inside: float, outside: float, predicate: Callable[[TippingResponsePoint], bool]
    ) -> tuple[float, float]:
        """Narrow a bracket in which `predicate` is true at `inside` and false at `outside`. Return both new ends."""
        steps = 0
        while self._is_integer or steps < BISECTION_STEPS:
            middle = (inside + outside) / 2.0
            if self._is_integer:
                middle = float(math.floor(middle))
            if middle in (inside, outside):
                break
            if middle not in self.points:
                self.points[middle] = self._evaluate(middle)
            if predicate(self.points[middle]):
                inside = middle
            else:
                outside = middle
            steps += 1
        return inside, outside

    def find_interval_end(self, start: float, *, upwards: bool) -> tuple[float, bool]:
        """Find one end of a threshold's confidence interval: the first value from `start` on that is decided.

        Returns:
            The value and whether the interval is open. If it is open, the value is the end of the searched range.
        """
        if upwards:
            values = sorted(value for value in self.points if value >= start)
        else:
            values = sorted((value for value in self.points if value <= start), reverse=True)
        previous = start
        for value in values:
            if self.points[value].decided:
                _, end = self.bisect(previous, value, lambda point: not point.decided)
                return end, False
            previous = value
        return values[-1], True
