"""Find the numbers of a scenario whose unit or sign is ambiguous, such as `rate: 0.3` and `trust_in_us: +0.1`."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator
from statistics import median
from typing import NamedTuple

from pydantic.fields import FieldInfo

from sim.common.parsing.scalars import coerce_scalar, is_percent_unit
from sim.common.parsing.unit_check import PlausibleSizes, explain_plus_sign
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.schema.parameter_names import to_display_path
from sim.errors import InputProblem
from sim.evidence.loader import Evidence
from sim.evidence.records import ALL_COUNTRIES
from sim.evidence.what_if import WHAT_IF, defines_new_actor_or_flashpoint
from sim.policy.base import get_field_unit
from sim.policy.builtin import SetParameter, find_policy_class
from sim.scenario.models import OVERRIDE_SECTIONS
from sim.scenario.validation.file_schema import list_settable_parameters

SIGNED_UNITS = ("signed_share", "percent_change")
"""The units of the parameters in which a plus sign gives a direction, and not an increase."""

_LARGE_PERCENTAGE = 5.0  # where the median country has this much, a value below 1 is probably a fraction
_MAX_RELATIVE_CHANGE = 2.0
_MAX_DEFENCE_SPENDING = 15.0  # % of GDP
_SIZE_UNITS = ("billion_usd", "billion_intl_usd", "km")
_UNIT_FACTOR = 100  # between a size and the same size in another unit


def find_plausible_sizes(name: str, own: Collection[float], evidence: Evidence) -> PlausibleSizes:
    """Return the plausible sizes of a country parameter, given the known values of the country or power concerned."""
    unit = evidence.definitions[name].unit
    observed = [abs(country.parameters[name].value) for country in evidence.countries.values()]
    smallest, largest = min(map(abs, own), default=math.inf), max(map(abs, own), default=math.inf)
    if is_percent_unit(unit):
        low = 1.0 if median(observed) >= _LARGE_PERCENTAGE else 0.1
        high = _MAX_DEFENCE_SPENDING if name == "defence_effort" else math.inf
        return PlausibleSizes(unit, smallest / 10 if smallest < 1 else low, high)
    if unit == "thousand_persons":
        # Troops may leave, and a country without any may get a garrison as large as the others.
        most = max([*observed, *own])
        return PlausibleSizes(unit, 0, min(10 * most, max(_UNIT_FACTOR * largest, 2 * most)))
    if unit in _SIZE_UNITS and 0 < largest < math.inf:
        return PlausibleSizes(unit, smallest / _UNIT_FACTOR, largest * _UNIT_FACTOR)
    return PlausibleSizes(unit)


def find_sizes_of_path(path: str, evidence: Evidence, *, is_new: bool = False) -> PlausibleSizes:
    """Return the plausible sizes of the parameter under a full path. A new country has no known value."""
    section, *_, name = parts = path.split(".")
    if section not in ("countries", "powers") or name not in evidence.definitions:
        return PlausibleSizes("")
    actors = getattr(evidence, section)
    own = [] if is_new or parts[1] == ALL_COUNTRIES else [actors[parts[1]].parameters[name].value]
    return find_plausible_sizes(name, own, evidence)


def find_sizes_of_field(field: FieldInfo, evidence: Evidence) -> PlausibleSizes:
    """Return the plausible sizes of a policy's field."""
    unit = get_field_unit(field)
    if (parameter := get_field_unit(field, "figure")) in evidence.definitions:
        return find_plausible_sizes(parameter, (), evidence)._replace(unit=unit)
    return PlausibleSizes(unit, high=_MAX_RELATIVE_CHANGE if unit == "relative" else math.inf)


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
    def value(self) -> object:
        """The number or the centre of a range. `30 000` is a number, and one with a unit stays text."""
        return coerce_scalar((self.node.child("value") or self.node).value, "float", "")

    @property
    def group(self) -> tuple[str, ...]:
        """What the numbers that one author wrote in one unit have in common."""
        return self.node.value_location.file, self.name, self.sizes.unit


def find_ambiguous_numbers(tree: YamlNode, evidence: Evidence) -> Iterator[InputProblem]:
    """Yield a problem for each ambiguous number of a valid scenario whose notations have not been converted yet."""
    numbers = [*_iter_parameters(tree, evidence), *_iter_policy_fields(tree, evidence)]
    typed = [number for number in numbers if not number.node.is_resolved]
    # An author who gives one value of a group in per cent knows its unit.
    plain = [number for number in typed if "=" not in number.node.text]
    in_percent = {number.group for number in plain if isinstance(number.value, int | float) and abs(number.value) >= 1}
    for number in typed:
        if number.sizes.unit not in _SIZE_UNITS and number.group in in_percent:
            number = number._replace(sizes=number.sizes._replace(low=0))
        if message := _explain_doubt(number):
            yield InputProblem(number.node.value_location, number.path, message)


def _explain_doubt(number: _Number) -> str:
    text = number.node.text or str(number.node.value)
    if text[1:2] == "=":  # the result of a relative change keeps its operator and operand
        return _explain_doubtful_shift(text[0], text[2:], number)
    if text.startswith("+") and not number.takes_sign:
        return explain_plus_sign(text)
    return number.sizes.explain_doubt(number.value) if isinstance(number.value, int | float) else ""


def _explain_doubtful_shift(symbol: str, operand: str, number: _Number) -> str:
    """Return why the operand of `+=` or `-=` is refused, or an empty string."""
    if symbol not in "+-" or operand[-1].isalpha() or not number.sizes.unit:
        return ""
    sizes = number.sizes
    if operand.endswith("%"):
        amount = coerce_scalar(operand, "float", "%")
        is_level = is_percent_unit(sizes.unit) and not number.path.startswith("policies")
        if not is_level or abs(amount) <= (_LARGE_PERCENTAGE if sizes.low < 1 else 5 * _LARGE_PERCENTAGE):
            return ""
        factor = 1 + amount / 100 if symbol == "+" else 1 - amount / 100
        return f"{operand} is ambiguous; write {symbol}={amount:g} for points, or *={factor:g} for a part of the value"
    if sizes.unit in _SIZE_UNITS:
        sizes = sizes._replace(low=0)  # a size can change by little
    amount = float(coerce_scalar(operand, "float", sizes.unit))
    doubt = sizes.explain_doubt(amount)
    if doubt and is_percent_unit(sizes.unit) and abs(amount) < sizes.low:  # `+=20%` would be ambiguous in turn
        return f"{operand} is ambiguous; write {100 * amount:g} for {100 * amount:g} points, or {operand}%"
    return doubt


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
                is_level = any(getattr(item, "ge", -1) >= 0 for item in field.metadata)
                yield _Number(path, node, name, find_sizes_of_field(field, evidence), not is_level)
