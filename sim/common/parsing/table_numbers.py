"""Parse numbers in table cells: decimal commas, thousands separators, percentages, currencies and `3 million`."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable
from typing import NamedTuple

from sim.common.parsing.scalars import FOOTNOTE_PATTERN, SCALES

_ASCII_SIGNS = str.maketrans("\u2212\u2013\uff0d\uff0b\uff0e\uff0c\uff05", "---+.,%")  # dashes and full-width signs
_GROUPING_SPACE = re.compile(r"(?<=\d)[\s'\u2019](?=\d{3}(?!\d))")
_CURRENCY = re.compile(r"(?<![^\s(+-])(?:[A-Z]{1,2}[$]|[$€£¥₩₹]|USD\b|EUR\b)\s*|\s*(?:[$€£¥₩₹]|USD|EUR)$")
_CURRENCY_OR_FOOTNOTE = re.compile(f"{_CURRENCY.pattern}|{FOOTNOTE_PATTERN}")
_THOUSANDS = {
    ",": re.compile(r"\d{1,3}(,\d{2,3})*,\d{3}"),  # groups of two are used in India
    ".": re.compile(r"\d{1,3}(\.\d{3})+"),
}
_OTHER_MARK = {",": ".", ".": ","}
_AMBIGUOUS = re.compile(r"[+-]?[1-9]\d{0,2}[.,]\d{3}")  # the mark is a decimal mark or a thousands separator
_ENDS_IN_DIGIT = re.compile(r"[+-]?[\d.,]*\d(e[+-]?\d+)?", re.IGNORECASE)
_PLAIN_NUMBER = re.compile(r"[+-]?[\d.,]*\d[\d.,]*(e[+-]?\d+)?", re.IGNORECASE)
_DECORATED_NUMBER = re.compile(r"'?[(+-]?[\d.,]*\d[\d.,]*(e[+-]?\d+)?\s*%?\)?", re.IGNORECASE)
_FORMULA = re.compile(r"=[^=]")
_SCALED_NUMBER = re.compile(rf"(.*\d)\s*({'|'.join(map(re.escape, SCALES))})", re.IGNORECASE)


class _NumberNotation(NamedTuple):
    """How the numbers in a column or table are written.

    Attributes:
        decimal_marks: The decimal marks of the numbers that are not ambiguous.
        is_percent: Whether all numbers other than zero have a percent sign.
    """

    decimal_marks: frozenset[str]
    is_percent: bool


class CellNumberParser:
    """Parses the numbers of one table. An ambiguous number such as `1,234` is read like the others in its column."""

    def __init__(self, get_cells: Callable[[str], Iterable[str]], separator: str) -> None:
        """Create a parser.

        Args:
            get_cells: Returns the cells of a column, or of the whole table for an empty name.
            separator: The separator of the CSV file.
        """
        self._get_cells = get_cells
        self._separator = separator
        self._notations: dict[str, _NumberNotation] = {}

    def parse(self, text: str, column: str) -> float | None:
        """Return the number in a cell, or None if it is not a finite number.

        Raises:
            ValueError: The text has two possible meanings. The message says how to write each. Or it is a formula.
        """
        if _FORMULA.match(text):
            advice = "enter its result, or recalculate the workbook in a spreadsheet and save it"
            raise ValueError(f"'{text}' is a formula that has not been calculated; {advice}")
        if text.isdecimal():
            return _keep_finite(float(text))
        digits = _strip_number_formatting(text)
        if scaled := _SCALED_NUMBER.fullmatch(digits):
            value = self.parse(scaled[1], column)
            return None if value is None else _keep_finite(value * SCALES[scaled[2].casefold()])
        if digits.startswith("(") and digits.endswith(")"):  # a negative number in accounting notation
            digits = f"-{digits[1:-1]}"
        if digits.endswith("%"):
            if not self._get_notation(column).is_percent:
                raise ValueError(f"'{text}' has a percent sign, unlike other numbers in the column; use one notation")
            value = self.parse(digits[:-1].rstrip(), column)
            return None if value is None else value / 100

        # In a comma-separated file, a point is always a decimal point.
        is_ambiguous = _AMBIGUOUS.fullmatch(digits) and (self._separator != "," or "," in digits)
        if not is_ambiguous:
            return _to_float(digits, _find_decimal_mark(digits) or ".")
        decimal_mark = self._infer_decimal_mark(column)
        if decimal_mark is None:
            as_integer = re.sub("[.,]", "", digits)
            as_decimal = digits.replace(",", ".")
            raise ValueError(f"'{text}' may mean {as_integer} or {as_decimal}; write {as_integer}, or {as_decimal}0")
        return _to_float(digits, decimal_mark)

    def _infer_decimal_mark(self, column: str) -> str | None:
        """Return the decimal mark that the column uses, or else the whole table. Return None if that is not clear."""
        for scope in (column, ""):
            marks = self._get_notation(scope).decimal_marks
            if len(marks) == 1:
                return next(iter(marks))
        if self._separator == "," and not self._get_notation("").decimal_marks:
            return "."
        return None

    def _get_notation(self, column: str) -> _NumberNotation:
        if column not in self._notations:
            self._notations[column] = _detect_number_notation(self._get_cells(column))
        return self._notations[column]


def looks_like_number(text: str) -> bool:
    """Return whether a text is written like a number, even if its value is ambiguous."""
    digits = _strip_number_formatting(text)
    if scaled := _SCALED_NUMBER.fullmatch(digits):
        digits = scaled[1]
    return _DECORATED_NUMBER.fullmatch(digits) is not None


def read_scale(text: str) -> float | None:
    """Return the factor of the word after a number, such as 1e6 for `3 million`; None if there is no such word."""
    scaled = _SCALED_NUMBER.fullmatch(_strip_number_formatting(text))
    return SCALES[scaled[2].casefold()] if scaled else None


def list_currencies(text: str) -> list[str]:
    """Return the currency signs and codes around a number."""
    return [currency.strip() for currency in _CURRENCY.findall(text.translate(_ASCII_SIGNS))]


def has_plus_sign(text: str) -> bool:
    """Return whether a number is written like an increase, as `+5` is."""
    return re.match(r"\+\s*[\d.,]", _strip_number_formatting(text)) is not None


def is_infinity_or_nan_text(text: str) -> bool:
    """Return whether a text stands for infinity or NaN."""
    try:
        return not math.isfinite(float(text))
    except ValueError:
        return False


def _strip_number_formatting(text: str) -> str:
    """Remove currency signs, footnote marks, and spaces or apostrophes between groups of digits."""
    undecorated = _CURRENCY_OR_FOOTNOTE.sub("", text.translate(_ASCII_SIGNS))
    return _GROUPING_SPACE.sub("", undecorated)


def _detect_number_notation(cells: Iterable[str]) -> _NumberNotation:
    decimal_marks = set()
    percent_flags = set()
    for cell in cells:
        digits = _strip_number_formatting(cell).rstrip("% ")
        if not _ENDS_IN_DIGIT.fullmatch(digits):
            continue
        is_zero = not digits.strip("0")
        percent_flags.add(cell.endswith("%") or is_zero)
        if not _AMBIGUOUS.fullmatch(digits) and (mark := _find_decimal_mark(digits)):
            decimal_marks.add(mark)
    return _NumberNotation(frozenset(decimal_marks), is_percent=percent_flags == {True})


def _find_decimal_mark(digits: str) -> str | None:
    """Return the decimal mark that a number implies: its last mark, or the other one if the last groups thousands."""
    marks = [character for character in digits if character in ".,"]
    if not marks:
        return None
    last = marks[-1]
    if marks.count(last) == 1:
        return last
    if _THOUSANDS[last].fullmatch(digits.lstrip("+-")):
        return _OTHER_MARK[last]
    return None


def _to_float(digits: str, decimal_mark: str) -> float | None:
    """Convert digits with a known decimal mark. Return None if they are not a well-formed, finite number."""
    if not _PLAIN_NUMBER.fullmatch(digits):
        return None
    integer_part, *rest = digits.split(decimal_mark)
    thousands_mark = _OTHER_MARK[decimal_mark]
    if thousands_mark in integer_part:
        if not _THOUSANDS[thousands_mark].fullmatch(integer_part.lstrip("+-")):
            return None
        integer_part = integer_part.replace(thousands_mark, "")
    try:
        return _keep_finite(float(".".join([integer_part, *rest])))
    except ValueError:
        return None


def _keep_finite(number: float) -> float | None:
    return number if math.isfinite(number) else None
