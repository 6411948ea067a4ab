"""Lay out a summary as paragraphs and a table, which the terminal, Markdown and HTML all render."""

from __future__ import annotations

from sim.common.utils.formatting import MISSING_VALUE
from sim.common.utils.page import Block
from sim.common.utils.text_table import RowStyle, TextTable
from sim.output.summary.model import ScenarioSummary, SummaryRow


def list_summary_blocks(summary: ScenarioSummary) -> list[Block]:
    """Return everything below the heading, in order."""
    blocks: list[Block] = ["\n".join([*summary.simulated, *summary.changes]), "\n".join(summary.reactions)]
    blocks += [" ".join(war.sentences) for war in summary.wars]
    if summary.pact:
        blocks.append(" ".join(summary.pact.sentences))
    blocks += [tabulate_summary(summary), summary.reversal_sentence, " ".join(summary.notes)]
    return [block for block in blocks if block]


def describe_regional_changes(summary: ScenarioSummary) -> list[str]:
    """Return a line for each of the region's rows, with its change on every basis."""
    lines = []
    for row in (*filter(None, [summary.alignment.mean]), *summary.sides, *summary.outcomes):
        label, _, *texts = _format_row(summary, row)
        changes = [f"{column.heading.lower()} {text}" for column, text in zip(summary.columns, texts, strict=True)]
        subject = f"{summary.alignment.heading}, mean" if row is summary.alignment.mean else label
        lines.append(f"{subject}: {'; '.join(changes)}")
    return lines


def tabulate_summary(summary: ScenarioSummary) -> TextTable:
    """Tabulate each country's alignment, the sides and the outcomes."""
    alignment = summary.alignment
    rows = [*alignment.countries, *filter(None, [alignment.mean]), *summary.sides, *summary.outcomes]
    styles: list[RowStyle] = ["strong" if row is alignment.mean else "" for row in rows]
    headers = [alignment.heading, summary.level_heading, *(column.heading for column in summary.columns)]
    cells = [_format_row(summary, row) for row in rows]
    if not summary.columns:  # levels alone leave room for the postures
        headers.append("Most common posture")
        cells = [[*texts, alignment.postures.get(row.scope, "")] for texts, row in zip(cells, rows, strict=True)]
    return TextTable(headers, cells, row_styles=styles)


def _format_row(summary: ScenarioSummary, row: SummaryRow) -> list[str]:
    cells = [f"{row.label}, {row.unit}" if row.unit else row.label, row.level_text]
    for column in summary.columns:
        change = row.changes.get(column.basis)
        cells.append(change.text if change else MISSING_VALUE)
    return cells
