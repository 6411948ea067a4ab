"""Tokenise and parse one-line expressions about outcomes, such as `CHANGE(side.end) >= 0.1`."""

from __future__ import annotations

import math
import operator
import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from types import MappingProxyType
from typing import Any, NamedTuple, NoReturn

from sim.common.schema.outcomes import YEAR_SEPARATOR
from sim.common.schema.replaceable import REPLACEABLE_OUTCOMES
from sim.errors import InputError, InputProblem, SourceLocation

CHANGE = "CHANGE"
"""Keyword for the difference in an outcome between two scenarios, as in `CHANGE(side.end)`."""

OUTCOME_ALIASES = {"pact_members": "members.end"}
"""Alternative names of outcomes."""

OPERATORS: Mapping[str, tuple[Callable[[Any, Any], Any], str]] = MappingProxyType(
    {
        "<": (operator.lt, "below"),
        "<=": (operator.le, "at most"),
        ">": (operator.gt, "above"),
        ">=": (operator.ge, "at least"),
    }
)
"""The function and the English phrase for each comparison operator."""

_TOKEN = re.compile(
    r"(?P<number>[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)(?![\w.])"
    r"|(?P<operator><=|>=|<|>)"
    r"|(?P<name>[^\W\d][^\s()<>=,%]*)"
    r"|(?P<mark>[(),%])"
    r"|(?P<other>[+-]?[\w.]+|\S)"
)


@dataclass(frozen=True, slots=True)
class ComparisonWithConstant:
    """A comparison with a constant, such as `>= 0.5`."""

    operator: str
    value: float

    def __str__(self) -> str:
        return f"{self.operator} {self.value!r}"

    def is_met_by(self, values: Any) -> Any:
        """Return whether a number, or each element of an array, meets the threshold. NaN never does."""
        compare, _ = OPERATORS[self.operator]
        return compare(values, self.value)

    @property
    def operator_text(self) -> str:
        """The operator in words, such as "at least"."""
        _, text = OPERATORS[self.operator]
        return text


class ExpressionToken(NamedTuple):
    """One token of an expression.

    Attributes:
        kind: `number`, `name`, `operator`, `mark` (punctuation), `other` or `end`.
        text: The token as written.
        column: Position of its first character, counted from 1.
    """

    kind: str
    text: str
    column: int

    def __str__(self) -> str:
        return "the end" if self.kind == "end" else f"'{self.text}'"


class ExpressionParser:
    """Reads an expression token by token, and raises errors that point to a column.

    Attributes:
        problems: Errors that did not stop the parsing. They are reported together with the first one that does.
    """

    def __init__(self, text: str, location: SourceLocation, hint: str = "") -> None:
        """Split an expression into tokens.

        Args:
            text: The expression.
            location: Where it was written.
            hint: Example of valid syntax, which is appended to syntax errors after the word "write".
        """
        self._tokens = [
            ExpressionToken(str(match.lastgroup), match.group(), match.start() + 1) for match in _TOKEN.finditer(text)
        ]
        self._tokens.append(ExpressionToken("end", "", len(text) + 1))
        self._position = 0
        self._location = location
        self._hint = f"; write {hint}" if hint else ""
        self.problems: list[InputProblem] = []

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

    def parse_term(self) -> tuple[ExpressionToken, bool]:
        """Parse `name` or `CHANGE(name)`, and return the name and whether it was wrapped in `CHANGE`."""
        is_change = self.next_token.text == CHANGE
        if is_change:
            self.consume("name", CHANGE)
            self.consume("mark", f"'(' after {CHANGE}", "(")
        name = self.consume("name", "the name of an outcome")
        if is_change:
            self.consume("mark", "')'", ")")
        return name, is_change

    def parse_threshold(self, *, allow_percent: bool) -> ComparisonWithConstant:
        """Parse an operator and a number, which may be followed by `%` if `allow_percent` is true."""
        symbol = self.consume("operator", "one of <, <=, > and >=").text
        number = self.consume("number", "a number")
        value = float(number.text)
        if not math.isfinite(value):
            self.fail(number.column, f"{number.text} is too large")
        if self.next_token.text == "%":
            if not allow_percent:
                message = "'%' is allowed only for shares; write the number in the unit of the outcome"
                self.fail(self.next_token.column, message)
            self.consume("mark", "%")
            value /= 100
        return ComparisonWithConstant(symbol, value)

    def location_at(self, column: int) -> SourceLocation:
        """Return the source location of a column of the expression."""
        return replace(self._location, column=column)

    def fail_expected(self, expected: str) -> NoReturn:
        """Raise an `InputError` saying that the next token is not what was expected."""
        self.fail(self.next_token.column, f"expected {expected}, found {self.next_token}{self._hint}")

    def fail(self, column: int, message: str, suggestion: str | None = None) -> NoReturn:
        """Raise an `InputError` for a column, together with any earlier problems."""
        raise InputError([*self.problems, InputProblem(self.location_at(column), "", message, suggestion)])


def match_outcome_names(name: str, outcomes: Collection[str]) -> list[str]:
    """Return the outcomes that a name can refer to: the exact match, or else all that add a suffix such as `.end`."""
    if name in outcomes:
        return [name]
    stem, separator, year = name.partition(YEAR_SEPARATOR)
    stem = OUTCOME_ALIASES.get(stem, stem)
    year_suffix = separator + year
    if stem + year_suffix in outcomes:
        return [stem + year_suffix]
    if not stem:
        return []
    base_names = dict.fromkeys(outcome.partition(YEAR_SEPARATOR)[0] for outcome in outcomes)
    candidates = [base_name + year_suffix for base_name in base_names if _strip_suffix(base_name) == stem]
    matches = [candidate for candidate in candidates if candidate in outcomes]

    # A user's own outcome keeps its stem when a later built-in outcome has the same.
    stems = {match: match.partition(YEAR_SEPARATOR)[0] for match in matches}
    return [match for match in matches if stems[match] not in REPLACEABLE_OUTCOMES] or matches


def resolve_outcome_name(
    name: str, outcomes: Collection[str], location: SourceLocation, years: tuple[int, int] | None = None
) -> str | None:
    """Return the full name of the outcome that a name refers to, or None if there is none.

    Args:
        name: The name as written, possibly without its suffix.
        outcomes: Valid outcome names.
        location: Where the name was written.
        years: First and last simulated year, for checking names of the form `NAME@YEAR`.

    Raises:
        InputError: If the name is ambiguous, or its year is outside `years`.
    """
    matches = match_outcome_names(name, outcomes)
    if not matches:
        return None
    if len(matches) > 1:
        raise InputError([InputProblem(location, "", f"'{name}' could be {' or '.join(matches)}")])
    year = name.partition(YEAR_SEPARATOR)[2]
    if year and years is not None:
        start, end = years
        if not start <= int(year) <= end:
            raise InputError([InputProblem(location, "", f"{year} lies outside the horizon {start}-{end}")])
    return matches[0]


def list_outcome_names_without_suffix(outcomes: Collection[str]) -> list[str]:
    """Return the distinct outcome names without their suffixes, such as `side` for `side.end` and `side.mean`."""
    return list(dict.fromkeys(_strip_suffix(outcome.partition(YEAR_SEPARATOR)[0]) for outcome in outcomes))


def _strip_suffix(name: str) -> str:
    return name.rpartition(".")[0]
