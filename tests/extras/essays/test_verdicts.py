"""Test verdicts against manual calculations and with property-based tests."""

from __future__ import annotations

import math

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.extras.essays.verdicts import (
    MIN_WORLDS_PER_TERCILE,
    ClaimSampleWithExpectedRange,
    ClaimVerdict,
    compute_claim_verdict,
)
from sim.studies.analysis.uncertainty.terciles import assign_terciles

NAMES = ("law.one", "law.two")
ENOUGH = 3 * MIN_WORLDS_PER_TERCILE

SIZED = st.floats(-10, 10).map(lambda number: round(number, 6))
"""Numbers rounded so that their squares do not underflow, which would break scale invariance."""


def verdict(*samples: ClaimSampleWithExpectedRange, draws: np.ndarray | None = None) -> ClaimVerdict:
    """Judge samples with the given parameter draws, or with independent random ones."""
    count = len(samples[0].values)
    if draws is None:
        draws = np.random.default_rng(3).random((count, len(NAMES)))
    return compute_claim_verdict(
        samples, draws, np.stack([assign_terciles(column) for column in draws.T], axis=1), NAMES
    )


def spread(mean: float, half: float = 1.0, count: int = ENOUGH) -> np.ndarray:
    """Return values that alternate above and below a mean."""
    return np.array([mean + half, mean - half] * (count // 2))


def test_interval_uses_student_t() -> None:
    values = np.array([1.0, 2.0, 3.0, 4.0])
    (result,) = verdict(ClaimSampleWithExpectedRange(values, low=0.0)).intervals
    half = 3.182446 * math.sqrt(5 / 3) / 2  # t of 97.5% with 3 degrees of freedom
    assert result.mean == 2.5
    assert result.low == pytest.approx(2.5 - half, rel=2e-2)
    assert result.high == pytest.approx(2.5 + half, rel=2e-2)


@pytest.mark.parametrize(
    ("mean", "kind"), [(2.0, "supported"), (-2.0, "contradicted"), (0.01, "undecided"), (-0.01, "undecided")]
)
def test_one_sided_expectation(mean: float, kind: str) -> None:
    assert verdict(ClaimSampleWithExpectedRange(spread(mean), low=0.0)).kind == kind
    assert verdict(ClaimSampleWithExpectedRange(spread(-mean), high=0.0)).kind == kind


@pytest.mark.parametrize(
    ("mean", "kind"), [(0.0, "supported"), (0.8, "undecided"), (3.0, "contradicted"), (-3.0, "contradicted")]
)
def test_two_sided_expectation(mean: float, kind: str) -> None:
    assert verdict(ClaimSampleWithExpectedRange(spread(mean), -0.9, 0.9)).kind == kind


def test_no_effect_at_all_is_undecided() -> None:
    result = verdict(ClaimSampleWithExpectedRange(np.zeros(ENOUGH), low=0.0))
    assert result.kind == "undecided"
    assert result.intervals[0] == (0.0, 0.0, 0.0)


def test_mean_must_exceed_margin() -> None:
    assert verdict(ClaimSampleWithExpectedRange(spread(0.5, 0.1), low=0.4, margin=0.4)).kind == "supported"
    assert verdict(ClaimSampleWithExpectedRange(spread(0.5, 0.1), low=0.6, margin=0.6)).kind == "contradicted"


def test_all_expectations_must_hold_and_the_worst_decides() -> None:
    good, vague, bad = (ClaimSampleWithExpectedRange(spread(mean), low=0.0) for mean in (2.0, 0.01, -2.0))
    assert verdict(good, good).kind == "supported"
    assert verdict(good, vague).kind == "undecided"
    result = verdict(good, vague, bad)
    assert (result.kind, result.deciding) == ("contradicted", 2)


@pytest.mark.parametrize("number", [0, 1])
@pytest.mark.parametrize("lift", [0.0, 0.4])
def test_reversing_parameter_is_identified(number: int, lift: float) -> None:
    draws = np.random.default_rng(5).random((300, 2))
    values = draws[:, number] - 0.5 + lift * 0.5 + spread(0.0, 0.01, 300)
    result = verdict(ClaimSampleWithExpectedRange(values, low=0.0), draws=draws)
    assert result.kind == "depends"
    assert result.reversal is not None
    assert result.reversal.parameter == NAMES[number]
    assert result.reversal.low.interval.high < 0 < result.reversal.high.interval.low
    assert result.reversal.low.maximum < result.reversal.high.minimum
    expected = values[draws[:, number] <= np.quantile(draws[:, number], 1 / 3)].mean()
    assert result.reversal.low.interval.mean == pytest.approx(expected)


def test_reversed_expectation_is_identified() -> None:
    draws = np.random.default_rng(5).random((300, 2))
    steady, turning = (
        ClaimSampleWithExpectedRange(spread(2.0, 0.1, 300), low=0.0),
        ClaimSampleWithExpectedRange(draws[:, 0] - 0.5, low=0.0),
    )
    result = verdict(steady, turning, draws=draws)
    assert result.kind == "depends"
    assert result.reversal is not None
    assert result.deciding == result.reversal.expectation == 1


def test_fading_effect_is_not_a_reversal() -> None:
    draws = np.random.default_rng(5).random((300, 2))
    assert verdict(ClaimSampleWithExpectedRange(draws[:, 0], low=0.0), draws=draws).kind == "supported"


def test_small_terciles_are_not_tested() -> None:
    draws = np.linspace(0, 1, 2 * MIN_WORLDS_PER_TERCILE)[:, None].repeat(2, axis=1)
    assert verdict(ClaimSampleWithExpectedRange(draws[:, 0] - 0.5, low=0.0), draws=draws).kind == "undecided"


def test_false_reversals_are_rare() -> None:
    source = np.random.default_rng(11)
    draws = source.random((120, 40))
    names = [f"law.{k}" for k in range(40)]
    cut = np.stack([assign_terciles(column) for column in draws.T], axis=1)
    result = [
        compute_claim_verdict([ClaimSampleWithExpectedRange(source.normal(size=120), low=0.0)], draws, cut, names).kind
        for _ in range(200)
    ]
    assert result.count("depends") <= 200 * 0.05
    assert 180 <= result.count("undecided") <= 200


@pytest.mark.slow
@given(
    values=st.lists(SIZED, min_size=2, max_size=80),
    edge=SIZED,
    scale=st.sampled_from([0.5, 2.0, 1024.0]),
)
def test_verdict_follows_interval_and_is_symmetric_and_scale_invariant(
    values: list[float], edge: float, scale: float
) -> None:
    sample = np.array(values)
    result = verdict(ClaimSampleWithExpectedRange(sample, low=edge))
    (interval,) = result.intervals
    assert interval.low <= interval.mean <= interval.high
    where = int(ClaimSampleWithExpectedRange(sample, low=edge).classify_interval(interval.low, interval.high))
    assert where == (interval.low > edge) - (interval.high < edge)
    if result.reversal is None:
        assert result.kind == {1: "supported", -1: "contradicted", 0: "undecided"}[where]
    opposite = verdict(ClaimSampleWithExpectedRange(sample, high=edge)).kind
    swapped = {"supported": "contradicted", "contradicted": "supported"}
    assert opposite == swapped.get(result.kind, result.kind)
    assert verdict(ClaimSampleWithExpectedRange(sample * scale, low=edge * scale)).kind == result.kind


@given(st.lists(st.sampled_from([-1.0, 0.0, 1.0]), min_size=1, max_size=30))
def test_share_ignores_ties(values: list[float]) -> None:
    sample = np.array(values)
    share = ClaimSampleWithExpectedRange(
        sample, low=0.3, margin=0.3
    ).share  # the margin does not matter to a single world
    off = [value for value in values if value]
    assert math.isnan(share) if not off else share == pytest.approx(sum(value > 0 for value in off) / len(off))


@pytest.mark.parametrize("effect", [0.1, 0.3, 0.7, 1.1])
def test_tercile_without_any_effect_reverses_nothing(effect: float) -> None:
    draws = np.random.default_rng(3).random((200, len(NAMES)))
    values = np.where(draws[:, 0] < 0.5, effect, 0.0)
    assert verdict(ClaimSampleWithExpectedRange(values, low=0.0), draws=draws).kind == "supported"
