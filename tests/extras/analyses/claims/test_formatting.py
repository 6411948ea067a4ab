"""Tests of the text for expectations and results."""

from __future__ import annotations

import math

import pytest

from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.extras.analyses.claims.formatting import format_expected_result, format_mean_with_interval
from sim.extras.essays.loader import ClaimPrediction
from sim.extras.essays.verdicts import MeanWithConfidenceInterval

OUTCOMES = build_outcome_catalogue()
MINUS = "\N{MINUS SIGN}"
SPACE = "\N{NO-BREAK SPACE}"


@pytest.mark.parametrize(
    ("fields", "outcome", "expected"),
    [
        ({"change": "lower", "by": 0.02}, "side.end", "lower by 0.02"),
        ({"change": "higher", "by": 0.02}, "hub_side.end", f"higher by 2{SPACE}pt"),
        ({"change": "unchanged", "by": 0.5}, "side.end", "unchanged within 0.5"),
        ({"level": {"below": 0}}, "side.end", "below 0"),
        ({"level": {"above": 0.25}}, "hub_side.end", "above 25%"),
        ({"order": ["AUS", "JPN", "KOR"]}, "side.end", "AUS above JPN above KOR"),
        ({"exceeds": ["trust.end", "trust.mean"]}, "side.end", "above trust and trust.mean"),
    ],
)
def test_format_expectation(fields: dict[str, object], outcome: str, expected: str) -> None:
    assert (
        format_expected_result(ClaimPrediction.model_validate({"outcome": outcome, **fields}), OUTCOMES[outcome])
        == expected
    )


@pytest.mark.parametrize(
    ("interval", "outcome", "is_level", "expected"),
    [
        ((0.0123, 0.010, 0.0146), "side.end", False, "+0.012 [+0.010, +0.015]"),
        ((0.651, 0.63, 0.67), "hub_side.end", True, "65% [63, 67]"),
        ((-0.023, -0.033, -0.013), "hub_side.end", False, f"{MINUS}2.3{SPACE}pt [{MINUS}3.3, {MINUS}1.3]"),
        ((0.0, 0.0, 0.0), "side.end", False, "0 [0, 0]"),
        ((0.25, math.nan, math.nan), "side.end", False, "+0.25"),
    ],
)
def test_format_mean_interval_uses_justified_precision(
    interval: tuple[float, float, float], outcome: str, is_level: bool, expected: str
) -> None:
    assert (
        format_mean_with_interval(MeanWithConfidenceInterval(*interval), OUTCOMES[outcome], is_level=is_level)
        == expected
    )
