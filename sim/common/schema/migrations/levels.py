"""Restate levels that acted together without `combines`, such as two embargoes that start in the same year."""

from __future__ import annotations

import datetime
import math
from collections.abc import Iterator, Sequence
from itertools import combinations, groupby, pairwise
from typing import Any

from sim.common.parsing.scalars import to_decimal_year

STRENGTH_TYPES = ("coercion", "inducement", "assertiveness")
LEVEL_TYPES = (*STRENGTH_TYPES, "embargo", "export_controls", "base_veto", "burden_demand")

Entry = dict[str, Any]


def combine_equal_starts(policies: Sequence[Entry], everyone: Sequence[str], last_year: float) -> list[Entry]:
    """Return policies in which the levels that start together combine, until a later one replaces them all.

    Each policy keeps its position. One that resumes by the last year, after a later level, gets a copy at the end.
    """
    restated = list(policies)
    for policy_type in LEVEL_TYPES:
        levels = {
            index: policy
            for index, policy in enumerate(policies)
            if policy.get("type") == policy_type and "start" in policy and not policy.get("combines")
            if not (policy.get("when") or policy.get("while"))
        }
        if any(_start_together(*pair) for pair in combinations(levels.values(), 2)):
            for index, policy in levels.items():
                restated[index], *copies = _omit_replaced_periods(policy, list(levels.values()), everyone)
                restated += [copy for copy in copies if _read_span(copy)[0] < last_year + 1]
    return restated


def _start_together(first: Entry, second: Entry) -> bool:
    named = [set(policy.get("countries") or ()) for policy in (first, second)]
    return _read_span(first)[0] == _read_span(second)[0] and not (all(named) and named[0].isdisjoint(named[1]))


def _omit_replaced_periods(policy: Entry, levels: Sequence[Entry], everyone: Sequence[str]) -> Iterator[Entry]:
    """Yield the parts of a level in which no later one is in force."""
    start, end = _read_span(policy)
    later = [(other, *_read_span(other)) for other in levels if _read_span(other)[0] > start]
    dates = sorted({start, end, *(date for _, *span in later for date in span if date < end)})
    own = policy.get("countries") or list(everyone)

    def list_remaining(period: tuple[float, float]) -> list[str]:
        replacing = [other.get("countries") or own for other, first, last in later if first <= period[0] < last]
        return [code for code in own if not any(code in codes for codes in replacing)]

    for countries, group in groupby(pairwise(dates), list_remaining):
        periods = list(group)
        first, last = periods[0][0], periods[-1][1]
        part = {**policy, "combines": True}
        if first > start:
            part |= {"id": None, "start": _to_moment(first)}
        if (first, last) != (start, end):
            part |= {"end": None if math.isinf(last) else _to_moment(last, closing=True), "duration": None}
        if countries:
            part |= {} if countries == own else {"countries": countries}
            yield {name: value for name, value in part.items() if value is not None}


def _read_span(policy: Entry) -> tuple[float, float]:
    def read(moment: int | str | datetime.date, *, closing: bool = False) -> float:
        day = datetime.date.fromisoformat(moment) if isinstance(moment, str) else moment
        return to_decimal_year(day, closing=closing)

    start = read(policy["start"])
    if policy.get("end"):
        return start, read(policy["end"], closing=True)
    return start, start + (policy.get("duration") or math.inf)


def _to_moment(time: float, *, closing: bool = False) -> int | str:
    """Return the year or the day that begins at a time, or that ends there."""
    year = int(time)
    if time == year:
        return year - closing
    new_year = datetime.date(year, 1, 1)
    days = round((time - year) * (datetime.date(year + 1, 1, 1) - new_year).days)
    return str(new_year + datetime.timedelta(days=days - closing))
