"""List the values in which scenarios differ from their baseline, however they were written."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from sim.common.schema.manifest import ManifestOverrideEntry, OverrideEffect, ValueChange
from sim.evidence.records import ALL_COUNTRIES
from sim.evidence.retired import VALUELESS_PARAMETERS
from sim.policy.base import Policy, find_policy_index, get_condition
from sim.policy.builtin import FormalPact, SetParameter, Tariff
from sim.scenario.effective import EffectiveValue, EffectiveValues, find_drawable_parameter
from sim.scenario.lookup import find_evidence_value, is_relation
from sim.scenario.models import OVERRIDE_SECTIONS, Scenario
from sim.scenario.override_records import compare_tariff_with_baseline

Differences = dict[str, tuple[ManifestOverrideEntry, ...]]
"""Entries with the baseline's value and a scenario's, by the name of that scenario."""


def build_difference_records(scenarios: Sequence[Scenario], varied: Collection[str] = ()) -> Differences:
    """Return the differences from the first scenario that the records of overrides do not state already.

    Args:
        scenarios: The scenarios of a study, starting with the baseline.
        varied: The paths that a sweep varies, so that the scenarios' own values are not simulated.
    """
    baseline, *others = scenarios
    before = EffectiveValues(baseline)
    records = {}
    for scenario in others:
        after = EffectiveValues(scenario)
        stated = set(_iter_stated_changes(scenario))
        entries = [entry for entry in _compare_settings(before, after) if _identify_change(entry) not in stated]
        entries += _compare_policies(before, after, varied, is_pair=len(others) == 1)
        entries = [entry for entry in entries if entry.path not in varied]
        if entries:
            records[scenario.name] = tuple(entries)
    return records


def _identify_change(entry: ManifestOverrideEntry) -> tuple[str, str]:
    return entry.path, _identify_value(entry.before)


def _identify_value(value: Any) -> str:
    return str(float(value) if isinstance(value, int | float) else value)


def _iter_stated_changes(scenario: Scenario) -> Iterator[tuple[str, str]]:
    """Yield the path and the old value of each single value that the scenario's overrides describe."""
    for override in scenario.overrides:
        yield override.path, _identify_value(override.before)
    for path, effect in scenario.effects.items():
        for code, change in effect.values.items():
            yield path.replace(f".{ALL_COUNTRIES}.", f".{code}."), _identify_value(change.before[1])


# --- Parameters, postures and relations ---


def _compare_settings(before: EffectiveValues, after: EffectiveValues) -> Iterator[ManifestOverrideEntry]:
    """Yield the differing values outside the policies. A relation that is written in both directions counts once."""
    paths = [*_iter_written_paths(after.scenario), *_iter_written_paths(before.scenario)]
    seen = set()
    for parts in paths:
        key = frozenset(parts[1:] if is_relation(parts) else parts)
        if key in seen:
            continue
        seen.add(key)
        old, new = _read_value(parts, before), _read_value(parts, after)
        if old == new or old is None or new is None:
            continue
        if isinstance(old, EffectiveValue) and isinstance(new, EffectiveValue):
            yield _build_entry(parts, old, new)
        else:
            yield ManifestOverrideEntry(path=".".join(parts), before=old, after=new)


def _iter_written_paths(scenario: Scenario) -> Iterator[tuple[str, ...]]:
    """Yield the path of each single value that a scenario may have changed from the evidence."""
    for section in OVERRIDE_SECTIONS:
        if section == "parameters":
            yield from ((section, name) for name in scenario.parameters)
            continue
        for key, entry in scenario.values_in(section).items():
            if section == "countries" and key not in scenario.include:
                continue
            for name, value in entry.items():
                if not is_relation((section, key, name, "")):
                    yield section, key, name
                elif section == "flashpoints":  # its claims replace all earlier ones
                    yield from ((section, key, name, code) for code in scenario.include)
                elif isinstance(value, Mapping):
                    yield from ((section, key, name, other) for other in value)


def _read_value(parts: Sequence[str], values: EffectiveValues) -> EffectiveValue | str | None:
    """Return the value that a scenario starts with; None for an entry that the model does not read."""
    evidence = values.scenario.evidence
    match parts:
        case ["countries", code, name, *_] if code not in values.scenario.include or name in VALUELESS_PARAMETERS:
            return None
        case ["countries", code, "posture"]:
            return values.find_status(code)[0]
        case ["countries", code, "treaty"]:
            return str(values.scenario.by_country.get(code, {}).get("treaty", evidence.countries[code].treaty.value))
    path = ".".join(parts)
    if path in values.assigned or find_drawable_parameter(path, evidence):
        return values[path]
    # The evidence omits pairs that have no relation.
    number = getattr(find_evidence_value(parts, evidence), "value", 0.0 if is_relation(parts) else None)
    return None if number is None else EffectiveValue.from_entry(number)


def _build_entry(
    parts: Sequence[str], old: EffectiveValue, new: EffectiveValue, *remarks: str
) -> ManifestOverrideEntry:
    code = parts[1] if parts[0] == "countries" else ""
    change = ValueChange(before=(old.low, old.value, old.high), after=(new.low, new.value, new.high))
    effect = OverrideEffect(values={code: change}, remarks=remarks)
    if old.value == new.value:  # only the ranges differ
        return ManifestOverrideEntry(path=".".join(parts), before=old.to_entry(), after=new.to_entry())
    return ManifestOverrideEntry(path=".".join(parts), before=old.value, after=new.value, effect=effect)


# --- Policies ---


def _compare_policies(
    before: EffectiveValues, after: EffectiveValues, varied: Collection[str], *, is_pair: bool
) -> Iterator[ManifestOverrideEntry]:
    """Yield the changed fields of the policies that both scenarios have, and the values that new policies replace."""
    baseline, scenario = before.scenario, after.scenario
    overridden = _index_policy_paths([override.path for override in scenario.overrides], scenario)
    swept = _index_policy_paths(varied, scenario)
    for index, policy in enumerate(scenario.policies):
        path = f"policies.{policy.id or index}"
        if counterpart := _find_counterpart(policy, baseline, scenario):
            for field, old, new in _compare_fields(counterpart, policy):
                field_path = overridden.get((index, field), f"{path}.{field}")
                is_stated = (field_path, _identify_value(old)) in _iter_stated_changes(scenario)
                if not is_stated and (index, field) not in swept:
                    yield ManifestOverrideEntry(path=field_path, before=old, after=new)
        elif any(position == index for position, _ in (*overridden, *swept)):
            continue
        elif isinstance(policy, SetParameter):
            yield from _compare_dated_values(policy, before)
        elif isinstance(policy, Tariff) and is_pair and not (scenario.sentence or varied or get_condition(policy)):
            effect = compare_tariff_with_baseline(policy, scenario, baseline)
            yield ManifestOverrideEntry(path=path, after=_dump_fields(policy), effect=effect)


def _index_policy_paths(paths: Collection[str], scenario: Scenario) -> dict[tuple[int | None, str], str]:
    """Return the paths into policies by position and field, because a policy has several names."""
    indexed = {}
    for path in paths:
        match path.split("."):
            case ["policies", name, *fields]:
                indexed[find_policy_index(name, scenario.policies), ".".join(fields)] = path
    return indexed


def _find_counterpart(policy: Policy, baseline: Scenario, scenario: Scenario) -> Policy | None:
    """Return the baseline's version of a policy: the one with its id, or else the only unmatched one of its kind."""
    if policy in baseline.policies:
        return policy
    kind = _get_kind(policy)
    old = [other for other in baseline.policies if _get_kind(other) == kind and other not in scenario.policies]
    new = [other for other in scenario.policies if _get_kind(other) == kind and other not in baseline.policies]
    for other in old:
        if policy.id and other.id == policy.id:
            return other
    return old[0] if len(old) == len(new) == 1 else None


def _get_kind(policy: Policy) -> tuple[str, str]:
    return policy.type, policy.parameter if isinstance(policy, SetParameter) else ""


def _compare_fields(before: Policy, after: Policy) -> Iterator[tuple[str, Any, Any]]:
    old, new = _dump_fields(before), _dump_fields(after)
    for field in {**old, **new}:
        if old.get(field) != new.get(field):
            yield field, old.get(field), new.get(field)


def _dump_fields(policy: Policy) -> dict[str, Any]:
    """Return the fields that a policy runs with, by their paths within it."""
    fields: dict[str, Any] = {}
    for name, value in policy.model_dump(mode="json", exclude={"id"}, exclude_none=True).items():
        if isinstance(value, dict):
            fields |= {f"{name}.{key}": item for key, item in value.items()}
        else:
            fields[name] = value
    if isinstance(policy, FormalPact):
        fields["quorum"] = policy.needed
    return fields


def _compare_dated_values(policy: SetParameter, before: EffectiveValues) -> Iterator[ManifestOverrideEntry]:
    """Yield the values that a policy sets, with those that the baseline has at its start."""
    scenario = before.scenario
    start = policy.span[0]
    if policy.sets_state or start >= scenario.end + 1:
        return
    in_force: dict[str, float] = {}
    for other in scenario.policies:
        if isinstance(other, SetParameter) and other.span[0] <= start < other.span[1]:
            in_force |= dict.fromkeys(other.list_paths(scenario.include), other.value)
    for path in policy.list_paths(scenario.include):
        parts = path.split(".")
        initial = _read_value(parts, before)
        if isinstance(initial, EffectiveValue) and (old := in_force.get(path, initial.value)) != policy.value:
            period = f"from {policy.start}" + (f" to {policy.end}" if policy.end else "")
            yield _build_entry(parts, EffectiveValue.from_entry(old), EffectiveValue.from_entry(policy.value), period)
