"""Interpret numbers, booleans and dates in everyday notation: `40 %`, `1,000,000`, `2.0` for an integer, `Yes`."""

from __future__ import annotations

import calendar
import datetime
import math
import re
from decimal import Decimal
from typing import Any

ScalarKind = str
"""The type that a value must have: `int`, `float` or `bool`."""

FOOTNOTE_PATTERN = r"(?<=[\w%])\s*(?:\[\w{1,3}\]|[*†‡§¶]+)$"
"""A footnote mark after a name or a number."""

SCALES = {"thousand": 1e3, "million": 1e6, "billion": 1e9, "trillion": 1e12, "bn": 1e9, "mio.": 1e6, "mrd.": 1e9}
"""The words that may follow an amount, with their factors."""

_BOOLEANS = {"true": True, "yes": True, "on": True, "false": False, "no": False, "off": False}
_NUMBER = r"[-+]?\d+(?:\.\d*)?"
_PERCENTAGE = re.compile(rf"({_NUMBER})\s*%")
_AMOUNT = re.compile(rf"((?:US)?[$]\s*)?({_NUMBER})\s*({'|'.join(map(re.escape, SCALES))})s?", re.IGNORECASE)
_PART_OF_YEAR = re.compile(r"1\s*/\s*([1-9]\d{0,3})")
_GROUPED_THOUSANDS = re.compile(r"[-+]?\d{1,3}(?:([ _'\u00a0\u2009\u202f\u2019])\d{3}(?:\1\d{3})*|(?:,\d{3}){2,})")
_AMBIGUOUS_COMMA = re.compile(r"([-+]?[1-9]\d{0,2}),(\d{3})")  # a thousands separator or a decimal comma
_DECIMAL_COMMA = re.compile(r"([-+]?\d+),(\d+)\s*(%?)")
_DOTTED_DATE = re.compile(r"(\d\d?)\.(\d\d?)\.(\d{4})")

_FRACTION_UNITS = ("share", "signed_share", "signed share", "probability", "ratio", "relative", "multiplier")
"""Units in which 50% is 0.5."""

MAX_FACTOR = 10.0
"""A larger factor is probably meant in per cent."""

UNIT_WORDS = {
    "years": "years",
    "points": "points",
    "points a year": "points",
    "billion_usd": "billion",
    "billion_intl_usd": "billion",
    "thousand_persons": "thousand",
    "km": "km",
}
"""The word that may follow a number, by unit, as in `0.5 points`."""


def to_builtin_types(value: Any) -> Any:
    """Replace NumPy scalars and arrays in nested data with Python numbers and lists."""
    if hasattr(value, "tolist"):
        return value.tolist()
    if isinstance(value, dict):
        return {to_builtin_types(key): to_builtin_types(item) for key, item in value.items()}
    if type(value) in (list, tuple):
        return type(value)(map(to_builtin_types, value))
    return value


def to_decimal_year(moment: float | datetime.date, *, closing: bool = False) -> float:
    """Return the start of a year or day as a fractional year, or its end if `closing` is true.

    A fractional year is an instant, and is returned as it is.
    """
    if isinstance(moment, int):
        return float(moment + 1 if closing else moment)
    if isinstance(moment, float):
        return moment
    days_passed = (moment - datetime.date(moment.year, 1, 1)).days + closing
    return moment.year + days_passed / (365 + calendar.isleap(moment.year))


def is_percent_unit(unit: str) -> bool:
    """Return whether values in a unit are percentages, so that 40% is 40."""
    return "percent" in unit.split("_") or unit.startswith("%")


def is_fraction_unit(unit: str) -> bool:
    """Return whether values in a unit are fractions, so that 40% is 0.4."""
    return unit in _FRACTION_UNITS


def get_unit_scale(unit: str) -> float | None:
    """Return the factor in the stored name of a unit, such as 1e9 for `billion_usd`; None if there is none."""
    return SCALES.get(unit.partition("_")[0])


def _read_amount(text: str, unit: str) -> float | None:
    """Return an amount such as `$4.2 trillion` in a unit such as billions. Return None for any other text or unit."""
    amount = _AMOUNT.fullmatch(text)
    unit_scale = get_unit_scale(unit)
    if amount is None or unit_scale is None or (amount[1] and not unit.endswith("_usd")):
        return None
    scale = SCALES[amount[3].casefold()]
    if (scale, unit_scale) == (SCALES["thousand"], SCALES["billion"]):
        unit_scale = 1.0  # a GDP of `4.3 thousand` counts billions, not dollars
    return float(Decimal(amount[2]) * Decimal(scale) / Decimal(unit_scale))


def coerce_scalar(value: Any, kind: ScalarKind, unit: str) -> Any:
    """Convert a value to the required type if its meaning is clear. Otherwise return the same object.

    Args:
        value: The value as parsed from YAML.
        kind: The required type.
        unit: The unit of the value. `40%` is 0.4 as a share and 40 in per cent.
    """
    if kind == "int" and isinstance(value, float) and value.is_integer():
        return int(value)
    if not isinstance(value, str):
        return value
    text = value.strip().replace("\N{MINUS SIGN}", "-")
    if kind == "bool":
        return _BOOLEANS.get(text.casefold(), value)
    if _GROUPED_THOUSANDS.fullmatch(text) or (kind == "int" and _AMBIGUOUS_COMMA.fullmatch(text)):
        digits = re.sub(r"[^-+\d]", "", text)
        return int(digits) if math.isfinite(float(digits)) else value
    if kind != "bool" and text.startswith("+") and re.fullmatch(_NUMBER, text):
        return coerce_scalar(float(text), kind, unit)
    if kind == "float" and (scaled := _read_amount(text, unit)) is not None:
        return scaled
    word = UNIT_WORDS.get(unit, "").removesuffix("s")
    if kind == "float" and word and (amount := re.fullmatch(rf"({_NUMBER})\s*{word}s?", text, re.IGNORECASE)):
        return float(amount[1])
    if kind == "float" and unit == "years" and (part := _PART_OF_YEAR.fullmatch(text)):
        return 1 / int(part[1])
    if kind == "float" and (percentage := _PERCENTAGE.fullmatch(text)):
        if is_fraction_unit(unit):
            return float(Decimal(percentage[1]) / 100)
        if is_percent_unit(unit):
            return float(percentage[1])
    return value


def suggest_percent_sign(value: Any, unit: str, text: str) -> str:
    """Return advice for a number that is out of range and may be meant in per cent, or an empty string.

    `text` is the number as it was typed. For the result of a relative change, it has the operator and the operand.
    """
    operator = text[:2] if text[1:2] == "=" else ""
    if operator:
        value = float(text[2:]) if re.fullmatch(_NUMBER, text[2:]) else None
    if "%" in text or operator == "/=" or not isinstance(value, int | float) or isinstance(value, bool):
        return ""
    if operator == "*=":
        may_be_percent = (is_fraction_unit(unit) or is_percent_unit(unit)) and value > MAX_FACTOR
    else:
        may_be_percent = is_fraction_unit(unit) and 1 < abs(value) <= 100
    return f"for per cent, add the sign, as in {operator}{value:g}%" if may_be_percent else ""


def suggest_value_notation(value: Any, kind: ScalarKind, unit: str) -> str:
    """Return advice such as `write 0.4` for a value that could not be converted, or an empty string.

    Besides the scalar kinds, `kind` can be `list`, or `date` for a year or a day.
    """
    text = str(value).strip()
    if kind == "list":
        items = [item.strip() for item in text.split(",")]
        return f"write [{', '.join(items)}]"
    if isinstance(value, str) and re.fullmatch(_NUMBER, text):
        return f"write {text}, without quotes"
    if kind == "date" and (match := _DOTTED_DATE.fullmatch(text)):
        day, month, year = match.groups()
        return f"write {year}-{month:0>2}-{day:0>2}"
    if kind in ("int", "date"):
        return ""

    if match := _AMBIGUOUS_COMMA.fullmatch(text):
        before, after = match.groups()
        return f"write {before}{after}, or {before}.{after} if the comma is a decimal separator"
    if match := _DECIMAL_COMMA.fullmatch(text):
        before, after, percent_sign = match.groups()
        number = coerce_scalar(f"{before}.{after}{percent_sign}", kind, unit)
        return f"write {number}{percent_sign if is_percent_unit(unit) else ''}"
    if unit and (match := _PERCENTAGE.fullmatch(text)):
        if "points" in unit:
            return f"write {match[1]} points"
        return f"its unit is {unit.replace('_', ' ')}, not %"
    return ""
