"""The check of units, which files, options, conditions, tables and Python share."""

from __future__ import annotations

import math
from typing import NamedTuple

from sim.common.parsing.scalars import UNIT_WORDS, is_fraction_unit


class PlausibleSizes(NamedTuple):
    """The sizes that a number without a unit can have. Any other except zero may be meant in another unit.

    Example:
        >>> PlausibleSizes("percent", low=1).explain_doubt(0.3)
        '0.3 is ambiguous; write 30% or 0.3%'
    """

    unit: str
    low: float = 0.0
    high: float = math.inf

    def explain_doubt(self, number: float) -> str:
        """Return why a number is refused, with its explicit spellings. Return an empty string if it is plausible."""
        if number == 0 or self.low <= abs(number) <= self.high:
            return ""
        word = UNIT_WORDS.get(self.unit)
        text, hundredfold = f"{number:.12g}", f"{100 * number:.12g}"
        if is_fraction_unit(self.unit):
            return f"{text} is ambiguous; write {text}% or {hundredfold}%"
        if word == "points":
            return f"{text} is ambiguous; write {hundredfold} or '{text} points'"
        if word:
            advice = f"convert it, scale the old value with *= in --set, or write '{text} {word}' if that is meant"
            return f"{text} looks like another unit, and is read as {text} {word}; {advice}"
        if abs(number) > self.high:
            advice = f"convert it, or write {text}% if that is meant"
            return f"{text} looks like an amount of money, but the unit is % of GDP; {advice}"
        return f"{text} is ambiguous; write {hundredfold}% or {text}%"


def explain_plus_sign(text: str) -> str:
    """Return why a level such as `+0.1` is refused, with its explicit spellings."""
    amount = text.removeprefix("+")
    return f"{text} is ambiguous; write {amount} for the new value, or +={amount} in an option to add to the old one"
