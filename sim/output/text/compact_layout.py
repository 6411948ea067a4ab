"""Lay out paragraphs and tables as plain lines of at most 80 columns, so that they can be counted."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from dataclasses import replace
from itertools import zip_longest

from rich.cells import cell_len, set_cell_size

from sim.common.utils.formatting import MINUS, MISSING_VALUE, protect_number_spaces
from sim.common.utils.text_table import TextTable

SCREEN_WIDTH = 80

ARROW = " \N{RIGHTWARDS ARROW} "
"""Separates the baseline's value from the scenario's in a table cell."""

_NO_BREAK_SPACE = "\N{NO-BREAK SPACE}"
_NARROW_HEADER_WIDTH = 10
_STARTS_LIKE_NUMBER = re.compile(rf" *([<>+{MINUS}]?\d|{MISSING_VALUE})")


def format_change(before: str, after: str) -> str:
    """Join two formatted values with an arrow, or return one of them if they are equal."""
    return after if before == after else f"{before}{ARROW}{after}"


def keep_together(text: str) -> str:
    """Protect a phrase from being split by `wrap_lines`."""
    return text.replace(" ", _NO_BREAK_SPACE)


def wrap_lines(text: str, prefix: str = "", indent: int | None = None) -> list[str]:
    """Wrap a paragraph that follows a prefix. Further lines are indented, by default to the width of the prefix."""
    text = protect_number_spaces(_replace_control_characters(text))
    margin = " " * (cell_len(prefix) if indent is None else indent)
    lines: list[str] = []
    # `textwrap` counts characters, but East Asian characters take two columns each.
    for width in range(SCREEN_WIDTH, len(margin), -1):
        lines = textwrap.wrap(text, width, initial_indent=prefix, subsequent_indent=margin, break_on_hyphens=False)
        if all(cell_len(line) <= SCREEN_WIDTH for line in lines):
            break
    return [line.replace(_NO_BREAK_SPACE, " ") for line in lines]


def shorten_to_width(text: str, width: int = SCREEN_WIDTH) -> str:
    """Shorten a text to a number of terminal columns, ending in an ellipsis if anything is cut."""
    text = _replace_control_characters(text)
    if cell_len(text) <= width:
        return text
    return set_cell_size(text, width - 1).rstrip(", ") + "\N{HORIZONTAL ELLIPSIS}"


def pad_to_width(text: str, width: int, *, align_right: bool = False) -> str:
    """Shorten or pad a text to exactly `width` terminal columns."""
    text = shorten_to_width(text, width)
    padding = " " * (width - cell_len(text))
    return padding + text if align_right else text + padding


def format_compact_table(table: TextTable, optional_columns: Sequence[str] = ()) -> list[str]:
    """Format a table with its title and note, and without rules.

    Args:
        table: The table. A newline in a header starts a new line. All columns after the first are right-aligned if
            they hold numbers.
        optional_columns: Headers of the columns to drop, in this order, while the table is too wide.
    """
    for header in optional_columns:
        if not _fits_screen(_measure_columns(table), gap=2):
            table = table.drop_columns(header)
    if not _fits_screen(_measure_columns(table), gap=1):
        table = replace(table, headers=[_narrow_header(header) for header in table.headers])
    widths, gap = _fit_columns(_measure_columns(table))

    header_columns = [header.split("\n")[::-1] for header in table.headers]
    header_rows = list(zip_longest(*header_columns, fillvalue=""))[::-1]
    body_columns = [_align_arrows(column) for column in zip(*table.rows, strict=True)]
    is_numeric = [all(map(_STARTS_LIKE_NUMBER.match, column)) for column in body_columns]
    lines = wrap_lines(table.title)
    for row in (*header_rows, *zip(*body_columns, strict=True)):
        cells = [
            pad_to_width(cell, width, align_right=index > 0 and is_numeric[index])
            for index, (cell, width) in enumerate(zip(row, widths, strict=True))
        ]
        lines.append(shorten_to_width((" " * gap).join(cells).rstrip()))
    return lines + wrap_lines(table.note)


def split_header(header: str) -> str:
    """Break a column header into two lines of similar length."""
    words = header.split(" ")
    if len(words) < 2:
        return header
    splits = [(" ".join(words[:index]), " ".join(words[index:])) for index in range(1, len(words))]
    return "\n".join(min(splits, key=lambda lines: max(map(cell_len, lines))))


def _narrow_header(header: str) -> str:
    """Wrap a header to `_NARROW_HEADER_WIDTH`, hyphenating longer words in the middle."""
    lines = []
    for line in header.split("\n"):
        for part in textwrap.wrap(line, _NARROW_HEADER_WIDTH, break_long_words=False):
            middle = (len(part) + 1) // 2
            lines += [part] if len(part) <= _NARROW_HEADER_WIDTH else [f"{part[:middle]}-", part[middle:]]
    return "\n".join(lines)


def _fits_screen(widths: Sequence[int], gap: int) -> bool:
    return sum(widths) + gap * (len(widths) - 1) <= SCREEN_WIDTH


def _measure_columns(table: TextTable) -> list[int]:
    """Return the width that each column needs."""
    widths = []
    for header, column in zip(table.headers, zip(*table.rows, strict=True), strict=True):
        widths.append(max(map(cell_len, [*header.split("\n"), *_align_arrows(column)])))
    return widths


def _fit_columns(widths: Sequence[int]) -> tuple[list[int], int]:
    """Return column widths and the gap between columns. If the table is too wide, narrow its widest columns."""
    for gap in (3, 2):
        if _fits_screen(widths, gap):
            return list(widths), gap
    fitted = list(widths)
    while not _fits_screen(fitted, gap=1) and max(fitted) > 1:
        fitted[fitted.index(max(fitted))] -= 1
    return fitted, 1


def _align_arrows(cells: Sequence[str]) -> list[str]:
    """Pad the values after the arrows of a column, so that the arrows line up."""
    width = max((len(cell.partition(ARROW)[2]) for cell in cells), default=0)
    aligned = []
    for cell in cells:
        before, arrow, after = cell.partition(ARROW)
        aligned.append(f"{before}{arrow}{after:>{width}}" if arrow else cell)
    return aligned


def _replace_control_characters(text: str) -> str:
    """Replace newlines and terminal control codes, which may come from a user's files, with spaces."""
    return "".join(char if char.isprintable() or char == _NO_BREAK_SPACE else " " for char in text)
