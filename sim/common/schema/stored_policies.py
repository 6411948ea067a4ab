"""Read the built-in policies of a resolved scenario, as a manifest of any version stores them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from yaml.representer import Representer, SafeRepresenter

from sim.common.utils.messages import Message

Settings = Mapping[str, Any]
"""A resolved scenario, or one of its policies."""

ANNOUNCEABLE_TYPES = ("tariff", "embargo", "export_controls")


class CustomPolicyEntry(dict[str, Any]):
    """The fields of a policy whose type a plugin defines. A built-in type may have the same name."""


# It is plain data to users who write a resolved scenario as YAML.
for _representer in (SafeRepresenter, Representer):
    _representer.add_representer(CustomPolicyEntry, SafeRepresenter.represent_dict)

TAXED_POWER = "CHN"
"""The challenger for which the evidence has a tariff of the hub, so that a tariff can name it."""


def get_builtin_type(policy: Settings) -> str | None:
    """Return the type of a built-in policy, or None for a custom one."""
    return None if isinstance(policy, CustomPolicyEntry) else str(policy["type"])


def list_builtin_policies(scenario: Settings, *types: str) -> list[Settings]:
    """Return the policies of a scenario that have one of some built-in types."""
    return [policy for policy in scenario.get("policies") or () if get_builtin_type(policy) in types]


def has_hubless_pact(scenario: Settings) -> bool:
    """Return whether a scenario has a pact that the hub is not part of."""
    policies = scenario.get("policies") or ()
    has_alliance = any(policy["type"] == "minilateral" and policy.get("duty") for policy in policies)
    has_formal_pact = any(policy["type"] == "formal_pact" for policy in policies)  # it takes precedence
    return any(policy.get("led") is False for policy in policies) or (has_alliance and not has_formal_pact)


def may_add_presence(scenario: Settings) -> bool:
    """Return whether a scenario can add to the hub's troops, guarantees or institutions in some country."""
    changes = [policy["change"] for policy in list_builtin_policies(scenario, "troop_change", "security_guarantee")]
    names = [policy["parameter"] for policy in list_builtin_policies(scenario, "set_parameter")]
    for entry in (scenario.get("countries") or {}).values():
        names += [*entry, *(entry.get("what_if") or ())]
    has_ties = bool(list_builtin_policies(scenario, "institution", "minilateral"))
    return has_ties or max(changes, default=0) > 0 or any(name.endswith(("hub_troops", "guarantee")) for name in names)


def is_conditional(policy: Settings) -> bool:
    """Return whether a built-in policy has a condition, so that it acts only in some runs and in different years."""
    return bool(policy.get("when") or policy.get("while"))


def is_stored_as_announced(policy: Settings) -> bool:
    """Return whether countries foresee a policy. A custom type may give `announced` another meaning."""
    return get_builtin_type(policy) in ANNOUNCEABLE_TYPES and bool(policy.get("announced"))


def read_start_year(policy: Settings) -> int:
    """Return the year of a policy's `start`. With a condition, that is only the earliest in which it can act."""
    return int(str(policy.get("start", 0))[:4])  # a start is a year or an ISO date


def read_first_active_year(policy: Settings, scenario: Settings) -> int:
    """Return the year of a dated offer or war. Neither happens in the first step."""
    second_step = scenario.get("horizon", {}).get("start", 0) + scenario.get("step", 1)
    return max(read_start_year(policy), int(second_step))


def list_wars(scenario: Settings) -> list[Settings]:
    """Return the `war` policies of a scenario, with or without a condition, except those that script only a crisis."""
    return [policy for policy in list_builtin_policies(scenario, "war") if policy.get("severity", "war") == "war"]


def list_blockades(scenario: Settings) -> list[Settings]:
    """Return the `war` policies of a scenario that script a blockade, with or without a condition."""
    return [policy for policy in list_builtin_policies(scenario, "war") if policy.get("severity") == "blockade"]


def list_dated_wars(scenario: Settings, year: float) -> list[Settings]:
    """Return the wars that a scenario starts in a year in every run."""
    wars = [war for war in list_wars(scenario) if not is_conditional(war)]
    return [war for war in wars if read_first_active_year(war, scenario) == int(year)]


def describe_stored_period(policy: Mapping[str, Any]) -> str:
    """Give the dates of a policy as they were written, such as `from 2027 for 3 years`."""
    if policy.get("end") == policy["start"]:
        return Message("in {first_date}", first_date=policy["start"])
    if "end" in policy:
        return Message("from {first_date} to {last_date}", first_date=policy["start"], last_date=policy["end"])
    period: str = Message("from {first_date}", first_date=policy["start"])
    if years := policy.get("duration"):
        period += " for 1 year" if years == 1 else f" for {years:g} years"
    return period


def taxes_challenger(scenarios: Iterable[Settings], varied_paths: Iterable[str] = ()) -> bool:
    """Return whether a tariff of some scenarios, or one that a sweep adds, names the challenger."""
    for scenario in scenarios:
        if any(TAXED_POWER in (tariff.get("countries") or ()) for tariff in list_builtin_policies(scenario, "tariff")):
            return True
    return any(f"policies.tariff_{TAXED_POWER}." in path for path in varied_paths)
