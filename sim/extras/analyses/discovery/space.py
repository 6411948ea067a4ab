"""The space that is searched, and the result of a search, with the labels needed to describe them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import pandas as pd

from sim.extras.analyses.discovery.boxes import BoxDimensionLimit, DiscoveryCases
from sim.extras.analyses.discovery.prim import SignificantPrimBox, find_prim_boxes
from sim.extras.analyses.discovery.tree import ClassificationTree, fit_classification_tree

MIN_CASES_PER_CLASS = 10
"""A search needs at least this many cases of interest, and this many other cases."""


class DiscoveryInputDimension(NamedTuple):
    """An input in which the cases differ.

    Attributes:
        path: The scenario setting, as written for `--set`.
        name: Name for readers.
        unit: Unit of the values.
        meaning: Description of the input.
        categories: Labels of the values of a categorical dimension. Empty if it is numeric.
    """

    path: str
    name: str
    unit: str = ""
    meaning: str = ""
    categories: tuple[str, ...] = ()

    def list_allowed_categories(self, limit: BoxDimensionLimit) -> list[str]:
        """Return the labels of the categories that satisfy a limit."""
        return [label for index, label in enumerate(self.categories) if index not in limit.excluded]


@dataclass(frozen=True)
class DiscoverySearchSpace:
    """A set of cases with the descriptions of its dimensions.

    Attributes:
        dimensions: One description for each column of `cases`.
        cases: The cases.
        keys: The `scenario`, `point` and `replicate` of each case, as far as they apply.
        case_noun: What a case is: "point" or "run".
        n_incomplete: Number of cases that were dropped because a value was missing.
        value_ranges: The range of the outcome in each term of the condition, in words.
        notes: Warnings about the condition.
    """

    dimensions: Sequence[DiscoveryInputDimension]
    cases: DiscoveryCases
    keys: pd.DataFrame
    case_noun: str
    n_incomplete: int = 0
    value_ranges: Sequence[str] = ()
    notes: Sequence[str] = ()

    @property
    def is_divided(self) -> bool:
        """Whether the condition holds for some cases, but not for all."""
        counts = self.cases.count_all()
        return 0 < counts.of_interest < counts.cases

    @property
    def is_searchable(self) -> bool:
        """Whether there are enough cases of interest, and enough other cases."""
        counts = self.cases.count_all()
        return min(counts.of_interest, counts.cases - counts.of_interest) >= MIN_CASES_PER_CLASS


@dataclass(frozen=True)
class ScenarioDiscoveryResult:
    """The regions of a space in which a condition holds.

    Attributes:
        question: The condition as the user wrote it, or the ID of a claim.
        condition: The condition as a clause, for use in sentences.
        space: The space that was searched.
        boxes: The significant PRIM boxes.
        tree: A classification tree fitted to the same cases.
    """

    question: str
    condition: str
    space: DiscoverySearchSpace
    boxes: Sequence[SignificantPrimBox]
    tree: ClassificationTree

    @property
    def total_of_interest(self) -> int:
        """Number of cases for which the condition holds."""
        return self.space.cases.count_all().of_interest


def search_with_prim_and_tree(
    question: str, condition: str, space: DiscoverySearchSpace, seed: int, min_mass: float, max_boxes: int
) -> ScenarioDiscoveryResult:
    """Search a space with PRIM and with a classification tree.

    See `ScenarioDiscoveryResult` and `find_prim_boxes` for the arguments.
    """
    if not space.is_divided:
        empty_tree = ClassificationTree(leaves=[], accuracy=1.0, baseline_accuracy=1.0)
        return ScenarioDiscoveryResult(question, condition, space, [], empty_tree)
    boxes = find_prim_boxes(space.cases, seed, min_mass, max_boxes)
    tree = fit_classification_tree(space.cases, min_mass, seed)
    return ScenarioDiscoveryResult(question, condition, space, boxes, tree)
