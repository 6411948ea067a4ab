"""Read from a study what the screen shows below the headline, so that the screen only lays it out."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from statistics import NormalDist

from sim.common.schema.outcomes.builtin import MEMBERS
from sim.common.schema.outcomes.lists import COST_OUTCOMES, names_of
from sim.common.schema.tables import ALL_RUNS, IF_IMPOSED
from sim.common.utils.formatting import MINUS, MISSING_VALUE, ZERO_MARK, format_percent_without_symbol, format_signed
from sim.common.utils.messages import capitalize_first
from sim.common.utils.statistics import CONFIDENCE_LEVEL
from sim.common.utils.text_table import TextTable
from sim.output.compare.answer.blocks import EFFECT, list_headings_after_scenario
from sim.output.compare.answer.build import explain_all_join
from sim.output.compare.answer.country_rows import (
    PERIODS_NOTE,
    label_willingness,
    list_country_rows,
    read_country_cells,
)
from sim.output.compare.answer.moves import NO_MOVES, describe_moves
from sim.output.compare.answer.parts import (
    UNCLEAR_MARK,
    Pact,
    ScenarioSummary,
    SummaryRow,
)
from sim.output.compare.answer.reversals import find_exception
from sim.output.compare.answer.rows import format_effect
from sim.output.compare.answer.shares import format_share
from sim.output.compare.answer.standings import MEMBER, read_final_posture_shares
from sim.output.compare.answer.title import find_moves
from sim.output.compare.answer.votes import describe_elections_between_offers, name_years_of_offer
from sim.output.shared.changes import is_before_after
from sim.output.shared.terminal_layout import (
    format_change,
)
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.scenario_facts import has_pact, list_pact_policies


@dataclass(frozen=True)
class Findings:
    """What the screen shows beside a summary.

    Attributes:
        country: The table of the only country that is shown. None if all are.
        others: With such a table, a sentence on the moves of the other countries.
        votes: Who is willing to sign a pact. None if nobody is asked or joins.
        votes_note: The sentence below that table, or in its place.
        region: The table of the region.
        observed_postures: Each country's posture in the base year, by code.
        scale: The scale of alignment, in a few words.
        reversal: An assumption that reverses one of the effects shown. Empty if there is none.
        legend: The lines that explain the tables. Some may be empty.
    """

    country: TextTable | None
    others: str
    votes: TextTable | None
    votes_note: str
    region: TextTable
    observed_postures: Mapping[str, str]
    scale: str
    reversal: str
    legend: Sequence[str]


def build_findings(results: StudyResults, summary: ScenarioSummary, code: str = "") -> Findings:
    """Build the findings on all countries, or on the one with a `code`."""
    moves = {other: move for other, move in find_moves(summary).items() if other != code}
    votes, votes_note = _tabulate_votes(results, summary, summary.pact) if summary.pact and not code else (None, "")
    return Findings(
        country=tabulate_country(results, summary.scenario, code) if code else None,
        others=f"Others: {describe_moves(results, moves) or NO_MOVES}." if code else "",
        votes=votes,
        votes_note=votes_note,
        region=_tabulate_region(results, summary, without=code),
        observed_postures={key: country.posture for key, country in results.manifest.facts.countries.items()},
        scale=results.insert_power_names(f"from {MINUS}1 ({{challenger}}) to +1 ({{hub}})"),
        reversal=_describe_reversal(results, summary),
        legend=_write_legend(results, summary, code),
    )


def _write_legend(results: StudyResults, summary: ScenarioSummary, code: str) -> list[str]:
    scale, members, trust, costs, peak = summary.legend
    if code:
        legend = [f"{scale} {members}", PERIODS_NOTE]
    elif not summary.standings:
        legend = []
    elif compares_only_a_pact(summary):  # the table has the scale, and no column on trust
        legend = [f"{members} {costs}".lstrip()]
    else:
        legend = [f"{scale} {members}", f"{trust} {costs}", peak]
    if summary.has_all_join and results.scenario_rows("pact_effects", summary.scenario)[0]["worlds"] < summary.runs:
        legend.insert(0, explain_all_join(results, summary.scenario)[0])
    return legend


def _list_screen_rows(summary: ScenarioSummary) -> list[SummaryRow]:
    """List the region's rows. Members and costs are shown by country."""
    rows = (*summary.sides, *summary.outcomes, *summary.conquests, *summary.powers, *summary.drivers)
    return [row for row in rows if row.outcome.name not in names_of([MEMBERS, *COST_OUTCOMES])]


def compares_only_a_pact(summary: ScenarioSummary) -> bool:
    """Return whether a pact is a comparison's only change. The level if all join then takes the room of trust."""
    return bool(summary.baseline) and summary.reversal_basis == IF_IMPOSED


def format_row(summary: ScenarioSummary, row: SummaryRow) -> list[str]:
    """Return a row's levels in any baseline and in the scenario, any effect, and its level if all join a pact."""
    cells = [row.level_text, row.scenario_text, format_row_effect(row)] if summary.baseline else [row.scenario_text]
    return cells + [row.all_join_text] * summary.has_all_join


def format_row_effect(row: SummaryRow) -> str:
    """Format the effect of the scenario as it is written."""
    return format_effect(row.outcome, row.changes[ALL_RUNS]) if ALL_RUNS in row.changes else MISSING_VALUE


def _tabulate_region(results: StudyResults, summary: ScenarioSummary, without: str) -> TextTable:
    """Tabulate the region's rows, `without` that of one country. A mean over the years says that it is one."""
    rows = []
    for row in _list_screen_rows(summary):
        is_mean = row.outcome.when == "mean" and row.outcome.name not in results.custom_outcomes  # their label says it
        unit = f"mean {row.unit}" if is_mean else row.unit
        if row.scope != without:
            rows.append([", ".join(filter(None, [row.undated_label or row.label, unit])), *format_row(summary, row)])
    headers = [f"The region by {summary.last_year}", *_name_levels(results), *list_headings_after_scenario(summary)]
    return TextTable(headers, rows)


def tabulate_country(results: StudyResults, scenario: str, code: str) -> TextTable:
    """Tabulate a country's fixed rows in a comparison, with the peak of each effect that has faded."""
    names = (results.scenarios[0], scenario)

    def is_held(outcome: str) -> bool:
        levels = (results.level_rows(name, outcome, "country") for name in names)
        return any(code in level and level[code]["mean"] > 0 for level in levels)

    conquests = results.find_conquest_outcome(scenario)
    rows = []
    for row in list_country_rows(results, code, conquests, has_members=is_held(f"posture.{MEMBER}.end")):
        if not row.posture or is_held(row.selected.outcome.name):
            cells = read_country_cells(results, scenario, row.selected)
            peak = f"{cells.peak} in {cells.peak_year}" if cells.peak else ""
            rows.append([row.label, cells.before, cells.after, cells.effect, peak])
    votes = [{row["country"]: row for row in results.scenario_rows("pact_votes", name)}.get(code) for name in names]
    if any(votes):
        shares = [format_percent_without_symbol(vote["signs"]) if vote else "not asked" for vote in votes]
        label = label_willingness(name_years_of_offer(results, scenario))
        rows.append([label, *shares, _compare_willingness(*votes), ""])
    headers = [f"{results.manifest.country(code)} in {results.last_year}", *_name_levels(results), EFFECT]
    if any(row[-1] for row in rows):
        return TextTable([*headers, "Earlier peak"], rows)
    return TextTable(headers, [row[:-1] for row in rows])


def _compare_willingness(before: Row | None, after: Row | None) -> str:
    """Format the difference between two votes. They are not stored run by run, so the test for noise is unpaired."""
    if before is None or after is None:
        return MISSING_VALUE
    difference = after["signs"] - before["signs"]
    if not round(100 * difference):
        return ZERO_MARK
    variance = sum(vote["signs"] * (1 - vote["signs"]) / vote["worlds"] for vote in (before, after))
    margin = NormalDist().inv_cdf((1 + CONFIDENCE_LEVEL) / 2) * math.sqrt(variance)
    return format_signed(100 * difference, 0) + ("" if abs(difference) > margin else UNCLEAR_MARK)


def _name_levels(results: StudyResults) -> list[str]:
    if not results.is_comparison:
        return ["Mean"]
    return ["Before", "After"] if is_before_after(results) else ["Baseline", "Scenario"]


def _tabulate_votes(results: StudyResults, summary: ScenarioSummary, pact: Pact) -> tuple[TextTable | None, str]:
    """Tabulate who is willing to sign, and how often each country that may join ends as a member. Add a sentence."""
    names = [name for name in (results.scenarios[0], summary.scenario) if has_pact(results, name)]
    before, after = (read_final_posture_shares(results, name) for name in (names[0], names[-1]))
    later = {code for policy in list_pact_policies(results, summary.scenario) for code in policy.get("open_to") or ()}
    others = [
        code
        for code in results.countries
        if code not in pact.invited and (code in later or before[code][MEMBER] or after[code][MEMBER])
    ]
    if not (pact.votes or others):
        return None, pact.votes_sentence

    def build_row(code: str, name: str, willing: str, cost: str = "") -> list[str]:
        shares = [format_share(each[code][MEMBER], summary.runs) if code in each else "" for each in (before, after)]
        return [capitalize_first(name), willing, format_change(*shares), cost]

    rows = [build_row(vote.code, vote.name, vote.willing_text, vote.cost) for vote in pact.votes]
    for code in others if pact.votes else [*pact.invited, *others]:
        answer = "may join later" if code in later else "not asked"
        rows.append(build_row(code, results.manifest.country(code), answer))
    willing = f"Willing in {pact.offer_year}" if pact.offer_year else "Willing at first offer"
    table = TextTable(("", willing, f"Member in {summary.last_year}", "Largest cost"), rows)
    if not pact.votes:
        table = table.drop_columns(willing, "Largest cost")
    return table, describe_elections_between_offers(results, summary.scenario)


def _describe_reversal(results: StudyResults, summary: ScenarioSummary) -> str:
    """Name an assumption that reverses the first of the screen's effects that any does, unless one has been named."""
    opening = "If all join" if summary.reversal_basis == IF_IMPOSED else "The effect can reverse"
    for row in _list_screen_rows(summary) if summary.baseline and not summary.all_join[1] else ():
        if first := find_exception(results, summary.scenario, summary.reversal_basis, row):
            condition = f"`{first.assumption.name}` is {first.side} {first.turning_point}"
            return f"{opening}: {first.effects} instead, if {condition}."
    return ""
