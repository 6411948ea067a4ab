"""Lay out a summary for the terminal, in two parts so that the first can be printed before the tables are analysed.

The first part must not import pandas, which would delay it. What the screen leaves out, `details` prints.
"""

from __future__ import annotations

from collections.abc import Iterable

from rich.console import Group, RenderableType
from rich.text import Text

from sim.common.schema.tables import IF_IMPOSED
from sim.common.utils.messages import capitalize_first
from sim.common.utils.text_table import TextTable
from sim.output.compare.answer.build import build_summary, explain_all_join
from sim.output.compare.answer.country_rows import write_legend
from sim.output.compare.answer.parts import MARKS_LEGEND, Pact, ScenarioSummary
from sim.output.compare.answer.reversals import find_exception
from sim.output.compare.answer.rows import has_alignment
from sim.output.compare.answer.simulated import shows_own_sentence
from sim.output.compare.screen.country_screen import tabulate_country
from sim.output.compare.screen.screen_table import lay_out_screen_table, list_screen_rows
from sim.output.shared.changes import is_before_after
from sim.output.shared.terminal_layout import StyledLine, lay_out_table, wrap_lines
from sim.studies.analysis.results import StudyResults

_BLANK = StyledLine("")


def render_opening(results: StudyResults) -> RenderableType:
    """Render the start of a summary. It is the same for the results in memory and for the stored study."""
    return _render_lines(lay_out_opening(results, build_summary(results)))


def render_findings(results: StudyResults, *, details: bool = False) -> RenderableType:
    """Render the rest of the summary. If the user changed only one country, the full table waits for the details."""
    summary = build_summary(results)
    code = _find_country_of_screen(results, summary)
    if details or code is None:
        return _render_lines(lay_out_findings(results, summary))
    chance = summary.headline.omit_from([summary.pact.chance_sentence]) if summary.pact else []
    lines = _wrap([*chance, summary.faded_sentence])
    lines += [_BLANK, *lay_out_table(tabulate_country(results, summary, code, with_others=True))]
    lines += _wrap([" ".join(summary.caveats)])
    return _render_lines([*lines, *_wrap(write_legend(results), style="dim")])


def _find_country_of_screen(results: StudyResults, summary: ScenarioSummary) -> str | None:
    focus = summary.headline.focus
    return focus.country if focus and focus.rule == "changed" and has_alignment(results, summary.scenario) else None


def _render_lines(lines: Iterable[StyledLine]) -> RenderableType:
    return Group(*(Text(line.text, line.style) for line in lines))


def lay_out_opening(results: StudyResults, summary: ScenarioSummary) -> list[StyledLine]:
    """Return what was simulated, the headline and the wars. These need no analysis and no further runs."""
    simulated = list(summary.simulated)
    if summary.pact and shows_own_sentence(results, summary.scenario):  # a generated sentence has the quorum
        simulated[0] += f" {summary.pact.quorum_sentence}"
    lines = _wrap([summary.heading], style="bold")
    lines += _wrap(simulated)
    lines += _wrap(summary.brief_changes, indent=2)
    lines += _wrap(summary.reactions, indent=2)
    wars = _wrap(" ".join(summary.headline.omit_from(war.sentences)) for war in summary.wars)
    return [*lines, _BLANK, *_wrap([summary.headline.text], style="bold"), *wars]


def lay_out_findings(results: StudyResults, summary: ScenarioSummary) -> list[StyledLine]:
    """Return the rest: what qualifies the headline, who holds back, the table, and the legend."""
    pact = summary.pact
    chance = [pact.chance_sentence, pact.chance_details] if pact else []
    lines = _wrap([" ".join(summary.headline.omit_from(chance)), *summary.all_join])
    lines += _wrap([*summary.futures, summary.faded_sentence])

    votes = _tabulate_votes(pact) if pact else []
    _, stated_reversal = summary.all_join
    reversal = {} if stated_reversal else _describe_reversal(results, summary)
    table = lay_out_screen_table(summary, reversal, is_before_after=is_before_after(results))
    first_group, *other_groups = table.groups
    countries = table.header + first_group
    for group in other_groups:
        countries += group if pact else [_BLANK, *group]  # a pact's screen is long enough
    for part in (votes, countries, table.region, _lay_out_notes(results, summary)):
        if part:
            lines += [_BLANK, *part]
    return lines


def _wrap(paragraphs: Iterable[str], indent: int = 0, style: str = "") -> list[StyledLine]:
    return [StyledLine(line, style) for paragraph in paragraphs for line in wrap_lines(paragraph, indent=indent)]


def _tabulate_votes(pact: Pact) -> list[StyledLine]:
    """Tabulate who is willing to sign, unless the baseline has the same answers. Without votes, say who joins."""
    if not pact.votes:
        return _wrap([pact.votes_sentence])
    if not pact.has_new_votes:
        return []
    willing = "Willing at the first offer"
    if pact.offer_year:
        willing += f" ({pact.offer_year})"
    rows = [(capitalize_first(vote.name), vote.willing_text, vote.cost) for vote in pact.votes]
    return lay_out_table(TextTable(("", willing, "Largest cost"), rows))


def _describe_reversal(results: StudyResults, summary: ScenarioSummary) -> dict[str, str]:
    """Name an assumption that reverses the first of the screen's effects that any does, by the name of its outcome."""
    opening = "If all join" if summary.reversal_basis == IF_IMPOSED else "The effect can reverse"
    for row in list_screen_rows(summary) if summary.baseline else ():
        if first := find_exception(results, summary.scenario, summary.reversal_basis, row):
            condition = f"`{first.assumption.name}` is {first.side} {first.turning_point}"
            return {row.outcome.name: f"{opening}: {first.effects} instead, if {condition}."}
    return {}


def _lay_out_notes(results: StudyResults, summary: ScenarioSummary) -> list[StyledLine]:
    """Return what could be misread, and the legend."""
    all_join = explain_all_join(results, summary.scenario) if summary.has_all_join else []
    lines = _wrap([" ".join(all_join), " ".join(summary.caveats)])
    return lines + _wrap([*summary.legend, _explain_marks(summary)], style="dim")


def _explain_marks(summary: ScenarioSummary) -> str:
    if summary.baseline is None:
        return "Means of all runs, not a forecast. Only a comparison shows a cause."
    return f"Means of all runs, not a forecast.   {MARKS_LEGEND}"
