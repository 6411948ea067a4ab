"""Render the sections of a page for the terminal."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from rich.text import Text

from sim.common.utils.page import Block, Section
from sim.output.shared.terminal_layout import SCREEN_WIDTH, StyledLine, lay_out_table, wrap_lines

if TYPE_CHECKING:
    from rich.console import Console, ConsoleOptions


class TerminalText:
    """Rich renderable that lays out sections, paragraphs and tables at the console's width, between blank lines."""

    def __init__(self, parts: Iterable[Section | Block]) -> None:
        self._parts = list(parts)

    def __rich_console__(self, console: Console, options: ConsoleOptions) -> Iterator[Text]:
        """Yield the lines."""
        for line in lay_out_page(self._parts, options.max_width):
            yield Text(line.text, line.style)


def lay_out_page(parts: Iterable[Section | Block], width: int = SCREEN_WIDTH) -> list[StyledLine]:
    """Return the lines of sections, paragraphs and tables, with a blank line between any two."""
    lines: list[StyledLine] = []
    for part in parts:
        section = part if isinstance(part, Section) else Section("", [part])
        heading = [StyledLine(line, "bold") for line in wrap_lines(section.title, width=width)]
        blocks = [_lay_out_block(block, width) for block in section.blocks if block] or [[]]
        for group in (heading + blocks[0], *blocks[1:]):
            lines += [StyledLine(""), *group] if lines and group else group
    return lines


def _lay_out_block(block: Block, width: int) -> list[StyledLine]:
    if not isinstance(block, str):
        return lay_out_table(block, width)
    return [StyledLine(line) for text in block.split("\n") for line in wrap_lines(text, width=width) or [""]]
