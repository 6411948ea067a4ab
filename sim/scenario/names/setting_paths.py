"""Resolve the path of a setting and its scenario, and recognise different paths that lead to the same entry."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from string import ascii_uppercase
from typing import NamedTuple

from sim.common.parsing.files import match_scenario_name
from sim.errors import InputError, InputProblem, SourceLocation, suggest_similar_name
from sim.evidence.records import DYAD_PARAMETERS
from sim.evidence.what_if import WHAT_IF
from sim.policy.base import find_policy_index, list_displaced_fields, name_policy
from sim.policy.builtin import registry
from sim.scenario.models import Scenario
from sim.scenario.names.short_paths import expand_path_for_scenarios


class ResolvedSetting(NamedTuple):
    """A setting that a user has named.

    Attributes:
        path: Its full, canonical path.
        scenario: The name of the only scenario that it applies to; empty if it applies to all.
    """

    path: str
    scenario: str = ""

    def __str__(self) -> str:
        return f"{self.scenario}:{self.path}" if self.scenario else self.path


def resolve_setting(
    text: str, scenarios: Sequence[Scenario], location: SourceLocation, sources: Sequence[object] = ()
) -> ResolvedSetting:
    """Resolve a path as `--set` takes it, such as `tariff` or `B:Japan.trust_in_us`. Validation reports a wrong one.

    Args:
        text: The path, without a value.
        scenarios: The scenarios in the order given.
        location: Where the path is written.
        sources: The scenarios' names or files, as the user gave them.

    Raises:
        InputError: If a prefix does not name one of the scenarios.
    """
    prefix, colon, path = text.rpartition(":")
    selected = list(scenarios)
    if colon:
        indices = select_scenarios(prefix, [scenario.name for scenario in scenarios], sources, location)
        selected = [scenarios[index] for index in indices]
    if 1 < len(selected) < len(scenarios):
        raise InputError([InputProblem(location, "", f"'{prefix}' names several scenarios; use a letter, such as B")])
    name = selected[0].name if len(selected) < len(scenarios) else ""
    return ResolvedSetting(expand_path_for_scenarios(path, selected), name)


def select_scenarios(
    prefix: str, names: Sequence[str], sources: Sequence[object], location: SourceLocation
) -> list[int]:
    """Return the positions of the scenarios that a prefix refers to, by name, by file, or as A, B, C and so on."""
    positions = range(len(names))
    selected = [index for index in positions if prefix in (names[index], *sources[index : index + 1])]
    by_letter = [index for index in positions if prefix and prefix == ascii_uppercase[index : index + 1]]
    if by_letter and len(selected) != 1:  # a scenario called B may be compared with itself
        selected = by_letter
    selected = selected or [index for index in positions if names[index] == match_scenario_name(prefix, names)]
    selected = selected or [index for index, source in enumerate(sources) if source == str(Path(prefix).absolute())]
    if not selected:
        message = f"'{prefix}' is not one of the scenarios"
        if len(names) == 1:
            message += "; there is only one, so omit the prefix or add a scenario"
        raise InputError([InputProblem(location, "", message, suggest_similar_name(prefix, names))])
    return selected


def get_policy_path_in_scenario(scenario: Scenario, index: int) -> str:
    """Return the path of a policy: by its id, else by its type if that is unique, else by its index."""
    return f"policies.{name_policy(index, scenario.policies)}"


def resolve_setting_path_aliases(path: str, scenario: Scenario) -> str:
    """Return the canonical form of a path, which is the same for all paths that lead to one entry.

    A policy can be named by id, type or index, and a relation from either side.
    """
    parts = [part for part in path.split(".") if part != WHAT_IF]
    match parts:
        case ["policies", name, *fields] if (index := find_policy_index(name, scenario.policies)) is not None:
            return ".".join([get_policy_path_in_scenario(scenario, index), *fields])
        case ["countries", country, "exposure", flashpoint]:
            return f"flashpoints.{flashpoint}.exposure.{country}"
        case ["countries", first, relation, second] if relation in DYAD_PARAMETERS:
            return f"countries.{min(first, second)}.{relation}.{max(first, second)}"
    return ".".join(parts)


def setting_overwrites_earlier(path: str, earlier: str, scenario: Scenario) -> bool:
    """Return whether setting a path discards the value that was set under an earlier path."""
    path = resolve_setting_path_aliases(path, scenario)
    earlier = resolve_setting_path_aliases(earlier, scenario)
    if earlier == path or earlier.startswith(f"{path}."):
        return True

    # Some fields exclude each other, such as a tariff's `rate` and `change`.
    policy, _, field = path.removeprefix("policies.").rpartition(".")
    earlier_policy, _, earlier_field = earlier.removeprefix("policies.").rpartition(".")
    if policy != earlier_policy:
        return False
    index = find_policy_index(policy, scenario.policies)
    policy_class = registry().get(policy if index is None else scenario.policies[index].type)
    if policy_class is None:
        return False
    given = [] if index is None else [name for name, value in scenario.policies[index] if value is not None]
    return earlier_field in list_displaced_fields(policy_class, field, given)
