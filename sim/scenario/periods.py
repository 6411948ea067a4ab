"""Periods in which a parameter has one value in all runs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

Period = tuple[float, ...]
"""A start and an exclusive end, in decimal years. A third number gives the years in which runs move to that value."""

NO_END = 9999.0  # JSON has no infinity

ALWAYS: Period = (0.0, NO_END)
"""The period of a value that applies from before the first step, as one under `countries` or `parameters` does."""


def get_transition_years(period: Sequence[float]) -> float:
    """Return the years that runs take to reach the common value; 0 if they have it from the start."""
    return period[2] if len(period) > 2 else 0.0


def merge_periods(periods: Iterable[Period]) -> list[Period]:
    """Return periods in order. Those without a transition are joined if they overlap or touch."""
    distinct = set(periods)
    gradual = set(filter(get_transition_years, distinct))
    merged: list[Period] = []
    for start, end, *_ in sorted(distinct - gradual):
        if merged and start <= merged[-1][1]:
            earlier_start, earlier_end = merged.pop()
            merged.append((earlier_start, max(earlier_end, end)))
        else:
            merged.append((start, end))
    return sorted([*merged, *gradual])


def covers_period(periods: Iterable[Period], period: Period) -> bool:
    """Return whether one of some periods is the same as another, or contains it after its own transition."""
    for other in periods:
        if other == period or (other[0] + get_transition_years(other) <= period[0] and period[1] <= other[1]):
            return True
    return False
