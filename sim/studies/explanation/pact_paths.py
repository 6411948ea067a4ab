"""Collect the table `pact_paths`: the yearly means of some outcomes if a pact is imposed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import numpy as np

from sim.common.schema.outcomes import Array, Outcome
from sim.common.schema.outcomes.measurement import YearlyTableArrays, name_outcome_path, trace_outcome


class YearlyMeans:
    """The means over worlds of some outcomes, by year and unit, accumulated batch by batch."""

    def __init__(self) -> None:
        self._sums: dict[tuple[str, str], Array] = {}
        self._years: list[float] = []
        self._world_count = 0

    def add(self, outcomes: Sequence[Outcome], tables: Mapping[str, YearlyTableArrays]) -> None:
        """Add a batch of worlds."""
        world_count = 0
        for quantity, outcome in {name_outcome_path(outcome): outcome for outcome in outcomes}.items():
            table = tables[outcome.table]
            values = np.ascontiguousarray(trace_outcome(outcome, table))  # the layout affects the rounding of sums
            for unit, sums in zip(table.units, values.sum(axis=-1).T, strict=True):
                self._sums[quantity, unit] = self._sums.get((quantity, unit), 0.0) + sums
            self._years = np.asarray(table.years, float).tolist()
            world_count = values.shape[-1]
        self._world_count += world_count

    def iter_rows(self) -> Iterator[dict[str, Any]]:
        """Yield the rows of `pact_paths` without their scenario; none if no world has finished."""
        if not self._world_count:
            return
        for (quantity, scope), sums in self._sums.items():
            for year, mean in zip(self._years, (sums / self._world_count).tolist(), strict=True):
                yield {"quantity": quantity, "scope": scope, "year": year, "mean": mean, "worlds": self._world_count}
