"""Find and read lever files, such as `scenarios/levers/us.yaml`."""

from __future__ import annotations

import math
from dataclasses import replace
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from sim.common.parsing.files import to_absolute_path
from sim.common.parsing.scalars import coerce_scalar
from sim.common.parsing.validation import YamlMappingValidator, read_yaml_mapping
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.parameter_names import to_display_parameter_name, to_stored_parameter_name
from sim.common.utils.formatting import join_words
from sim.errors import InputError, InputProblem, suggest_similar_name
from sim.evidence.loader import Evidence, load_evidence
from sim.extras.analyses.advice.candidates import AdviceScenarioFactory
from sim.extras.analyses.advice.lever_schema import (
    MAX_LEVER_VALUES,
    LeverFileSchema,
    LeverValues,
    ListedLeverEntry,
    RangeLeverEntry,
)
from sim.extras.analyses.advice.levers import OFF, ON, Lever, LeverSearchSpace, LeverValue, is_number
from sim.policy.base import get_field_unit
from sim.policy.builtin import registry
from sim.scenario.files.search import find_scenario_files, looks_like_file_path
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.scenario.names.short_paths import PolicyEntries, build_implied_policy, expand_short_path
from sim.scenario.overrides.apply import split_override_path

_LEVER_SECTIONS = ("policies", "countries", "powers", "flashpoints", "institutions")
"""Scenario sections that can contain levers. `parameters` and `postures` describe the model, not an actor's choices."""

_STEP_TOLERANCE = 1e-9
"""How far the length of a range may be from a whole number of steps."""

_RANGE_DECIMALS = 12
"""Decimals to which the values of a range are rounded, so that 0.1 + 0.2 gives 0.3."""


def find_lever_files() -> dict[str, Path]:
    """Return the built-in lever files and those in the current folder, by name."""
    return find_scenario_files("levers")


def read_lever_file(name: str, baseline: Scenario | None = None) -> LeverSearchSpace:
    """Read a lever file, given its name or path. Its paths may refer to the policies and countries of `baseline`.

    Raises:
        InputError: If the file does not exist or is invalid.
    """
    path = to_absolute_path(name)
    if not looks_like_file_path(name):
        known_files = find_lever_files()
        if name not in known_files:
            message = f"there is no lever file called '{name}'; to use your own, include the extension .yaml"
            raise InputError.at("--levers", message, suggest_similar_name(name, known_files))
        path = known_files[name]
    problems: list[InputProblem] = []
    file = read_yaml_mapping(path, problems)
    if file is None:
        raise InputError(problems)
    fields = file.validate(LeverFileSchema)
    section = file.get_entry("levers")
    policies = [entry.node.data for entry in file.get_list_entries("policies")]
    if baseline is not None:
        inherited = baseline.resolved()["policies"]
        ids = [policy["id"] for policy in inherited if policy.get("id")]
        policies = [*inherited, *(policy for policy in policies if policy.get("id") not in ids)]
    evidence = baseline.evidence if baseline else load_evidence()
    levers = [_read_lever(section, key, evidence, policies) for key in fields.levers] if section else []
    if problems:
        raise InputError(problems)

    policy_types = {
        entry.node.get_text("id"): entry.node.get_text("type") for entry in file.get_list_entries("policies")
    }
    levers_with_units = tuple(
        _add_policy_unit_to_lever(lever, policy_types.get(lever.policy_id)) for lever in levers if lever
    )
    title = fields.title or path.stem.replace("_", " ")
    return LeverSearchSpace(title, path, file.node.child("policies"), levers_with_units)


def _add_policy_unit_to_lever(lever: Lever, policy_type: str | None) -> Lever:
    """Give a lever the unit of the policy field that it sets, if the type of its policy is known."""
    policy_class = registry().get(policy_type or "")
    if policy_class is None:
        return lever
    return replace(lever, unit=get_field_unit(policy_class.model_fields.get(lever.path_parts[-1])))


class _LeverDomain(NamedTuple):
    """The fields of `Lever` that say which values it can take."""

    values: tuple[LeverValue, ...]
    low: float
    high: float


def _read_lever(section: YamlMappingValidator, key: str, evidence: Evidence, policies: PolicyEntries) -> Lever | None:
    """Read the lever under a key. If it is invalid, report that and return None."""
    location = (section.node.child(key) or section.node).value_location
    if ":" in key:
        section.report("cannot name a scenario: a lever applies to every candidate", key, at_key=True)
        return None
    try:
        parts = split_override_path(expand_short_path(key, evidence, policies), location)
    except InputError:
        parts = [""]
    if parts[0] not in _LEVER_SECTIONS or len(parts) < 2:
        message = f"is not a lever; a lever is a path as in --set that begins with {join_words(_LEVER_SECTIONS, 'or')}"
        suggestion = None if parts[0] in _LEVER_SECTIONS else suggest_similar_name(parts[0], _LEVER_SECTIONS)
        section.report(message, key, suggestion=suggestion, at_key=True)
        return None

    written = section.node.get_mapping()[key]
    unit = _find_unit(parts, evidence, policies)
    section = replace(section, node=section.node.with_child(key, _convert_notations(written, unit)))
    entry = section.get_entry(key)
    if entry is None:
        label = ""
        domain = _build_lever_domain_from_list(section.validate_value(LeverValues, key))
    elif "values" in entry:
        listed = entry.validate(ListedLeverEntry)
        label = listed.label
        domain = _build_lever_domain_from_list(listed.values)
    else:
        bounds = entry.validate(RangeLeverEntry)
        label = bounds.label
        domain = _build_lever_domain_from_range(entry, bounds)
    if domain is None:
        return None

    default_label = " ".join(map(to_display_parameter_name, parts[1:])).replace("_", " ")
    is_understood_as_written = split_override_path(key, location) == parts
    path = key if is_understood_as_written else ".".join(parts)
    typed = written.child("values") or written
    lever = Lever(path, label or default_label, *domain, location, written=typed, largest=_find_largest(typed, unit))
    if lever.is_switch and set(map(str, lever.values)) != {ON, OFF}:
        section.report(f"refers to a whole policy, so its values must be [{OFF}, {ON}]", key)
    return lever


def _find_unit(parts: list[str], evidence: Evidence, policies: PolicyEntries) -> str:
    """Return the unit of the setting under a path, or an empty string."""
    if parts[0] != "policies":
        definition = evidence.definitions.get(to_stored_parameter_name(parts[-1]))
        return definition.unit if definition else ""
    named = [entry for index, entry in enumerate(policies) if parts[1] in (entry.get("id"), str(index))]
    policy = named[0] if named else build_implied_policy(parts[1]) or {}
    if parts[-1] == "value":
        return _find_unit(["countries", *str(policy.get("parameter")).split(".")], evidence, ())
    # `check` has no baseline, so a lever's policy may be of any type.
    policy_class = registry().get(str(policy.get("type")))
    candidates = [policy_class] if policy_class else registry().values()
    units = {get_field_unit(candidate.model_fields.get(parts[-1])) for candidate in candidates} - {""}
    return units.pop() if len(units) == 1 else ""


def _convert_notations(node: YamlNode, unit: str) -> YamlNode:
    """Convert notations such as `30%` to numbers."""
    if node.children is None:
        return replace(node, value=coerce_scalar(node.value, "float", unit))
    converted = {key: _convert_notations(child, unit) for key, child in node.children.items() if key != "label"}
    return replace(node, children={**node.children, **converted})


def _find_largest(values: YamlNode, unit: str) -> YamlNode | None:
    """Return the listed value or the bound of a lever that is furthest from zero."""
    nodes = values.without_keys("step", "label").child_nodes()
    numbers = [node for node in nodes if is_number(_convert_notations(node, unit).value)]
    return max(numbers, key=lambda node: abs(_convert_notations(node, unit).value), default=None)


def _build_lever_domain_from_list(values: list[LeverValue] | None) -> _LeverDomain | None:
    """Return the domain of a list of values, or None if the list was invalid."""
    if not values:
        return None
    hashable = tuple(tuple(value) if isinstance(value, list) else value for value in values)
    is_numeric = all(is_number(value) for value in values)
    if is_numeric and all(a < b for a, b in pairwise(values)) and math.isfinite(values[-1] - values[0]):
        return _LeverDomain(hashable, float(values[0]), float(values[-1]))
    return _LeverDomain(hashable, math.nan, math.nan)


def _build_lever_domain_from_range(entry: YamlMappingValidator, bounds: RangeLeverEntry) -> _LeverDomain | None:
    """Return the domain from `low` to `high`, in steps if `step` is given. Return None if it is invalid."""
    low = bounds.low
    high = bounds.high
    step = bounds.step
    if low is None or high is None or (step is None and "step" in entry):
        return None
    if low >= high:
        entry.report(f"must be greater than low ({low:g}), but is {high:g}", "high")
        return None
    if step is None:
        return _LeverDomain((), low, high)

    count = (high - low) / step if step > 0 else 0.0
    is_in_range = 1 - _STEP_TOLERANCE <= count < MAX_LEVER_VALUES
    if not is_in_range or abs(count - round(count)) > _STEP_TOLERANCE * max(1.0, count):
        span = f"the range from {low:g} to {high:g}"
        entry.report(
            f"{span} must be a whole number of steps of {step:g} and have at most {MAX_LEVER_VALUES:,} values", "step"
        )
        return None
    values = tuple(round(low + index * step, _RANGE_DECIMALS) for index in range(round(count) + 1))
    written = entry.node.data
    if all(isinstance(written[key], int) for key in ("low", "high", "step")):
        values = tuple(map(int, values))
    return _LeverDomain(values, low, high)


def summarise_lever_file(path: Path) -> tuple[str, dict[str, list[LeverValue]]]:
    """Return the title of a lever file and the range of each lever, for `pactsim check`."""
    space = read_lever_file(str(path))
    baseline = load_scenario("status_quo")
    AdviceScenarioFactory(baseline, space, baseline.evidence).reject_ambiguous_levers()
    return space.title, space.list_ranges()
