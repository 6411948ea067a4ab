"""The structure of every page of text, and its Markdown renderer.

`sim.output.shared.terminal_page` renders it for the terminal, and `sim.extras.reports.markup` as HTML.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from sim.common.utils.markdown import Markdown, escape_markdown_paragraph, format_markdown_heading
from sim.common.utils.text_table import TextTable

Block = str | TextTable
"""A paragraph or a table. A newline in a paragraph starts a new line, as between the items of a list.

Paragraphs and cells are plain text, unless they are marked as `Markdown`.
"""


@dataclass(frozen=True)
class Section:
    """A part of a page.

    Attributes:
        title: The heading; may be empty.
        blocks: The paragraphs and tables. Empty paragraphs are not shown. The HTML report's template takes sections
            whose blocks have been rendered as `Markup`.
        figures: Names of the figures that the HTML report shows in this section.
        id: The section's HTML id.
        subsections: Sections that the HTML report nests in this one, after its blocks.
        collapsed: Whether the reader of the HTML report has to open the section.
    """

    title: str
    blocks: Sequence[Block]
    figures: Sequence[str] = ()
    id: str = ""
    subsections: Sequence[Section] = ()
    collapsed: bool = False


def drop_empty_sections(sections: Iterable[Section]) -> list[Section]:
    """Remove the tables that have no rows, and then the sections that have no text."""
    kept = []
    for section in sections:
        blocks = [block for block in section.blocks if (block if isinstance(block, str) else block.rows)]
        if blocks:
            kept.append(replace(section, blocks=blocks))
    return kept


def format_markdown_page(parts: Iterable[Section | Block]) -> str:
    """Join sections, paragraphs and tables into a Markdown page."""
    lines: list[str] = []
    for part in parts:
        section = part if isinstance(part, Section) else Section("", [part])
        if section.title:
            lines += [format_markdown_heading(section.title, 2), ""]
        for block in section.blocks:
            if isinstance(block, TextTable):
                lines += block.to_markdown_lines()
            elif block:
                lines += [escape_markdown_paragraph(block), ""]
    return "\n".join(lines).rstrip("\n") + "\n"


def format_markdown_list(lines: Iterable[str]) -> Markdown:
    """Format lines as a Markdown bullet list."""
    return Markdown("\n".join(f"- {escape_markdown_paragraph(line)}" for line in lines))
