"""Parse the arguments of `--vary`, for `sweep` and `tipping`, and turn ranges into round values."""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import NoReturn

from sim.common.parsing.scalars import coerce_scalar
from sim.common.parsing.yaml_reader import parse_yaml
from sim.common.parsing.yaml_tree import YamlNode, replace_in_tree, yaml_node_from_data
from sim.common.utils.formatting import join_words
from sim.errors import InputError, SourceLocation
from sim.evidence.records import SourcedParameter
from sim.scenario.models import Scenario
from sim.scenario.names.lookup import find_evidence_value
from sim.scenario.names.setting_paths import resolve_setting
from sim.scenario.overrides.relative import RELATIVE_OPERATORS
from sim.scenario.validation.ambiguity import is_input_typed

RANGE_SEPARATOR = ":"
VALUES_SYNTAX = "LOW:HIGH, LOW:HIGH:STEP or a list such as 0,10,25"
_RANGE_SYNTAX = "LOW:HIGH or LOW:HIGH:STEP; to sweep dates or words, list them with commas"

MAX_RANGE_VALUES = 1001

_INTERVAL_COUNTS = (5, 4, 6, 8, 7, 10, 9)
"""Numbers of intervals into which a range without a step is divided, in order of preference."""

_ROUND_STEP_DIGITS = ((1,), (2,), (5,), (2, 5))
"""The significant digits of a round step, such as 0.1, 20 or 2.5."""


def split_operator(name: str) -> tuple[str, str]:
    """Split `PATH*` or `PATH*=` into the path and the operator. The operator of a plain path is empty."""
    stem = name.strip().removesuffix("=")
    if stem.endswith(RELATIVE_OPERATORS):
        return stem[:-1].strip(), stem[-1]
    return name, ""


@dataclass(frozen=True)
class VaryArgument:
    """An argument of `--vary`, which has the form `PATH`, `PATH=VALUES` or, for example, `PATH*=FACTORS`.

    Attributes:
        path: The full path of the parameter.
        values: The text after the equals sign; None if there is none.
        location: The argument as typed, for error messages.
        name: The path as it was typed, without a prefix or an operator.
        scenario: The name of the only scenario in which it is varied; empty for all.
        operator: The character before the equals sign of a relative change; otherwise empty.
        is_default: Whether `values` is the default range, which the user has not typed.
    """

    path: str
    values: str | None
    location: SourceLocation
    name: str = ""
    scenario: str = ""
    operator: str = ""
    is_default: bool = False

    @classmethod
    def parse(cls, text: str, scenarios: Sequence[Scenario], sources: Sequence[object] = ()) -> VaryArgument:
        """Split an argument, and resolve its path for the given scenarios as `resolve_setting` does."""
        location = SourceLocation(f"--vary {text}")
        name, equals_sign, values = text.partition("=")
        name, operator = split_operator(name)
        setting = resolve_setting(name, scenarios, location, sources)
        if not all(setting.path.split(".")):
            raise InputError.at(location.file, "must start with a parameter, as in --vary tariff=0:50")
        if misplaced := re.fullmatch(r"\s*(?:([*/])=?|([-+])=)(.+)", values):
            corrected = f"{name}{misplaced[1] or misplaced[2]}={misplaced[3].strip()}"
            raise InputError.at(location.file, "the operator goes before the equals sign", corrected)
        typed_path = name.rpartition(":")[2].strip()
        return cls(
            setting.path, values.strip() if equals_sign else None, location, typed_path, setting.scenario, operator
        )

    def reject(self, message: str, suggestion: str | None = None) -> NoReturn:
        """Raise an `InputError` that quotes the argument."""
        raise InputError.at(self.location.file, message, suggestion)

    def read_values(self) -> YamlNode:
        """Return the values as a sweep file holds them: a list, a mapping, the text of a range, or None."""
        text = self.values
        if text is None or (RANGE_SEPARATOR in text and "," not in text and not text.startswith("{")):
            return yaml_node_from_data(text, self.location)
        if re.search(r"\d,0\d\d\b(?![.%])", text):
            self.reject("commas separate values; write numbers without thousands separators, as in 3000,4500")
        try:
            parsed = parse_yaml(f"[{text}]", self.location.file)
        except InputError as error:
            problem = error.problems[0]  # it has a path if one value is invalid, and none if the list is malformed
            self.reject(problem.sentence if problem.path else f"expected {VALUES_SYNTAX}")
        node = replace_in_tree(parsed, key_location=self.location, value_location=self.location)
        items = node.data
        if len(items) == 1 and isinstance(items[0], list | dict):
            return node.child_nodes()[0]
        if any(isinstance(item, str) and RANGE_SEPARATOR in item for item in items):
            self.reject("mixes a range with a list; write decimals with a point, as in 0.2:0.8")
        if len(items) < 2:
            self.reject(f"needs at least two values: {VALUES_SYNTAX}; to fix one value, use --set")
        return node

    def reject_unclear_commas(self, scenarios: Sequence[Scenario]) -> None:
        """Raise an `InputError` if a comma may separate thousands or decimals, instead of values."""
        text = self.values or ""
        if not (re.fullmatch(r"\d{1,3}(,\d{1,3})+", text) and is_input_typed()):
            return
        numbers = [int(item) for item in text.split(",")]
        is_ordered = numbers in (sorted(numbers), sorted(numbers, reverse=True))
        has_thousands = re.search(r",\d{3}", text) and (not is_ordered or self._is_in_thousands(scenarios))
        if has_thousands or (not is_ordered and len(numbers) % 2 == 0):
            advice = "write numbers without thousands separators, and decimals with a point"
            self.reject(f"is ambiguous; {advice}, or write [{text}] for the values {join_words(text.split(','))}")

    def _is_in_thousands(self, scenarios: Sequence[Scenario]) -> bool:
        parameters = (find_evidence_value(self.path.split("."), scenario.evidence) for scenario in scenarios)
        return any(isinstance(parameter, SourcedParameter) and parameter.value >= 1000 for parameter in parameters)


@dataclass(frozen=True)
class ValueRange:
    """A range that includes both of its ends. Without a `step`, its values are round numbers."""

    low: float
    high: float
    step: float | None = None

    @classmethod
    def parse(cls, text: str, unit: str = "", syntax: str = _RANGE_SYNTAX) -> ValueRange:
        """Parse `LOW:HIGH` or `LOW:HIGH:STEP`. The numbers may be percentages if the unit allows that.

        Raises:
            ValueError: With a message for the user, which quotes `syntax` if the text is malformed.
        """
        try:
            value_range = cls(*(float(coerce_scalar(part, "float", unit)) for part in text.split(RANGE_SEPARATOR)))
        except TypeError, ValueError:
            raise ValueError(f"a range takes numbers: expected {syntax}") from None
        if not -math.inf < value_range.low < value_range.high < math.inf:
            raise ValueError(f"the range {text} must be finite, with LOW less than HIGH")
        if value_range.step is not None:
            span = _to_decimal(value_range.high) - _to_decimal(value_range.low)
            if not 0 < value_range.step <= float(span):
                raise ValueError(f"the third number is the step; it must be above 0 and at most {span.normalize():f}")
            if span / _to_decimal(value_range.step) > MAX_RANGE_VALUES - 1:
                raise ValueError(f"has more than {MAX_RANGE_VALUES:,} values; use a larger step")
        return value_range

    def list_values(self, *, whole: bool = False) -> list[int | float]:
        """Return the values in ascending order. If `whole`, a step that is not given is an integer."""
        low = _to_decimal(self.low)
        high = _to_decimal(self.high)
        if self.step is None:
            values = _list_round_values(low, high, whole=whole)
        else:
            values = _list_stepped_values(low, high, _to_decimal(self.step))
        return [int(value) if value == int(value) else float(value) for value in values]


def _to_decimal(value: float) -> Decimal:
    """Convert a float to the decimal number that was typed, so that 0.1 + 0.2 is 0.3."""
    return Decimal(repr(float(value)))


def _list_stepped_values(low: Decimal, high: Decimal, step: Decimal) -> list[Decimal]:
    """Return the values from `low` in equal steps, followed by `high` even if the last step is shorter."""
    n_steps = math.ceil((high - low) / step)
    return [*(low + index * step for index in range(n_steps)), high]


def _list_round_values(low: Decimal, high: Decimal, *, whole: bool) -> list[Decimal]:
    """Divide a range into equal round steps. If no such step fits, return its ends and round values between them."""
    span = high - low
    if whole and span <= max(_INTERVAL_COUNTS):
        return _list_stepped_values(low, high, Decimal(1))
    for count in _INTERVAL_COUNTS:
        step = span / count
        if step.normalize().as_tuple().digits in _ROUND_STEP_DIGITS and not (whole and step != int(step)):
            return _list_stepped_values(low, high, step)

    smallest_step = span / 7
    magnitude = Decimal(10) ** smallest_step.adjusted()
    step = next(factor * magnitude for factor in (1, 2, 5, 10) if factor * magnitude >= smallest_step)
    multiples = (index * step for index in range(math.ceil(low / step), math.floor(high / step) + 1))
    margin = step / 3
    return [low, *(value for value in multiples if low + margin < value < high - margin), high]
