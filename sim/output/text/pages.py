"""Pages of headings, paragraphs and tables for the terminal, and the scenarios that get an answer on them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from sim.common.utils.text_table import TextTable, WrappedText
from sim.studies.analysis.results import StudyResults

if TYPE_CHECKING:
    from rich.console import RenderableType

TerminalPage = list[tuple[str, Sequence[Sequence[str] | TextTable]]]
"""Sections of terminal output. Each has a heading, which may be empty, and a body of paragraphs and tables."""


def list_scenarios_needing_own_answer(results: StudyResults) -> Sequence[str]:
    """List the scenarios that get an answer of their own: all of them, except the baseline of a comparison."""
    return results.scenarios[1:] if results.is_comparison else results.scenarios


def format_compared_with_suffix(results: StudyResults) -> str:
    """Return ", compared with ..." to follow a scenario's name, or an empty string for the status quo."""
    baseline = results.scenarios[0]
    if baseline == "status_quo":
        return ""
    return f", compared with “{results.scenario_title(baseline)}”"


def page_to_rich_renderable(page: TerminalPage) -> RenderableType:
    """Convert a page to a Rich renderable, skipping empty headings, paragraphs and tables."""
    from rich.console import Group
    from rich.text import Text

    renderables: list[RenderableType] = []
    for heading, body in page:
        if heading:
            renderables.append(WrappedText(heading, "bold"))
        for block in body:
            if isinstance(block, TextTable):
                if block.rows:
                    renderables += [block.to_rich(), Text()]
            elif paragraph := "\n".join(filter(None, block)):
                renderables.append(WrappedText(f"{paragraph}\n"))
    return Group(*renderables)
