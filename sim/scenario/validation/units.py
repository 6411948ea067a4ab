"""Find the numbers of a scenario whose unit or sign is ambiguous, such as `rate: 0.3` and `trust_in_us: +0.1`."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from statistics import median
from typing import NamedTuple

from pydantic.fields import FieldInfo

from sim.common.parsing.scalars import MAX_FACTOR, coerce_scalar, is_fraction_unit, is_percent_unit
from sim.common.parsing.unit_check import PlausibleSizes, explain_plus_sign, find_doubts
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.parameter_names import to_display_path
from sim.errors import InputProblem
from sim.evidence.loader import Evidence
from sim.evidence.records import CountryRecord
from sim.evidence.what_if import WHAT_IF, defines_new_actor_or_flashpoint
from sim.policy.base import find_policy_index, get_field_unit
from sim.policy.builtin import SetParameter, find_policy_class, registry
from sim.scenario.models import OVERRIDE_SECTIONS, Scenario
from sim.scenario.names.short_paths import build_implied_policy
from sim.scenario.validation.file_schema import list_settable_parameters

SIGNED_UNITS = ("signed_share", "percent_change")
"""The units of the parameters in which a plus sign gives a direction, and not an increase."""

_LARGE_PERCENTAGE = 5.0  # where the median country has this much, a value below 1 is probably a fraction
_MAX_RELATIVE_CHANGE = 2.0
_MAX_DEFENCE_SPENDING = 15.0  # % of GDP
_SIZE_UNITS = ("billion_usd", "billion_intl_usd", "km")
_UNIT_FACTOR = 30  # between a size and the same size in another unit or currency
_TROOP_FACTOR = 100
_MAX_QUOTED_VALUES = 12


def find_plausible_sizes(
    name: str, own: Collection[float], evidence: Evidence, country: CountryRecord | None = None
) -> PlausibleSizes:
    """Return the plausible sizes of a country parameter, given the known values of the country or power concerned."""
    unit = evidence.definitions[name].unit
    observed = [abs(record.parameters[name].value) for record in evidence.countries.values()]
    smallest, largest = min(map(abs, own), default=math.inf), max(map(abs, own), default=math.inf)
    if is_percent_unit(unit):
        low = 1.0 if median(observed) >= _LARGE_PERCENTAGE else 0.1
        sizes = PlausibleSizes(unit, smallest / 10 if smallest < 1 else low, own=smallest if own else max(observed))
        if name != "defence_effort":
            return sizes
        budget = smallest / 100 * country.parameters["gdp"].value if country else 0.0
        return sizes._replace(high=_MAX_DEFENCE_SPENDING, budget=budget)
    most = max([*observed, *own])
    if unit == "thousand_persons":
        # Troops may leave, and a country without any may get a garrison as large as the others.
        return PlausibleSizes(unit, 0, min(10 * most, max(_TROOP_FACTOR * largest, 2 * most)))
    if unit in _SIZE_UNITS and 0 < largest < math.inf:
        return PlausibleSizes(unit, smallest / _UNIT_FACTOR, largest * _UNIT_FACTOR)
    if unit == "ratio":
        return PlausibleSizes(unit, high=max(MAX_FACTOR, 10 * most))
    return PlausibleSizes(unit)


def find_sizes_of_path(path: str, evidence: Evidence, *, is_new: bool = False) -> PlausibleSizes:
    """Return the plausible sizes of the parameter under a full path. A group or a new country has no known value."""
    parts = path.split(".")
    name = parts[-1]
    if parts[0] not in ("countries", "powers") or name not in evidence.definitions:
        return PlausibleSizes("")
    actor = getattr(evidence, parts[0]).get(parts[1])
    if is_new or actor is None or name not in actor.parameters:
        return find_plausible_sizes(name, [], evidence)
    return find_plausible_sizes(name, [actor.parameters[name].value], evidence, evidence.countries.get(parts[1]))


def find_sizes_of_field(field: FieldInfo, evidence: Evidence) -> PlausibleSizes:
    """Return the plausible sizes of a policy's field."""
    unit = get_field_unit(field)
    if (parameter := get_field_unit(field, "figure")) in evidence.definitions:
        return find_plausible_sizes(parameter, (), evidence)._replace(unit=unit)
    return PlausibleSizes(unit, high=_MAX_RELATIVE_CHANGE if unit == "relative" else math.inf)


def _is_change(field: FieldInfo) -> bool:
    """Return whether a policy's field can be negative, so that a plus sign is clear."""
    return not any(getattr(item, "ge", -1) >= 0 for item in field.metadata)


def _describe_setting(path: str, scenario: Scenario) -> tuple[PlausibleSizes, bool]:
    """Return the plausible sizes of the number under the full path of an override, and whether it takes a sign."""
    match path.split("."):
        case ["policies", name, key]:
            index = find_policy_index(name, scenario.policies)
            policy = build_implied_policy(name) or {} if index is None else dict(scenario.policies[index])
            if key == "value" and "parameter" in policy:
                return _describe_setting(policy["parameter"], scenario)
            policy_class = registry().get(policy.get("type", ""))
            if policy_class and key in policy_class.model_fields:
                field = policy_class.model_fields[key]
                return find_sizes_of_field(field, scenario.evidence), _is_change(field)
    unit = list_settable_parameters(scenario.evidence).get(path)
    return find_sizes_of_path(path, scenario.evidence), unit is None or unit.name in SIGNED_UNITS


def _find_sizes_of_operand(symbol: str, sizes: PlausibleSizes) -> PlausibleSizes:
    """Return the plausible sizes of the number after an operator such as `+`, given those of the value."""
    is_share = is_fraction_unit(sizes.unit) and sizes.unit not in ("ratio", "relative", "multiplier")
    match symbol:
        case "*" if is_share or is_percent_unit(sizes.unit):
            return PlausibleSizes("multiplier", high=MAX_FACTOR)
        case "*" | "/":
            return PlausibleSizes("multiplier")
        case "+" | "-" if is_share:
            return PlausibleSizes(sizes.unit, high=2.0 if sizes.unit.startswith("signed") else 1.0, is_shift=True)
        case "+" | "-" if sizes.unit in _SIZE_UNITS:
            return sizes._replace(low=0)  # a size can change by little
        case "+" | "-" if is_percent_unit(sizes.unit):
            return sizes._replace(budget=0, is_shift=True)
    return sizes


def _read_bare_number(value: object) -> float | str:
    """Return a number that has no unit, such as `0.3` or `30 000`, and any other value as text."""
    with suppress(ValueError):
        if math.isfinite(number := float(coerce_scalar(str(value), "float", ""))):
            return number
    return str(value)


def list_typed_values(entry: YamlNode) -> tuple[list[str], str]:
    """Return the texts in the list or range of a sweep or a lever, and a template that puts them together again.

    The third text of a range is its step.
    """
    if entry.children is None:
        texts = [text.strip() for text in str(entry.value).split(":")]
        return texts, ":".join(["{}"] * len(texts))
    if entry.is_list:
        nodes = entry.child_nodes()
        template = ",".join(["{}"] * len(nodes))
    else:
        bounds = {key: node for key in ("low", "high", "step") if (node := entry.child(key))}
        nodes = list(bounds.values())
        template = "{{" + ", ".join(f"{key}: {{}}" for key in bounds) + "}}"
    return [node.text or str(node.data) for node in nodes], template


def explain_ambiguous_values(entry: YamlNode, path: str, operator: str, scenario: Scenario) -> str:
    """Return why the values that a sweep or a lever gives for a path are refused, or an empty string."""
    texts, template = list_typed_values(entry)
    sizes, takes_sign = _describe_setting(path, scenario)
    signed = [text for text in texts[: None if entry.is_list else 2] if text.startswith("+")]
    if signed and not (operator or takes_sign):
        return explain_plus_sign(signed[0])

    values = list(map(_read_bare_number, texts))
    judged = values if entry.is_list else values[:2]
    numbers = [abs(value) for value in judged if isinstance(value, float)]
    if numbers and len(numbers) == len(judged):
        numbers.append((min(numbers) + max(numbers)) / 2)  # 0:1 stands for the values between its ends too
    sizes = _find_sizes_of_operand(operator, sizes)
    doubts = find_doubts([(number, sizes) for number in numbers])
    if not doubts:
        return ""
    index, doubt = next(iter(doubts.items()))
    if len(values) > _MAX_QUOTED_VALUES:
        values, template = [numbers[index]], "{}"
    return doubt.explain(values, f"{operator}={template}" if operator else template)


class _Number(NamedTuple):
    """A number or a range in a scenario.

    Attributes:
        path: Its path, for messages.
        node: Its entry.
        name: The parameter or the field.
        sizes: The sizes that it can have without a unit.
        takes_sign: Whether it is a change or a direction, so that a plus sign is clear.
    """

    path: str
    node: YamlNode
    name: str
    sizes: PlausibleSizes
    takes_sign: bool

    @property
    def operator(self) -> str:
        """The symbol of the relative change that set it, or an empty string. The node's text then has the operand."""
        return self.node.text[0] if self.node.text[1:2] == "=" else ""

    @property
    def typed(self) -> float | str:
        """The number, the centre of a range, or the operand. One with a unit stays text."""
        return _read_bare_number(self.node.text[2:] if self.operator else (self.node.child("value") or self.node).value)


def find_ambiguous_numbers(tree: YamlNode, evidence: Evidence) -> Iterator[InputProblem]:
    """Yield a problem for each ambiguous number of a valid scenario whose notations have not been converted yet."""
    groups: defaultdict[tuple[str, ...], list[_Number]] = defaultdict(list)
    for number in (*_iter_parameters(tree, evidence), *_iter_policy_fields(tree, evidence)):
        if number.node.is_resolved:
            continue
        if message := _explain_doubtful_sign(number):
            yield InputProblem(number.node.value_location, number.path, message)
        elif isinstance(number.typed, float):
            groups[number.node.value_location.file, number.name, number.sizes.unit].append(number)
    for group in groups.values():
        yield from _judge_together(group)


def _judge_together(numbers: Sequence[_Number]) -> Iterator[InputProblem]:
    """Yield the problems of the numbers without a unit that one file or option gives for one quantity."""
    pairs = [(float(number.typed), _find_sizes_of_operand(number.operator, number.sizes)) for number in numbers]
    for index, doubt in find_doubts(pairs).items():
        number = numbers[index]
        message = doubt.explain([number.typed], f"{number.operator}={{}}" if number.operator else "{}")
        yield InputProblem(number.node.value_location, number.path, message)


def _explain_doubtful_sign(number: _Number) -> str:
    """Return why the plus sign of a level or the percent sign of a shift is refused, or an empty string."""
    text = number.node.text or str(number.node.value)
    symbol, operand = number.operator, text[2:]
    if not symbol:
        return explain_plus_sign(text) if text.startswith("+") and not number.takes_sign else ""
    is_level = is_percent_unit(number.sizes.unit) and not number.path.startswith("policies")
    if not (is_level and symbol in "+-" and operand.endswith("%")):
        return ""
    amount = coerce_scalar(operand, "float", "%")
    if abs(amount) <= (_LARGE_PERCENTAGE if number.sizes.low < 1 else 5 * _LARGE_PERCENTAGE):
        return ""
    factor = 1 + amount / 100 if symbol == "+" else 1 - amount / 100
    return f"{operand} is ambiguous; write {symbol}={amount:g} for points, or *={factor:g} for a part of the value"


def _iter_parameters(tree: YamlNode, evidence: Evidence) -> Iterator[_Number]:
    """Yield the parameters that a scenario sets outside its policies."""
    for name, node in tree.get_mapping("parameters").items():
        yield from _describe_parameter(f"parameters.{name}", node, evidence)
    for section in OVERRIDE_SECTIONS:
        for code, entry in tree.get_mapping(section).items() if section != "parameters" else ():
            fields = entry.get_mapping()
            is_new = section == "countries" and defines_new_actor_or_flashpoint(section, fields)
            for name, node in fields.items():
                yield from _describe_parameter(f"{section}.{code}.{name}", node, evidence, is_new=is_new)
            for name, node in entry.get_mapping(WHAT_IF).items():
                yield from _describe_parameter(f"{section}.{code}.{name}", node, evidence)
            for relation in ("mistrust", "tie", "claims", "exposure"):
                for other, node in entry.get_mapping(relation).items():
                    yield _Number(f"{section}.{code}.{relation}.{other}", node, relation, PlausibleSizes(""), False)


def _describe_parameter(path: str, node: YamlNode, evidence: Evidence, *, is_new: bool = False) -> Iterator[_Number]:
    """Yield the number under a path, if that is a parameter's."""
    if unit := list_settable_parameters(evidence).get(path):
        sizes = find_sizes_of_path(path, evidence, is_new=is_new)
        yield _Number(to_display_path(path), node, path.rpartition(".")[2], sizes, unit.name in SIGNED_UNITS)


def _iter_policy_fields(tree: YamlNode, evidence: Evidence) -> Iterator[_Number]:
    """Yield the numeric fields of a scenario's policies."""
    policies = tree.child("policies")
    for index, policy in enumerate(policies.child_nodes() if policies else []):
        policy_class = find_policy_class(policy)
        for name, node in policy.get_mapping().items():
            path = f"policies[{index}].{name}"
            field = policy_class.model_fields.get(name) if policy_class else None
            if (policy_class, name) == (SetParameter, "value"):
                for number in _describe_parameter(policy.get_text("parameter") or "", node, evidence):
                    yield number._replace(path=path)
            elif field and get_field_unit(field):
                yield _Number(path, node, name, find_sizes_of_field(field, evidence), _is_change(field))
