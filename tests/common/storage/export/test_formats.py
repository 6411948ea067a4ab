"""Tests of exporting tables as CSV, Parquet, Stata and Excel files."""

from __future__ import annotations

import math
import time
from collections.abc import Callable
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from openpyxl import load_workbook
from pandas.io.stata import StataReader

from sim.common.schema.registry import get_question_table_schemas
from sim.common.schema.tables import CORE_TABLES
from sim.common.storage import excel, export, table_reader
from sim.common.storage.export import EXPORT_FORMATS, export_study
from sim.common.storage.studies import StoredStudy
from sim.errors import InputError, RunFailed

pytestmark = pytest.mark.usefixtures("with_other_terms")

StudyFactory = Callable[..., StoredStudy]


TABLES = {**CORE_TABLES, **get_question_table_schemas()}


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize("file_format", EXPORT_FORMATS)
def test_every_table_can_be_exported(make_study: StudyFactory, tmp_path: Path, file_format: str) -> None:
    study = make_study()
    written = export_study(study, tmp_path / "out", file_format)
    assert [path.name for path in written[-2:]] == ["codebook.csv", "codebook.md"]
    assert sorted(tmp_path.joinpath("out").iterdir()) == sorted([*written, tmp_path / "out/PACTSIM_NOTICE.txt"])
    if file_format == "excel":
        book = load_workbook(written[0])
        assert book.sheetnames == ["codebook", *sorted(TABLES)]
        assert len(book["countries"]["A"]) == 3
    else:
        assert {path.stem for path in written[:-2]} == set(TABLES)


@pytest.mark.slow
def test_same_study_gives_the_same_bytes(make_study: StudyFactory, tmp_path: Path) -> None:
    study = make_study("levels", "draws")

    def export_in_every_format(folder: Path) -> dict[str, list[bytes]]:
        files = {name: export_study(study, folder / name, name) for name in EXPORT_FORMATS}
        return {name: [path.read_bytes() for path in paths] for name, paths in files.items()}

    first = export_in_every_format(tmp_path / "a")
    time.sleep(2.1)  # ZIP time stamps have a resolution of two seconds.
    assert export_in_every_format(tmp_path / "b") == first


def test_parquet_carries_labels(make_study: StudyFactory, tmp_path: Path) -> None:
    study = make_study("theatre")
    export_study(study, tmp_path, "parquet")
    table = pq.read_table(tmp_path / "theatre.parquet")
    pd.testing.assert_frame_equal(table.to_pandas(), study.table("theatre"))
    assert table.schema.field("mean_trust").metadata == {
        b"label": b"mean trust in the hub over countries",
        b"unit": b"probability, 0 to 1",
        b"definition": b"mean trust in the hub over countries; a row is the region in one year of one run",
    }


@pytest.mark.slow
def test_stata_has_labels_and_valid_names(make_study: StudyFactory, tmp_path: Path) -> None:
    study = make_study("outcomes", "countries")
    export_study(study, tmp_path, "stata")
    with StataReader(tmp_path / "outcomes.dta") as reader:
        frame, labels = reader.read(), reader.variable_labels()
        assert reader.data_label == TABLES["outcomes"].meaning
        assert reader.time_stamp == "02 Jan 2026 03:04"
    assert labels["members_end"] == "Pact members, end"
    assert frame["members_end"].to_list() == study.table("outcomes")["members.end"].to_list()
    countries = pd.read_stata(tmp_path / "countries.dta")
    assert countries["signed"].to_list() == [1, 0]
    assert countries["country"].to_list() == ["country 0", "country 1"]
    assert "`members.end` (`members_end` in the file)" in (tmp_path / "codebook.md").read_text(encoding="utf-8")


@pytest.mark.slow
def test_stata_drops_infinity_and_keeps_long_text(make_study: StudyFactory, tmp_path: Path) -> None:
    long_text = "é" * 1500
    failures = pa.table({"scenario": ["calm"], "replicate": [3], "error": ["e"], "traceback": [long_text]})
    flips = make_study("flips").table("flips").to_dict("records")
    flips[0]["needed"], flips[1]["needed"] = math.inf, math.nan
    study = make_study("failures", failures=failures, flips=pa.Table.from_pylist(flips))
    export_study(study, tmp_path, "stata")
    assert pd.read_stata(tmp_path / "failures.dta")["traceback"].to_list() == [long_text]
    assert pd.read_stata(tmp_path / "flips.dta")["needed"].isna().all()


def test_text_that_looks_like_a_formula_stays_text(make_study: StudyFactory, tmp_path: Path) -> None:
    texts = ["=1+1", "@SUM(A1)", "+2", "http://x.y"]
    draws = pa.table({"replicate": range(4), "parameter": texts, "value": [0.1, -3.0, 5e300, 0.0]})
    (path, *_) = export_study(make_study("draws", draws=draws), tmp_path, "excel")
    cells = list(load_workbook(path)["draws"].iter_rows(min_row=2))
    assert [(row[1].value, row[1].data_type, row[1].hyperlink) for row in cells] == [
        (text, "s", None) for text in texts
    ]
    assert [row[2].value for row in cells] == [0.1, -3, 5e300, 0]


@pytest.mark.slow
def test_workbook_has_booleans_empty_cells_and_a_codebook(make_study: StudyFactory, tmp_path: Path) -> None:
    flips = make_study("flips").table("flips").to_dict("records")
    flips[0]["needed"], flips[1]["needed"] = math.inf, math.nan
    long = pa.table({"scenario": ["calm"], "replicate": [3], "error": ["e"], "traceback": ["x" * 40_000]})
    study = make_study("countries", "failures", flips=pa.Table.from_pylist(flips), failures=long)
    (path, *_) = export_study(study, tmp_path, "excel")
    book = load_workbook(path)
    headers = [cell.value for cell in book["countries"][1]]
    assert [book["countries"].cell(row, headers.index("signed") + 1).value for row in (2, 3)] == [True, False]
    needed = [cell.value for cell in book["flips"][1]].index("needed") + 1
    assert [book["flips"].cell(row, needed).value for row in (2, 3)] == [None, None]
    assert book["codebook"]["A1"].value == "table"
    assert len(str(book["failures"]["D2"].value)) == 32_767
    assert str(book.properties.created) == "2026-01-02 03:04:05"


def test_table_too_large_for_excel_is_rejected_before_writing(
    make_study: StudyFactory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(export, "EXCEL_MAX_ROWS", 2)
    with pytest.raises(InputError, match="draws: has 2 rows, but an Excel sheet holds 1; select other tables"):
        export_study(make_study("draws"), tmp_path / "out", "excel")
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize("file_format", ["csv", "parquet", "stata", "excel"])
def test_chunked_export_equals_unchunked(
    make_study: StudyFactory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, file_format: str
) -> None:
    draws = pa.table({"replicate": range(50), "parameter": ["p"] * 50, "value": [k / 7 for k in range(50)]})
    study = make_study("draws", "levels", draws=draws)
    unchunked = export_study(study, tmp_path / "whole", file_format)
    monkeypatch.setattr(table_reader, "STREAMING_MIN_ROWS", 32)
    progress_calls: list[tuple[str, int, int]] = []
    chunked = export_study(study, tmp_path / "parts", file_format, progress=lambda *args: progress_calls.append(args))
    assert progress_calls == [("writing draws", 0, 2), ("writing levels", 1, 2)]
    for expected, actual in zip(unchunked, chunked, strict=True):
        if expected.suffix == ".parquet":
            assert pq.read_table(expected).equals(pq.read_table(actual))
        else:
            assert expected.read_bytes() == actual.read_bytes()


def test_failed_export_leaves_no_files(
    make_study: StudyFactory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def raise_disk_full(*args: object) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr("sim.common.storage.export.write_table_csv", raise_disk_full)
    with pytest.raises(RunFailed, match="the tables could not be written: No space left on device"):
        export_study(make_study("levels"), tmp_path / "out", "csv")
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize("prefix", ["", "x"])
def test_excel_cell_limit_counts_an_emoji_twice(prefix: str) -> None:
    cell = excel._truncate_to_excel_cell_limit(prefix + "\N{GRINNING FACE}" * 20_000)
    assert len(cell.encode("utf-16-le")) // 2 in (32_766, 32_767)
    assert cell.endswith("\N{GRINNING FACE} ...")
    assert excel._truncate_to_excel_cell_limit("x" * 32_767) == "x" * 32_767
