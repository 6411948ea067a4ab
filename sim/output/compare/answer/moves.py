"""Decide which changes in alignment count as moves, and say who has moved."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from sim.common.utils.formatting import SMALLEST_MOVE, format_signed
from sim.common.utils.messages import Message, join_list, join_semicolons, translatable
from sim.output.compare.answer.parts import Change
from sim.output.compare.answer.rows import has_alignment
from sim.output.shared.phrases import format_country_name, get_great_power_names
from sim.studies.analysis.results import StudyResults

MIN_RELIABLE_RUNS = 30
"""With fewer runs, the output warns that its results are unreliable."""

MAX_NAMED_MOVERS = 3

LARGE_MOVE = 0.05
"""A smaller change in alignment makes a headline only if nothing else does."""

_DIRECTIONS = translatable(
    {1: ("closer to {hub}", "furthest towards {hub}"), -1: ("away from {hub}", "furthest from {hub}")}
)
"""By the sign of the moves: their direction if all movers are named, and if only the largest are."""

_MIN_SHARE_OF_CONQUEST = 0.4
"""Ratio of the change in conquests to that in alignment from which conquest, a move of about 1.5, explains most."""


class Mover(NamedTuple):
    """A country that moves.

    Attributes:
        name: Its name within a sentence.
        size: Its change in alignment.
    """

    name: str
    size: float


def is_large_enough(difference: float) -> bool:
    """Return whether a change in alignment, as it reads with two decimals, is large enough to count as a move."""
    return round(abs(difference), 2) >= SMALLEST_MOVE


def is_move(change: Change) -> bool:
    """Return whether a change in alignment is neither noise nor tiny."""
    return change.is_clear and is_large_enough(change.difference)


def is_moved_by_conquest(move: float, more_conquered: float) -> bool:
    """Return whether a move is mainly due to the change in the share of runs in which the country is conquered."""
    return bool(-more_conquered / move >= _MIN_SHARE_OF_CONQUEST)


def describe_moves(results: StudyResults, moves: Mapping[str, float], *, max_named: int = MAX_NAMED_MOVERS) -> str:
    """Describe the changes in alignment in a comparison, given by country code. Empty if there are none."""
    movers = [Mover(format_country_name(results, code), size) for code, size in moves.items()]
    return describe_movers(results, movers, max_named, is_alignment=has_alignment(results, results.scenarios[0]))


def describe_movers(
    results: StudyResults, movers: Iterable[Mover], max_named: int = MAX_NAMED_MOVERS, *, is_alignment: bool = True
) -> str:
    """Name the largest movers, each with its own number. Where most countries move alike, name only their leader."""
    ranked = sorted(movers, key=lambda mover: -abs(mover.size))
    labels: dict[Mover, str] = {}
    for mover in ranked[:max_named]:
        size = format_signed(mover.size)
        if is_alignment and not labels:
            size = Message("{size} in alignment", size=size)
        labels[mover] = Message("{country} ({size})", country=mover.name, size=size)

    groups: dict[int, list[Mover]] = {}
    for mover in ranked:
        groups.setdefault(1 if mover.size > 0 else -1, []).append(mover)

    clauses = []
    for sign, group in groups.items():
        named = [labels[mover] for mover in group if mover in labels]
        if not named:
            continue
        are_most = len(group) > max(max_named, len(results.manifest.facts.countries) / 2)
        of_all, of_largest = _DIRECTIONS[sign]
        template = of_all if are_most or len(named) == len(group) else of_largest
        direction: str = Message(template, **get_great_power_names(results))
        if are_most:
            clauses.append(
                Message("most countries move {direction}, led by {country}", direction=direction, country=named[0])
            )
        elif len(named) == 1:
            clauses.append(Message("{countries} moves {direction}", countries=named[0], direction=direction))
        else:
            clauses.append(Message("{countries} move {direction}", countries=join_list(named), direction=direction))
    return join_semicolons(clauses)
