"""List the values and policies of a baseline and a scenario side by side."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from sim.evidence.records import ALL_COUNTRIES, DYAD_PARAMETERS
from sim.evidence.what_if import WHAT_IF
from sim.policy.base import Policy
from sim.policy.builtin import to_stored_policy
from sim.scenario.comparison.differences import find_counterpart, read_initial_value
from sim.scenario.effective import EffectiveValue, EffectiveValues, is_range_entry
from sim.scenario.models import OVERRIDE_SECTIONS, Scenario

_CONDITION_FIELDS = ("when", "while")
"""A condition replaces a policy's date, so it changes together with `start`."""

Keys = tuple[Any, ...]
"""The place of a value in a resolved scenario."""


class GroupChange(NamedTuple):
    """One change to a parameter of a group's members. The `operator` is `=`, `*`, `+` or `reset`."""

    group: str
    parameter: str
    operator: str
    amount: Any


@dataclass(frozen=True, eq=False)
class ScenarioEdit:
    """A value, a policy or a field of a policy, as a baseline and a scenario write it.

    Attributes:
        parts: Its path, such as `("countries", "JPN", "hub_trust")` or `("policies", "pact", "quorum")`.
        policy: The policy that it belongs to, if any.
        before: What the baseline writes. Empty if it writes nothing.
        after: What the scenario writes.
        shared: The change of a group that it is part of, if any.
    """

    parts: tuple[str, ...]
    policy: Policy | None = None
    before: dict[Keys, Any] = field(default_factory=dict)
    after: dict[Keys, Any] = field(default_factory=dict)
    shared: GroupChange | None = None

    @property
    def path(self) -> str:
        """The path, as for `--set`."""
        return ".".join(self.parts)

    @property
    def family(self) -> str:
        """The type of the policy, or the section of the value."""
        return self.policy.type if self.policy else self.parts[0]

    @property
    def kind(self) -> tuple[str, str]:
        """What the edits of one policy type, or of one parameter in several countries, have in common."""
        return self.parts[0], self.policy.type if self.policy else self.parts[-1]

    @property
    def is_whole_policy(self) -> bool:
        """Whether it adds or removes a policy."""
        return self.policy is not None and len(self.parts) == 2


def list_entries(baseline: Scenario, scenario: Scenario) -> list[ScenarioEdit]:
    """List everything that either scenario writes, whether or not it differs."""
    return [*_iter_policy_entries(baseline, scenario), *_list_value_entries(baseline, scenario)]


def read_value(parts: Sequence[str], written: Mapping[Keys, Any], scenario: Scenario) -> Any:
    """Return what a scenario writes for a value, or else the central value that it runs with."""
    if written:
        return written[max(written, key=len)]  # a what-if takes precedence
    value = read_initial_value(parts, EffectiveValues(scenario))
    return value.value if isinstance(value, EffectiveValue) else value


def get_centre(value: Any) -> Any:
    """Return the central value of a range, and any other value as it is."""
    return value["value"] if is_range_entry(value) else value


def _iter_policy_entries(baseline: Scenario, scenario: Scenario) -> Iterator[ScenarioEdit]:
    """Yield the removed policies, and then the scenario's: whole if they are new, and otherwise field by field."""
    removed = list(baseline.policies)
    counterparts = {}
    for index, policy in enumerate(scenario.policies):
        counterpart = policy if policy in removed else find_counterpart(policy, baseline, scenario)
        if counterpart is not None and counterpart in removed:
            removed.remove(counterpart)
            counterparts[index] = counterpart

    for index, policy in enumerate(removed, start=len(scenario.policies)):
        yield ScenarioEdit(_locate_policy(policy), policy, before={("policies", index): to_stored_policy(policy)})
    for index, policy in enumerate(scenario.policies):
        if index in counterparts:
            yield from _list_field_entries(counterparts[index], policy, index)
        else:
            yield ScenarioEdit(_locate_policy(policy), policy, after={("policies", index): to_stored_policy(policy)})


def _locate_policy(policy: Policy) -> tuple[str, str]:
    return "policies", policy.id or policy.type


def _list_field_entries(old: Policy, new: Policy, index: int) -> list[ScenarioEdit]:
    before = to_stored_policy(old.model_copy(update={"id": new.id}))  # a new name is no change
    after = to_stored_policy(new)
    entries: dict[str, ScenarioEdit] = {}
    for name in before | after:
        subject = "start" if name in _CONDITION_FIELDS else name
        entry = entries.setdefault(subject, ScenarioEdit((*_locate_policy(new), subject), new))
        if name in before:
            entry.before["policies", index, name] = before[name]
        if name in after:
            entry.after["policies", index, name] = after[name]
    return list(entries.values())


def _list_value_entries(baseline: Scenario, scenario: Scenario) -> list[ScenarioEdit]:
    """List every value that either scenario writes outside its policies. A what-if goes with its parameter."""
    owners: dict[frozenset[str], str] = {}
    after = _read_values(scenario, owners)
    before = _read_values(baseline, owners)
    entries: dict[Keys, ScenarioEdit] = {}
    for keys, value in (before | after).items():
        parts = tuple(key for key in keys if key != WHAT_IF)
        if parts[0] == "postures" and (parts[1] in baseline.evidence.postures) != (
            parts[1] in scenario.evidence.postures
        ):
            parts = parts[:2]  # a posture is added or removed as a whole
        entry = entries.setdefault(parts, ScenarioEdit(parts))
        if parts[0] == "countries" and parts[1] not in (ALL_COUNTRIES, *scenario.include):
            entry.before[keys] = entry.after[keys] = value  # the country is not simulated, so this is no change
            continue
        if keys in before:
            entry.before[keys] = before[keys]
        if keys in after:
            entry.after[keys] = after[keys]
    return list(entries.values())


def _read_values(scenario: Scenario, owners: dict[frozenset[str], str]) -> dict[Keys, Any]:
    """Return a scenario's values. One between two countries goes to the first that writes it, as `owners` records."""
    values: dict[Keys, Any] = {}
    for keys, value in _iter_values(scenario):
        match keys:
            case ("countries", code, relation) if relation in DYAD_PARAMETERS and code in scenario.include:
                for other, number in value.items():
                    owner = owners.setdefault(frozenset((relation, code, other)), code)
                    values.setdefault(("countries", owner, relation), {})[other if owner == code else code] = number
            case _:
                values[keys] = value
    return values


def _iter_values(scenario: Scenario) -> Iterator[tuple[Keys, Any]]:
    for section in OVERRIDE_SECTIONS:
        for key, entry in getattr(scenario, section).items():
            if section == "parameters":
                yield (section, key), entry
                continue
            for name, value in entry.items():
                if name != WHAT_IF:
                    yield (section, key, name), value
            for name, value in entry.get(WHAT_IF, {}).items():
                yield (section, key, WHAT_IF, name), value
