"""Build the yearly tables of some runs in memory. A study writes them in chunks."""

from __future__ import annotations

import pyarrow as pa

from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import BatchResult
from sim.studies.simulation.tables import prepare_yearly_tables


def build_yearly_tables(factory: ModelFactory, batch: BatchResult) -> dict[str, pa.Table]:
    """Build the tables of `prepare_yearly_tables`."""
    return {name: table.to_table() for name, table in prepare_yearly_tables(factory, batch).items()}
