"""Periods in which a parameter has one value in all runs."""

from __future__ import annotations

from collections.abc import Iterable

Period = tuple[float, float]
"""A start and an exclusive end, in decimal years."""

NO_END = 9999.0  # JSON has no infinity

ALWAYS: Period = (0.0, NO_END)
"""The period of a value that applies from before the first step, as one under `countries` or `parameters` does."""


def merge_periods(periods: Iterable[Period]) -> list[Period]:
    """Return periods in order, with those that overlap or touch joined."""
    merged: list[Period] = []
    for start, end in sorted(periods):
        if merged and start <= merged[-1][1]:
            earlier_start, earlier_end = merged.pop()
            merged.append((earlier_start, max(earlier_end, end)))
        else:
            merged.append((start, end))
    return merged


def covers_period(periods: Iterable[Period], period: Period) -> bool:
    """Return whether one of some periods contains another."""
    return any(start <= period[0] and period[1] <= end for start, end in periods)
