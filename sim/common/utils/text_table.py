"""Tables of formatted text, as Markdown or HTML. `sim.output.shared.terminal_layout` lays them out for the terminal."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Literal

lazy from markupsafe import escape

from sim.common.utils.formatting import MISSING_VALUE, NO_DIFFERENCE, ZERO_MARK
from sim.common.utils.markdown import escape_markdown, escape_markdown_paragraph, format_markdown_bold

_NUMBER = re.compile(r"^[<>+\N{MINUS SIGN}-]?\d[\d.,]*(e-?\d+)?(\N{NO-BREAK SPACE}?(%|pt))?\??( |$)")
_BLANK_CELLS = ("", MISSING_VALUE, NO_DIFFERENCE, ZERO_MARK)

RowStyle = Literal["", "group", "strong", "faint", "better", "worse"]
"""Emphasis of a table row. A `group` row is a heading for the rows below it."""

HTML_ROW_STYLES: Mapping[RowStyle, str] = {
    "": "",
    "group": "font-weight: bold; background: rgb(128 128 128 / 15%)",
    "strong": "font-weight: bold",
    "faint": "opacity: 0.75",
    "better": "color: #0072b2",
    "worse": "color: #b84e00",
}
"""Inline CSS for each row style."""


@dataclass(frozen=True)
class TextTable:
    """Table for display, whose cells are already rounded and formatted.

    Attributes:
        headers: Column headers.
        rows: Cells, one for each header. In HTML, `Markup` cells are not escaped.
        title: Caption above the table.
        note: Text below the table.
        row_styles: Emphasis of each row; empty if all rows are plain.
        commands: A command to try for each row; may be empty. Shown below the row in the terminal, and as a last
            column elsewhere.
        is_numeric: Whether all columns after the first are aligned as numbers, even if some cells are words.
        groups: The heading above each column; may be empty. The terminal joins equal neighbours in one rule.
    """

    headers: Sequence[str]
    rows: Sequence[Sequence[str]]
    title: str = ""
    note: str = ""
    row_styles: Sequence[RowStyle] = ()
    commands: Sequence[str] = ()
    is_numeric: bool = False
    groups: Sequence[str] = ()

    @cached_property
    def numeric_columns(self) -> tuple[bool, ...]:
        """For each column, whether it holds numbers and is therefore right-aligned."""
        return tuple(self._is_numeric(index) for index in range(len(self.headers)))

    def drop_columns(self, *headers: str) -> TextTable:
        """Return a copy of the table without the columns that have these headers."""
        indices = [index for index, header in enumerate(self.headers) if header not in headers]

        def select(cells: Sequence[str]) -> list[str]:
            return [cells[index] for index in indices]

        return replace(self, headers=select(self.headers), rows=[select(row) for row in self.rows])

    def to_markdown_lines(self) -> list[str]:
        """Render the table as lines of Markdown, ending with a blank line."""
        if self.commands:
            return self._with_command_column().to_markdown_lines()
        lines = [format_markdown_bold(self.title), ""] if self.title else []
        lines.append(_markdown_row(self.headers))
        lines.append(_markdown_row(["---:" if numeric else "---" for numeric in self.numeric_columns]))
        for row, style in zip(self.rows, self.all_row_styles, strict=True):
            cells = list(row)
            if style == "group":
                cells[0] = format_markdown_bold(cells[0])
            lines.append(_markdown_row(cells))
        lines.append("")
        if self.note:
            lines += [escape_markdown_paragraph(self.note), ""]
        return lines

    def to_html(self) -> str:
        """Render the table as HTML for a notebook or a web page."""
        if self.commands:
            return self._with_command_column().to_html()
        caption = f"<caption>{escape(self.title)}</caption>" if self.title else ""
        header = self._html_row(self.headers, "col")
        styled_rows = zip(self.rows, self.all_row_styles, strict=True)
        body = "".join(self._html_row(row, "row", style) for row, style in styled_rows)
        note = f"<p>{escape(self.note)}</p>" if self.note else ""
        return f"<table>{caption}<thead>{header}</thead><tbody>{body}</tbody></table>{note}"

    def _html_row(self, cells: Sequence[str], scope: Literal["col", "row"], style: RowStyle = "") -> str:
        """Render the header row (`scope="col"`), or a body row whose first cell is its header."""
        parts = []
        for index, (cell, numeric) in enumerate(zip(cells, self.numeric_columns, strict=True)):
            alignment = "right" if numeric else "left"
            if index == 0 or scope == "col":
                parts.append(f'<th scope="{scope}" style="text-align: {alignment}">{escape(cell)}</th>')
            else:
                parts.append(f'<td style="text-align: {alignment}">{escape(cell)}</td>')
        css = f' class="{style}" style="{HTML_ROW_STYLES[style]}"' if style else ""
        return f"<tr{css}>{''.join(parts)}</tr>"

    def _is_numeric(self, index: int) -> bool:
        if self.is_numeric:
            return index > 0
        cells = [row[index] for row in self.rows if row[index] not in _BLANK_CELLS]
        return bool(cells) and all(map(_NUMBER.match, cells))

    def _with_command_column(self) -> TextTable:
        rows = [(*row, command) for row, command in zip(self.rows, self.commands, strict=True)]
        return replace(self, headers=[*self.headers, "To try it"], rows=rows, commands=())

    @property
    def all_row_styles(self) -> Sequence[RowStyle]:
        """The emphasis of each row, also if all rows are plain."""
        return self.row_styles or [""] * len(self.rows)


def _markdown_row(cells: Sequence[str]) -> str:
    return f"| {' | '.join(map(escape_markdown, cells))} |"
