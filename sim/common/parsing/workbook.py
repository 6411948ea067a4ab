"""Read the table in a workbook as the text that the spreadsheet shows, so that it is validated like a CSV file."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, NamedTuple

lazy from python_calamine import CalamineError, MergedCellsNotSupported, SheetTypeEnum, SheetVisibleEnum, load_workbook

from sim.common.parsing.table_layout import DOCUMENTATION_NAME
from sim.common.parsing.workbook_formats import FORMAT_ERRORS, CellRange, ImportedSheetFormatting, read_cell_formats

if TYPE_CHECKING:
    from python_calamine import CalamineWorkbook

Grid = list[list[str]]


class WorkbookError(ValueError):
    """A workbook cannot be read, or it is not clear which sheet holds the table."""


class ParsedWorkbookSheet(NamedTuple):
    """The cells of a sheet, starting at A1, and notes for the user on how they were read."""

    rows: Grid
    notes: list[str]


def read_table_sheet_from_workbook(content: bytes) -> ParsedWorkbookSheet:
    """Read the one sheet that holds a table.

    Percentages keep their sign (`25%`), errors their text (`#REF!`), and a merged cell applies to all its rows.

    Raises:
        WorkbookError: The file is damaged, or several sheets hold a table.
    """
    try:
        book = load_workbook(io.BytesIO(content))
        name, values, notes = _choose_sheet(book)
        formats = read_cell_formats(content, name)
        merged = _read_merged_cells(book, name)
    except WorkbookError:
        raise
    except (CalamineError, *FORMAT_ERRORS) as error:
        raise WorkbookError(f"is a workbook that cannot be read: {error}") from error

    if formats is None:
        formats = ImportedSheetFormatting()
        notes.append("in this file format, 25% is read as 0.25 and an error as an empty cell; save it as .xlsx")
    rows = _format_cells(values, formats)
    _fill_merged_cells(rows, merged or formats.merged)
    return ParsedWorkbookSheet(rows, notes)


def _choose_sheet(book: CalamineWorkbook) -> tuple[str, list[list[object]], list[str]]:
    """Return the name and values of the sheet to read, and a note if hidden sheets were skipped."""
    visible: dict[str, list[list[object]]] = {}
    hidden: dict[str, list[list[object]]] = {}
    for sheet in book.sheets_metadata:
        if sheet.typ == SheetTypeEnum.WorkSheet:
            group = visible if sheet.visible == SheetVisibleEnum.Visible else hidden
            values = book.get_sheet_by_name(sheet.name, load_merged_cells=False).to_python(skip_empty_area=False)
            group[sheet.name] = [list(row) for row in values]

    # Prefer a table of several columns to a single column, which may be a sheet of remarks.
    for sheets, min_rows, min_columns in ((visible, 2, 2), (visible, 2, 1), (hidden, 2, 2), (visible, 1, 1)):
        names = [name for name, rows in sheets.items() if _count_filled_rows(rows, min_columns) >= min_rows]
        data_sheets = [name for name in names if not DOCUMENTATION_NAME.search(name)]
        names = data_sheets or names
        if len(names) > 1:
            listed = ", ".join(names)
            raise WorkbookError(f"is a workbook with several tables ({listed}); save one as a separate file")
        if names:
            skipped = ", ".join(name for name in hidden if name != names[0])
            notes = [f"read the sheet {names[0]} and skipped hidden sheets: {skipped}"] if skipped else []
            return names[0], sheets[names[0]], notes
    raise WorkbookError("is a workbook without a table")


def _read_merged_cells(book: CalamineWorkbook, sheet_name: str) -> list[CellRange]:
    """Return the merged ranges of a sheet. Those of an .ods file come from `read_cell_formats` instead."""
    try:
        return book.get_sheet_by_name(sheet_name, load_merged_cells=True).merged_cell_ranges
    except MergedCellsNotSupported:
        return []


def _count_filled_rows(rows: list[list[object]], min_columns: int) -> int:
    """Count the rows that have at least `min_columns` filled cells."""
    return sum(len(row) - row.count("") >= min_columns for row in rows)


def _format_cells(values: list[list[object]], formats: ImportedSheetFormatting) -> Grid:
    """Convert values to text. Numbers keep all their digits, however few the sheet displays."""
    rows = []
    for row_index, row in enumerate(values):
        cells = [_format_value(value, (row_index, column) in formats.percentages) for column, value in enumerate(row)]
        rows.append(cells)

    # Errors in the last rows or columns may lie outside the area that has values.
    height = max([len(rows), *(row_index + 1 for row_index, _ in formats.errors)])
    width = max([0, *map(len, rows), *(column + 1 for _, column in formats.errors)])
    rows += [[] for _ in range(height - len(rows))]
    for cells in rows:
        cells.extend([""] * (width - len(cells)))
    for (row_index, column), text in formats.errors.items():
        rows[row_index][column] = text
    return rows


def _format_value(value: object, is_percentage: bool) -> str:
    if isinstance(value, bool) or not isinstance(value, int | float):
        return str(value)
    if is_percentage:
        return f"{value * 100:.15g}%"
    if isinstance(value, float) and value.is_integer():
        return str(int(value))
    return str(value)


def _fill_merged_cells(rows: Grid, merged: list[CellRange]) -> None:
    """Copy the value of each merged cell to the cells that it covers.

    Titles, headings and the header are not repeated across columns, and rows that are otherwise empty stay empty.
    """
    filled_counts = [len(cells) - cells.count("") for cells in rows]
    header = next((index for index, count in enumerate(filled_counts) if count > 1), len(rows))
    for (top, left), (bottom, right) in merged:
        if top >= len(rows) or left >= len(rows[top]):
            continue
        is_data = top > header and filled_counts[top] > 1
        last_column = min(right, len(rows[top]) - 1) if is_data else left
        for row_index in range(top, min(bottom + 1, len(rows))):
            if filled_counts[row_index]:
                for column in range(left, last_column + 1):
                    rows[row_index][column] = rows[top][left]
