"""Reading single columns of a stored table."""

from __future__ import annotations

import pandas as pd
import pyarrow.parquet as pq
import pytest
from small_study import write_study

from sim.common.storage.studies import StoredStudy, open_study
from sim.common.storage.tables import build_entry_for_table_file
from sim.errors import InputError


@pytest.fixture
def folder(small, tmp_path):
    return write_study(tmp_path, "s", small.make_manifest(), small.to_arrow_tables(small.make_frames()))


@pytest.mark.slow
def test_columns_equal_the_whole_table_also_if_one_was_not_recorded(folder):
    path = folder / "tables" / "countries.parquet"
    pq.write_table(pq.read_table(path).drop_columns(["trust", "posture"]), path)
    tables = {"countries": build_entry_for_table_file(path, folder)}
    manifest = open_study(folder).manifest.model_copy(update={"tables": tables})

    columns = StoredStudy(folder, manifest).recorded_columns("countries")
    assert not isinstance(columns, pd.DataFrame)
    whole = StoredStudy(folder, manifest).recorded_table("countries")
    assert whole["trust"].isna().all()
    pd.testing.assert_frame_equal(pd.DataFrame({name: columns[name] for name in whole}), whole)


def test_damaged_table_is_refused(folder):
    (folder / "tables" / "countries.parquet").write_bytes(b"damaged")
    with pytest.raises(InputError, match="checksum differs"):
        open_study(folder).recorded_columns("countries")
