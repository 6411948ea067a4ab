"""Tests of the statistics over worlds."""

from __future__ import annotations

import math
import sys

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.numpy import arrays
from scipy.special import stdtrit

from sim.common.utils.statistics import (
    mean_with_confidence_interval,
    paired_difference,
    percentiles_5_and_95,
    share_of_positive_differences,
    student_t_quantile,
    welch_interval,
    wilson_interval,
)

ROWS = arrays(np.float64, (3, 7), elements=st.floats(-100, 100))


@pytest.mark.parametrize(
    ("freedom", "tabulated"),
    [(1, 6.3138), (2, 2.9200), (3, 2.3534), (5, 2.0150), (10, 1.8125), (30, 1.6973), (199, 1.6525)],
)
def test_student_quantiles_match_published_tables(freedom, tabulated) -> None:
    assert student_t_quantile(0.95, freedom) == pytest.approx(tabulated, abs=0.0001)


@pytest.mark.parametrize("probability", [0.95, 0.975, 0.999])
def test_student_quantiles_are_accurate_with_and_without_scipy(probability, monkeypatch) -> None:
    freedoms = range(1, 40)
    exact = stdtrit(freedoms, probability)
    actual = [student_t_quantile(probability, freedom) for freedom in freedoms]
    assert actual[:9] == pytest.approx(exact[:9], rel=1e-12)
    assert actual == pytest.approx(exact, rel=2e-4)

    monkeypatch.setitem(sys.modules, "scipy.special", None)  # as in the browser
    in_browser = [student_t_quantile(probability, freedom) for freedom in freedoms]
    assert in_browser == pytest.approx(exact, rel=0.03 if probability > 0.99 else 0.002)


def test_mean_interval_matches_manual_calculation() -> None:
    # mean 2.5, sd sqrt(5/3), t(0.95; 3) = 2.3534: half width 2.3534 * sqrt(5/3) / 2
    mean, low, high = mean_with_confidence_interval(np.array([[1.0, 2.0, 3.0, 4.0]]))
    half = 2.3534 * math.sqrt(5 / 3) / 2
    assert mean == [2.5]
    assert low[0] == pytest.approx(2.5 - half, abs=0.002)
    assert high[0] == pytest.approx(2.5 + half, abs=0.002)


def test_paired_difference_has_both_means_and_the_interval_of_the_differences() -> None:
    a = np.array([[1.0, 2.0, 3.0, 6.0]])
    b = np.array([[2.0, 4.0, 6.0, 10.0]])
    estimate = paired_difference(a, b)
    assert (estimate.level_a, estimate.level_b) == (3.0, 5.5)
    assert (estimate.difference, estimate.ci_low, estimate.ci_high) == mean_with_confidence_interval(b - a)
    assert np.isnan(paired_difference(a[:, :0], b[:, :0])).all()


def test_welch_interval_matches_manual_calculation() -> None:
    # means 2 and 5; variances 1 and 5/3 over 3 and 4 worlds; t(0.95; 2) = 2.92
    a, b = np.array([1.0, 2.0, 3.0]), np.array([3.5, 4.5, 5.5, 6.5])
    gap, low, high = welch_interval(a, b)
    half = 2.92 * math.sqrt(1 / 3 + 5 / 3 / 4)
    assert float(gap) == 3.0
    assert (float(low), float(high)) == pytest.approx((3.0 - half, 3.0 + half), abs=0.01)
    gap, low, high = welch_interval(a, b[:1])
    assert float(gap) == 1.5
    assert np.isnan([low, high]).all()


def test_spread_is_the_central_90_percent() -> None:
    low, high = percentiles_5_and_95(np.arange(101.0)[None])
    assert (low[0], high[0]) == (5.0, 95.0)


def test_ties_count_half() -> None:
    assert share_of_positive_differences(np.array([[1.0, 2.0, 0.0, -1.0]])) == [0.625]
    assert share_of_positive_differences(np.zeros((1, 5))) == [0.5]


def test_wilson_interval_matches_manual_calculation() -> None:
    # no success in ten: upper end z^2 / (n + z^2) with z = 1.64485
    low, high = wilson_interval(np.array([0.0, 10.0]), 10)
    assert low == pytest.approx([0, 1 - 2.70554 / 12.70554], abs=1e-4)
    assert high == pytest.approx([2.70554 / 12.70554, 1], abs=1e-4)


@pytest.mark.slow
@given(ROWS, ROWS)
def test_swapping_scenarios_flips_every_sign(a, b) -> None:
    (mean, low, _), (reversed_mean, _, high) = (
        mean_with_confidence_interval(b - a),
        mean_with_confidence_interval(a - b),
    )
    assert np.array_equal(mean, -reversed_mean)
    assert low == pytest.approx(-high)
    assert percentiles_5_and_95(b - a)[0] == pytest.approx(-percentiles_5_and_95(a - b)[1])
    assert share_of_positive_differences(b - a) == pytest.approx(1 - share_of_positive_differences(a - b))


@pytest.mark.slow
@given(ROWS, ROWS)
def test_interval_contains_the_mean_and_spread_is_within_the_range(a, b) -> None:
    differences = b - a
    (mean, low, high), (spread_low, spread_high) = (
        mean_with_confidence_interval(differences),
        percentiles_5_and_95(differences),
    )
    assert (low <= mean).all()
    assert (mean <= high).all()
    assert (differences.min(axis=1) <= spread_low + 1e-9).all()
    assert (spread_high <= differences.max(axis=1) + 1e-9).all()


@pytest.mark.parametrize("worlds", [1, 2, 3, 21, 22, 1000])
def test_percentiles_are_those_of_numpy(worlds: int) -> None:
    values = np.random.default_rng(worlds).normal(size=(2, 5, worlds))
    values[0, 0, 0] = np.nan
    values[0, 1] = values[0, 1].round()
    np.testing.assert_array_equal(percentiles_5_and_95(values), np.quantile(values, (0.05, 0.95), axis=-1))
