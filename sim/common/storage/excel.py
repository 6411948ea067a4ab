"""Write tables and their codebook as an Excel workbook."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import astuple
from datetime import datetime
from pathlib import Path
from typing import Any

lazy from xlsxwriter import Workbook
lazy from xlsxwriter.exceptions import FileCreateError

from sim.common.storage.codebook import CODEBOOK_COLUMNS, CodebookEntry
from sim.common.storage.table_reader import StudyTableExportReader

_MAX_SHEET_NAME_LENGTH = 31
_MAX_CELL_LENGTH = 32_767  # In UTF-16 code units.


def write_excel_workbook(
    path: Path, readers: Iterable[StudyTableExportReader], entries: Sequence[CodebookEntry], created: datetime
) -> None:
    """Write a workbook with the codebook on the first sheet, followed by one sheet for each table."""
    with open_workbook(path, created) as workbook:
        bold = workbook.add_format({"bold": True})

        def add_sheet(name: str, headers: Sequence[str], rows: Iterable[Sequence[Any]]) -> None:
            sheet = workbook.add_worksheet(name[:_MAX_SHEET_NAME_LENGTH])
            sheet.freeze_panes(1, 0)
            for column_index, header in enumerate(headers):
                sheet.write_string(0, column_index, header, bold)
            for row_index, row in enumerate(rows, start=1):
                for column_index, value in enumerate(row):
                    write_cell(sheet, row_index, column_index, value)

        add_sheet("codebook", CODEBOOK_COLUMNS, map(astuple, entries))
        for reader in readers:
            add_sheet(reader.name, reader.schema.names, _iter_rows(reader))


@contextmanager
def open_workbook(path: Path, created: datetime) -> Iterator[Any]:
    """Open a workbook to write row by row. A failed write raises its `OSError`, which XlsxWriter would wrap."""
    try:
        with Workbook(str(path), {"constant_memory": True, "tmpdir": str(path.parent), "use_zip64": True}) as workbook:
            workbook.set_properties({"title": path.stem, "created": created})
            yield workbook
    except FileCreateError as error:
        raise error.args[0] from None


def _iter_rows(reader: StudyTableExportReader) -> Iterator[tuple[Any, ...]]:
    for chunk in reader.iter_chunks():
        columns = [column.to_pylist() for column in chunk.columns]
        yield from zip(*columns, strict=True)


def write_cell(sheet: Any, row: int, column: int, value: Any, style: Any = None) -> None:
    """Write one cell. Text is never treated as a formula, and missing or infinite values are left empty."""
    if isinstance(value, bool):
        sheet.write_boolean(row, column, value, style)
    elif isinstance(value, str):
        sheet.write_string(row, column, _truncate_to_excel_cell_limit(value), style)
    elif value is not None and math.isfinite(value):
        sheet.write_number(row, column, value, style)


def _truncate_to_excel_cell_limit(text: str) -> str:
    """Shorten a text to Excel's cell limit, which counts UTF-16 code units: an emoji takes two."""
    encoded = text.encode("utf-16-le")
    if len(encoded) <= 2 * _MAX_CELL_LENGTH:
        return text
    ellipsis = " ..."
    start = encoded[: 2 * (_MAX_CELL_LENGTH - len(ellipsis))]
    return start.decode("utf-16-le", errors="ignore") + ellipsis  # Drops an emoji that was cut in half.
