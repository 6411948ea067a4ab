"""Say how a doubtful condition is read, and what to write instead. `_CASES` lists what is doubtful."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from sim.common.parsing.scalars import is_fraction_unit, is_percent_unit
from sim.common.parsing.unit_check import PlausibleSizes, find_doubts
from sim.common.schema.grammar.condition_names import YEAR, RunValue, StepValue
from sim.common.schema.grammar.conditions import IS_FALSE, IS_TRUE, Combination, Condition, ValueTest
from sim.common.schema.outcomes import SIDE_COLUMNS
from sim.common.utils.formatting import join_words

_SMALLEST_LIKELY_PERCENTAGE = {
    "export_share": 1.0,
    "effort": 0.2,
    **dict.fromkeys(("trade_loss", "coercion_loss", "tariff_loss", "demand_loss", "war_loss", "economic_loss"), 0.1),
}
"""For columns in per cent, the number below which a bare constant was probably meant as a share."""


@dataclass(frozen=True)
class ConditionSetting:
    """What decides whether a condition is doubtful. The defaults stand for a setting of which nothing is known.

    Attributes:
        countries: The countries for which a name without a country is read.
        candidates: The countries that can join a pact.
        conquerable: The countries that can be conquered.
        nearest_flashpoints: For each country, the flashpoint to which it is most exposed.
        invasion_flashpoints: The flashpoints at which a war is an invasion.
        scripts_other_war: Whether the scenario scripts a war that is no invasion.
        step: The length of a step in years.
        starts_once: Whether only the first step in which the condition holds matters, as for `when`.
    """

    countries: Collection[str] = ()
    candidates: Collection[str] = ()
    conquerable: Collection[str] = ()
    nearest_flashpoints: Mapping[str, str] = field(default_factory=dict)
    invasion_flashpoints: Collection[str] = ()
    scripts_other_war: bool = False
    step: float = 1.0
    starts_once: bool = False


class Doubt(NamedTuple):
    """How a test is read, and what to write instead.

    A condition is refused for a doubt that `is_mistake`, and a newly typed one also for a doubt that `is_ambiguous`.
    """

    reading: str
    advice: str = ""
    replacement: str | None = None
    is_mistake: bool = False
    is_ambiguous: bool = False

    def __str__(self) -> str:
        advice = self.advice or (f"did you mean '{self.replacement}'?" if self.replacement else "")
        return "; ".join(filter(None, (self.reading, advice)))


def iter_doubts(condition: Condition, setting: ConditionSetting) -> Iterator[Doubt]:
    """Yield the first doubt about each test of a condition."""
    for test in condition.iter_tests():
        doubts = (case(test, condition, setting) for case in _CASES)
        if doubt := next(filter(None, doubts), None):
            yield doubt


# --- Numbers ---


def _is_out_of_range(test: ValueTest, _: Condition, setting: ConditionSetting) -> Doubt | None:
    low, high = test.value.bounds
    number = test.comparison.value
    if low <= number <= high:
        return None
    limits = f"between {low:g} and {high:g}" if math.isfinite(high) else f"at least {low:g}"
    is_percentage = is_fraction_unit(test.value.unit) and not test.has_percent_sign and low <= number / 100 <= high
    replacement = f"{test.name} {test.comparison.operator} {number / 100:g}" if is_percentage else None
    return Doubt(f"{test.name} is always {limits}, so it cannot be compared with {number:g}", "", replacement, True)


def _is_share_for_percentage(test: ValueTest, _: Condition, setting: ConditionSetting) -> Doubt | None:
    value, number = test.value, test.comparison.value
    if test.has_percent_sign or not is_percent_unit(value.unit) or (isinstance(value, RunValue) and value.is_change):
        return None
    sizes = PlausibleSizes(value.unit, _SMALLEST_LIKELY_PERCENTAGE.get(value.column.name, 0))
    if doubt := find_doubts([(number, sizes)]).get(0):
        return Doubt(f"{test.name} is in per cent, so {doubt.explain([number])}", is_ambiguous=True)
    return None


def _is_year_within_year(test: ValueTest, condition: Condition, setting: ConditionSetting) -> Doubt | None:
    year, symbol = test.comparison.value, test.comparison.operator
    if not _reads(test, YEAR) or setting.step >= 1 or year != int(year) or symbol in ("<", ">="):
        return None
    if symbol == "==" and setting.starts_once and condition is test:
        return None
    whole_year = {
        "==": f"year >= {year:g} and year < {year + 1:g}",
        "!=": f"year < {year:g} or year >= {year + 1:g}",
        "<=": f"year < {year + 1:g}",
        ">": f"year >= {year + 1:g}",
    }
    meant = whole_year[symbol] if condition is test or symbol in ("<=", ">") else f"({whole_year[symbol]})"
    reading = f"year is {year:g} only in that year's first step, and {year + setting.step:g} in the next"
    return Doubt(reading, f"for the whole year, write '{meant}' instead of '{test}'")


# --- Names ---


def _is_role_in_invasion(test: ValueTest, _: Condition, setting: ConditionSetting) -> Doubt | None:
    value = test.value
    if not (_reads(test, "war") and value.column.kind != "flag" and test.comparison in (IS_TRUE, IS_FALSE)):
        return None
    if set(value.units) <= set(setting.conquerable):  # a war over such a country is an invasion
        return None
    place = setting.nearest_flashpoints.get(value.units[0], "FLASHPOINT")
    negation, comparison = ("", ">= 1") if test.comparison == IS_TRUE else ("not ", "< 1")
    advice = f"for a war at a flashpoint, write '{negation}war.{place}'; for this meaning, '{test.name} {comparison}'"
    reading = f"{test.name} is the country's part in an invasion, and does not hold in other wars"
    return Doubt(reading, advice, is_ambiguous=True)


def _is_hub_in_other_war(test: ValueTest, condition: Condition, setting: ConditionSetting) -> Doubt | None:
    if not _reads(test, "hub_fights"):
        return None
    events = [other.value for other in condition.iter_tests() if _reads_event(other)]
    is_invasion = [bool(event.units) and event.units[0] in setting.invasion_flashpoints for event in events]
    if all(is_invasion) and (events or not setting.scripts_other_war):
        return None
    places = " or ".join(f"'war.{key}'" for key in setting.invasion_flashpoints) or "an invasion"
    reading = f"{test.name} holds only in an invasion, and in no other war, whatever its us_response"
    return Doubt(reading, f"test it only together with {places}")


def _is_mean_with_conquered(test: ValueTest, condition: Condition, setting: ConditionSetting) -> Doubt | None:
    units = test.value.units
    conquerable = [code for code in units if code in setting.conquerable]
    if not (_reads(test, *SIDE_COLUMNS) and len(units) > 1 and conquerable):
        return None
    if any(_reads(other, "fallen") for other in condition.iter_tests()):
        return None
    lowest = test.value.bounds[0]
    reading = f"{test.name} counts {join_words(conquerable)} as {lowest:g} if conquered, unlike the summary's mean"
    return Doubt(reading, f"to leave those runs out, add 'and not conquered.{conquerable[0]}'")


def _is_any_of_group(test: ValueTest, _: Condition, setting: ConditionSetting) -> Doubt | None:
    count = len(test.value.units)
    if test.constant or count < 2:
        return None
    advice = f"for all of them, write '{test.name} == 1'; for any, '{test.name} > 0'"
    return Doubt(f"{test.name} holds if it does for any of the {count} countries", advice)


def _is_pact_beside_posture(test: ValueTest, condition: Condition, setting: ConditionSetting) -> Doubt | None:
    if test.name.casefold() != "pact" or test.constant:
        return None
    postures = [other for other in condition.iter_tests() if _reads(other, "posture")]
    if not any(other.comparison.operator == "!=" or _are_alternatives(other, test, condition) for other in postures):
        return None
    reading = "'pact' alone means that a pact is in force, for every country alike, and is not a posture"
    return Doubt(reading, "for a country in the pact, write 'member'; to keep this meaning, 'pact_in_force'")


def _is_ally_without_members(test: ValueTest, condition: Condition, setting: ConditionSetting) -> Doubt | None:
    if not _reads(test, "posture") or test.constant != "ally" or test.included is not None:
        return None
    if set(test.value.units or setting.countries).isdisjoint(setting.candidates):
        return None
    for other in condition.iter_tests():
        if _reads(other, "member", "pact_in_force") or (_reads(other, "posture") and other.constant == "pact"):
            return None
    member = ".".join(["member", *test.value.units])
    spellings = [f"{test} or {member}", f"{test} and not {member}"]
    if condition is not test:
        spellings = [f"({spelling})" for spelling in spellings]
    counted, left_out = spellings if test.comparison.operator == "==" else reversed(spellings)
    advice = f"to count them, write '{counted}'; to leave them out, '{left_out}'"
    return Doubt("the members of a pact without the US may or may not be its allies", advice, is_ambiguous=True)


def _reads(test: ValueTest, *columns: str) -> bool:
    """Return whether a test reads one of some yearly columns."""
    return isinstance(test.value, StepValue) and test.value.column.name in columns


def _reads_event(test: ValueTest) -> bool:
    return isinstance(test.value, StepValue) and test.value.is_event


def _are_alternatives(first: ValueTest, second: ValueTest, condition: Condition) -> bool:
    """Return whether one `or` of a condition joins two tests."""
    if not isinstance(condition, Combination):
        return False
    if condition.keyword == "or" and first in condition.parts and second in condition.parts:
        return True
    return any(_are_alternatives(first, second, part) for part in condition.parts)


_CASES: tuple[Callable[[ValueTest, Condition, ConditionSetting], Doubt | None], ...] = (
    _is_out_of_range,  # alignment < 80
    _is_share_for_percentage,  # defence_spending < 0.02
    _is_year_within_year,  # year == 2030, in steps shorter than a year
    _is_role_in_invasion,  # war.South Korea
    _is_hub_in_other_war,  # war.south_china_sea and not hub_fights
    _is_mean_with_conquered,  # alignment.all < 0.4
    _is_any_of_group,  # member.all
    _is_pact_beside_posture,  # posture == ally or pact
    _is_ally_without_members,  # posture != ally, beside a pact without the hub
)
