"""Recognise the change of a group's value, which a resolved scenario stores as one value for each member."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sim.scenario.comparison.edits import GroupChange, ScenarioEdit, get_centre, read_value
from sim.scenario.models import Scenario
from sim.scenario.names.country_resolvers import select_groups

_DECIMALS = 6


def mark_group_changes(entries: Sequence[ScenarioEdit], baseline: Scenario, scenario: Scenario) -> list[ScenarioEdit]:
    """Return the entries, with `shared` set where all members of a group have a value and most change alike."""
    by_parameter: dict[str, dict[str, ScenarioEdit]] = defaultdict(dict)
    for entry in entries:
        if entry.parts[0] == "countries":
            _, code, parameter = entry.parts
            by_parameter[parameter][code] = entry

    shared: dict[ScenarioEdit, GroupChange] = {}
    for by_country in by_parameter.values():
        for change, edits in _rank_group_changes(by_country, baseline, scenario):
            free = [edit for edit in edits if edit not in shared]
            if len(free) > max(len(edits) / 2, 1):
                shared |= dict.fromkeys(free, change)
                if change.group in by_country:  # `all` is also stored under its own name
                    shared[by_country[change.group]] = change
    return [replace(entry, shared=shared.get(entry)) for entry in entries]


def find_shared_change(edits: Sequence[ScenarioEdit]) -> GroupChange | None:
    """Return the change of a group to which several edits all belong, if there is one."""
    changes = {edit.shared for edit in edits}
    return changes.pop() if len(changes) == 1 and len(edits) > 1 else None


def _rank_group_changes(
    by_country: Mapping[str, ScenarioEdit], baseline: Scenario, scenario: Scenario
) -> list[tuple[GroupChange, list[ScenarioEdit]]]:
    """List the changes of one parameter that most members of a group have, those with the fewest exceptions first."""
    groups = select_groups(scenario.include, baseline.by_country, scenario.evidence)
    candidates = defaultdict(list)
    for group, members in groups.items():
        if by_country.keys() >= set(members):
            for edit in map(by_country.__getitem__, members):
                for operator, amount in _iter_operations(edit, baseline, scenario):
                    candidates[GroupChange(group, edit.parts[-1], operator, amount)].append(edit)

    coverage = {change: len(edits) / len(groups[change.group]) for change, edits in candidates.items()}
    ranked = sorted(candidates, key=lambda change: -coverage[change])
    return [(change, candidates[change]) for change in ranked if coverage[change] > 0.5]


def _iter_operations(edit: ScenarioEdit, baseline: Scenario, scenario: Scenario) -> Iterator[tuple[str, Any]]:
    """Yield each operator and amount that leads from a value in the baseline to that in the scenario."""
    if edit.before == edit.after:
        return
    if not edit.after:
        yield "reset", None
        return
    before = get_centre(read_value(edit.parts, edit.before, baseline))
    after = get_centre(read_value(edit.parts, edit.after, scenario))
    if isinstance(after, str | int | float):
        yield "=", after
    if isinstance(before, int | float) and isinstance(after, int | float) and before != after:
        yield "+", round(after - before, _DECIMALS)
        if before:
            yield "*", round(after / before, _DECIMALS)
