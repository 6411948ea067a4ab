"""The table reader accepts the CSV dialects and number formats that spreadsheets and programs write."""

from __future__ import annotations

from pathlib import Path

import pandas as pd
import pytest

from sim.common.parsing.csv_reader import InputTable
from sim.errors import InputError

PLAIN = "actor,strength\nJapan,12.5\nChina,1234\n"


def read(folder: Path, content: str | bytes) -> tuple[dict[str, float], list[str]]:
    path = folder / "f.csv"
    path.write_bytes(content if isinstance(content, bytes) else content.encode())
    sheet = InputTable(path, "actor", "strength")
    numbers = {sheet.get_cell(row, "actor"): sheet.read_number(row, "strength", "the strength") for row in sheet.rows}
    sheet.raise_if_invalid()
    return numbers, sheet.notes


@pytest.mark.parametrize(
    "content",
    [
        PLAIN,
        PLAIN.encode("utf-8-sig"),
        PLAIN.replace("\n", "\r\n"),
        PLAIN.replace("\n", "\r"),
        PLAIN.replace(",", "\t").encode("utf-16"),
        PLAIN.replace(",", "\t").encode("utf-16-be"),
        "Actor;STRENGTH\nJapan;12,5\nChina;1234\n",
        "sep=;\nactor;strength\nJapan;12,5\nChina;1.234\n",
        "actor;strength\nJapan;12,5\nChina;1.234,0\n",
        "actor\tstrength\nJapan\t12,5\nChina\t1\u00a0234\n",
        'actor,strength\nJapan,12.5\nChina,"1,234"\n',
        'actor,strength\nJapan,"12,5"\nChina,1234\n',
        ",actor,strength,,\n,Japan,12.5,,\n,China,1234,,\n,,,,\n",
        "\n\nstrength,actor,remark\n12.5,Japan,\n\n1234.0,China,x\n",
    ],
)
def test_equivalent_formats_give_the_same_table(tmp_path: Path, content: str | bytes) -> None:
    assert read(tmp_path, content) == ({"Japan": 12.5, "China": 1234.0}, [])


@pytest.mark.parametrize(
    ("rows", "numbers"),
    [
        ("A;1,234\nB;0,5", [1.234, 0.5]),
        ("A;1,234\nB;0.5", [1234, 0.5]),
        ("A;1.234\nB;1.234.567", [1234, 1234567]),
        ("A;25 %\nB;2,5%\nC;0", [0.25, 0.025, 0]),
        ("A;\u22123\nB;1,5E+08\nC;+2", [-3, 1.5e8, 2]),
        ("A;1,00,000\nB;12,34,567.5", [100000, 1234567.5]),  # as in India
    ],
)
def test_common_number_formats_are_parsed(tmp_path: Path, rows: str, numbers: list[float]) -> None:
    assert list(read(tmp_path, f"actor;strength\n{rows}\n")[0].values()) == pytest.approx(numbers)


def test_replacement_character_is_valid_text(tmp_path: Path) -> None:
    assert read(tmp_path, "actor,strength\nT\ufffdrkiye,1\n") == ({"T\ufffdrkiye": 1}, [])


def test_a_title_above_the_header_is_left_out_with_a_note(tmp_path: Path) -> None:
    numbers, notes = read(tmp_path, f"Ministry of Defence,\nUpdated,2024\n\n{PLAIN}")
    assert numbers == {"Japan": 12.5, "China": 1234.0}
    assert "lines 1 to 2" in notes[0]


@pytest.mark.parametrize(
    ("content", "place", "said"),
    [
        ("actor;strength\nA;1,234\nB;23\n", "f.csv:2:3", ("1234", "1.234")),
        ("actor;strength\nA;1.234\nB;1,5\nC;1.5\n", "f.csv:2:3", ("1234", "1.234")),
        ("actor,strength\nA,25 %\nB,3\n", "f.csv:2:3", ("percent",)),
        ("actor,strength\nA,1.5.2\nB,3\n", "f.csv:2:3", ("1.5.2",)),
        ("actor,strength,Strength\nA,1,2\n", "f.csv:1:1", ("strength", "duplicate column")),
        ("actor,strength\nT\u00fcrkiye,1\n".encode("cp1252"), "f.csv:2:2", ("not valid UTF-8", "CSV UTF-8")),
        ("actor,strength\n\ub300\ud55c\ubbfc\uad6d,1\n".encode("cp949"), "f.csv:2:1", ("CSV UTF-8",)),
        ("\uad6d\uac00,strength\nJapan,1\n".encode("cp949"), "f.csv:1:1", ("CSV UTF-8",)),
        ("actor,strength,note\rA,1,caf\u00e9\r".encode("mac_roman"), "f.csv:2:8", ("CSV UTF-8",)),
        (b"\xef\xbb\xbfactor,strength\n\xc3\xa9\xff,1\n", "f.csv:2:2", ("not valid UTF-8",)),
        ("actor\tstrength\nA\t1".encode("utf-16")[:-1], "f.csv:2:3", ("not valid UTF-16",)),
        (b"PK\x03\x04...", "f.csv", ("archive",)),
        (b"\xd0\xcf\x11\xe0...", "f.csv", ("workbook", "CSV UTF-8")),
        ("actor,strength\nA,12_5\n", "f.csv:2:3", ("12_5",)),
    ],
)
def test_ambiguous_numbers_are_rejected(
    tmp_path: Path, content: str | bytes, place: str, said: tuple[str, ...]
) -> None:
    with pytest.raises(InputError) as info:
        read(tmp_path, content)
    message = str(info.value.problems[0])
    assert f"{place}: " in message
    assert all(word in message for word in said)


def test_parquet_table_is_read(tmp_path: Path) -> None:
    path = tmp_path / "points.parquet"
    pd.DataFrame({"point": [0, 1], "policies.pact.quorum": [2.0, 3.0]}).to_parquet(path)
    sheet = InputTable(path, "point")
    assert sheet.header == ["point", "policies.pact.quorum"]
    assert [sheet.read_number(row, "policies.pact.quorum", "it") for row in sheet.rows] == [2, 3]
    path.write_bytes(path.read_bytes()[:-40])
    with pytest.raises(InputError, match="damaged"):
        InputTable(path)


@pytest.mark.parametrize(
    "arrange",
    [
        pytest.param(lambda frame: frame.set_index("country"), id="index"),
        pytest.param(lambda frame: frame.set_index(["country", "year"]), id="two levels"),
        pytest.param(lambda frame: frame.set_index("country", append=True), id="also a level without a name"),
        pytest.param(lambda frame: frame.set_index("year", drop=False), id="index that is a column too"),
        pytest.param(lambda frame: frame.set_index(["country", frame["year"]]), id="one level is a column too"),
        pytest.param(lambda frame: frame.set_axis([7, 3]), id="index without a name"),
    ],
)
def test_parquet_table_has_each_named_column_of_its_index_once(tmp_path: Path, arrange) -> None:
    path = tmp_path / "mine.parquet"
    arrange(pd.DataFrame({"country": ["JPN", "KOR"], "year": [2026, 2027], "trust": [0.3, 0.6]})).to_parquet(path)
    sheet = InputTable(path, "country")
    assert sheet.header == ["country", "year", "trust"]
    assert [sheet.get_cell(row, "country") for row in sheet.rows] == ["JPN", "KOR"]
    assert [sheet.read_number(row, "trust", "it") for row in sheet.rows] == [0.3, 0.6]


@pytest.mark.parametrize(
    ("text", "first_cells"),
    [
        ("# points; second, better try\na,b\n1,2\n#3,4\n  # five\n6,7\n", ["1", "6"]),
        ("# one; two\n" * 30 + "a,b\n1,2\n", ["1"]),
        ("#,b\n#1,2\n#2,3\n# end\n", ["#1", "#2"]),
        ("#,b\n1,2\n#2,3\n", ["1"]),
        ("a,b\n#REF!,2\n#N/A,3\n", ["#REF!", "#N/A"]),
    ],
)
def test_comments_are_left_out_but_labels_and_errors_are_not(tmp_path: Path, text: str, first_cells: list[str]) -> None:
    (tmp_path / "table.csv").write_text(text)
    table = InputTable(tmp_path / "table.csv")
    assert table.header[1] == "b"
    assert [cells[0] for _, cells in table.rows] == first_cells


def test_error_in_many_rows_is_reported_once(tmp_path: Path) -> None:
    (tmp_path / "table.csv").write_text("a,b\n" + "1,2,3\n" * 500)
    with pytest.raises(InputError, match=r"2:1: has 3 cells, the header 2 \(and 499 more like it, up to row 501\)$"):
        InputTable(tmp_path / "table.csv", "a")
