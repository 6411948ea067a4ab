"""Tests of Pareto dominance and of the selection of representatives."""

from __future__ import annotations

import tracemalloc

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.numpy import arrays

from sim.extras.analyses.advice.pareto import find_pareto_front, is_pareto_dominated, select_spread_pareto_points

LOSSES = arrays(np.float64, st.tuples(st.integers(1, 12), st.integers(1, 3)), elements=st.integers(0, 4).map(float))


def test_front_of_small_example() -> None:
    losses = np.array([[1.0, 4.0], [2.0, 2.0], [2.0, 3.0], [4.0, 1.0], [2.0, 2.0]])
    assert find_pareto_front(losses) == [0, 1, 3]  # Row 2 is dominated by row 1, and row 4 duplicates it.
    assert is_pareto_dominated(losses).tolist() == [False, False, True, False, False]
    assert find_pareto_front(np.array([[np.nan, np.nan], [3.0, 3.0], [0.0, np.nan]])) == [1]


@pytest.mark.slow
@given(LOSSES)
def test_every_row_is_dominated_by_or_equal_to_a_row_on_the_front(losses: np.ndarray) -> None:
    front = find_pareto_front(losses)
    for row in range(len(losses)):
        better = [k for k in front if (losses[k] <= losses[row]).all() and (losses[k] < losses[row]).any()]
        same = [k for k in front if (losses[k] == losses[row]).all()]
        assert bool(better) != bool(same)
        assert (row in front) <= (same == [row])


def test_memory_is_linear_in_the_number_of_rows() -> None:
    losses = np.random.default_rng(1).random((20_000, 3))
    tracemalloc.start()
    try:
        find_pareto_front(losses)
        assert tracemalloc.get_traced_memory()[1] < 20 * losses.nbytes
    finally:
        tracemalloc.stop()


@pytest.mark.slow
@given(LOSSES, st.integers(1, 6))
def test_representatives_include_the_best_in_each_objective(losses: np.ndarray, most: int) -> None:
    rows = select_spread_pareto_points(losses, most)
    assert len(rows) == len(set(rows)) == min(most, len(losses))
    assert losses[rows, 0].tolist() == sorted(losses[rows, 0])
    if most >= losses.shape[1]:
        assert (losses[rows].min(axis=0) == losses.min(axis=0)).all()
