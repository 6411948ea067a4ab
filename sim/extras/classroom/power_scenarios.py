"""The scenario that a power follows in the rounds in which nobody plays it."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import cache
from typing import Any

from sim.common.parsing.scalars import to_decimal_year
from sim.common.schema.migrations.levels import STRENGTH_TYPES
from sim.extras.classroom.deck import ROUNDS_SET_DATES
from sim.policy.builtin import registry
from sim.scenario.loader import load_scenario
from sim.scenario.reactions import reject_conditions

PolicyEntry = Mapping[str, Any]


@cache
def load_power_policies(scenario: str) -> list[PolicyEntry]:
    """Load the policies of a power's scenario, except pacts, because the game has its own."""
    loaded = load_scenario(scenario)
    reject_conditions(loaded, ROUNDS_SET_DATES)
    policies: list[dict[str, Any]] = loaded.resolved()["policies"]
    for entry, policy in zip(policies, loaded.policies, strict=True):
        if policy.duration:  # rounds consist of whole years
            entry.update(duration=None, end=math.ceil(policy.span[1]) - 1)
    return [policy for policy in policies if policy["type"] != "formal_pact"]


def cut_round(policies: Sequence[PolicyEntry], power: str, first: int, last: int) -> Iterator[PolicyEntry]:
    """Yield the parts of a power's policies that fall into the years of a round, for `join_rounds`."""
    for index, policy in enumerate(policies):
        is_strength = policy["type"] in STRENGTH_TYPES
        start = policy["start"]
        if _get_year(start) < first:
            if registry()[policy["type"]].one_time:
                continue
            start = _find_resumption(policy, policies, first, last) if is_strength else first
        end = policy.get("end") or last
        if _get_year(end) > last:
            end = last
        if _get_year(start) <= _get_year(end):
            # A strength starts again in each round, as a card does, so that the round's event multiplies it.
            source = None if is_strength else (power, index)
            yield {**policy, "id": None, "start": start, "end": end, "part_of": source}


def join_rounds(entries: Iterable[PolicyEntry]) -> list[PolicyEntry]:
    """Join the parts of each policy, so that a gradual change goes on instead of restarting."""
    joined: list[tuple[PolicyEntry, float]] = []
    parts_by_source: dict[tuple[str, int], list[dict[str, Any]]] = {}
    for entry in entries:
        part = dict(entry)
        source = part.pop("part_of", None)
        earlier = parts_by_source.setdefault(source, []) if source else []
        if earlier and earlier[-1]["end"] == part["start"] - 1:
            earlier[-1]["end"] = part["end"]
        else:
            joined.append((part, sum(map(_measure_years, earlier))))
            earlier.append(part)
    return [policy for part, elapsed in joined for policy in _resume(part, elapsed)]


def _resume(policy: PolicyEntry, elapsed: float) -> list[PolicyEntry]:
    """Return the policies that continue a gradual change which has already run for some years.

    The level that it had reached returns at once, and the rest follows in the remaining years.
    """
    if not (elapsed and policy.get("years")):
        return [policy]
    progress = min(elapsed / policy["years"], 1.0)
    rest = {**policy, "years": max(policy["years"] - elapsed, 0.0)}
    match policy:
        case {"type": "arms_and_technology", "change": change}:  # what was delivered has stayed
            return [rest | {"change": (1 + change) / (1 + change * progress) - 1, "trust": 0.0}] if progress < 1 else []
        case {"type": "hub_exit", "share": share} if progress < 1:  # each withdrawal takes a share of what is left
            reached = share * progress
            return [rest | {"share": reached, "years": 0.0}, rest | {"share": (share - reached) / (1 - reached)}]
        case {"type": "regime_change" | "trade_access", "change": change} if progress < 1:
            return [rest | {"change": change * progress, "years": 0.0}, rest | {"change": change * (1 - progress)}]
    return [rest]


def _measure_years(part: PolicyEntry) -> float:
    """Return for how many years a part of a policy is in force."""
    start, end = (date.fromisoformat(day) if isinstance(day, str) else day for day in (part["start"], part["end"]))
    return to_decimal_year(end, closing=True) - to_decimal_year(start)


def _find_resumption(strength: PolicyEntry, policies: Sequence[PolicyEntry], first: int, last: int) -> int:
    """Return the first year of a round in which no later strength replaces this one. Equal starts would multiply."""
    year = first
    # As text, years and days sort in the order of time.
    for other in sorted(policies, key=lambda policy: str(policy["start"])):
        if other["type"] == strength["type"] and str(strength["start"]) < str(other["start"]) <= str(year):
            year = max(year, _get_year(other.get("end") or last) + 1)
    return year


def _get_year(moment: int | str) -> int:
    """Return the year of a policy's start or end, which may be a day such as "2028-07-01"."""
    return int(str(moment)[:4])
