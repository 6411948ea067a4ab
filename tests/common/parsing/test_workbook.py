"""A workbook gives the same cells, and so the same result or refusal, as the CSV file of the same sheet."""

from __future__ import annotations

import csv
import re
import zipfile
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import openpyxl
import pytest
import xlsxwriter
import xlwt

from sim.common.parsing.csv_reader import InputTable
from sim.errors import InputError
from sim.extras.analyses.networks.io.loader import NetworkFileLoader

Rows = list[list[Any]]
Merged = Sequence[tuple[int, int, int, int]]
"""Top, left, bottom and right of each merged range, counted from 0."""
Write = Callable[..., Path]
LISTS = [["sign", "meaning"], ["+", "ally"], ["-", "rival"]]


def iter_cells(rows: Rows) -> list[tuple[int, int, Any, str]]:
    """Return row, column, stored value and kind of each filled cell; "25%" is a number, "#REF!" an error."""
    cells = []
    for row, values in enumerate(rows):
        for column, value in enumerate(values):
            if str(value).endswith("%"):
                cells.append((row, column, float(value[:-1]) / 100, "percent"))
            elif value != "":
                cells.append((row, column, value, "error" if str(value).startswith("#") else "plain"))
    return cells


def write_xlsx(path: Path, sheets: dict[str, Rows], merged: Merged) -> None:
    book = openpyxl.Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        sheet.sheet_state = "hidden" if name == "Hidden" else "visible"
        for row, column, value, kind in iter_cells(rows):
            sheet.cell(row + 1, column + 1, value).number_format = "0%" if kind == "percent" else "General"
    for top, left, bottom, right in merged:
        sheet.merge_cells(None, top + 1, left + 1, bottom + 1, right + 1)
    book.active = sheet
    book.save(path)


def write_xls(path: Path, sheets: dict[str, Rows], merged: Merged) -> None:
    book = xlwt.Workbook()
    styles = {"percent": xlwt.easyxf(num_format_str="0.0%"), "plain": xlwt.easyxf()}
    for name, rows in sheets.items():
        sheet = book.add_sheet(name)
        sheet.visibility = int(name == "Hidden")
        for row, column, value, kind in iter_cells(rows):
            if kind == "error":
                sheet.row(row).set_cell_error(column, value)
            else:
                sheet.write(row, column, value, styles[kind])
    for top, left, bottom, right in merged:
        sheet.merge(top, bottom, left, right)
    book.save(path)


ODS = """<office:document-content xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"
 xmlns:table="urn:oasis:names:tc:opendocument:xmlns:table:1.0" xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0"
 xmlns:style="urn:oasis:names:tc:opendocument:xmlns:style:1.0"
 xmlns:calcext="urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0"><office:automatic-styles>
<style:style style:name="Hidden" style:family="table"><style:table-properties table:display="false"/></style:style>
</office:automatic-styles><office:body><office:spreadsheet>{}</office:spreadsheet></office:body>
</office:document-content>"""  # noqa: E501


def format_ods_cell(value: Any, span: str) -> str:
    if value == "":
        return "<table:table-cell/>"
    attributes = 'office:value-type="string"'
    if not isinstance(value, str):
        attributes = f'office:value-type="float" office:value="{value}"'
    elif value.endswith("%"):
        attributes = f'office:value-type="percentage" office:value="{float(value[:-1]) / 100}"'
    elif value.startswith("#"):
        attributes += ' office:string-value="" calcext:value-type="error"'
    return f"<table:table-cell {attributes} {span}><text:p>{value}</text:p></table:table-cell>"


def write_ods(path: Path, sheets: dict[str, Rows], merged: Merged) -> None:
    spans = {
        (top, left): f'table:number-rows-spanned="{bottom - top + 1}" table:number-columns-spanned="{right - left + 1}"'
        for top, left, bottom, right in merged
    }
    xml = ""
    for name, rows in sheets.items():
        xml += f'<table:table table:name="{name}" table:style-name="{name}">'
        for row, values in enumerate(rows):
            cells = "".join(format_ods_cell(value, spans.get((row, k), "")) for k, value in enumerate(values))
            xml += f"<table:table-row>{cells}</table:table-row>"
        xml += "</table:table>"
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr("content.xml", ODS.format(xml))


@pytest.fixture(params=[write_xlsx, write_xls, write_ods])
def write(request: pytest.FixtureRequest, tmp_path: Path) -> Write:
    """Write a workbook in each format. `merged` applies to the last sheet, and a sheet named Hidden is hidden."""

    def write_workbook(merged: Merged = (), **sheets: Rows) -> Path:
        path = tmp_path / f"book.{request.param.__name__.removeprefix('write_')}"
        request.param(path, sheets, merged)
        return path

    return write_workbook


@pytest.mark.parametrize(
    "rows",
    [
        [["point", "change"], [0, "25%"], [1, "7%"], [2, "-12.5%"], [3, 0.5]],
        [["", "", ""], ["", "point", "change"], ["", 0, "25%"], ["", 1, 3]],
        [["a", "b", "end"], ["USA", "Japan", "#REF!"], ["USA", "China", 1972], ["", "", "#DIV/0!"]],
        [["change"], [10], [25]],
    ],
    ids=["percentages", "offset", "errors", "one column"],
)
def test_cells_equal_those_of_the_csv_file(write: Write, tmp_path: Path, rows: Rows) -> None:
    with (tmp_path / "sheet.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
    expected = InputTable(tmp_path / "sheet.csv")
    sheet = InputTable(write(Data=rows))
    assert (sheet.header, sheet.rows) == (expected.header, expected.rows)


def test_percentage_is_a_share_or_is_refused_as_points(write: Write) -> None:
    sheet = InputTable(write(Data=[["change"], ["25%"], ["50%"]]))
    assert sheet.read_column("change", "share") == ["0.25", "0.5"]
    sheet.read_column("change", "percentage_points")
    with pytest.raises(InputError, match=r"'25%' may mean 0\.25 or 25"):
        sheet.raise_if_invalid()


def test_error_in_an_end_year_is_refused(write: Write) -> None:
    path = write(Data=[["a", "b", "begin", "end"], ["USA", "Japan", 1951, "#REF!"], ["USA", "Taiwan", 1954, 1980]])
    with pytest.raises(InputError, match=r":2:\d+: end: .*#REF!"):
        NetworkFileLoader(2000).read_ties(path, signed=False)


def test_merged_cells_apply_to_their_rows_but_titles_do_not_spread(write: Write) -> None:
    rows = [
        ["Treaties", "", "", ""],
        ["a", "b", "begin", "end"],
        ["USA", "Thailand", 1954, 1977],
        ["", "Pakistan", 1954, ""],
        ["USSR", "Germany", 1939, ""],
    ]
    sheet = InputTable(write([(0, 0, 0, 3), (2, 0, 3, 0), (2, 3, 3, 3), (4, 2, 4, 3)], Data=rows))
    assert sheet.header == ["a", "b", "begin", "end"]
    assert [cells for _, cells in sheet.rows] == [
        ["USA", "Thailand", "1954", "1977"],
        ["USA", "Pakistan", "1954", "1977"],
        ["USSR", "Germany", "1939", "1939"],
    ]


def test_header_merged_over_two_rows_is_not_repeated(write: Write) -> None:
    sheet = InputTable(write([(0, 0, 1, 0), (0, 1, 1, 1)], Data=[["a", "b"], ["", ""], ["USA", "Japan"]]))
    assert sheet.rows == [(3, ["USA", "Japan"])]


@pytest.mark.parametrize("rows", [[["a", "b"], ["USA", "Japan"]], [["change"], [10]]])
def test_hidden_and_empty_sheets_are_skipped(write: Write, rows: Rows) -> None:
    sheet = InputTable(write(Hidden=LISTS, Empty=[], Data=rows))
    assert sheet.header == rows[0]
    assert "skipped hidden sheets: Hidden" in sheet.notes[0]


def test_two_visible_tables_are_refused(write: Write) -> None:
    with pytest.raises(InputError, match=r"several tables \(First, Second\)"):
        InputTable(write(First=LISTS, Second=LISTS))


@pytest.mark.parametrize(
    ("number_format", "text"),
    [("0.00%", "250%"), ("#,##0 %;[Red]-#,##0 %", "250%"), ('0.0"%"', "2.5"), (r"0.0\%", "2.5"), ("0.0_%", "2.5")],
)
def test_only_formats_that_scale_are_percentages(tmp_path: Path, number_format: str, text: str) -> None:
    with xlsxwriter.Workbook(tmp_path / "book.xlsx") as book:
        book.add_worksheet().write_column(0, 0, ["change", 2.5], book.add_format({"num_format": number_format}))
    assert InputTable(tmp_path / "book.xlsx").rows == [(2, [text])]


def test_formula_that_was_never_calculated_is_not_an_empty_cell(tmp_path: Path) -> None:
    write_xlsx(tmp_path / "book.xlsx", {"Data": [["a", "b", "begin", "end"], ["USA", "Japan", 1951, "=C2+10"]]}, ())
    with pytest.raises(InputError, match=re.escape("=C2+10")):
        NetworkFileLoader(2000).read_ties(tmp_path / "book.xlsx", signed=False)


def read_changes(path: Path) -> list[str]:
    table = InputTable(path)
    cells = table.read_column("change")
    table.raise_if_invalid()
    return cells


@pytest.mark.parametrize("mode", ["auto", "manual"])
def test_placeholder_zero_is_not_the_result_of_a_formula(tmp_path: Path, mode: str) -> None:
    with xlsxwriter.Workbook(tmp_path / "book.xlsx") as book:
        book.set_calc_mode(mode)
        sheet = book.add_worksheet()
        sheet.write_column(0, 0, ["change", 0, "=2*3"])
        sheet.write_array_formula("A4:A5", "{=A2:A3*2}")
        sheet.write_formula("A6", "=2*4", None, 8)
    with pytest.raises(InputError, match="has not been calculated") as caught:
        read_changes(tmp_path / "book.xlsx")
    assert [problem.address.line for problem in caught.value.problems] == [3, 4, 5]


def test_zero_that_a_spreadsheet_calculated_is_read(tmp_path: Path) -> None:
    with xlsxwriter.Workbook(tmp_path / "book.xlsx") as book:
        book.calc_on_load = False  # as after a spreadsheet has saved the file
        book.add_worksheet().write_column(0, 0, ["change", "=1-1"])
    assert read_changes(tmp_path / "book.xlsx") == ["0"]


def test_uncalculated_formula_in_xls_is_refused(tmp_path: Path) -> None:
    write_xls(tmp_path / "book.xls", {"Data": [["point", "change"], [0, xlwt.Formula("2*3")], [1, 2]]}, ())
    with pytest.raises(InputError, match=r"2:3: change: .* has not been calculated"):
        read_changes(tmp_path / "book.xls")


def test_uncalculated_formula_in_ods_is_refused(tmp_path: Path) -> None:
    formula = '<table:table-cell table:formula="of:=2*3" office:value-type="float" office:value="0"/>'
    rows = "".join(f"<table:table-row>{cell}</table:table-row>" for cell in (format_ods_cell("change", ""), formula))
    with zipfile.ZipFile(tmp_path / "book.ods", "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr("content.xml", ODS.format(f'<table:table table:name="Data">{rows}</table:table>'))
    with pytest.raises(InputError, match=re.escape("'=2*3' is a formula")):
        read_changes(tmp_path / "book.ods")
