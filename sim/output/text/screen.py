"""Lay out a summary for the terminal, in two parts so that the first can be printed before the tables are analysed.

The first part must not import pandas, which would delay it.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from rich.console import Group, RenderableType
from rich.text import Text

from sim.output.summary.blocks import tabulate_summary
from sim.output.summary.build import build_summary
from sim.output.summary.model import UNCLEAR_MARK, ScenarioSummary
from sim.output.text.compact_layout import StyledLine, lay_out_table, split_header, wrap_lines
from sim.studies.analysis.results import StudyResults


def render_opening(results: StudyResults) -> RenderableType:
    """Render the start of a summary. It is the same for the results in memory and for the stored study."""
    return _render_lines(lay_out_opening(build_summary(results)))


def render_findings(results: StudyResults) -> RenderableType:
    """Render the rest of the summary."""
    return _render_lines(lay_out_findings(build_summary(results)))


def _render_lines(lines: Iterable[StyledLine]) -> RenderableType:
    return Group(*(Text(line.text, line.style) for line in lines))


def lay_out_opening(summary: ScenarioSummary) -> list[StyledLine]:
    """Return what was simulated, the wars and the chance of the pact. These need no analysis and no further runs."""
    lines = [StyledLine(line, "bold") for line in wrap_lines(summary.heading)]
    lines += _wrap(summary.simulated)
    lines += _wrap(summary.changes, indent=2)
    if summary.reactions:
        lines += [StyledLine(""), *_wrap(summary.reactions, indent=2)]
    for war in summary.wars:
        lines += [StyledLine(""), *_wrap([" ".join(war.sentences)])]
    if summary.pact:
        lines += [StyledLine(""), *_wrap([summary.pact.chance_sentence])]
    return lines


def lay_out_findings(summary: ScenarioSummary) -> list[StyledLine]:
    """Return the rest: who holds back, the table, what would reverse its changes, and the notes."""
    lines = _wrap(summary.pact.sentences[1:]) if summary.pact else []
    lines += [*_lay_out_summary_table(summary), StyledLine("")]
    return lines + _wrap([summary.reversal_sentence, *summary.notes])


def _wrap(paragraphs: Iterable[str], indent: int = 0) -> list[StyledLine]:
    return [StyledLine(line) for paragraph in paragraphs for line in wrap_lines(paragraph, indent=indent)]


def _lay_out_summary_table(summary: ScenarioSummary) -> list[StyledLine]:
    """Lay out the table below two lines of headers, the first of which sets it off from the text above."""
    table = tabulate_summary(summary)
    n_indented = len(summary.alignment.countries) + bool(summary.alignment.mean)
    rows = []
    for index, (label, level, *changes) in enumerate(table.rows):
        # Leave room for the mark, so that the digits of a column line up.
        changes = [text if text.endswith(UNCLEAR_MARK) else f"{text} " for text in changes]
        rows.append([f"  {label}" if index < n_indented else label, level, *changes])
    first, *others = table.headers
    return lay_out_table(replace(table, headers=[f"\n{first}", *map(split_header, others)], rows=rows))
