"""Render terminal views and figures for `print()` and for notebooks."""

from __future__ import annotations

from collections.abc import Iterable
from html import escape
from io import BytesIO, StringIO
from typing import TYPE_CHECKING

lazy from rich.console import Console

lazy from sim.output.compare.answer.blocks import list_summary_blocks
lazy from sim.output.explain.effect_parts import EffectPage

if TYPE_CHECKING:
    from matplotlib.figure import Figure
    from rich.console import RenderableType

    from sim.common.utils.page import Block
    from sim.output.compare.answer.study import StudyAnswer

TEXT_WIDTH = 80
_NOTEBOOK_DPI = 100
_HTML_TEMPLATE = '<pre style="line-height: normal; font-family: monospace">{code}</pre>'


def render_rich_as_text(view: RenderableType) -> str:
    """Render a Rich view as plain text without trailing spaces."""
    lines = _print_to_recording_console(view).export_text().rstrip().splitlines()
    return "\n".join(line.rstrip() for line in lines)


def render_rich_as_html(view: RenderableType) -> str:
    """Render a Rich view as preformatted HTML."""
    return _print_to_recording_console(view).export_html(inline_styles=True, code_format=_HTML_TEMPLATE)


def render_summary_as_html(answer: StudyAnswer, scenario: str) -> str:
    """Render a scenario's summary as a heading, paragraphs and a table."""
    summary = answer.summarise(scenario)
    changes = answer.context_after_sentences.list_opening(names_what_if=True)
    return _render_blocks_as_html(summary.heading, list_summary_blocks(summary, changes))


def render_split_as_html(answer: StudyAnswer) -> str:
    """Render why a comparison came out as it did: the finding, paragraphs and tables."""
    page = EffectPage(answer.results)
    return _render_blocks_as_html(f"{page.state_finding()}.", page.build_blocks(answer.context.list_changes()))


def _render_blocks_as_html(heading: str, blocks: Iterable[Block]) -> str:
    parts = [f"<p><strong>{escape(heading)}</strong></p>"]
    for block in blocks:
        if isinstance(block, str):
            parts += [f"<p>{escape(line)}</p>" for line in block.split("\n")]
        else:
            parts.append(block.to_html())
    return "".join(parts)


def make_figure_show_in_notebook(figure: Figure) -> Figure:
    """Make a notebook show a figure as an image even without Matplotlib's inline backend, and return the figure."""

    def render_png() -> bytes:
        stream = BytesIO()
        figure.savefig(stream, format="png", dpi=_NOTEBOOK_DPI)
        return stream.getvalue()

    figure._repr_png_ = render_png  # type: ignore[attr-defined]
    return figure


def _print_to_recording_console(view: RenderableType) -> Console:
    """Print a view to an in-memory console and return the console."""
    # In a notebook, Rich would otherwise display the view as well as record it.
    console = Console(
        record=True, file=StringIO(), width=TEXT_WIDTH, markup=False, highlight=False, emoji=False, force_jupyter=False
    )
    console.print(view)
    return console
