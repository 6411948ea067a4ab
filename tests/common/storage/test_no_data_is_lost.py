"""A saved table has all its rows, and a study is merged only with one whose tables are known to agree."""

from __future__ import annotations

from pathlib import Path

import pyarrow.parquet as pq
import pytest

from sim.common.storage.chunked_table import ROWS_PER_CHUNK


@pytest.mark.slow
def test_parquet_file_of_several_row_groups_equals_its_input(small, tmp_path: Path) -> None:
    values = [row / 4 for row in range(2 * ROWS_PER_CHUNK + 3)]
    study = small.write_small_study(tmp_path, {"draws": small.make_draws_table({"law.a": values})})
    saved = pq.read_table(study.path / "tables" / "draws.parquet")
    assert saved.num_rows == len(values)
    assert saved["value"].to_numpy().tolist() == values


def test_different_study_with_a_damaged_table_is_kept_whole(small, tmp_path: Path) -> None:
    def save(value: float) -> Path:
        return small.write_small_study(tmp_path, {"draws": small.make_draws_table({"law.a": [value]})}).path

    earlier = save(1.0)
    (earlier / "tables" / "draws.parquet").write_bytes(b"damaged")
    (earlier / "notes.txt").write_text("about the value 1", encoding="utf-8")
    later = save(2.0)

    assert pq.read_table(later / "tables" / "draws.parquet")["value"].to_pylist() == [2.0]
    assert not (later / "notes.txt").exists()
    assert (tmp_path / "small_old1" / "notes.txt").read_text(encoding="utf-8") == "about the value 1"
    assert (tmp_path / "small_old1" / "tables" / "draws.parquet").read_bytes() == b"damaged"
