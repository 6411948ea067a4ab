"""Warn about likely unit mistakes: 0.25 for 25% in a percentage, or 5 for 5% in a fraction."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from statistics import median
from typing import NamedTuple

from pydantic.fields import FieldInfo

from sim.common.parsing.scalars import coerce_scalar, is_percent_unit
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import attach_unit
from sim.common.utils.notes import InputNote, NoteKind
from sim.evidence.loader import Evidence
from sim.evidence.what_if import WHAT_IF
from sim.policy.base import get_field_unit
from sim.policy.builtin import find_policy_class

LARGE_PERCENTAGE = 5.0
"""If a parameter's median over countries is at least this percentage, a value below 1 is probably a fraction."""

MAX_PLAUSIBLE_INCREASE = 2.0
"""A relative change larger than this (200%) was probably meant as a percentage."""


class _ParameterSetting(NamedTuple):
    """A value in a scenario that sets or changes a parameter.

    Attributes:
        path: Path of the value in the scenario.
        value: The value as it was written.
        target: The parameter, as `section.code.name`; the code is empty for a policy field.
        unit: The unit to show in the warning.
        group: Shared by values that were written alike: a parameter of the countries, or a policy field in one file.
    """

    path: str
    value: float
    target: str
    unit: str
    group: str


class _PolicyField(NamedTuple):
    """A numeric field of a policy entry.

    Attributes:
        path: Path of the field in the scenario.
        value: The value as it was written.
        declaration: The pydantic field; None if the policy type or the field is unknown.
        parameter: The path that a `set_parameter` policy sets; empty for other types.
        file: The file or option in which it was written.
    """

    path: str
    value: float
    declaration: FieldInfo | None
    parameter: str
    file: str


def find_likely_unit_mistakes(tree: YamlNode, evidence: Evidence) -> Iterator[InputNote]:
    """Yield a warning for each number that is probably in the wrong unit. Values such as `0.25%` are trusted."""
    settings = list(_iter_parameter_settings(tree))
    # A user who gives one value of a group in per cent knows its unit.
    given_in_percent = {setting.group for setting in settings if abs(setting.value) >= 1}
    for path, value, target, unit, group in settings:
        section, code, name = target.split(".")
        if section not in ("countries", "powers") or group in given_in_percent:
            continue
        actor = getattr(evidence.without_custom_actors, section).get(code)
        is_small_in_evidence = actor and name in actor.parameters and abs(actor.parameters[name].value) < 1
        if not is_small_in_evidence and is_too_small_for_percent(value, name, evidence):
            yield InputNote(NoteKind.DOUBTFUL_UNIT, path, describe_fraction(value, unit), to_display_path(path))

    for path, value, declaration, *_ in _iter_policy_fields(tree):
        if get_field_unit(declaration) == "relative" and abs(value) > MAX_PLAUSIBLE_INCREASE:
            predicate = f"is {100 * value:g}%; write {value / 100:g} for {value:g}%"
            yield InputNote(NoteKind.DOUBTFUL_UNIT, path, predicate, path)


def describe_fraction(value: float, unit: str = "%") -> str:
    """Say how a fraction is read where a percentage is expected, and what to write instead."""
    percentage = f"{100 * value:g}"
    advice = f"write {percentage} for {attach_unit(percentage, unit)} (the unit is not a fraction)"
    return f"is {attach_unit(f'{value:g}', unit)}; {advice}"


def describe_doubtful_shift(path: Sequence[str], symbol: str, operand: object, evidence: Evidence) -> str:
    """Say how `+=` or `-=` reads a number that was probably meant in another unit. Empty if there is no doubt.

    Args:
        path: The parts of the full path.
        symbol: The character before the equals sign.
        operand: The value after it, such as 0.2 or "50%".
        evidence: The scenario's evidence.
    """
    if symbol not in ("+", "-") or len(path) != 3 or path[0] != "countries" or path[2] not in evidence.definitions:
        return ""
    _, code, name = path
    unit = evidence.definitions[name].unit
    amount = coerce_scalar(operand, "float", unit)
    if not (is_percent_unit(unit) and isinstance(amount, int | float)):
        return ""
    observed = {key: country.parameters[name].value for key, country in evidence.countries.items()}
    reading = f"{'adds' if symbol == '+' else 'subtracts'} {amount:g} points"
    if "%" in str(operand):
        factor = 1 + amount / 100 if symbol == "+" else 1 - amount / 100
        is_large = abs(amount) > max(LARGE_PERCENTAGE, 2 * median(map(abs, observed.values())))
        return f"{reading}; to change the value by {amount:g}% of itself, write *={factor:g}" if is_large else ""
    if is_too_small_for_percent(amount, name, evidence) and abs(observed.get(code, 1)) >= 1:
        return f"{reading}; write {100 * amount:g} for {100 * amount:g} points (the unit is not a fraction)"
    return ""


def _iter_parameter_settings(tree: YamlNode) -> Iterator[_ParameterSetting]:
    """Yield the numbers in a scenario that set or change a parameter, directly or through a policy."""
    for section in ("countries", "powers"):
        for code, entry in tree.get_mapping(section).items():
            for name, node in (entry.get_mapping() | entry.get_mapping(WHAT_IF)).items():
                path = f"{section}.{code}.{name}"
                value = (node.child("value") or node).value  # the central value of a range
                if isinstance(value, int | float):
                    yield _ParameterSetting(path, value, path, "%", name)

    for path, value, declaration, parameter, file in _iter_policy_fields(tree):
        if country_parameter := get_field_unit(declaration, "figure"):
            unit = get_field_unit(declaration)
            group = f"{country_parameter} in {unit} in {file}"
            yield _ParameterSetting(path, value, f"countries..{country_parameter}", unit, group)
        elif path.endswith(".value") and parameter.count(".") == 2:
            yield _ParameterSetting(path, value, parameter, "%", path)


def _iter_policy_fields(tree: YamlNode) -> Iterator[_PolicyField]:
    """Yield the numeric fields of a scenario's policies."""
    policies = tree.child("policies")
    if policies is None:
        return
    for index, policy in enumerate(policies.child_nodes()):
        policy_class = find_policy_class(policy)
        declarations = policy_class.model_fields if policy_class else {}
        prefix = f"policies.{policy.get_text('id') or index}"
        parameter = policy.get_text("parameter") or ""
        for name, node in policy.get_mapping().items():
            if isinstance(node.value, int | float):
                file = node.value_location.file
                yield _PolicyField(f"{prefix}.{name}", node.value, declarations.get(name), parameter, file)


def is_too_small_for_percent(value: float, parameter: str, evidence: Evidence) -> bool:
    """Return whether a value for a parameter in per cent is implausibly small compared with the evidence."""
    return looks_like_fraction(value, read_percentages(parameter, evidence).values())


def read_percentages(parameter: str, evidence: Evidence) -> dict[str, float]:
    """Return each country's value of a parameter, by code. Empty unless its unit is per cent."""
    if parameter not in evidence.definitions or not is_percent_unit(evidence.definitions[parameter].unit):
        return {}
    return {code: country.parameters[parameter].value for code, country in evidence.countries.items()}


def looks_like_fraction(value: float, observed: Collection[float]) -> bool:
    """Return whether a value is implausibly small beside some observed percentages, whatever their signs."""
    size = abs(value)
    sizes = [abs(percentage) for percentage in observed]
    if not sizes or not 0 < size < 1:
        return False
    fits_as_fraction = size < min(sizes) <= 100 * size <= max(sizes)
    return fits_as_fraction or median(sizes) >= LARGE_PERCENTAGE
