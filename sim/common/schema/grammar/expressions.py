"""Tokenise and parse one-line expressions about outcomes, such as `CHANGE(side.end) >= 0.1`."""

from __future__ import annotations

import math
import operator
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from types import MappingProxyType
from typing import Any, NamedTuple, NoReturn

import numpy as np

from sim.common.schema.outcomes.measurement import ROUNDING_SCALE
from sim.errors import InputError, InputProblem, SourceLocation

CHANGE = "CHANGE"
"""Keyword for the difference in an outcome between two scenarios, as in `CHANGE(side.end)`."""

KEYWORDS = ("and", "or", "not")
"""Words that end the name of an outcome."""

TOLERANCE = 2 / ROUNDING_SCALE
"""Outcomes are rounded, so a value or a difference that is this close to a threshold counts as equal to it."""

OPERATORS: Mapping[str, tuple[Callable[[Any, Any], Any], str]] = MappingProxyType(
    {
        "<": (operator.lt, "below"),
        "<=": (operator.le, "at most"),
        ">": (operator.gt, "above"),
        ">=": (operator.ge, "at least"),
        "==": (operator.eq, "equal to"),
        "!=": (operator.ne, "other than"),
    }
)
"""The function and the English phrase for each comparison operator."""

_OPERATOR_SPELLINGS = {"≤": "<=", "≥": ">=", "≠": "!="}
_TYPOGRAPHIC_MINUS = re.compile(r"[\N{MINUS SIGN}\N{EN DASH}](?=\.?\d)")
_TYPOGRAPHIC_QUOTES = re.compile(r"[“”\N{LEFT SINGLE QUOTATION MARK}]|\N{RIGHT SINGLE QUOTATION MARK}(?!\w)")

_TOKEN = re.compile(
    r"(?P<number>[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)(?![\w.])"
    r"|(?P<operator><=|>=|[<>≤≥])"
    r"|(?P<equality>==|!=|≠)"
    r"|(?P<name>[^\W\d][^\s()<>=!≤≥≠,%]*)"
    r"|(?P<mark>[(),%])"
    r"|(?P<other>[+-]?[\w.]+|\S)"
)


@dataclass(frozen=True, slots=True)
class ComparisonWithConstant:
    """A comparison with a constant, such as `>= 0.5`.

    Attributes:
        operator: One of `OPERATORS`.
        value: The constant, in the unit in which the outcome is stored.
        is_bare_share: Whether it is a share that was written without `%`.
    """

    operator: str
    value: float
    is_bare_share: bool = field(default=False, compare=False)

    def __str__(self) -> str:
        return f"{self.operator} {self.value!r}"

    def is_met_by(self, values: Any) -> Any:
        """Return whether a number, or each element of an array, meets the threshold. NaN meets only `!=`."""
        compare, _ = OPERATORS[self.operator]
        return compare(snap_to_threshold(values, self.value), self.value)

    def suggest_percent(self, values: Any) -> str:
        """Return a hint if the threshold is so far beyond all the values that it was probably meant in per cent."""
        largest = float(np.nanmax(np.abs(values), initial=0.0))
        is_impossible = abs(self.value) > max(largest, 1.0)
        is_far = 0 < 10 * largest < abs(self.value)
        if not (self.is_bare_share and (is_impossible or is_far)):
            return ""
        return f"{self.value:g} is read as a share, that is {100 * self.value:g}%; for per cent, write {self.value:g}%"

    @property
    def operator_text(self) -> str:
        """The operator in words, such as "at least"."""
        _, text = OPERATORS[self.operator]
        return text


def snap_to_threshold(values: Any, threshold: float) -> Any:
    """Replace the values that differ from a threshold only by rounding with the threshold itself."""
    return np.where(np.abs(np.subtract(values, threshold)) <= TOLERANCE, threshold, values)


class ExpressionToken(NamedTuple):
    """One token of an expression.

    Attributes:
        kind: `number`, `name`, `operator`, `equality`, `mark` (punctuation), `other` or `end`.
        text: The token as written.
        column: Position of its first character, counted from 1.
    """

    kind: str
    text: str
    column: int

    def __str__(self) -> str:
        return "the end" if self.kind == "end" else f"'{self.text}'"


class ExpressionParser:
    """Reads an expression token by token, and raises errors that point to a column."""

    def __init__(self, text: str, location: SourceLocation, hint: str = "") -> None:
        """Split an expression into tokens.

        Args:
            text: The expression.
            location: Where it was written.
            hint: Example of valid syntax, which is appended to syntax errors after the word "write".
        """
        text = _TYPOGRAPHIC_QUOTES.sub('"', _TYPOGRAPHIC_MINUS.sub("-", text))  # as the output prints them
        self._tokens = [
            ExpressionToken(str(match.lastgroup), _OPERATOR_SPELLINGS.get(match[0], match[0]), match.start() + 1)
            for match in _TOKEN.finditer(text)
        ]
        self._tokens.append(ExpressionToken("end", "", len(text) + 1))
        self._text = text
        self._position = 0
        self._location = location
        self._hint = f"; write {hint}" if hint else ""

    @property
    def next_token(self) -> ExpressionToken:
        """The next token, which is not consumed."""
        return self._tokens[self._position]

    def consume(self, kind: str, expected: str, text: str | None = None) -> ExpressionToken:
        """Consume and return the next token, or fail if it is not the required one.

        Args:
            kind: Required kind of token.
            expected: Description of the required token, for the error message.
            text: Required text, if any.
        """
        token = self.next_token
        if token.kind != kind or (text is not None and token.text != text):
            self.fail_expected(expected)
        self._position += 1
        return token

    def parse_term(self, expected: str = "the name of an outcome") -> tuple[ExpressionToken, bool]:
        """Parse `name` or `CHANGE(name)`, and return the name and whether it was wrapped in `CHANGE`."""
        is_change = self.next_token.text == CHANGE
        if is_change:
            self.consume("name", CHANGE)
            self.consume("mark", f"'(' after {CHANGE}", "(")
        name = self.parse_name(expected)
        if is_change:
            self.consume("mark", "')'", ")")
        return name, is_change

    def parse_name(self, expected: str = "the name of an outcome") -> ExpressionToken:
        """Parse a name, which can have several words, as in `alignment of South Korea`. It becomes one token."""
        first = last = self.consume("name", expected)
        depth = 0
        has_spelt_out_scope = "[" in first.text  # such a scope can contain a keyword, as Trinidad and Tobago does
        while True:
            token = self.next_token
            is_keyword = token.text.casefold() in KEYWORDS and not has_spelt_out_scope
            is_word = token.kind == "name" and not is_keyword
            # A label can have a year and a unit, as in `Pact forms by 2035, %`.
            is_word |= token.kind == "number" and last.text.casefold() in ("in", "by", "to", ",")
            is_word |= token.text == "%" and last.text in (",", "(")
            if not (is_word or token.text in (",", "(", "]") or (token.text == ")" and depth)):
                return first._replace(text=self._text[first.column - 1 : last.column - 1 + len(last.text)])
            depth += (token.text == "(") - (token.text == ")")
            has_spelt_out_scope |= token.text == "of"
            last = self.consume(token.kind, expected)

    def parse_threshold(self, *, allow_percent: bool) -> ComparisonWithConstant:
        """Parse an operator and a number, which may be followed by `%` if `allow_percent` is true."""
        symbol = self.consume("operator", "one of <, <=, > and >=").text
        value = self.parse_number()
        if self.next_token.text == "%":
            if not allow_percent:
                message = "'%' is allowed only for shares; write the number in the unit of the outcome"
                self.fail(self.next_token.column, message)
            self.consume("mark", "%")
            return ComparisonWithConstant(symbol, value / 100)
        return ComparisonWithConstant(symbol, value, is_bare_share=allow_percent)

    def parse_number(self) -> float:
        """Parse a finite number."""
        number = self.consume("number", "a number")
        value = float(number.text)
        if not math.isfinite(value):
            self.fail(number.column, f"{number.text} is too large")
        return value

    def location_at(self, column: int) -> SourceLocation:
        """Return the source location of a column of the expression."""
        return replace(self._location, column=column)

    def fail_expected(self, expected: str) -> NoReturn:
        """Raise an `InputError` saying that the next token is not what was expected."""
        self.fail(self.next_token.column, f"expected {expected}, found {self.next_token}{self._hint}")

    def fail(self, column: int, message: str, suggestion: str | None = None) -> NoReturn:
        """Raise an `InputError` for a column."""
        raise InputError([InputProblem(self.location_at(column), "", message, suggestion)])
