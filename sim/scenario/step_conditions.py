"""Parse and evaluate the condition of a policy, such as `member and not war`. Nothing is evaluated as Python."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import reduce
from typing import Any

import numpy as np
from numpy.typing import NDArray

from sim.common.parsing.scalars import is_fraction_unit, is_percent_unit
from sim.common.schema.expressions import KEYWORDS, ComparisonWithConstant, ExpressionParser
from sim.common.schema.labels import find_by_label
from sim.common.schema.step_resolver import StepValue, StepValueResolver
from sim.errors import SourceLocation, suggest_similar_name

MAX_NESTING = 10
"""The deepest nesting of brackets and `not`."""

_EXAMPLE = "a condition such as: alignment < 0.5 and not member"
_TRUTH_VALUES = {"true": ComparisonWithConstant(">", 0.0), "false": ComparisonWithConstant("<=", 0.0)}

StepReader = Callable[[StepValue], NDArray[np.float64]]
"""Returns a value of the last recorded step; shape (countries, worlds) if it is for each country, else (1, worlds)."""


@dataclass(frozen=True)
class ValueTest:
    """A comparison of one value with a constant. A posture or an administration is compared by its index."""

    value: StepValue
    comparison: ComparisonWithConstant

    def evaluate(self, read: StepReader) -> NDArray[np.bool_]:
        """Return where the comparison holds."""
        return np.asarray(self.comparison.is_met_by(read(self.value)))

    def iter_values(self) -> Iterator[StepValue]:
        """Yield the value that is read."""
        yield self.value


@dataclass(frozen=True)
class Combination:
    """Conditions that are joined by `and` or by `or`, or one that follows `not`."""

    keyword: str
    parts: tuple[StepCondition, ...]

    def evaluate(self, read: StepReader) -> NDArray[np.bool_]:
        """Return where the combination holds."""
        results = [part.evaluate(read) for part in self.parts]
        if self.keyword == "not":
            return ~results[0]
        return np.asarray(reduce(np.logical_and if self.keyword == "and" else np.logical_or, results))

    def iter_values(self) -> Iterator[StepValue]:
        """Yield the values that are read."""
        for part in self.parts:
            yield from part.iter_values()


StepCondition = ValueTest | Combination


def parse_step_condition(
    text: str, resolver: StepValueResolver, categories: Mapping[str, Mapping[str, str]], location: SourceLocation
) -> StepCondition:
    """Parse a condition. `not` binds most tightly, then `and`, then `or`.

    Args:
        text: The condition.
        resolver: The names that it may use.
        categories: For each column of text, the labels of its values by name, in the order of their indices.
        location: Where it is written.

    Raises:
        InputError: If the condition is invalid.
    """
    parser = _ConditionParser(text, resolver, categories, location)
    condition = parser.parse_alternatives(depth=0)
    if parser.next_token.kind != "end":
        parser.fail_expected("'and', 'or' or the end")
    return condition


class _ConditionParser(ExpressionParser):
    def __init__(
        self,
        text: str,
        resolver: StepValueResolver,
        categories: Mapping[str, Mapping[str, str]],
        location: SourceLocation,
    ) -> None:
        super().__init__(text, location, _EXAMPLE)
        self._resolver = resolver
        self._categories = categories

    def parse_alternatives(self, depth: int) -> StepCondition:
        return self._parse_list("or", lambda: self._parse_list("and", lambda: self._parse_operand(depth)))

    def _parse_list(self, keyword: str, parse_part: Callable[[], StepCondition]) -> StepCondition:
        parts = [parse_part()]
        while self._accept(keyword):
            parts.append(parse_part())
        return parts[0] if len(parts) == 1 else Combination(keyword, tuple(parts))

    def _accept(self, text: str) -> bool:
        """Consume the next token if it is a given keyword or mark."""
        token = self.next_token
        is_found = token.text.casefold() == text
        if is_found:
            self.consume(token.kind, text)
        return is_found

    def _parse_operand(self, depth: int) -> StepCondition:
        if depth > MAX_NESTING:
            self.fail(self.next_token.column, f"brackets and 'not' may be nested at most {MAX_NESTING} deep")
        if self._accept("not"):
            return Combination("not", (self._parse_operand(depth + 1),))
        if self._accept("("):
            condition = self.parse_alternatives(depth + 1)
            self.consume("mark", "')'", ")")
            return condition
        if self.next_token.text.casefold() in KEYWORDS:
            self.fail_expected("the name of a column")

        name = self.parse_name("the name of a column")
        value = self._resolver.resolve(name.text, self.location_at(name.column))
        if self.next_token.text == "=":
            self.fail(self.next_token.column, "'=' does not compare", "==")
        if value.column.kind == "text":
            return ValueTest(value, self._parse_category(name.text, value))
        if self.next_token.kind in ("operator", "equality"):
            return ValueTest(value, self._parse_comparison(name.text, value))
        if not value.is_binary:
            self.fail(name.column, f"{name.text} is a number, not true or false; compare it with <, <=, > or >=")
        return ValueTest(value, _TRUTH_VALUES["true"])

    def _parse_category(self, name: str, value: StepValue) -> ComparisonWithConstant:
        labels = self._categories[value.column.name]
        choices = ", ".join(labels)
        if len(value.units) > 1:
            self.fail(self.next_token.column, f"{name}: a group has no single {value.column.name}; name one country")
        if self.next_token.kind != "equality":
            self.fail(self.next_token.column, f"compare {name} by == or != with one of {choices}")
        symbol = self.consume("equality", "==").text
        is_quoted = self._accept("'") or self._accept('"')
        label = self.parse_name(f"one of {choices}")
        text = label.text.rstrip("'\"") if is_quoted else label.text
        category = find_by_label(text, labels)
        if category is None:
            message = f"unknown {value.column.name} '{text}'; expected one of {choices}"
            self.fail(label.column, message, suggest_similar_name(text, labels))
        return ComparisonWithConstant(symbol, list(labels).index(category))

    def _parse_comparison(self, name: str, value: StepValue) -> ComparisonWithConstant:
        symbol = self.consume(self.next_token.kind, "a comparison").text
        if value.is_binary and symbol in ("==", "!="):
            for word, opposite in (("true", "false"), ("false", "true")):
                if self._accept(word):
                    return _TRUTH_VALUES[word if symbol == "==" else opposite]

        position = self.next_token.column
        number = self.parse_number()
        column = value.column
        has_percent_sign = self._accept("%")
        if has_percent_sign and is_fraction_unit(column.unit):
            number /= 100
        elif has_percent_sign and not is_percent_unit(column.unit):
            self.fail(position, f"{name} is no share or percentage", f"{name} {symbol} {number:g}")
        elif not has_percent_sign and column.unit == "percent" and 0 < number < 1:
            message = f"{name} is in per cent; write {100 * number:g}%, or {number:g}% if that is meant"
            self.fail(position, message)

        low, high = _find_range(value)
        if not low <= number <= high:
            is_percentage = is_fraction_unit(column.unit) and not has_percent_sign and low <= number / 100 <= high
            suggestion = f"{name} {symbol} {number / 100:g}" if is_percentage else None
            limits = f"between {low:g} and {high:g}" if np.isfinite(high) else f"at least {low:g}"
            self.fail(position, f"{name} is always {limits}, so it cannot be compared with {number:g}", suggestion)
        return ComparisonWithConstant(symbol, number)


def _find_range(value: StepValue) -> tuple[Any, Any]:
    column = value.column
    if column.kind == "flag":
        return 0, 1
    if column.kind == "year":
        return 1800, 2200
    return -np.inf if column.low is None else column.low, np.inf if column.high is None else column.high
