"""The grammar of the conditions of `when`, `while` and `--where`. Nothing is evaluated as Python."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import reduce
from typing import Any

import numpy as np
from numpy.typing import NDArray

from sim.common.parsing.scalars import is_fraction_unit, is_percent_unit
from sim.common.schema.grammar.condition_names import ConditionResolver, RunValue, Value
from sim.common.schema.grammar.expressions import CHANGE, KEYWORDS, ComparisonWithConstant, ExpressionParser
from sim.common.schema.labels import find_by_label
from sim.errors import SourceLocation, suggest_similar_name

MAX_NESTING = 10
"""The deepest nesting of brackets and `not`."""

IS_TRUE = ComparisonWithConstant(">", 0.0)
IS_FALSE = ComparisonWithConstant("<=", 0.0)

_EXAMPLE = "a condition such as: alignment.Japan < 0.5 and not war"

ValueReader = Callable[[Value], NDArray[np.float64]]
"""Returns a value in every world. The shapes of a condition's values must broadcast."""


@dataclass(frozen=True)
class ValueTest:
    """A comparison of one value with a constant. A posture or an administration is compared by its index.

    Attributes:
        value: What is read.
        comparison: The operator and the constant, in the unit in which the value is stored.
        name: The value's name as it was written.
        constant: The constant as it was written, such as `2%` or `ally`. Empty for a test of truth.
        has_percent_sign: Whether the constant has one.
        included: The index of another category that counts as the constant, as `pact` does for `ally`.
    """

    value: Value
    comparison: ComparisonWithConstant
    name: str = field(compare=False)
    constant: str = field(default="", compare=False)
    has_percent_sign: bool = field(default=False, compare=False)
    included: int | None = None

    def __str__(self) -> str:
        if self.constant:
            return f"{self.name} {self.comparison.operator} {self.constant}"
        return self.name if self.comparison == IS_TRUE else f"{self.name} == false"

    def evaluate(self, read: ValueReader) -> NDArray[np.bool_]:
        """Return where the comparison holds."""
        return self.is_met_by(read(self.value))

    def is_met_by(self, values: Any) -> NDArray[np.bool_]:
        """Return which of some values meet the comparison."""
        if self.included is not None:
            values = np.where(np.equal(values, self.included), self.comparison.value, values)
        return np.asarray(self.comparison.is_met_by(values))

    def iter_tests(self) -> Iterator[ValueTest]:
        """Yield this test."""
        yield self


@dataclass(frozen=True)
class Combination:
    """Conditions that are joined by `and` or by `or`, or one that follows `not`."""

    keyword: str
    parts: tuple[Condition, ...]

    def __str__(self) -> str:
        return self.format(str)

    def format(self, format_test: Callable[[ValueTest], str]) -> str:
        """Write the combination with the brackets that it needs, given how to write a test."""
        texts = []
        for part in self.parts:
            if isinstance(part, ValueTest):
                texts.append(format_test(part))
            elif part.keyword == "not" or (self.keyword, part.keyword) == ("or", "and"):
                texts.append(part.format(format_test))
            else:
                texts.append(f"({part.format(format_test)})")
        return f"not {texts[0]}" if self.keyword == "not" else f" {self.keyword} ".join(texts)

    def evaluate(self, read: ValueReader) -> NDArray[np.bool_]:
        """Return where the combination holds."""
        results = [part.evaluate(read) for part in self.parts]
        if self.keyword == "not":
            return ~results[0]
        return np.asarray(reduce(np.logical_and if self.keyword == "and" else np.logical_or, results))

    def iter_tests(self) -> Iterator[ValueTest]:
        """Yield the tests in the order in which they were written."""
        for part in self.parts:
            yield from part.iter_tests()


Condition = ValueTest | Combination


def parse_condition(text: str, resolver: ConditionResolver, location: SourceLocation) -> Condition:
    """Parse a condition. `not` binds most tightly, then `and`, then `or`.

    Raises:
        InputError: If the condition is invalid. The error gives the column.
    """
    parser = _ConditionParser(text, resolver, location)
    condition = parser.parse_alternatives(depth=0)
    if parser.next_token.kind != "end":
        parser.fail_expected("'and', 'or' or the end")
    return condition


class _ConditionParser(ExpressionParser):
    def __init__(self, text: str, resolver: ConditionResolver, location: SourceLocation) -> None:
        super().__init__(text, location, _EXAMPLE)
        self._resolver = resolver

    def parse_alternatives(self, depth: int) -> Condition:
        return self._parse_list("or", lambda: self._parse_list("and", lambda: self._parse_operand(depth)))

    def _parse_list(self, keyword: str, parse_part: Callable[[], Condition]) -> Condition:
        parts = [parse_part()]
        while self._accept(keyword):
            parts.append(parse_part())
        return parts[0] if len(parts) == 1 else Combination(keyword, tuple(parts))

    def _accept(self, *texts: str) -> bool:
        """Consume the next token if it is one of some keywords or marks."""
        token = self.next_token
        is_found = token.text.casefold() in texts
        if is_found:
            self.consume(token.kind, token.text)
        return is_found

    def _parse_operand(self, depth: int) -> Condition:
        if depth > MAX_NESTING:
            self.fail(self.next_token.column, f"brackets and 'not' may be nested at most {MAX_NESTING} deep")
        if self._accept("not", "!"):
            return Combination("not", (self._parse_operand(depth + 1),))
        if self._accept("("):
            condition = self.parse_alternatives(depth + 1)
            self.consume("mark", "')'", ")")
            return condition
        if self.next_token.text.casefold() in KEYWORDS:
            self.fail_expected("a name")
        return self._parse_test()

    def _parse_test(self) -> ValueTest:
        token, is_change = self.parse_term("a name")
        value = self._resolver.resolve(token.text, self.location_at(token.column), is_change=is_change)
        name = f"{CHANGE}({token.text})" if is_change else token.text
        if self.next_token.text == "=":
            self.fail(self.next_token.column, "'=' does not compare", "==")
        if not isinstance(value, RunValue) and value.column.kind == "text":
            return self._parse_category(name, value.column.name, value)
        if self.next_token.kind in ("operator", "equality"):
            return self._parse_comparison(name, value)
        if not value.is_binary:
            self.fail(token.column, f"{name} is a number, not true or false; compare it with <, <=, > or >=")
        return ValueTest(value, IS_TRUE, name)

    def _parse_category(self, name: str, column: str, value: Value) -> ValueTest:
        labels = self._resolver.categories[column]
        choices = ", ".join(labels)
        if len(value.units) > 1:
            self.fail(self.next_token.column, f"{name}: a group has no single {column}; name one country")
        if self.next_token.kind != "equality":
            self.fail(self.next_token.column, f"compare {name} by == or != with one of {choices}")
        symbol = self.consume("equality", "==").text
        self._accept("'", '"')  # the closing quotation mark is part of the last word
        label = self.parse_name(f"one of {choices}")
        text = label.text.rstrip("'\"")
        category = find_by_label(text, labels)
        if category is None:
            message = f"unknown {column} '{text}'; expected one of {choices}"
            self.fail(label.column, message, suggest_similar_name(text, labels))
        indices = {key: index for index, key in enumerate(labels)}
        included = indices.get("pact") if category == "ally" and self._resolver.members_are_allies else None
        return ValueTest(value, ComparisonWithConstant(symbol, indices[category]), name, category, included=included)

    def _parse_comparison(self, name: str, value: Value) -> ValueTest:
        symbol = self.consume(self.next_token.kind, "a comparison").text
        if value.is_binary and symbol in ("==", "!=") and self.next_token.text.casefold() in ("true", "false"):
            is_true = self.consume("name", "true or false").text.casefold() == "true"
            return ValueTest(value, IS_TRUE if is_true == (symbol == "==") else IS_FALSE, name)

        # A number is in the value's own unit. With a per cent sign, it is converted to a share if the value is one.
        token = self.next_token
        number = self.parse_number()
        if not self._accept("%"):
            is_bare_share = isinstance(value, RunValue) and value.selected.outcome.is_fraction
            return ValueTest(value, ComparisonWithConstant(symbol, number, is_bare_share), name, token.text)
        if is_fraction_unit(value.unit):
            number /= 100
        elif not is_percent_unit(value.unit):
            self.fail(token.column, f"{name} is no share or percentage", f"{name} {symbol} {number:g}")
        return ValueTest(value, ComparisonWithConstant(symbol, number), name, f"{token.text}%", has_percent_sign=True)
