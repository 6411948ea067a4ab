"""Tests of the classification tree and its cross-validation."""

from __future__ import annotations

import numpy as np
import pytest

from sim.extras.analyses.discovery.boxes import DiscoveryCases
from sim.extras.analyses.discovery.space import describe_limit
from sim.extras.analyses.discovery.tree import fit_classification_tree


def make_cases(x: np.ndarray, of_interest: np.ndarray, n_categories: tuple[int, ...] = ()) -> DiscoveryCases:
    return DiscoveryCases([*x.T], n_categories or (0,) * x.shape[1], of_interest, np.arange(len(x)))


def make_planted_cases() -> tuple[np.ndarray, DiscoveryCases]:
    x = np.random.default_rng(7).random((1000, 5))
    return x, make_cases(x, (x[:, 1] > 0.7) & (x[:, 3] < 0.45))


def test_tree_finds_the_planted_box() -> None:
    x, cases = make_planted_cases()
    tree = fit_classification_tree(cases, 0.05, 1)
    box, counts = tree.leaves[0]
    assert counts.density > 0.95
    assert box.limits[1].low == pytest.approx(0.7, abs=0.01)
    assert box.limits[3].high == pytest.approx(0.45, abs=0.01)
    assert tree.accuracy > 0.97 > tree.baseline_accuracy
    inside = np.stack([leaf.contains([*x.T]) for leaf, _ in tree.leaves])
    assert (inside.sum(axis=0) == 1).all()  # every case is in one leaf


@pytest.mark.slow
def test_cross_validation_keeps_the_worlds_of_a_point_together() -> None:
    """Sixty points of twenty worlds have random classes, so an unseen point cannot be predicted."""
    gains = []
    for seed in range(8):
        rng = np.random.default_rng(seed)
        x = np.repeat(rng.random((60, 4)), 20, axis=0)
        of_interest = np.repeat(rng.random(60) < 0.4, 20)
        of_interest ^= rng.random(1200) < 0.1
        grouped = DiscoveryCases([*x.T], (0,) * 4, of_interest, np.repeat(np.arange(60), 20))
        trees = [fit_classification_tree(case_set, 0.05, 1) for case_set in (grouped, make_cases(x, of_interest))]
        gains.append([tree.accuracy - tree.baseline_accuracy for tree in trees])
    grouped_gain, ungrouped_gain = np.mean(gains, axis=0)
    assert grouped_gain < 0.02
    assert ungrouped_gain > 0.1  # spurious skill if a point's worlds are split across folds


@pytest.mark.parametrize("n_points", [1, 2, 3])
def test_tree_on_fewer_points_than_folds(n_points: int) -> None:
    points = np.repeat(np.arange(n_points), 40)
    of_interest = np.tile([True, False, False, False], 10 * n_points)
    tree = fit_classification_tree(DiscoveryCases([points.astype(np.float64)], (0,), of_interest, points), 0.05, 1)
    assert (tree.accuracy, tree.baseline_accuracy) == (0.75, 0.75)


def test_tree_splits_categorical_dimensions() -> None:
    rng = np.random.default_rng(5)
    x = np.column_stack([rng.integers(3, size=600), rng.random(600)]).astype(np.float64)
    tree = fit_classification_tree(make_cases(x, (x[:, 0] == 2) & (x[:, 1] > 0.5), (3, 0)), 0.05, 1)
    (best, count), *_ = tree.leaves
    assert best.limits[0].excluded == {0, 1}
    assert count.density == 1.0


def test_whole_numbers_are_split_at_whole_numbers() -> None:
    quorum = np.repeat([2.0, 3.0, 4.0], 10)
    (low, _), (high, _) = fit_classification_tree(make_cases(quorum[:, None], quorum == 2), 0.05, 1).leaves
    assert (low.limits[0].high, high.limits[0].low) == (2, 3)


def test_switch_reads_as_in_a_sweep() -> None:
    assert describe_limit({"name": "all invitees join", "words": "true"}) == "all invitees join: yes"
