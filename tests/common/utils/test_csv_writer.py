"""Tests of writing CSV files that are safe to open in a spreadsheet."""

from __future__ import annotations

from pathlib import Path

import pandas as pd
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.parsing.csv_reader import InputTable
from sim.common.utils.csv_writer import (
    add_bom_if_needed,
    escape_spreadsheet_formula,
    unescape_spreadsheet_formula,
    write_csv_frame,
    write_csv_rows,
)


@pytest.mark.parametrize("text", ["=1+1", "+-+", "-Japan", "@SUM(A1)", "\t=1", "\uff1d1", "'=1"])
def test_formula_is_escaped(text: str) -> None:
    assert escape_spreadsheet_formula(text) == f"'{text}"


@pytest.mark.parametrize("value", ["-5", "+3.5e-4", "Japan", "'t Hooft", "", -5, None])
def test_numbers_and_plain_text_are_unchanged(value: object) -> None:
    assert escape_spreadsheet_formula(value) is value


@given(st.text(alphabet="'=+-@\t1.a"))
def test_escaping_round_trips(text: str) -> None:
    assert unescape_spreadsheet_formula(escape_spreadsheet_formula(text)) == text


def test_written_table_can_be_read_as_input(tmp_path: Path) -> None:
    path = tmp_path / "mine.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        write_csv_frame(file, pd.DataFrame({"actor": ["=Löwe", "Adler"], "strength": [-1.5, 2.0]}))
    assert path.read_text(encoding="utf-8") == "actor,strength\n'=Löwe,-1.5\nAdler,2.0\n"
    add_bom_if_needed(path)
    sheet = InputTable(path, "actor", "strength")
    assert [cells for _, cells in sheet.rows] == [["=Löwe", "-1.5"], ["Adler", "2.0"]]


def test_bom_is_added_only_for_non_ascii_text(tmp_path: Path) -> None:
    for name, prefix in (("Seoul", b"name\n"), ("서울", b"\xef\xbb\xbfname\n")):
        write_csv_rows(tmp_path / "table.csv", ["name"], [[name]])
        assert (tmp_path / "table.csv").read_bytes() == prefix + name.encode() + b"\n"
    assert [path.name for path in tmp_path.iterdir()] == ["table.csv"]
