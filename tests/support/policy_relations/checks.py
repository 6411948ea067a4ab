"""What a relation asks of some scenarios, and the check that two of them give the same runs."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from typing import NamedTuple, Protocol

import numpy as np

from .cases import Case
from .runs import Variant

TOLERANCE = 1e-4
"""The absolute and the relative difference up to which two recorded values count as the same."""


class Violation(NamedTuple):
    """How a check failed: in words, and as the recorded columns that are the first to be wrong."""

    text: str
    columns: Collection[str]


class Check(Protocol):
    """A statement about the runs of some scenarios."""

    @property
    def variants(self) -> tuple[Variant, ...]:
        """The scenarios that it compares."""

    def find_violation(self) -> Violation | None:
        """Simulate the scenarios, and return what contradicts the statement."""


Relation = Callable[[Case], Iterator[Check]]
"""A function that yields its checks for a case, or none if it does not apply."""


@dataclass(frozen=True)
class SameRuns:
    """Two scenarios record the same values in every run.

    Attributes:
        steps: the number of steps for which that holds; all by default.
        ignored: the columns that may differ.
    """

    first: Variant
    second: Variant
    steps: int | None = None
    ignored: Collection[str] = ()

    @property
    def variants(self) -> tuple[Variant, ...]:
        return self.first, self.second

    def find_violation(self) -> Violation | None:
        first, second = self.first.simulate(), self.second.simulate()
        first_wrong_steps = {}
        for name in first:
            is_same = np.isclose(first[name], second[name], rtol=TOLERANCE, atol=TOLERANCE)
            is_same_by_step = is_same[: self.steps].all(axis=(1, 2))
            if name not in self.ignored and not is_same_by_step.all():
                first_wrong_steps[name] = int(is_same_by_step.argmin())
        if not first_wrong_steps:
            return None

        step = min(first_wrong_steps.values())
        columns = [name for name, wrong_step in first_wrong_steps.items() if wrong_step == step]
        gaps = [f"{name} by {np.abs(first[name] - second[name])[step].max():.2g}" for name in columns]
        return Violation(f"the runs first differ in step {step}: {', '.join(gaps)}", columns)
