"""A classification tree (CART, Breiman et al. 1984), as a check on the boxes that PRIM finds."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from sim.extras.analyses.discovery.boxes import (
    MAX_RESTRICTED_DIMENSIONS,
    BoxDimensionLimit,
    BoxWithCaseCount,
    DiscoveryCases,
    Indices,
    ParameterBox,
)
from sim.model.numerics import Flags

N_FOLDS = 5

_NO_SPLIT = -1.0
"""Purity assigned to a split that would leave too few cases on one side."""


@dataclass(frozen=True)
class ClassificationTree:
    """The leaves of a fitted tree, with its accuracy.

    Attributes:
        leaves: The leaves, starting with the densest.
        accuracy: Cross-validated share of cases that are classified correctly.
        baseline_accuracy: Accuracy of always predicting the more common class.
    """

    leaves: Sequence[BoxWithCaseCount]
    accuracy: float
    baseline_accuracy: float


class _TreeLeaf(NamedTuple):
    """A leaf's box, and whether most of the training cases in it are of interest."""

    box: ParameterBox
    prediction: bool


def fit_classification_tree(cases: DiscoveryCases, min_mass: float, seed: int) -> ClassificationTree:
    """Fit and cross-validate a tree whose depth is at most `MAX_RESTRICTED_DIMENSIONS`.

    Args:
        cases: The cases to classify.
        min_mass: Smallest share of the cases that a leaf may hold.
        seed: Seed for assigning cases to folds.
    """
    min_size = cases.min_box_size(min_mass)
    density = float(cases.of_interest.mean())
    baseline_accuracy = max(density, 1 - density)

    folds = _assign_folds(cases, seed)
    has_several_folds = folds.min() < folds.max()
    accuracy = _cross_validate(cases, folds, min_size) if has_several_folds else baseline_accuracy

    leaves = [
        BoxWithCaseCount(leaf.box, cases.count_in(leaf.box))
        for leaf in _ClassificationTreeBuilder(cases, min_size).build()
    ]
    leaves.sort(key=lambda leaf: -leaf.counts.density)
    return ClassificationTree(leaves, accuracy, baseline_accuracy)


def _cross_validate(cases: DiscoveryCases, folds: Indices, min_size: int) -> float:
    """Return the share of cases that are classified correctly by a tree fitted to the other folds."""
    predicted = np.zeros(len(cases), dtype=np.bool_)
    for fold in np.unique(folds):
        held_out = folds == fold
        for leaf in _ClassificationTreeBuilder(cases.select(~held_out), min_size).build():
            if leaf.prediction:
                predicted |= held_out & leaf.box.contains(cases.columns)
    return float((predicted == cases.of_interest).mean())


def _assign_folds(cases: DiscoveryCases, seed: int) -> Indices:
    """Return the cross-validation fold of each case, shape (cases,).

    All cases of a design point share a fold, so that the tree is never tested on a point that it was fitted to. Folds
    are stratified by the points' density. scikit-learn's StratifiedGroupKFold does the same, but takes minutes if there
    are many points.
    """
    rng = np.random.default_rng(seed)
    _, group_of_case, group_sizes = np.unique(cases.groups, return_inverse=True, return_counts=True)
    n_groups = len(group_sizes)
    densities = np.bincount(group_of_case, cases.of_interest) / group_sizes
    by_density = np.lexsort((rng.random(n_groups), densities))  # ties are broken at random

    # Each block of N_FOLDS groups with similar densities is dealt to the folds in random order.
    n_blocks = math.ceil(n_groups / N_FOLDS)
    blocks = rng.permuted(np.tile(np.arange(N_FOLDS), (n_blocks, 1)), axis=1)
    fold_of_group = np.empty(n_groups, dtype=np.int64)
    fold_of_group[by_density] = blocks.ravel()[:n_groups]
    return np.asarray(fold_of_group[group_of_case])


class _ClassificationTreeBuilder:
    """Grows a tree by recursively splitting boxes where this reduces the Gini impurity most.

    Attributes:
        cases: The training cases.
        min_size: Smallest number of cases in a leaf.
        encoded: For each dimension, its sorted distinct values (levels) and the level index of each case.
    """

    def __init__(self, cases: DiscoveryCases, min_size: int) -> None:
        self.cases = cases
        self.min_size = min_size
        self.encoded = [np.unique(column, return_inverse=True) for column in cases.columns]

    def build(self) -> list[_TreeLeaf]:
        """Return the leaves of the tree. A subtree whose leaves all predict the same class becomes a single leaf."""
        return self._grow(ParameterBox(), np.arange(len(self.cases)), depth=0)

    def _grow(self, box: ParameterBox, inside: Indices, depth: int) -> list[_TreeLeaf]:
        """Return the leaves below a box, which contains the cases with the indices `inside`."""
        n_of_interest = int(self.cases.of_interest[inside].sum())
        unsplit = [_TreeLeaf(box, prediction=2 * n_of_interest > len(inside))]
        if depth == MAX_RESTRICTED_DIMENSIONS or n_of_interest in (0, len(inside)):
            return unsplit

        splits = [self._find_best_split(dimension, inside) for dimension in range(len(self.encoded))]
        dimension = int(np.argmax([purity for purity, _ in splits]))
        purity, level = splits[dimension]
        if purity == _NO_SPLIT:
            return unsplit

        leaves = []
        for limit in self._split_limit(box, dimension, level, inside):
            in_child = limit.contains(self.cases.columns[dimension][inside])
            leaves += self._grow(box.with_limit(dimension, limit), inside[in_child], depth + 1)
        predictions = {leaf.prediction for leaf in leaves}
        return leaves if len(predictions) > 1 else unsplit

    def _find_best_split(self, dimension: int, inside: Indices) -> tuple[float, int]:
        """Return the purity and the level index of the best split of one dimension.

        A numeric dimension is split above the level. A categorical one is split into that level and all others.
        """
        levels, level_of_case = self.encoded[dimension]
        of_interest: Flags = self.cases.of_interest[inside]
        left_sizes = np.bincount(level_of_case[inside], minlength=len(levels))
        left_hits = np.bincount(level_of_case[inside], of_interest, minlength=len(levels))
        if not self.cases.is_categorical(dimension):
            left_sizes = left_sizes.cumsum()
            left_hits = left_hits.cumsum()
        right_sizes = len(inside) - left_sizes
        right_hits = of_interest.sum() - left_hits

        # The sum of squared class counts, divided by the size, is largest where the Gini impurity is smallest.
        purity = np.zeros(len(levels))
        for sizes, hits in ((left_sizes, left_hits), (right_sizes, right_hits)):
            purity += (hits**2 + (sizes - hits) ** 2) / np.maximum(sizes, 1)
        purity[(left_sizes < self.min_size) | (right_sizes < self.min_size)] = _NO_SPLIT
        level = int(purity.argmax())
        return float(purity[level]), level

    def _split_limit(
        self, box: ParameterBox, dimension: int, level: int, inside: Indices
    ) -> tuple[BoxDimensionLimit, BoxDimensionLimit]:
        """Return the limits of the two children that result from splitting a box at a level of one dimension."""
        levels, level_of_case = self.encoded[dimension]
        limit = box.limits.get(dimension, BoxDimensionLimit())
        if self.cases.is_categorical(dimension):
            category = int(levels[level])
            other_categories = frozenset(range(self.cases.n_categories[dimension])) - {category}
            return limit._replace(excluded=limit.excluded | {category}), limit._replace(excluded=other_categories)

        present_levels = level_of_case[inside]
        next_level = present_levels[present_levels > level].min()
        threshold = float(levels[level] + levels[next_level]) / 2
        if not (levels % 1).any():  # a count or a year has no values in between
            return limit._replace(high=threshold // 1), limit._replace(low=threshold // 1 + 1)
        return limit._replace(high=threshold), limit._replace(low=math.nextafter(threshold, math.inf))
