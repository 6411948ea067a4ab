"""State in a sentence or two what a summary shows: the title of its figure, and the answer of a brief."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from sim.common.schema.tables import ALL_RUNS, IF_IMPOSED
from sim.common.utils.formatting import SMALLEST_MOVE
from sim.common.utils.messages import Message, join_list, join_semicolons, join_sentences, make_sentence
from sim.output.summary.build import MIN_RELIABLE_RUNS
from sim.output.summary.model import Change, ScenarioSummary, SummaryRow
from sim.output.summary.policies import is_pact_the_only_change
from sim.output.summary.rows import ECONOMIC_LOSS, rounds_to_zero
from sim.output.text.phrases import format_country_name, get_great_power_names
from sim.studies.analysis.results import StudyResults

PACT_MOVES_NOTE = Message("A pact's members move by definition; its effect on outsiders is assumed (pact_alienation).")

_SLIGHT_MOVE = 0.1
_MAX_NAMED_COUNTRIES = 3

_LARGE_LOSS = 1.0
"""An economic loss, in % of a year's GDP, beside which "no country moves" would read as "no effect"."""

_MIN_SHARE_OF_CONQUEST = 0.4
"""Ratio of the change in conquests to that in alignment from which conquest, a move of about 1.5, explains most."""


def describe_finding(results: StudyResults, summary: ScenarioSummary) -> str:
    """Describe the scenario as written: the result of its war, who moves, and the chance of an offered pact."""
    sentences = [describe_alignment(results, summary)]
    pact = summary.pact
    if pact and not pact.is_imposed:
        # What follows the chance reads as the pact's effect, so the chance leads only if that is so.
        is_cause = is_pact_the_only_change(results, summary.scenario)
        sentences.insert(0 if is_cause else 1, pact.chance_sentence)
    return join_sentences([*(war.sentences[0] for war in summary.wars[:1]), *sentences])


def describe_alignment(results: StudyResults, summary: ScenarioSummary) -> str:
    """Say who moves in the scenario as written. Without a baseline, count the countries on the hub's side."""
    powers = get_great_power_names(results)
    if summary.baseline is None:
        row = summary.find_row("hub_countries.end")
        if row is None:
            return Message("Where the countries stand in {year}.", year=summary.last_year)
        return Message(
            "On average, {count} of {total} countries are with {hub} in {year}.",
            count=row.level_text,
            total=len(summary.alignment.countries),
            year=summary.last_year,
            **powers,
        )
    if summary.runs < MIN_RELIABLE_RUNS:
        return Message("Too few runs to tell who moves.")

    moves = find_moves(summary)
    conquests = find_conquests(results, summary)
    clauses: list[str] = [
        Message(
            "{country} is conquered more often" if moves[code].difference < 0 else "{country} is conquered less often",
            country=format_country_name(results, code),
        )
        for code in conquests
        if code not in [war.attacked for war in summary.wars]  # the result of its war says so
    ]
    chosen = {code: move.difference for code, move in moves.items() if code not in conquests}
    closer = {code: size for code, size in chosen.items() if size > 0}
    away = {code: size for code, size in chosen.items() if size < 0}
    if closer:
        direction = Message("closer to {hub}", **powers)
        countries = _name_group(results, list(closer), follows_others=bool(conquests))
        if summary.pact and set(closer) == set(summary.pact.invited) and len(closer) > _MAX_NAMED_COUNTRIES:
            countries = Message("the {count} invited countries", count=len(closer))
        clauses.append(_describe_group(countries, closer, direction))
    if away:
        direction = Message("away" if closer else "away from {hub}", **powers)
        countries = _name_group(results, list(away), follows_others=bool(conquests or closer))
        clauses.append(_describe_group(countries, away, direction))
    text = join_semicolons(clauses) or Message(
        "no other country moves clearly" if conquests else "no country moves clearly"
    )
    return make_sentence(text)


def qualify_moves(summary: ScenarioSummary) -> list[str]:
    """Return sentences on what the table of the countries shows, although `describe_alignment` leaves it out."""
    if summary.baseline is None or summary.runs < MIN_RELIABLE_RUNS:
        return []
    moves = find_moves(summary)
    sentences = []
    if any(_has_visible_effect(row) for row in summary.alignment.countries if row.scope not in moves):
        sentences.append(f"Effects under {SMALLEST_MOVE} are not counted.")
    if not moves and (loss := _describe_largest_loss(summary)):
        sentences.append(loss)
    return sentences


def _has_visible_effect(row: SummaryRow) -> bool:
    change = row.changes.get(ALL_RUNS)
    return change is not None and change.is_clear and not rounds_to_zero(row.outcome, change.difference)


def _describe_largest_loss(summary: ScenarioSummary) -> str:
    """Name the country with the largest economic loss. Empty if that loss is small or may be noise."""
    losses = {}
    for group in summary.standings:
        for standing in group:
            for cost in standing.costs:
                if cost.outcome.name == ECONOMIC_LOSS:
                    losses[standing.alignment.label] = cost.changes[ALL_RUNS]
    if not losses:
        return ""
    country = max(losses, key=lambda name: losses[name].difference)
    loss = losses[country]
    if not loss.is_clear or loss.difference < _LARGE_LOSS:
        return ""
    return f"Largest economic loss: {country}, {loss.text.removeprefix('+')}% of a year's GDP."


def find_moves(summary: ScenarioSummary, basis: str = ALL_RUNS) -> dict[str, Change]:
    """Return the changes in alignment that a map colours, because they are clear and not tiny, by country code."""
    moves = {}
    for row in summary.alignment.countries:
        change = row.changes.get(basis)
        if change and change.is_clear and round(abs(change.difference), 2) >= SMALLEST_MOVE:
            moves[row.scope] = change
    return moves


def find_conquests(results: StudyResults, summary: ScenarioSummary, basis: str = ALL_RUNS) -> list[str]:
    """List the countries that move mainly because they are conquered more or less often, which is no choice."""
    if basis == IF_IMPOSED:
        effects = results.scenario_rows("pact_effects", summary.scenario)
        rows = {row["scope"]: row for row in effects if row["outcome"] == "conquered.end"}
    else:
        rows = dict(results.comparison_rows("conquered.end", summary.scenario, "country"))
    return [
        code
        for code, move in find_moves(summary, basis).items()
        if code in rows and -rows[code]["difference"] / move.difference >= _MIN_SHARE_OF_CONQUEST
    ]


def _describe_group(countries: str, moves: Mapping[str, float], direction: str) -> str:
    """Describe countries that move in the same direction."""
    if max(round(abs(size), 2) for size in moves.values()) < _SLIGHT_MOVE:
        direction = Message("slightly {direction}", direction=direction)
    return Message(
        "{countries} moves {direction}" if len(moves) == 1 else "{countries} move {direction}",
        countries=countries,
        direction=direction,
    )


def _name_group(results: StudyResults, codes: Sequence[str], *, follows_others: bool) -> str:
    if len(codes) <= _MAX_NAMED_COUNTRIES:
        return join_list([format_country_name(results, code) for code in codes])
    if len(codes) == len(results.countries):
        return Message("all {count} countries", count=len(codes))
    return Message("{count} others" if follows_others else "{count} countries", count=len(codes))
