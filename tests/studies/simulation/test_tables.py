"""The yearly tables, which are built and written in chunks."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
from yearly_tables import build_yearly_tables

from sim.common.storage.tables import write_study_tables
from sim.scenario.loader import load_scenario
from sim.studies.simulation import tables
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory


@pytest.mark.slow
@pytest.mark.parametrize("table_format", ["parquet", "csv"])
def test_files_do_not_depend_on_the_size_of_chunks(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, table_format
) -> None:
    scenarios = tuple(load_scenario(name, ["horizon.end=2028"]) for name in ("status_quo", "asian_nato"))
    factory = ModelFactory(scenarios[0].evidence, scenarios)
    batch, _ = simulate_world_batch(factory, np.arange(5), events=True)
    monkeypatch.setattr("sim.common.storage.tables.ROWS_PER_CHUNK", 70)
    whole = write_study_tables(tmp_path / "whole", build_yearly_tables(factory, batch), table_format)

    monkeypatch.setattr(tables, "ROWS_PER_CHUNK", 100)  # two worlds of the table `countries`
    chunked = tables.prepare_yearly_tables(factory, batch)
    assert len(list(chunked["countries"].iter_chunks())) == 2 * 3
    for name, entry in write_study_tables(tmp_path / "chunks", chunked, table_format).items():
        files = [tmp_path / folder / entry.file for folder in ("chunks", "whole")]
        assert files[0].read_bytes() == files[1].read_bytes()
        assert entry == whole[name]
