"""Write CSV files that are safe to open in a spreadsheet.

Text that a spreadsheet would evaluate as a formula is escaped with a leading apostrophe, as in Excel.
`unescape_spreadsheet_formula` reverses this, both for stored tables and for tables that users supply.
"""

from __future__ import annotations

import csv
import re
import shutil
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, TextIO

lazy import pyarrow as pa
lazy import pyarrow.compute as pc
lazy from pandas.api.types import is_numeric_dtype

from sim.common.utils.retry import replace_file

if TYPE_CHECKING:
    import pandas as pd

_FORMULA_START = "'*[=+\\-@\t\r\uff1d\uff0b\uff0d\uff20]"  # The last four are the full-width forms of =+-@.
_FORMULA = re.compile(_FORMULA_START)
_ESCAPED_FORMULA = re.compile(f"'({_FORMULA_START})")
_NUMBER = re.compile(r"[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?")
_UTF8_BOM = b"\xef\xbb\xbf"
_CHUNK_BYTES = 1 << 20


def escape_spreadsheet_formula(value: Any) -> Any:
    """Prefix text that looks like a formula with an apostrophe. Signed numbers and other values are unchanged."""
    if isinstance(value, str) and _FORMULA.match(value) and not _NUMBER.fullmatch(value):
        return f"'{value}"
    return value


def unescape_spreadsheet_formula(cell: str) -> str:
    """Remove the apostrophe that `escape_spreadsheet_formula` added to a cell, if any."""
    return cell[1:] if _ESCAPED_FORMULA.match(cell) else cell


def unescape_formulas_in_table(table: pa.Table) -> pa.Table:
    """Apply `unescape_spreadsheet_formula` to every text column of an Arrow table."""
    for index, field in enumerate(table.schema):
        if pa.types.is_string(field.type):
            texts = pc.replace_substring_regex(table[index], f"^{_ESCAPED_FORMULA.pattern}", r"\1")
            table = table.set_column(index, field, texts)
    return table


def write_csv_frame(file: TextIO, frame: pd.DataFrame, *, header: bool = True) -> None:
    """Append a DataFrame to an open CSV file. Missing values are left empty and numbers keep full precision."""
    frame = frame.copy(deep=False)
    for name in frame.columns:
        if is_numeric_dtype(frame[name]):
            continue
        replacements = {}
        for text in frame[name].unique():
            escaped = escape_spreadsheet_formula(text)
            if escaped is not text:
                replacements[text] = escaped
        if replacements:
            frame[name] = [replacements.get(text, text) for text in frame[name]]
    frame.to_csv(file, index=False, header=header, lineterminator="\n")


def write_csv_rows(path: Path, header: Sequence[str], rows: Iterable[Sequence[Any]]) -> None:
    """Write a header and rows to a new CSV file."""
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(map(escape_spreadsheet_formula, header))
        writer.writerows(map(escape_spreadsheet_formula, row) for row in rows)
    add_bom_if_needed(path)


def add_bom_if_needed(path: Path) -> None:
    """Add a UTF-8 byte order mark to a file with non-ASCII text, which Excel would otherwise misread.

    ASCII files are left alone, because some programs treat the mark as part of the first column name.
    """
    with path.open("rb") as file:
        chunks = iter(lambda: file.read(_CHUNK_BYTES), b"")
        if all(chunk.isascii() for chunk in chunks):
            return
        file.seek(0)
        marked_path = path.with_name(f"{path.name}.marked")
        with marked_path.open("wb") as marked_file:
            marked_file.write(_UTF8_BOM)
            shutil.copyfileobj(file, marked_file, _CHUNK_BYTES)
    replace_file(marked_path, path)
