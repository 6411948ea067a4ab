"""Tests of PRIM: planted boxes, agreement with EMA Workbench, and rejection of noise."""

from __future__ import annotations

import math

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from sim.extras.analyses.discovery.boxes import (
    MAX_RESTRICTED_DIMENSIONS,
    BoxDimensionLimit,
    DiscoveryCases,
    ParameterBox,
)
from sim.extras.analyses.discovery.prim import (
    choose_best_peeling_step,
    compute_quasi_p_value,
    drop_insignificant_box_limits,
    find_prim_boxes,
    peel_prim_box,
    widen_box_by_pasting,
)


def make_cases(x: np.ndarray, of_interest: np.ndarray, n_categories: tuple[int, ...] = ()) -> DiscoveryCases:
    return DiscoveryCases([*x.T], n_categories or (0,) * x.shape[1], of_interest, np.arange(len(x)))


def make_planted_cases() -> tuple[np.ndarray, DiscoveryCases]:
    x = np.random.default_rng(7).random((1000, 5))
    return x, make_cases(x, (x[:, 1] > 0.7) & (x[:, 3] < 0.45))


def test_peeling_agrees_with_ema_workbench() -> None:
    """The same cases in ema_workbench 2.5.3: prim.Prim(x, y, threshold=0.5).find_box(), largest coverage x density."""
    _, cases = make_planted_cases()
    trajectory = peel_prim_box(cases, 0.05)
    step = choose_best_peeling_step(trajectory)
    box, counts = trajectory[step]
    assert (step, counts) == (40, (121, 118))
    assert sorted(box.limits) == [1, 3]
    assert box.limits[1].low == pytest.approx(0.69870, abs=4e-4)  # the reference cuts between two cases
    assert box.limits[3].high == pytest.approx(0.453044, abs=2e-4)
    assert compute_quasi_p_value(cases, box, box.without_limit(1)) == pytest.approx(5.389020235543073e-61, rel=1e-9)
    assert compute_quasi_p_value(cases, box, box.without_limit(3)) == pytest.approx(4.592953304876408e-44, rel=1e-9)


@pytest.mark.slow
def test_planted_box_is_found() -> None:
    _, cases = make_planted_cases()
    (discovered,) = find_prim_boxes(cases, 1)
    assert discovered.counts.of_interest > 0.99 * cases.of_interest.sum()
    assert discovered.counts.density > 0.97
    assert sorted(discovered.box.limits) == [1, 3]
    assert discovered.reproducibility[[1, 3]].tolist() == [1.0, 1.0]
    assert discovered.reproducibility[[0, 2, 4]].max() < 0.2
    assert discovered.permutation_p_value == pytest.approx(1 / 40)


@pytest.mark.slow
def test_box_is_found_if_most_cases_are_of_interest() -> None:
    """The density is 1 inside the box and 0.6 outside it. The box must not get an uninformative upper limit."""
    rng = np.random.default_rng(4)
    x = rng.random((1000, 3))
    (discovered,) = find_prim_boxes(make_cases(x, (x[:, 1] > 0.4) | (rng.random(1000) < 0.6)), 1, max_boxes=1)
    assert [*discovered.box.limits] == [1]
    assert discovered.box.limits[1].low == pytest.approx(0.4, abs=0.03)
    assert math.isinf(discovered.box.limits[1].high)


def test_grid_levels_are_peeled_as_a_whole() -> None:
    x = np.array([(a, b) for a in range(9) for b in range(9)], dtype=np.float64)
    (discovered,) = find_prim_boxes(make_cases(x, (x[:, 0] >= 6) & (x[:, 1] <= 2)), 1)
    assert dict(discovered.box.limits) == {0: BoxDimensionLimit(low=6.0), 1: BoxDimensionLimit(high=2.0)}
    assert discovered.counts == (9, 9)


@pytest.mark.parametrize("seed", range(2))
def test_no_box_is_found_in_noise(seed: int) -> None:
    rng = np.random.default_rng(100 + seed)
    assert find_prim_boxes(make_cases(rng.random((300, 6)), rng.random(300) < 0.3), seed) == []


@pytest.mark.slow
def test_worlds_of_a_point_are_not_independent_evidence() -> None:
    """A hundred copies of each of twenty points carry no more evidence than the twenty points."""
    rng = np.random.default_rng(8)
    x = rng.random((20, 8))
    of_interest = rng.random(20) < 0.4
    copies = make_cases(np.repeat(x, 100, axis=0), np.repeat(of_interest, 100))
    assert find_prim_boxes(copies, 1)
    grouped = DiscoveryCases(copies.columns, copies.n_categories, copies.of_interest, np.repeat(np.arange(20), 100))
    assert find_prim_boxes(grouped, 1) == []


@settings(max_examples=40, deadline=None)
@given(st.integers(0, 2**32 - 1), st.integers(20, 120), st.floats(0.05, 0.95))
def test_peeling_pasting_and_pruning_invariants(seed: int, n_cases: int, share: float) -> None:
    rng = np.random.default_rng(seed)
    x = np.column_stack([rng.random(n_cases), rng.integers(5, size=n_cases), rng.integers(3, size=n_cases)])
    cases = make_cases(x, (rng.random(n_cases) < share) | (x[:, 0] > 0.8), (0, 0, 3))
    trajectory = peel_prim_box(cases, 0.1)
    for (box, count), (_, before) in zip(trajectory[1:], trajectory, strict=False):
        assert cases.count_in(box) == count
        assert 0.1 * n_cases <= count.cases < before.cases
    box = trajectory[choose_best_peeling_step(trajectory)][0]
    assert len(box.limits) <= MAX_RESTRICTED_DIMENSIONS
    wider = widen_box_by_pasting(cases, box)
    assert cases.count_in(wider).gain_over(trajectory[0][1]) >= cases.count_in(box).gain_over(trajectory[0][1])
    pruned = drop_insignificant_box_limits(cases, box)
    assert set(pruned.limits) <= set(box.limits)
    assert all(compute_quasi_p_value(cases, pruned, other) <= 0.05 for other in pruned.iter_relaxations())


def test_pasting_drops_a_limit_that_excludes_nothing() -> None:
    x = np.array([(quorum, duty) for quorum in (2.0, 3.0) for duty in (0.0, 1.0) for _ in range(10)])
    box = widen_box_by_pasting(
        make_cases(x, x[:, 1] == 0), ParameterBox({0: BoxDimensionLimit(high=2.0), 1: BoxDimensionLimit(high=0.0)})
    )
    assert [*box.limits] == [1]


def test_quasi_p_is_a_binomial_tail() -> None:
    x = np.array([[0.0], [0.0], [1.0], [1.0], [1.0], [1.0]])
    cases = make_cases(x, np.array([True, False, True, True, True, False]))
    box = ParameterBox({0: BoxDimensionLimit(low=1.0)})  # 3 of 4, where 4 of 6 are of interest
    p = 4 / 6
    assert compute_quasi_p_value(cases, box, ParameterBox()) == pytest.approx(math.comb(4, 3) * p**3 * (1 - p) + p**4)
