"""Test the layout of sections and tables in the terminal."""

from __future__ import annotations

from collections import Counter

import pytest
from rich.cells import cell_len
from rich.console import Console

from sim.common.utils.page import Section, drop_empty_sections, format_markdown_page
from sim.common.utils.text_table import TextTable
from sim.output.shared.terminal_layout import lay_out_table
from sim.output.shared.terminal_page import TerminalText


def render(*parts, width: int = 80) -> list[str]:
    console = Console(width=width, color_system=None)
    with console.capture() as capture:
        console.print(TerminalText(parts))
    return capture.get().splitlines()


@pytest.mark.parametrize("width", [20, 40, 60, 80, 100])
@pytest.mark.parametrize("name", ["Papua New Guinea", "x" * 90, "\u65e5\u672c" * 30])
def test_wide_table_is_wrapped_not_truncated(name: str, width: int) -> None:
    row = (name, "a long text that cannot stay on one line " * 3, "accommodate 100%", "+0.04", "20%")
    headers = ("Country", "Meaning", "Posture in the last year", "Side", "Pact")
    text = "\n".join(lines := render(TextTable(headers, [row]), width=width))
    assert max(map(cell_len, lines)) <= width
    assert Counter("".join(text.split())) == Counter("".join(" ".join((*headers, *row)).split()))
    assert "+0.04" in text


def test_group_rows_span_the_columns_and_commands_follow_their_row() -> None:
    rows = [("A heading wider than the column", ""), ("one", "5%"), ("two", "")]
    table = TextTable(("Name", "Share"), rows, row_styles=["group", "", "worse"], commands=["", "--set a=1", ""])
    assert lay_out_table(table) == [
        ("Name   Share", "bold"),
        ("A heading wider than the column", "bold cyan"),
        ("one       5%", ""),
        ("  --set a=1", "dim"),
        ("two", "red"),
    ]


def test_one_section_renders_for_the_terminal_and_as_markdown() -> None:
    table = TextTable(("Name", "Value"), [("a", "1")])
    empty = Section("Empty", ["", TextTable(("Name",), [])])
    sections = drop_empty_sections([Section("Title", ["First.\nSecond.", "", table]), empty])
    assert render(*sections) == ["Title", "First.", "Second.", "", "Name   Value", "a          1"]
    assert (
        format_markdown_page(sections) == "## Title\n\nFirst.\nSecond.\n\n| Name | Value |\n| --- | ---: |\n| a | 1 |\n"
    )
