"""Convert Markdown and tables to HTML. Text supplied by users is always escaped."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Any

from markdown_it import MarkdownIt
from markupsafe import Markup, escape

from sim.common.utils.markdown import escape_markdown_paragraph
from sim.common.utils.page import Block
from sim.common.utils.text_table import TextTable

AnchorLookup = Callable[[str], str | None]
"""Returns the HTML id of the parameter with a given name, or None if the page does not list it."""

_PAGE_WIDTH = 130
"""Characters in a table row that fit across a printed A4 page."""

_WRAPPED_WIDTH = 18
"""Characters to which a longer cell can be wrapped and still be read."""


def render_markdown_as_html(parts: Iterable[Block], find_anchor: AnchorLookup, level: int = 3) -> Markup:
    """Render the tables and the paragraphs of a section as HTML. Only `Markdown` paragraphs have markup.

    Args:
        parts: The tables and paragraphs, in order.
        find_anchor: Links inline code that names a parameter to that parameter's evidence.
        level: The level of each block's top heading. Lower headings follow without gaps.
    """
    parser = MarkdownIt("commonmark", {"html": False}).enable("table")
    parser.add_render_rule(
        "code_inline", lambda _, tokens, index, *__: _render_inline_code(tokens[index].content, find_anchor)
    )
    parser.add_render_rule("table_open", lambda *_: '<div class="scroll" tabindex="0"><table>')
    parser.add_render_rule("table_close", lambda *_: "</table></div>")

    rendered = []
    for part in parts:
        if isinstance(part, TextTable):
            rendered.append(render_html_table(part))
            continue
        tokens = parser.parse(escape_markdown_paragraph(part))
        headings = [token for token in tokens if token.type in ("heading_open", "heading_close")]
        tags = sorted({token.tag for token in headings})
        for token in headings:
            token.tag = f"h{min(6, level + tags.index(token.tag))}"
        rendered.append(Markup(parser.renderer.render(tokens, parser.options, {})))
    return Markup('<div class="prose">{}</div>').format(Markup().join(rendered))


def convert_markdown_to_text(line: str) -> str:
    """Return the text that a line of Markdown shows."""
    (inline,) = MarkdownIt("commonmark", {"html": False}).parseInline(line)
    return "".join(token.content for token in inline.children or ())


def _render_inline_code(text: str, find_anchor: AnchorLookup) -> Markup:
    """Render inline code, as a link if it names a parameter."""
    code = Markup("<code>{}</code>").format(text)
    anchor = find_anchor(text)
    return code if anchor is None else render_html_link(f"#{anchor}", code)


def render_html_link(url: str, text: str) -> Markup:
    """Render a hyperlink."""
    return Markup('<a href="{}">{}</a>').format(url, text)


def render_html_table(table: TextTable, *, whole: bool = False) -> Markup:
    """Render a table that scrolls sideways on a narrow screen. A table without rows renders as nothing.

    Columns that do not fit on a printed page continue in further tables, unless the table must stay `whole`.
    """
    if not table.rows:
        return Markup()
    box = Markup('<div class="scroll" tabindex="0">{}</div>')
    return Markup().join(box.format(Markup(part.to_html())) for part in ([table] if whole else _split_columns(table)))


def _split_columns(table: TextTable) -> list[TextTable]:
    """Split a table into parts of similar width that fit on a page. Each repeats the first column."""
    widths = []
    for header, *cells in zip(table.headers, *table.rows, strict=True):
        longest = max(map(len, [*header.split(), *cells]))
        widths.append(min(longest, _WRAPPED_WIDTH) + 2)
    count = math.ceil(sum(widths[1:]) / (_PAGE_WIDTH - widths[0]))
    groups = [[0] for _ in range(max(count, 1))]
    for index in range(1, len(widths)):
        groups[count * sum(widths[1:index]) // sum(widths[1:])].append(index)

    parts: list[TextTable] = []
    for group in groups:
        headers, *rows = ([row[index] for index in group] for row in (table.headers, *table.rows))
        note = table.note if group is groups[-1] else ""
        parts.append(replace(table, headers=headers, rows=rows, title="" if parts else table.title, note=note))
    return parts


def render_collapsible_section(summary: str, content: Markup) -> Markup:
    """Wrap content in a collapsed `<details>` element. Empty content renders as nothing."""
    if not content:
        return content
    return Markup("<details><summary>{}</summary>{}</details>").format(summary, content)


def render_code_block(text: str) -> Markup:
    """Render preformatted text."""
    return Markup('<pre tabindex="0"><code>{}</code></pre>').format(text)


def join_html(parts: Iterable[Any], separator: str = ", ") -> Markup:
    """Join values into HTML, escaping those that are not `Markup`."""
    return Markup(separator).join(map(escape, parts))
