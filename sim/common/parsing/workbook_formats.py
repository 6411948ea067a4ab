"""Find the percentages, errors and merged cells of a sheet, which python-calamine does not report.

It returns 25% as 0.25 and `#REF!` as an empty cell. The XML of .xlsx and .ods files is scanned directly: openpyxl
reads only .xlsx, is slow to import, and rejects styles that other programs write.
"""

from __future__ import annotations

import io
import posixpath
import re
import struct
import zipfile
import zlib
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import islice, product
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

lazy import xlrd

Cell = tuple[int, int]
"""Row and column, counted from 0."""
CellRange = tuple[Cell, Cell]
"""Top left and bottom right cell."""

FORMAT_ERRORS = (zipfile.BadZipFile, zlib.error, struct.error, ElementTree.ParseError, LookupError, ValueError)
"""Exceptions that `read_cell_formats` raises for a damaged file."""

_BUILT_IN_PERCENT_FORMATS = {"9": "0%", "10": "0.00%"}
_LITERAL_TEXT = re.compile(r'"[^"]*"|[\\_*].|\[[^\]]*\]')
_CELL_REFERENCE = re.compile(r"([A-Z]+)(\d+)")
_CALCULATION_PENDING = re.compile(
    rb"""[cC]alcPr\s[^>]*(?:fullCalcOnLoad=["'](?:1|true)|(?:calcOnSave|calcCompleted)=["'](?:0|false))"""
)
_MAX_ARRAY_CELLS = 100_000
_XLWT_SIGNATURE = b"\x5c\x00\x70\x00None "
"""The author record of xlwt, which stores an empty text as the result of every formula."""


@dataclass
class ImportedSheetFormatting:
    """What the values of a sheet do not show.

    Attributes:
        percentages: Cells that are formatted as a percentage.
        errors: Text of each cell with an error, or with a formula that has never been calculated.
        merged: Merged ranges, for .ods files only; python-calamine reports those of Excel.
    """

    percentages: set[Cell] = field(default_factory=set)
    errors: dict[Cell, str] = field(default_factory=dict)
    merged: list[CellRange] = field(default_factory=list)


def read_cell_formats(content: bytes, sheet_name: str) -> ImportedSheetFormatting | None:
    """Read the formats of a sheet in an .xlsx, .xls or .ods file. Return None for other files, such as .xlsb."""
    if not content.startswith(b"PK"):
        return _read_xls_cell_formats(content, sheet_name)
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        if "xl/workbook.xml" in archive.namelist():
            return _read_xlsx_cell_formats(archive, sheet_name)
        if "content.xml" in archive.namelist():
            return _read_ods_cell_formats(archive, sheet_name)
    return None


def _is_percent_format(number_format: str) -> bool:
    """Return whether an Excel number format multiplies by 100. A quoted or escaped `%` is only a label."""
    return "%" in _LITERAL_TEXT.sub("", number_format)


def _strip_xml_namespace(name: str) -> str:
    return name.rpartition("}")[2]


def _get_xml_attribute(element: Element, name: str, default: str = "") -> str:
    """Return an attribute in any namespace."""
    return next((value for key, value in element.items() if _strip_xml_namespace(key) == name), default)


# --- .xlsx ------------------------------------------------------------------------------------------------------------
def _read_xlsx_cell_formats(archive: zipfile.ZipFile, sheet_name: str) -> ImportedSheetFormatting:
    formats = ImportedSheetFormatting()
    percent_styles = _find_percent_styles(archive)
    sheet_path = _find_sheet_xml_path(archive, sheet_name)
    has_placeholders = _awaits_calculation(archive, sheet_path)
    for position, cell in _iter_xlsx_cells(archive, sheet_path):
        if cell.get("s", "0") in percent_styles:
            formats.percentages.add(position)
        formula = cell.find("{*}f")
        if cell.get("t") == "e":
            formats.errors[position] = cell.findtext("{*}v") or "#VALUE!"
        elif formula is not None and _lacks_result(cell, has_placeholders):
            covered = _list_cells_in_range(formula.get("ref", "")) if formula.get("t") == "array" else []
            formats.errors |= dict.fromkeys([position, *covered], f"={formula.text or '...'}")
    return formats


def _awaits_calculation(archive: zipfile.ZipFile, sheet_path: str) -> bool:
    """Return whether a workbook says that its formulas were not calculated. Spreadsheets clear this when they save."""
    return any(_CALCULATION_PENDING.search(archive.read(path)) for path in ("xl/workbook.xml", sheet_path))


def _lacks_result(cell: Element, has_placeholders: bool) -> bool:
    """Return whether a cell with a formula stores no result, or the zero that libraries write in place of one."""
    result = cell.findtext("{*}v")
    if has_placeholders and result in ("", "0", "0.0"):
        return True
    if cell.get("t") == "str":
        return result is None  # an empty text is a valid result
    return not result and cell.get("t", "n") == "n"


def _list_cells_in_range(reference: str) -> list[Cell]:
    """Return the cells of a range such as `B2:B4`, up to `_MAX_ARRAY_CELLS`."""
    corners = [(int(row) - 1, _column_letters_to_index(column)) for column, row in _CELL_REFERENCE.findall(reference)]
    if len(corners) != 2:
        return []
    (top, left), (bottom, right) = corners
    cells = ((row, column) for row in range(top, bottom + 1) for column in range(left, right + 1))
    return list(islice(cells, _MAX_ARRAY_CELLS))


def _find_percent_styles(archive: zipfile.ZipFile) -> set[str]:
    """Return the indices of the cell styles that show a percentage."""
    if "xl/styles.xml" not in archive.namelist():
        return set()
    styles = ElementTree.fromstring(archive.read("xl/styles.xml"))
    number_formats = dict(_BUILT_IN_PERCENT_FORMATS)
    for element in styles.iterfind("{*}numFmts/{*}numFmt"):
        number_formats[element.get("numFmtId", "")] = element.get("formatCode", "")
    indices = set()
    for index, style in enumerate(styles.iterfind("{*}cellXfs/{*}xf")):
        if _is_percent_format(number_formats.get(style.get("numFmtId", ""), "")):
            indices.add(str(index))
    return indices


def _find_sheet_xml_path(archive: zipfile.ZipFile, sheet_name: str) -> str:
    """Return the path of a sheet's XML file in the archive."""
    workbook = ElementTree.fromstring(archive.read("xl/workbook.xml"))
    ids = {sheet.get("name"): _get_xml_attribute(sheet, "id") for sheet in workbook.iterfind("{*}sheets/{*}sheet")}
    relations = ElementTree.fromstring(archive.read("xl/_rels/workbook.xml.rels"))
    targets = {relation.get("Id"): relation.get("Target", "") for relation in relations}
    path = posixpath.normpath(posixpath.join("/xl", targets[ids[sheet_name]])).lstrip("/")
    paths = {name.lower(): name for name in archive.namelist()}  # the format ignores case
    return paths[path.lower()]


def _iter_xlsx_cells(archive: zipfile.ZipFile, path: str) -> Iterator[tuple[Cell, Element]]:
    """Yield each cell with its position. A row or cell without a reference follows the previous one."""
    row_index = -1
    with archive.open(path) as file:
        for _, row in ElementTree.iterparse(file):
            if _strip_xml_namespace(row.tag) != "row":
                continue
            row_index = int(row.get("r", row_index + 2)) - 1
            column = -1
            for cell in row:
                column += 1
                if reference := _CELL_REFERENCE.fullmatch(cell.get("r", "")):
                    row_index = int(reference[2]) - 1
                    column = _column_letters_to_index(reference[1])
                yield (row_index, column), cell
            row.clear()


def _column_letters_to_index(letters: str) -> int:
    """Convert A to 0, Z to 25, AA to 26 and so on."""
    number = 0
    for letter in letters:
        number = 26 * number + ord(letter) - ord("A") + 1
    return number - 1


# --- .ods -------------------------------------------------------------------------------------------------------------
def _read_ods_cell_formats(archive: zipfile.ZipFile, sheet_name: str) -> ImportedSheetFormatting:
    document = ElementTree.fromstring(archive.read("content.xml"))
    tables = {_get_xml_attribute(table, "name"): table for table in document.iterfind(".//{*}spreadsheet/{*}table")}
    formats = ImportedSheetFormatting()
    top = 0
    for row in tables[sheet_name].iterfind(".//{*}table-row"):
        rows = range(top, top + int(_get_xml_attribute(row, "number-rows-repeated", "1")))
        left = 0
        for cell in row:
            columns = range(left, left + int(_get_xml_attribute(cell, "number-columns-repeated", "1")))
            _record_ods_cell_format(formats, cell, rows, columns)
            left = columns.stop
        top = rows.stop
    return formats


def _record_ods_cell_format(formats: ImportedSheetFormatting, cell: Element, rows: range, columns: range) -> None:
    """Add one element to `formats`. It stands for equal cells in all of `rows` and `columns`."""
    # LibreOffice marks errors in a second attribute of this name, in its own namespace.
    value_types = {value for key, value in cell.items() if _strip_xml_namespace(key) == "value-type"}
    if "percentage" in value_types:
        formats.percentages.update(product(rows, columns))
    if "error" in value_types:
        text = cell.findtext("{*}p") or "#VALUE!"
        formats.errors.update(dict.fromkeys(product(rows, columns), text))
    elif (formula := _get_xml_attribute(cell, "formula")) and _lacks_ods_result(cell):
        formats.errors.update(dict.fromkeys(product(rows, columns), f"={formula.split('=', 1)[-1]}"))
    height = int(_get_xml_attribute(cell, "number-rows-spanned", "1"))
    width = int(_get_xml_attribute(cell, "number-columns-spanned", "1"))
    if height > 1 or width > 1:
        for top, left in product(rows, columns):
            formats.merged.append(((top, left), (top + height - 1, left + width - 1)))


def _lacks_ods_result(cell: Element) -> bool:
    """Return whether a cell with a formula has no result. A spreadsheet stores both the value and its text."""
    return cell.find("{*}p") is None and _get_xml_attribute(cell, "value") in ("", "0", "0.0")


# --- .xls -------------------------------------------------------------------------------------------------------------
def _read_xls_cell_formats(content: bytes, sheet_name: str) -> ImportedSheetFormatting | None:
    try:
        book = xlrd.open_workbook(file_contents=content, formatting_info=True, logfile=io.StringIO())
        sheet = book.sheet_by_name(sheet_name)
    except xlrd.XLRDError, xlrd.compdoc.CompDocError, AssertionError:  # xlrd is stricter than python-calamine
        return None
    formats = ImportedSheetFormatting()
    has_placeholders = _XLWT_SIGNATURE in content
    for row, column in product(range(sheet.nrows), range(sheet.ncols)):
        cell = sheet.cell(row, column)
        if cell.ctype == xlrd.XL_CELL_ERROR:
            formats.errors[row, column] = xlrd.error_text_from_code.get(cell.value, "#VALUE!")
        elif cell.ctype == xlrd.XL_CELL_TEXT and not cell.value and has_placeholders:
            formats.errors[row, column] = "=..."
        elif cell.ctype == xlrd.XL_CELL_NUMBER:
            number_format = book.format_map[book.xf_list[cell.xf_index].format_key]
            if _is_percent_format(number_format.format_str or ""):
                formats.percentages.add((row, column))
    return formats
