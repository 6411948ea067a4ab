"""Tests of verdicts and bootstrap intervals."""

from __future__ import annotations

from typing import Literal

import numpy as np
import pytest

from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.scoring import (
    LeadOverBenchmark,
    bootstrap_model_validation_lead,
    classify_change_vs_expected_range,
    get_validation_target,
    judge_model_against_benchmarks,
)


@pytest.mark.parametrize(
    ("model", "better", "lead", "verdict"),
    [
        (0.9, "higher", None, "ahead"),
        (0.9, "higher", LeadOverBenchmark(0.1, -0.1, 0.3), "unproved"),
        (0.9, "higher", LeadOverBenchmark(0.1, 0.05, 0.3), "ahead"),
        (0.8, "higher", None, "unproved"),
        (0.3, "higher", None, "behind"),
        (0.3, "lower", None, "behind"),
        (0.1, "lower", None, "ahead"),
    ],
)
def test_model_is_compared_with_the_best_rival(
    model: float, better: Literal["higher", "lower"], lead: LeadOverBenchmark | None, verdict: str
) -> None:
    finding = judge_model_against_benchmarks(
        "test", "measure", "", model, {"weak": 0.2, "strong": 0.8}, better, lead=lead
    )
    assert finding.verdict == verdict
    assert next(iter(finding.rivals)) == ("strong" if better == "higher" else "weak")


@pytest.mark.parametrize(
    ("change", "low", "high", "verdict"),
    [
        (0.1, 0.05, 0.2, "met"),
        (0.01, 0.05, 0.2, "too small"),
        (0.3, 0.05, 0.2, "too large"),
        (-0.1, 0.05, 0.2, "wrong sign"),
        (-0.004, 0.05, 0.2, "too small"),
        (-0.01, -0.2, -0.05, "too small"),
        (0.0, -0.03, 0.03, "met"),
        (-0.04, -0.03, 0.03, "too large"),
        (-0.002, 0.0, 0.1, "too small"),
        (-0.0003, 0.0, 0.2, "too small"),
        (-0.004, 0.001, 0.2, "too small"),
        (0.002, -0.1, 0.0, "too small"),
        (-0.3, -0.1, 0.0, "too large"),
    ],
)
def test_change_is_judged_against_its_range(change: float, low: float, high: float, verdict: str) -> None:
    assert classify_change_vs_expected_range(change, low, high) == verdict


def test_bootstrap_interval_has_zero_width_if_all_countries_agree() -> None:
    countries = np.array(["AUS", "AUS", "JPN", "KOR"])
    assert bootstrap_model_validation_lead(countries, np.full(4, 0.2)) == pytest.approx((0.2, 0.2, 0.2))
    mean, low, high = bootstrap_model_validation_lead(countries, np.array([1.0, 1.0, -1.0, 0.0]))
    assert low < mean == 0.25 < high


def test_missing_target_is_an_input_error(evidence: Evidence) -> None:
    with pytest.raises(InputError, match="nothing_of_the_kind"):
        get_validation_target(evidence, "nothing_of_the_kind")
