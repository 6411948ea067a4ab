"""Order changes so that no step applies a level in years or countries in which another level replaces it.

A tariff of 50% that gives way to one of 20% is added after that one. Otherwise it would last to the end in its own
step, and the 20% would count as a gain.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from enum import IntEnum
from itertools import product
from typing import NamedTuple

from sim.evidence.canonical_names import canonicalize_setting_path
from sim.evidence.records import ALL_COUNTRIES
from sim.policy.base import Policy, get_condition, get_overlap_rule
from sim.policy.builtin import FormalPact, SetParameter, Tariff
from sim.scenario.comparison.edits import ScenarioEdit
from sim.scenario.models import Scenario

_SCOPE_FIELDS = ("start", "end", "duration", "countries", "country", "exclusive")


class _Rank(IntEnum):
    """The order of levels with the same precedence. A higher one replaces a lower one."""

    GENERAL = 0  # for all countries by default
    SPECIFIC = 1  # for named countries, or the only one of its kind
    TARIFF_CHANGE = 2  # only an exclusive rate of higher precedence replaces it


class _Level(NamedTuple):
    """What a value or a policy sets.

    Attributes:
        targets: Pairs of a quantity and a country.
        rank: Among levels of one precedence, it replaces those of lower rank, and earlier ones of its own rank.
        precedence: It replaces all levels of lower precedence. Exclusive tariffs and `set` policies have more than 0.
        span: The years in which it can hold.
        is_conditional: Whether it can start at any time within them.
        is_added: Whether it adds to others, so that it can be replaced but replaces nothing.
        n_payers: The number of countries of a tariff's rate. With equal starts, the rate for fewer holds.
    """

    targets: frozenset[tuple[str, str]]
    rank: _Rank
    precedence: int = 0
    span: tuple[float, float] = (-math.inf, math.inf)
    is_conditional: bool = False
    is_added: bool = False
    n_payers: int = 0

    def overlaps(self, other: _Level) -> bool:
        is_simultaneous = self.span[0] < other.span[1] and other.span[0] < self.span[1]
        return is_simultaneous and not self.targets.isdisjoint(other.targets)

    def replaces(self, other: _Level) -> bool:
        latest_start = self.span[1] if self.is_conditional else self.span[0]
        priority = (self.precedence, self.rank, latest_start, -self.n_payers)
        is_higher = priority > (other.precedence, other.rank, other.span[0], -other.n_payers)
        return not self.is_added and is_higher and self.overlaps(other)


def order_replaced_levels(
    groups: Sequence[list[ScenarioEdit]], entries: Sequence[ScenarioEdit], scenario: Scenario
) -> list[list[ScenarioEdit]]:
    """Reorder a few groups of edits where a level requires it, and merge those that no order suits.

    Args:
        groups: The edits of each step, in their usual order.
        entries: The entries of both scenarios, including the unchanged ones.
        scenario: Gives the countries and the years.
    """
    levels = {entry: level for entry in entries if (level := _read_level(entry, scenario))}
    staying = {level for entry, level in levels.items() if entry.before and entry.after}

    def must_precede(first: ScenarioEdit, second: ScenarioEdit) -> bool:
        if first not in levels or second not in levels or (first.policy and first.policy is second.policy):
            return False
        one, other = levels[first], levels[second]
        if _stays(first) and _stays(second):
            return (not _existed(first) or first.parts[-1] in _SCOPE_FIELDS) and one.replaces(other)
        if _existed(first) and _existed(second):
            return not _stays(second) and other.replaces(one)
        # One is exchanged for the other. Between two steps, a third level would show through.
        return one.overlaps(other) and any(one.replaces(third) and other.replaces(third) for third in staying)

    indices = range(len(groups))
    needed = {index: {index} for index in indices}
    for first, second in product(indices, repeat=2):
        if first != second and any(must_precede(*pair) for pair in product(groups[first], groups[second])):
            needed[second].add(first)
    for middle, index in product(indices, repeat=2):  # Warshall's transitive closure
        if middle in needed[index]:
            needed[index] |= needed[middle]

    ordered = []
    done: set[int] = set()
    for index in indices:
        for earlier in sorted(needed[index], key=lambda other: (len(needed[other]), other)):
            if together := sorted(needed[earlier] - done):
                ordered.append([edit for member in together for edit in groups[member]])
                done.update(together)
    return ordered


def _existed(edit: ScenarioEdit) -> bool:
    """Return whether the baseline has the value or the policy that an edit belongs to."""
    return bool(edit.before) or (edit.policy is not None and not edit.is_whole_policy)


def _stays(edit: ScenarioEdit) -> bool:
    """Return whether the scenario has it."""
    return bool(edit.after) or (edit.policy is not None and not edit.is_whole_policy)


def _read_level(edit: ScenarioEdit, scenario: Scenario) -> _Level | None:
    policy = edit.policy
    if policy is None:
        return _read_parameter_level(edit.parts, scenario)
    level = _read_policy_level(policy, scenario)
    if level is None:
        return None
    start, end = policy.span
    if get_condition(policy):  # it answers the previous step
        return level._replace(span=(max(start, scenario.start + scenario.step), end), is_conditional=True, n_payers=0)
    return level._replace(span=(start, end))


def _read_policy_level(policy: Policy, scenario: Scenario) -> _Level | None:
    """Return a built-in policy's targets and rank. The code of a custom one is not called."""
    rule = get_overlap_rule(type(policy))
    if rule is None or isinstance(policy, FormalPact):
        return None
    if isinstance(policy, SetParameter):
        parts = canonicalize_setting_path(policy.parameter).split(".")
        return _read_parameter_level(parts, scenario)._replace(precedence=1)

    rank = _Rank.GENERAL if policy.gives_way else _Rank.SPECIFIC
    own_targets = frozenset(product([policy.type], vars(policy).get("countries") or scenario.include))
    if isinstance(policy, Tariff):
        if policy.rate is not None:
            return _Level(own_targets, rank, policy.precedence, n_payers=len(own_targets))
        if policy.coverage != 1:  # no rate replaces a sectoral change
            return None
        return _Level(own_targets, _Rank.TARIFF_CHANGE, policy.precedence, is_added=True)
    if rule.later_holds:
        return None if get_condition(policy) else _Level(own_targets, _Rank.GENERAL)

    targets: set[tuple[str, str]] = set()
    for quantity, codes in policy.fixes().items():
        targets.update(product([quantity], codes or scenario.include))
    return _Level(frozenset(targets), rank)


def _read_parameter_level(parts: Sequence[str], scenario: Scenario) -> _Level:
    section, owner, *fields = parts
    is_for_all = (section, owner) == ("countries", ALL_COUNTRIES)
    owners = scenario.include if is_for_all else [owner]
    targets = frozenset(product([".".join([section, *fields])], owners))
    return _Level(targets, _Rank.GENERAL if is_for_all else _Rank.SPECIFIC)
