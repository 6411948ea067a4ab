"""Lay out paragraphs and tables for the terminal as lines, by default of at most 80 columns, that can be counted."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from itertools import groupby, zip_longest
from typing import NamedTuple

lazy from rich.cells import cell_len, set_cell_size

from sim.common.utils.formatting import MINUS, MISSING_VALUE, NO_DIFFERENCE, ZERO_MARK, protect_number_spaces
from sim.common.utils.text_table import TextTable

SCREEN_WIDTH = 80

ARROW = " \N{RIGHTWARDS ARROW} "
"""Separates the baseline's value from the scenario's in a table cell."""

_NO_BREAK_SPACE = "\N{NO-BREAK SPACE}"
_MAX_NUMBER_WIDTH = 32
_STARTS_LIKE_NUMBER = re.compile(rf" *([<>+{MINUS}]?\d|{MISSING_VALUE}|{ZERO_MARK})")
_ROW_STYLES = {"group": "bold cyan", "strong": "bold", "faint": "dim", "better": "green", "worse": "red"}

MIN_TWO_COLUMN_WIDTH = 48
"""In a narrower terminal, descriptions go below their names."""

_COMFORTABLE_TEXT_WIDTH = 18
"""A column of text is narrower than this only if the table does not fit otherwise."""


class StyledLine(NamedTuple):
    """A line of text with its Rich style."""

    text: str
    style: str = ""


def _count_columns(text: str) -> int:
    """Return the number of terminal columns that a text takes."""
    if text.isascii():
        return len(text)

    return cell_len(text)


def format_change(before: str, after: str) -> str:
    """Join two formatted values with an arrow, or return one of them if they are equal."""
    return after if before == after else f"{before}{ARROW}{after}"


def keep_together(text: str) -> str:
    """Protect a phrase from being split by `wrap_lines`."""
    return text.replace(" ", _NO_BREAK_SPACE)


def wrap_lines(text: str, prefix: str = "", indent: int | None = None, *, width: int = SCREEN_WIDTH) -> list[str]:
    """Wrap a paragraph that follows a prefix. Further lines are indented, by default to the width of the prefix."""
    text = protect_number_spaces(_replace_control_characters(text))
    margin = " " * (_count_columns(prefix) if indent is None else indent)
    lines: list[str] = []
    # `textwrap` counts characters, but East Asian characters take two columns each.
    for length in range(width, len(margin), -1):
        lines = textwrap.wrap(text, length, initial_indent=prefix, subsequent_indent=margin, break_on_hyphens=False)
        if all(_count_columns(line) <= width for line in lines):
            break
    return [line.replace(_NO_BREAK_SPACE, " ") for line in lines]


def shorten_to_width(text: str, width: int = SCREEN_WIDTH) -> str:
    """Shorten a text to a number of terminal columns, ending in an ellipsis if anything is cut."""
    text = _replace_control_characters(text)
    if _count_columns(text) <= width:
        return text

    return set_cell_size(text, width - 1).rstrip(", ") + "\N{HORIZONTAL ELLIPSIS}"


def pad_to_width(text: str, width: int, *, align_right: bool = False) -> str:
    """Shorten or pad a text to exactly `width` terminal columns."""
    text = shorten_to_width(text, width)
    padding = " " * (width - _count_columns(text))
    return padding + text if align_right else text + padding


def lay_out_table(table: TextTable, width: int = SCREEN_WIDTH) -> list[StyledLine]:
    """Lay out a table with its title and note, and without rules.

    Args:
        table: The table. A newline in the title, the note or a header starts a new line. All columns after the first
            are right-aligned if they hold numbers.
        width: Maximum width of a line. The cells of a table that is too wide are wrapped.
    """
    columns = _list_columns(table)
    is_numeric = [
        _holds_only_numbers(column) or (table.is_numeric and index > 0) for index, column in enumerate(columns)
    ]
    if len(columns) == 2 and not is_numeric[1] and width < MIN_TWO_COLUMN_WIDTH:
        return _lay_out_as_list(table, width)
    steps = _list_wrapping_steps(table, is_numeric)
    if table.groups:  # the rules keep close columns apart, so the gaps give way before any cell
        steps = [(1, minimums) for _, minimums in steps]
    widths, gap = _fit_columns(table, width, steps)

    def split(cells: Sequence[str]) -> list[list[str]]:
        return [
            _wrap_cell(cell, size, indent=0 if index else 2)
            for index, (cell, size) in enumerate(zip(cells, widths, strict=True))
        ]

    def join(cells: Sequence[str]) -> str:
        padded = [
            pad_to_width(cell, size, align_right=index > 0 and is_numeric[index])
            for index, (cell, size) in enumerate(zip(cells, widths, strict=True))
        ]
        return shorten_to_width((" " * gap).join(padded).rstrip(), width)

    lines = _lay_out_paragraphs(table.title, "bold", width)
    if table.groups:
        lines.append(StyledLine(_span_groups(table.groups, widths, gap), "bold"))
    header_columns = split(table.headers)
    header_rows = list(zip_longest(*(column[::-1] for column in header_columns), fillvalue=""))[::-1]
    lines += [StyledLine(join(row), "bold") for row in header_rows]

    commands = table.commands or [""] * len(table.rows)
    for index, (row, style, command) in enumerate(zip(table.rows, table.all_row_styles, commands, strict=True)):
        if _is_heading_row(row, style):
            texts = wrap_lines(row[0], width=width)
        else:
            texts = [join(cells) for cells in zip_longest(*split([column[index] for column in columns]), fillvalue="")]
        lines += [StyledLine(text, _ROW_STYLES.get(style, "")) for text in texts]
        options = " ".join(map(keep_together, re.split(" (?=--)", command)))
        lines += [StyledLine(line, "dim") for line in wrap_lines(options, "  ", width=width)]
    return lines + _lay_out_paragraphs(table.note, "dim", width)


def _span_groups(groups: Sequence[str], widths: Sequence[int], gap: int) -> str:
    """Centre the heading of each group of columns in a rule."""
    spans = []
    for heading, columns in groupby(zip(groups, widths, strict=True), key=lambda column: column[0]):
        width = sum(size + gap for _, size in columns) - gap
        rule = f" {heading} ".center(width, "\N{BOX DRAWINGS LIGHT HORIZONTAL}") if heading else ""
        spans.append(pad_to_width(rule, width))
    return (" " * gap).join(spans).rstrip()


def _lay_out_paragraphs(text: str, style: str, width: int) -> list[StyledLine]:
    return [StyledLine(line, style) for paragraph in text.split("\n") for line in wrap_lines(paragraph, width=width)]


def _lay_out_as_list(table: TextTable, width: int) -> list[StyledLine]:
    """Lay out a table of names and descriptions with each description below its name."""
    lines = _lay_out_paragraphs(table.title, "bold", width)
    commands = table.commands or [""] * len(table.rows)
    for (name, description), style, command in zip(table.rows, table.all_row_styles, commands, strict=True):
        texts = wrap_lines(name, width=width) + wrap_lines(description, "  ", width=width)
        lines += [StyledLine(text, _ROW_STYLES.get(style, "")) for text in texts]
        lines += [StyledLine(line, "dim") for line in wrap_lines(command, "  ", width=width)]
    return lines + _lay_out_paragraphs(table.note, "dim", width)


def format_compact_table(table: TextTable) -> list[str]:
    """Return the plain lines of `lay_out_table`."""
    return [line.text for line in lay_out_table(table)]


def _fits(widths: Sequence[int], gap: int, width: int) -> bool:
    return sum(widths) + gap * (len(widths) - 1) <= width


def _holds_only_numbers(column: Sequence[str]) -> bool:
    """Return whether a column holds numbers, and neither words nor long phrases that start with a number."""
    cells = [cell.replace("-", MINUS) for cell in column if cell not in ("", NO_DIFFERENCE)]
    return _measure_lines(cells) <= _MAX_NUMBER_WIDTH and all(map(_STARTS_LIKE_NUMBER.match, cells))


def _is_heading_row(row: Sequence[str], style: str) -> bool:
    """Return whether a row only names the group below it, and can therefore span all columns."""
    return style == "group" and not any(row[1:])


def _list_columns(table: TextTable) -> list[list[str]]:
    """Return the cells of each column. Those of a heading row are empty."""
    styled_rows = zip(table.rows, table.all_row_styles, strict=True)
    rows = [[""] * len(row) if _is_heading_row(row, style) else row for row, style in styled_rows]
    return [_align_arrows([row[index] for row in rows]) for index in range(len(table.headers))]


def _measure_lines(texts: Sequence[str]) -> int:
    return max((_count_columns(line) for text in texts for line in text.split("\n")), default=0)


def _measure_words(texts: Sequence[str]) -> int:
    return _measure_lines([protect_number_spaces(text).replace(" ", "\n") for text in texts])


def _measure_columns(table: TextTable) -> list[int]:
    """Return the width that each column needs."""
    return [
        _measure_lines([header, *column]) for header, column in zip(table.headers, _list_columns(table), strict=True)
    ]


def _list_wrapping_steps(table: TextTable, is_numeric: Sequence[bool]) -> list[tuple[int, Sequence[int]]]:
    """List the steps for `_fit_columns`: wrap the headers, then the text, then any cell, and finally split words."""
    minimums = []
    for header, column, numeric in zip(table.headers, _list_columns(table), is_numeric, strict=True):
        words = _measure_words([header, *column])
        is_header_split = "\n" in header
        cells = max(_measure_lines([header, *column] if is_header_split else column), words)
        text = cells if numeric else max(min(cells, _COMFORTABLE_TEXT_WIDTH), words)
        numbers = _measure_words(column) if numeric else 1
        minimums.append((cells, text, text, words, max(numbers, 1), 1))
    return list(zip((2, 2, 1, 1, 1, 1), zip(*minimums, strict=True), strict=True))


def _fit_columns(table: TextTable, width: int, steps: Sequence[tuple[int, Sequence[int]]]) -> tuple[list[int], int]:
    """Return column widths and the gap between columns. If the table is too wide, narrow its widest columns.

    Args:
        table: The table.
        width: Maximum width of the table.
        steps: Pairs of a gap and the minimum width of each column, which are tried in order.
    """
    widths = _measure_columns(table)
    for gap in (3, 2):
        if _fits(widths, gap, width):
            return widths, gap
    for gap, minimums in steps:
        while not _fits(widths, gap, width):
            candidates = [index for index, minimum in enumerate(minimums) if widths[index] > minimum]
            if not candidates:
                break
            widths[max(candidates, key=widths.__getitem__)] -= 1
        else:
            return widths, gap
    return widths, 1


def _wrap_cell(cell: str, width: int, indent: int) -> list[str]:
    """Return the lines of a cell. Those after the first are indented, unless that would split a word."""
    if _measure_words([cell]) + indent > width:
        indent = 0
    lines = []
    for text in cell.split("\n"):
        lines += [text] if _count_columns(text) <= width else wrap_lines(text, indent=indent, width=width)
    return lines


def _align_arrows(cells: Sequence[str]) -> list[str]:
    """Pad the values after the arrows of a column of numbers, so that the arrows line up."""
    if not _holds_only_numbers(cells):
        return list(cells)
    width = max((len(cell.partition(ARROW)[2]) for cell in cells), default=0)
    aligned = []
    for cell in cells:
        before, arrow, after = cell.partition(ARROW)
        aligned.append(f"{before}{arrow}{after:>{width}}" if arrow else cell)
    return aligned


def _replace_control_characters(text: str) -> str:
    """Replace newlines and terminal control codes, which may come from a user's files, with spaces."""
    return "".join(char if char.isprintable() or char == _NO_BREAK_SPACE else " " for char in text)
