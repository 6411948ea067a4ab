"""Split CSV text into rows, and find the table among titles, footnotes and empty columns."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from itertools import islice
from statistics import median
from string import ascii_uppercase

from sim.common.parsing.table_numbers import looks_like_number
from sim.common.utils.csv_writer import unescape_spreadsheet_formula
from sim.errors import SourceLocation

TableRow = tuple[int, list[str]]
"""The line on which a row begins, and its cells."""

DOCUMENTATION_NAME = re.compile(r"metadata|codebook|readme", re.IGNORECASE)
"""Matches the name of a file or sheet that documents the data next to it."""

_ERROR_VALUE = re.compile(r"#(?:N/A|NV|[A-Z/0_]+[!?])")  # such as #REF!
_RANK = re.compile(r"#\d+")
_SEPARATORS = "\t;,"  # the comma is last, because it also occurs in text and numbers
_SEPARATOR_DIRECTIVE = re.compile(r"sep=(.)(?=[\r\n])")  # a first line that Excel reads and writes
_EUROSTAT_FLAGS = re.compile(r"(?<=[\d:])\s+[a-z]{1,3}$")
_SAMPLE_ROWS = 200  # the number of rows from which the separator is detected
_MAX_HEADER_ROW = 20


def detect_csv_separator(text: str) -> str:
    """Return the declared separator, or else the one that gives the most rows of equal width."""
    if directive := _SEPARATOR_DIRECTIVE.match(text):
        return directive[1]
    best_separator = ","
    best_count = 0
    for separator in _SEPARATORS:
        rows = islice(csv.reader(io.StringIO(text, newline=""), delimiter=separator), _SAMPLE_ROWS)
        try:
            widths = Counter(len(row) for row in rows if len(row) > 1 and any(row) and not is_comment_row(row))
        except csv.Error:
            continue  # reported when the file is read
        count = max(widths.values(), default=0)
        if count > best_count:
            best_separator = separator
            best_count = count
    return best_separator


def iter_csv_rows(text: str, separator: str) -> Iterator[TableRow]:
    """Yield the rows of CSV text, with white space stripped from the cells.

    Raises:
        csv.Error: The text is not valid CSV.
    """
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True)
    interned: dict[str, str] = {}  # saves memory in long tables, where most cells recur
    line = 1
    for cells in reader:
        is_directive = line == 1 and cells == ["sep=", ""]
        if not is_directive:
            yield (
                line,
                [interned.setdefault(cell, unescape_spreadsheet_formula(cell)) for cell in map(str.strip, cells)],
            )
        line = reader.line_num + 1


def split_eurostat_key_columns(rows: list[TableRow]) -> list[TableRow]:
    """Split the first cell of a Eurostat table into its columns, and drop the flags after values.

    Other tables are returned unchanged.
    """
    if not rows:
        return rows
    _, header = rows[0]
    dimension_names, backslash, _ = header[0].partition("\\")
    if not backslash or "," not in dimension_names:
        return rows
    expanded = []
    for index, (line, cells) in enumerate(rows):
        dimensions = dimension_names if index == 0 else cells[0]
        values = [_EUROSTAT_FLAGS.sub("", cell) for cell in cells[1:]]
        expanded.append((line, dimensions.split(",") + values))
    return expanded


def is_comment_row(cells: Sequence[str]) -> bool:
    """Return whether the first filled cell of a row starts with `#` and is not an error value."""
    first = next(filter(None, cells), "").lstrip()
    return first.startswith(("#", "\N{FULLWIDTH NUMBER SIGN}")) and not _ERROR_VALUE.fullmatch(first)


def split_off_comment_rows(rows: Sequence[TableRow]) -> tuple[list[TableRow], list[TableRow]]:
    """Return the rows with data and the comments. If all rows start with `#`, numbers such as `#1` are labels."""
    data = [row for row in rows if not is_comment_row(row[1])]
    data = data or [row for row in rows if _RANK.fullmatch(row[1][0])]
    data_lines = {line for line, _ in data}
    return data, [row for row in rows if row[0] not in data_lines]


def find_header_index(rows: Sequence[TableRow], column_names: Collection[str]) -> int:
    """Return the index of the first row with the most expected column names.

    Among equals, a row that is no comment is preferred, and then one that is about as wide as the table.
    """
    expected = {_normalise_column_name(name) for name in column_names}
    uncommented = (index for index, (_, cells) in enumerate(rows) if not is_comment_row(cells))
    sample = list(islice(uncommented, _SAMPLE_ROWS))
    if not sample:
        return 0
    usual_width = median(len(rows[index][1]) - rows[index][1].count("") for index in sample)

    def rank(index: int) -> tuple[int, bool, bool]:
        filled = [cell for cell in rows[index][1] if cell]
        is_wide = len(filled) > max(usual_width / 2, 1)
        return (
            _count_expected_column_names(filled, expected),
            filled[:1] == ["#"] or not is_comment_row(filled),
            is_wide,
        )

    return max(range(sample[:_MAX_HEADER_ROW][-1] + 1), key=rank)


def _normalise_column_name(name: str) -> str:
    return re.sub(r"[\s_-]+", "_", name.casefold())


def _count_expected_column_names(cells: list[str], column_names: Collection[str]) -> int:
    matches = list(set(map(_normalise_column_name, cells)).intersection(column_names))
    if len(matches) == 1 and len(matches[0]) == 1:
        return 0  # a single letter may well be a coincidence
    return len(matches)


def count_remark_rows_below_table(rows: Sequence[TableRow]) -> int:
    """Count the remarks below a table: single cells after an empty line, or lines of text without a separator."""
    if not rows or len(rows[0][1]) < 2:
        return 0
    footer_rows = 0
    for count in range(1, len(rows)):
        line, cells = rows[-count]
        previous_line, _ = rows[-count - 1]
        if count_cells_to_last_filled(cells) != 1:
            break
        if line - previous_line > 1:
            return count
        if len(cells) == 1 and not looks_like_number(cells[0]):
            footer_rows = count
    return footer_rows


def format_cell_name(location: SourceLocation) -> str:
    """Return the name that a spreadsheet gives the cell in a row and column, such as `C4` or `AB12`."""
    letters = ""
    number = location.column
    while number:
        number, remainder = divmod(number - 1, len(ascii_uppercase))
        letters = ascii_uppercase[remainder] + letters
    return f"{letters}{location.line}"


def count_cells_to_last_filled(cells: list[str]) -> int:
    """Return the number of cells up to and including the last one that is not empty."""
    width = len(cells)
    while width and not cells[width - 1]:
        width -= 1
    return width
