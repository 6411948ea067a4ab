"""Lay out a summary for the terminal, in two parts so that the first can be printed before the tables are analysed.

The first part must not import pandas, which would delay it. What the screen leaves out, `details` prints.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from rich.console import Group, RenderableType
from rich.text import Text

from sim.common.utils.messages import capitalize_first
from sim.common.utils.text_table import TextTable
from sim.output.summary.build import build_summary
from sim.output.summary.model import UNCLEAR_MARK, Pact, ScenarioSummary
from sim.output.summary.shares import format_share
from sim.output.summary.title import describe_alignment, qualify_moves
from sim.output.text.compact_layout import StyledLine, lay_out_table, wrap_lines
from sim.output.text.screen_table import ZERO_MARK, lay_out_screen_table, list_screen_rows
from sim.studies.analysis.results import StudyResults

SCREEN_HEIGHT = 42
FOOTER_HEIGHT = 3

_BLANK = StyledLine("")


def render_opening(results: StudyResults) -> RenderableType:
    """Render the start of a summary. It is the same for the results in memory and for the stored study."""
    return _render_lines(lay_out_opening(build_summary(results)))


def render_findings(results: StudyResults) -> RenderableType:
    """Render the rest of the summary."""
    return _render_lines(lay_out_findings(results, build_summary(results)))


def _render_lines(lines: Iterable[StyledLine]) -> RenderableType:
    return Group(*(Text(line.text, line.style) for line in lines))


def lay_out_opening(summary: ScenarioSummary) -> list[StyledLine]:
    """Return what was simulated, the wars and the chance of the pact. These need no analysis and no further runs."""
    lines = _wrap([summary.heading], style="bold")
    lines += _wrap(summary.simulated)
    lines += _wrap(summary.brief_changes, indent=2)
    lines += _wrap(summary.reactions, indent=2)
    wars = _wrap(" ".join(war.sentences) for war in summary.wars)
    if summary.pact:  # its votes leave no room for a blank line
        return [*lines, *wars, *_wrap([summary.pact.chance_sentence], style="bold")]
    return [*lines, _BLANK, *wars]


def lay_out_findings(results: StudyResults, summary: ScenarioSummary) -> list[StyledLine]:
    """Return the rest: who holds back or who moves, the table, what would reverse its effects, and the legend."""
    table = lay_out_screen_table(summary)
    first_group, *other_groups = table.groups
    countries = [table.header + first_group, *other_groups]
    notes = _wrap([" ".join(summary.caveats)]) + _wrap([*summary.legend, _explain_marks(summary)], style="dim")
    reversal = _wrap([_find_shown_reversal(summary)])
    if summary.pact:
        finding, short_finding = _tabulate_votes(summary.pact, summary.runs), _describe_votes(summary.pact)
    else:
        finding = short_finding = _wrap([" ".join([describe_alignment(results, summary), *qualify_moves(summary)])])
    capability = _wrap([summary.capability_sentence])

    # On a full screen, the votes become a sentence, and then the reversal is left to the details.
    height = SCREEN_HEIGHT - FOOTER_HEIGHT - len(lay_out_opening(summary))
    for start, end in ((finding, reversal + notes), (short_finding, reversal + notes), (short_finding, notes)):
        parts = [start + capability, *countries, [_BLANK, *table.region], end]
        if _count_lines(parts) <= height:
            break
    return _join_with_blank_lines(parts, height - _count_lines(parts))


def _count_lines(parts: Sequence[Sequence[StyledLine]]) -> int:
    return sum(map(len, parts))


def _join_with_blank_lines(parts: Sequence[Sequence[StyledLine]], room: int) -> list[StyledLine]:
    """Put a blank line before the table, before the notes and between the groups of countries, while there is room."""
    last = len(parts) - 1
    spaced: list[int] = []
    for indices in ([1], [last], range(2, last - 1)):
        if len(spaced) + len(indices) <= room:
            spaced += indices
    lines: list[StyledLine] = []
    for index, part in enumerate(parts):
        lines += [_BLANK, *part] if index in spaced else part
    return lines


def _wrap(paragraphs: Iterable[str], indent: int = 0, style: str = "") -> list[StyledLine]:
    return [StyledLine(line, style) for paragraph in paragraphs for line in wrap_lines(paragraph, indent=indent)]


def _tabulate_votes(pact: Pact, runs: int) -> list[StyledLine]:
    """Return the range of the chance, if an assumption stands out, and a table of who is willing to sign."""
    if not pact.votes:
        return _describe_votes(pact)
    willing = f"Willing in {pact.offer_year}" if pact.offer_year else "Willing at first"
    rows = [(f"  {capitalize_first(one.name)}", format_share(one.willing, runs), one.obstacle) for one in pact.votes]
    table = TextTable((pact.quorum_sentence, willing, "Main obstacle"), rows)
    return _wrap([pact.range_sentence] if pact.range else []) + lay_out_table(table)


def _describe_votes(pact: Pact) -> list[StyledLine]:
    """Return the same in a paragraph."""
    sentences = (pact.range_sentence if pact.range else "", pact.quorum_sentence, pact.votes_sentence)
    return _wrap([" ".join(filter(None, sentences))])


def _find_shown_reversal(summary: ScenarioSummary) -> str:
    """Return the sentence on the first assumption that reverses an effect on the screen, or nothing."""
    shown = {row.outcome.name for row in list_screen_rows(summary)}
    return next((reversal.sentence for reversal in summary.reversals if shown & set(reversal.outcomes)), "")


def _explain_marks(summary: ScenarioSummary) -> str:
    if summary.baseline is None:
        return "Means of all runs, not a forecast. Only a comparison shows a cause."
    return f"Means of all runs, not a forecast.   {ZERO_MARK} about zero   {UNCLEAR_MARK} may be noise"
