"""The scenario that a power follows in the rounds in which nobody plays it."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from sim.common.schema.migrations.scenarios import STRENGTH_TYPES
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
    """Join the parts of a policy in consecutive rounds, so that a gradual change goes on instead of restarting."""
    joined: list[PolicyEntry] = []
    latest_parts: dict[tuple[str, int], dict[str, Any]] = {}
    for entry in entries:
        part = dict(entry)
        source = part.pop("part_of", None)
        if source in latest_parts and latest_parts[source]["end"] == part["start"] - 1:
            latest_parts[source]["end"] = part["end"]
            continue
        joined.append(part)
        if source:
            latest_parts[source] = part
    return joined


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
