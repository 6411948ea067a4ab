"""Find the problems that hide behind the first ones of a policy, and show how to write its entry."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any, NoReturn

from pydantic_core import ErrorDetails

from sim.common.parsing.yaml_tree import YamlNode, insert_yaml_node
from sim.common.schema.labels import replace_roles_with_power_names
from sim.errors import InputProblem, format_key_path
from sim.evidence.canonical_names import canonicalize_setting_path
from sim.evidence.loader import Evidence
from sim.policy.base import Policy, get_field_unit
from sim.policy.builtin import BUILTIN_TYPES, SetParameter, find_policy_class, registry
from sim.scenario.names.power_metadata import build_great_power_metadata
from sim.scenario.validation.error_messages import ScenarioErrorConverter
from sim.scenario.validation.file_schema import list_settable_parameters

UNUSABLE_VALUE_ERRORS = (AttributeError, TypeError)
"""What a check of a partial policy raises if it needs the value of an invalid field."""

_POLICY_PATH = re.compile(r"policies\[(?P<index>\d+)\]\.?(?P<field>\w*)")


class _InvalidValue:
    """Stands for the value of an invalid field. A check can see that the field is given, but cannot use it."""

    def __bool__(self) -> NoReturn:
        raise TypeError

    def __eq__(self, other: object) -> NoReturn:
        raise TypeError

    __hash__ = object.__hash__


def correct_misspelt_fields(tree: YamlNode, problems: Iterable[InputProblem]) -> YamlNode:
    """Give the unknown keys of policies their suggested names. Return the same object if there are none."""
    suggestions = {problem.path: problem.nearest for problem in problems if problem.nearest != "type"}
    for index, entry, policy_class in _iter_entries(tree):
        for key, value in entry.get_mapping().items():
            field = suggestions.get(format_key_path(("policies", index, key)))
            # A field that has a value keeps it, because the unknown key may have been meant to add to it.
            is_unset = field in policy_class.model_fields and field not in entry.data
            if key not in policy_class.model_fields and field and is_unset:
                entry = entry.without_keys(key).with_child(field, value)
                tree = insert_yaml_node(tree, ("policies", index), entry)
    return tree


def build_partial_policies(tree: YamlNode, errors: Iterable[ErrorDetails]) -> dict[int, Policy]:
    """Return the built-in policies of an invalid scenario by position, with placeholders for invalid or missing fields.

    Custom policies are left out, because their hooks may rely on validated values.
    """
    values = {index: entry.data for index, entry, _ in _iter_entries(tree)}
    for details in errors:
        match details["loc"]:
            case "policies", int(index), _, str(field), *_ if index in values:
                values[index][field] = _InvalidValue()
    policies: dict[int, Policy] = {}
    for index, _, policy_class in _iter_entries(tree):
        if policy_class in BUILTIN_TYPES:
            fields = {name: value for name, value in values[index].items() if name in policy_class.model_fields}
            policies[index] = policy_class.model_construct(**fields)
    return policies


def find_conflicting_fields(
    converter: ScenarioErrorConverter, errors: Iterable[ErrorDetails]
) -> Iterator[InputProblem]:
    """Run each check that spans several fields of a policy. Pydantic runs none after the policy's first error."""
    for index, policy in build_partial_policies(converter.root, errors).items():
        for check in type(policy).__pydantic_decorators__.model_validators.values():
            try:
                check.func(policy)
            except UNUSABLE_VALUE_ERRORS:
                continue
            except ValueError as conflict:
                details = ErrorDetails(type="value_error", loc=(), msg="", input=None, ctx={"error": conflict})
                yield converter.build_problem(("policies", index), "", [details])


def attach_policy_hints(problem: InputProblem, tree: YamlNode, evidence: Evidence) -> InputProblem:
    """Give a problem within a policy the unit and meaning of its number, if any, and an example of the type."""
    match = _POLICY_PATH.match(problem.path)
    entry = tree.get(("policies", int(match["index"]))) if match else None
    policy_class = find_policy_class(entry) or registry().get(problem.nearest or "")
    if match is None or entry is None or policy_class is None:
        return problem
    hints = [f"A valid policy: {policy_class.example}"]
    if scale := _describe_scale(policy_class, match["field"], entry, evidence):
        meaning = policy_class.model_fields[match["field"]].description or "a number"
        meaning = replace_roles_with_power_names(meaning, build_great_power_metadata(evidence))
        hints.insert(0, f"Meaning of '{match['field']}' ({scale}): {meaning}")
    return replace(problem, hints=tuple(hints), examples=())


def _describe_scale(policy_class: type[Policy], name: str, entry: YamlNode, evidence: Evidence) -> str:
    """Give the range and the unit of a field, such as `0 to 15, % of GDP`. Empty if it has no unit."""
    if (policy_class, name) == (SetParameter, "value"):
        limits = list_settable_parameters(evidence).get(canonicalize_setting_path(entry.get_text("parameter") or ""))
        return f"{limits.minimum:g} to {limits.maximum:g}, {limits.name.replace('_', ' ')}" if limits else ""
    field = policy_class.model_fields.get(name)
    if field is None or not (unit := get_field_unit(field)):
        return ""
    bounds: list[Any] = [getattr(item, key) for item in field.metadata for key in ("ge", "le") if hasattr(item, key)]
    return f"{bounds[0]:g} to {bounds[1]:g}, {unit}" if len(bounds) == 2 else unit


def _iter_entries(tree: YamlNode) -> Iterator[tuple[int, YamlNode, type[Policy]]]:
    """Yield the position, the entry and the class of each policy whose type is known."""
    policies = tree.child("policies")
    for index, entry in enumerate(policies.child_nodes() if policies and policies.is_list else []):
        if policy_class := find_policy_class(entry):
            yield index, entry, policy_class
