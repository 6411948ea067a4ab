"""Divide the steps in which policies start or end, so that a lever can be averaged over their parts.

A policy counts by the share of a step that it covers. Where policies multiply, or the largest holds, those shares do
not add up: withdrawing all troops in each half of a year would leave a quarter of them. Within a part, every policy is
either fully in force or not at all.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from sim.policy.levers import AVERAGED_LEVERS, Floats, Levers, TimeGrid
from sim.policy.tariff_parts import ROUNDING

_INSTANT = 2.0**-24
"""The length of the sample that stands for a part, in years. A power of two is added to a date without rounding."""


@dataclass(frozen=True, kw_only=True)
class StepParts(TimeGrid):
    """A grid whose steps are one instant from each part of some steps of another grid.

    Attributes:
        whole: That other grid.
        owners: The step of `whole` to which each part belongs, in ascending order.
        weights: Each part's share of that step.
    """

    whole: TimeGrid
    owners: NDArray[np.intp]
    weights: Floats

    def middles(self, span: tuple[float, float]) -> Floats:
        """Return the values of the whole steps, so that a gradual change does not depend on other policies' dates."""
        return self.whole.middles(span)[self.owners]

    def spread(self, levers: Levers) -> Levers:
        """Return a copy of some levers on this grid. Each part has the values of its step."""
        arrays: dict[str, Any] = {
            name: values[self.owners] for name, values in vars(levers).items() if isinstance(values, np.ndarray)
        }
        factors = {name: values[self.owners] for name, values in levers.depth_factors.items()}
        return replace(levers, **arrays, bodies=list(levers.bodies), numbers=[], depth_factors=factors)

    def write_means(self, by_part: Levers, levers: Levers) -> None:
        """Give the divided steps of some levers the means of their parts."""
        steps, firsts, counts = np.unique(self.owners, return_index=True, return_counts=True)
        for name in AVERAGED_LEVERS:
            values = getattr(by_part, name)
            changes = values - values[firsts].repeat(counts, axis=0)  # so that equal parts keep their exact value
            means = values[firsts] + np.add.reduceat((changes.T * self.weights).T, firsts)

            # Another country's dates may have divided the step. That must not change even the rounding.
            whole = getattr(levers, name)
            whole[steps] = np.where(abs(means - whole[steps]) < ROUNDING, whole[steps], means)

        # A withdrawal ends the treaties if it is complete throughout a step.
        has_ended = np.logical_and.reduceat(by_part.treaty == 0, firsts)
        levers.treaty[steps] = np.where(has_ended, 0, levers.treaty[steps])


def divide_steps(grid: TimeGrid, dates: Iterable[float]) -> StepParts | None:
    """Return the parts into which some dates divide the steps of a grid, or None if no date lies within a step."""
    margin = ROUNDING * grid.step
    dates_by_step: dict[int, list[float]] = {}
    for date in sorted(set(dates)):
        step = int(np.searchsorted(grid.starts, date)) - 1
        if step >= 0 and margin < date - grid.starts[step] < grid.step - margin:
            dates_by_step.setdefault(step, []).append(date)
    if not dates_by_step:
        return None

    owners, middles, lengths = [], [], []
    for step, within in dates_by_step.items():
        edges = np.array([grid.starts[step], *within, grid.starts[step] + grid.step])
        owners += [step] * (len(within) + 1)
        middles.append((edges[:-1] + edges[1:]) / 2)
        lengths.append(np.diff(edges))
    instants = replace(grid, starts=np.concatenate(middles), step=_INSTANT)
    return StepParts(**vars(instants), whole=grid, owners=np.array(owners), weights=np.concatenate(lengths) / grid.step)
