"""Format the expectations and results of claim experiments as short text."""

from __future__ import annotations

import math

from sim.common.schema.outcomes import Outcome
from sim.common.utils.formatting import PERCENT, format_fixed_decimals, format_signed
from sim.extras.essays.loader import ClaimPrediction
from sim.extras.essays.verdicts import MeanWithConfidenceInterval

PERCENTAGE_POINTS = "\N{NO-BREAK SPACE}pt"
"""Unit suffix for a difference between two shares."""

_MAX_DECIMALS = 6


def format_expected_result(expectation: ClaimPrediction, outcome: Outcome, pair: tuple[str, ...] = ()) -> str:
    """Format an expectation without its outcome's name, such as `lower by 0.01`, `above 50%` or `AUS above KOR`.

    Args:
        expectation: The expectation.
        outcome: Definition of the expectation's outcome.
        pair: Two of the places or outcomes that the expectation ranks. If given, only this pair is described.
    """
    if expectation.exceeds is not None:
        lower_outcomes = pair[1:] if pair else expectation.exceeds
        names = [_abbreviate_outcome(name, expectation.outcome) for name in lower_outcomes]
        return f"above {' and '.join(names)}"

    if expectation.order is not None:
        ranking = " above ".join(pair or expectation.order)
        return f"change of {ranking}" if expectation.of == "change" else ranking

    level = expectation.level
    if level is not None:
        if level.below is not None:
            return f"below {_format_expected_limit(level.below, outcome, PERCENT)}"
        return f"above {_format_expected_limit(level.above or 0.0, outcome, PERCENT)}"

    margin = _format_expected_limit(expectation.by, outcome, PERCENTAGE_POINTS)
    if expectation.change == "unchanged":
        return f"unchanged within {margin}"
    return f"{expectation.change} by {margin}" if expectation.by else str(expectation.change)


def _format_expected_limit(value: float, outcome: Outcome, share_unit: str) -> str:
    """Format a limit, using `share_unit` if the outcome is a share."""
    return f"{100 * value:g}{share_unit}" if outcome.display == "percent" else f"{value:g}"


def _abbreviate_outcome(name: str, reference: str) -> str:
    """Return the parts of an outcome name that differ from `reference`, such as `network` in `posture.network.end`."""
    parts = name.split(".")
    reference_parts = reference.split(".")
    if len(parts) != len(reference_parts):
        return name
    differing = [part for part, reference_part in zip(parts, reference_parts, strict=True) if part != reference_part]
    return ".".join(differing) if differing else name


def format_mean_with_interval(interval: MeanWithConfidenceInterval, outcome: Outcome, *, is_level: bool) -> str:
    """Format a mean and its confidence interval with as many decimals as are justified: `+0.04 [+0.03, +0.06]`.

    Args:
        interval: The mean and its interval, which may be NaN.
        outcome: Definition of the outcome. Shares are shown in per cent, and their differences in percentage points.
        is_level: Whether the mean is a level. Otherwise it is a difference, and is shown with a sign.
    """
    factor = 100 if outcome.display == "percent" else 1
    half_width = factor * (interval.high - interval.low) / 2
    resolution = half_width / 2 if half_width > 0 else abs(factor * interval.mean) / 10
    decimals = 0
    if resolution > 0:
        decimals = min(_MAX_DECIMALS, max(0, -math.floor(math.log10(resolution))))

    format_number = format_fixed_decimals if is_level else format_signed
    mean, low, high = (format_number(factor * value, decimals) for value in interval)
    if outcome.display != "number":
        mean += PERCENT if is_level else PERCENTAGE_POINTS
    return mean if math.isnan(interval.low) else f"{mean} [{low}, {high}]"
