"""Run the worlds of a scenario without a study, and keep their trajectories."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

import numpy as np

from sim.model.numerics import Floats
from sim.model.recorder import COUNTRY_COLUMNS, FLASHPOINT_COLUMNS, THEATRE_COLUMNS
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory

TABLES = {"countries": COUNTRY_COLUMNS, "theatre": THEATRE_COLUMNS, "flashpoints": FLASHPOINT_COLUMNS}
"""The columns of each table."""


@dataclass(frozen=True)
class Worlds:
    """The recorded values of some worlds.

    Attributes:
        failed: The ids of the worlds that failed.
        tables: Arrays of shape (worlds, steps, countries or flashpoints, columns). `theatre` lacks the third axis.
    """

    failed: list[int]
    tables: Mapping[str, Floats]

    def of(self, table: str, column: str) -> Floats:
        """Return one column of a table."""
        return self.tables[table][..., TABLES[table].index(column)]


def simulate(factory: ModelFactory, replicates: Iterable[int]) -> Worlds:
    """Run the given worlds of a factory's first scenario."""
    batch, failures = simulate_world_batch(factory, np.array(list(replicates)), {}, [0])
    tables = {name: getattr(batch, name)[0] for name in TABLES}
    return Worlds([failure.replicate for failure in failures], tables)
