"""The check of units, which files, options, sweeps, conditions, tables and Python share."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Sequence
from statistics import median
from typing import NamedTuple

from sim.common.parsing.scalars import UNIT_WORDS, is_fraction_unit

BUDGET_FACTOR = 3.0
"""Shares of GDP are taken for budgets only if they differ from the countries' own by more than this factor."""

_LARGEST_FRACTION = 2.0  # nobody writes more than 200% as a fraction
_BUDGET_TOLERANCE = 1.5  # between the budgets of other years or sources


class PlausibleSizes(NamedTuple):
    """What a number without a unit is compared with.

    Attributes:
        unit: The unit in which it would be read.
        low: A size below this, except zero, may be meant in another unit.
        high: A size above this may be meant in another unit.
        own: The size of the country's own value, or the largest of all countries.
        budget: For one country's defence spending, its own in billions. Otherwise zero.
        is_shift: Whether the number is added or subtracted.
    """

    unit: str
    low: float = 0.0
    high: float = math.inf
    own: float = 0.0
    budget: float = 0.0
    is_shift: bool = False


class UnitDoubt(NamedTuple):
    """Why a number is refused.

    Attributes:
        predicate: The rest of a sentence about the number, with a placeholder for each explicit spelling.
        spellings: The factor and the suffix of each.
    """

    predicate: str
    spellings: tuple[tuple[float, str], ...]

    def explain(self, values: Sequence[float | str], template: str = "{}") -> str:
        """Return the message for some values, which were typed in the form of `template`. Text stays as it is."""
        texts = []
        for factor, suffix in ((1, ""), *self.spellings):
            texts.append(template.format(*(_spell(value, factor, suffix) for value in values)))
        return f"{texts[0]} {self.predicate.format(*texts[1:])}"


_FRACTION = UnitDoubt("is ambiguous; write {} or {}", ((100, "%"), (1, "%")))
_PERCENTAGE = UnitDoubt("is ambiguous; write {} or {}", ((1, "%"), (100, "%")))
_SMALL_SHIFT = UnitDoubt("is ambiguous; write {} or {}", ((100, ""), (1, "%")))
_FEW_POINTS = UnitDoubt("is ambiguous; write {} or '{}'", ((100, ""), (1, " points")))
_TRILLIONS = UnitDoubt("is ambiguous; write '{}' or '{}'", ((1, " trillion"), (1, " billion")))
_LARGE_SHIFT = UnitDoubt("is more than the whole scale; for per cent, write {}", ((1, "%"),))
_MONEY = UnitDoubt(
    "looks like an amount of money, but the unit is % of GDP; convert it, or write {} if that is meant", ((1, "%"),)
)


def find_doubts(numbers: Sequence[tuple[float, PlausibleSizes]]) -> dict[int, UnitDoubt]:
    """Judge the numbers that a column, a file or a sweep gives for one quantity without a unit.

    One author writes them in one unit, so a small number is doubted only if the median is small too. Small means nearer
    to a hundredth of the country's own value than to that value. Amounts vouch only for those of the same country.

    Returns:
        The doubts, by the position of their number.

    Example:
        >>> tariff = PlausibleSizes("%", low=1, own=20)
        >>> find_doubts([(0.25, tariff), (1.45, tariff)])[1].explain([1.45])
        '1.45 is ambiguous; write 145% or 1.45%'
        >>> find_doubts([(0.25, tariff), (25, tariff)])
        {}
    """
    judged = {index: (abs(number), sizes) for index, (number, sizes) in enumerate(numbers) if number}
    doubts = dict.fromkeys(_find_budgets(judged), _MONEY)
    peers: defaultdict[PlausibleSizes | None, dict[int, float]] = defaultdict(dict)
    for index, (size, sizes) in judged.items():
        if size > sizes.high:
            doubts[index] = _doubt_large_number(sizes)
        elif sizes.low:
            is_amount = UNIT_WORDS.get(sizes.unit, "points") != "points"
            small = sizes.low if sizes.is_shift else max(sizes.low, sizes.own / 10)
            peers[sizes if is_amount else None][index] = size / (small if is_amount else min(small, _LARGEST_FRACTION))

    for ratios in peers.values():
        suspects = {index: judged[index] for index, ratio in ratios.items() if ratio < 1}
        if median(ratios.values()) < 1 and any(size < sizes.low for size, sizes in suspects.values()):
            doubts |= {index: _doubt_small_number(sizes) for index, (_, sizes) in suspects.items()}
    return dict(sorted(doubts.items()))


def _find_budgets(numbers: dict[int, tuple[float, PlausibleSizes]]) -> list[int]:
    """Return the positions of shares of GDP that match several countries' budgets in billions, but not their shares."""
    spending = {index: (size, sizes) for index, (size, sizes) in numbers.items() if sizes.budget}
    typed = {size for size, _ in spending.values()}
    budgets = {sizes.budget for _, sizes in spending.values()}
    if len(typed) < 2 or len(budgets) < 2:  # one target for all, or several for one country, may match by chance
        return []
    from_budget = {index: _find_factor(size, sizes.budget) for index, (size, sizes) in spending.items()}
    from_share = {index: _find_factor(size, sizes.own) for index, (size, sizes) in spending.items()}
    if median(from_budget.values()) > _BUDGET_TOLERANCE or median(from_share.values()) < BUDGET_FACTOR:
        return []
    return [index for index in spending if from_budget[index] < from_share[index]]


def _find_factor(first: float, second: float) -> float:
    return max(first / second, second / first)


def _doubt_small_number(sizes: PlausibleSizes) -> UnitDoubt:
    match UNIT_WORDS.get(sizes.unit):
        case None:
            return _SMALL_SHIFT if sizes.is_shift else _FRACTION
        case "points":
            return _FEW_POINTS
        case "billion":
            return _TRILLIONS
        case word:
            return _doubt_amount(word)


def _doubt_large_number(sizes: PlausibleSizes) -> UnitDoubt:
    if is_fraction_unit(sizes.unit):
        return _LARGE_SHIFT if sizes.is_shift else _PERCENTAGE
    return _doubt_amount(UNIT_WORDS[sizes.unit]) if sizes.unit in UNIT_WORDS else _MONEY


def _doubt_amount(word: str) -> UnitDoubt:
    advice = "convert it, scale the old value with *= in --set, or write '{}' if that is meant"
    return UnitDoubt(f"looks like another unit; {advice}", ((1, f" {word}"),))


def _spell(value: float | str, factor: float, suffix: str) -> str:
    if isinstance(value, str):
        return value
    return f"{factor * value:.12g}{suffix}" if value else "0"


def explain_plus_sign(text: str) -> str:
    """Return why a level such as `+0.1` is refused, with its explicit spellings."""
    amount = text.removeprefix("+")
    return f"{text} is ambiguous; write {amount} for the new value, or +={amount} in an option to add to the old one"
