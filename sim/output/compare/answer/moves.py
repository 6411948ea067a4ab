"""Decide which changes in alignment count as moves, and say who differs from the baseline."""

from __future__ import annotations

from collections.abc import Mapping

from sim.common.utils.formatting import SMALLEST_MOVE, format_fixed_decimals
from sim.common.utils.messages import Message, join_list, join_semicolons, translatable
from sim.output.compare.answer.parts import Change
from sim.output.shared.phrases import format_country_name, get_great_power_names
from sim.studies.analysis.results import StudyResults

MIN_RELIABLE_RUNS = 30
"""With fewer runs, the output warns that its results are unreliable."""

MAX_NAMED_MOVERS = 3

LARGE_MOVE = 0.05
"""A smaller change in alignment makes a headline only if nothing else does."""

NO_MOVES = Message("no country differs clearly from the baseline")

_DIRECTIONS = translatable({1: "closer to {hub} than in the baseline", -1: "further from {hub} than in the baseline"})

_MIN_SHARE_OF_CONQUEST = 0.4
"""Ratio of the change in conquests to that in alignment from which conquest, a move of about 1.5, explains most."""

_MIN_SHARE_OF_MEMBERSHIP = 0.5


def is_large_enough(difference: float) -> bool:
    """Return whether a change in alignment, as it reads with two decimals, is large enough to count as a move."""
    return round(abs(difference), 2) >= SMALLEST_MOVE


def is_move(change: Change) -> bool:
    """Return whether a change in alignment is neither noise nor tiny."""
    return change.is_clear and is_large_enough(change.difference)


def is_moved_by_conquest(move: float, more_conquered: float) -> bool:
    """Return whether a move is mainly due to the change in the share of runs in which the country is conquered."""
    return bool(-more_conquered / move >= _MIN_SHARE_OF_CONQUEST)


def is_moved_by_membership(move: Change, more_members: float) -> bool:
    """Return whether a move is mainly due to the change in a country's share of runs in a pact, which lies near +1."""
    by_membership = more_members * (1 - min(move.before, move.after))
    return by_membership / move.difference >= _MIN_SHARE_OF_MEMBERSHIP


def describe_moves(results: StudyResults, moves: Mapping[str, Change], *, max_named: int = MAX_NAMED_MOVERS) -> str:
    """Name the largest movers, given by country code, with the levels of the first in each direction. Empty if none."""
    ranked = sorted(moves, key=lambda code: -abs(moves[code].difference))
    groups: dict[int, list[str]] = {}
    for code in ranked:
        groups.setdefault(1 if moves[code].difference > 0 else -1, []).append(code)

    clauses: list[str] = []
    for sign, group in groups.items():
        named = [format_country_name(results, code) for code in group if code in ranked[:max_named]]
        if not named:
            continue
        named[0] = _add_levels(named[0], moves[group[0]])
        words = {"direction": Message(_DIRECTIONS[sign], **get_great_power_names(results)), "count": str(len(group))}
        if len(group) > max(max_named, len(results.manifest.facts.countries) / 2):
            clause = Message("most countries are {direction}, led by {country}", country=named[0], **words)
        elif len(group) > len(named):
            clause = Message("{count} countries are {direction}, led by {country}", country=join_list(named), **words)
        elif len(group) > 1:
            clause = Message("{countries} are {direction}", countries=join_list(named), **words)
        else:
            clause = Message("{countries} is {direction}", countries=named[0], **words)
        clauses.append(clause)
    return join_semicolons(clauses)


def _add_levels(country: str, move: Change) -> str:
    return Message(
        "{country} (alignment {after}, instead of {before})",
        country=country,
        after=format_fixed_decimals(move.after),
        before=format_fixed_decimals(move.before),
    )
