"""Test decimal years and the methods of `TimeGrid`."""

from __future__ import annotations

import datetime

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.parsing.scalars import to_decimal_year
from sim.policy.levers import TimeGrid

INF = float("inf")


@pytest.mark.parametrize(
    ("moment", "opening", "closing"),
    [
        (2027, 2027.0, 2028.0),  # a year lasts to its last day
        (datetime.date(2027, 1, 1), 2027.0, 2027 + 1 / 365),
        (datetime.date(2027, 12, 31), 2027 + 364 / 365, 2028.0),
        (datetime.date(2028, 7, 1), 2028 + 182 / 366, 2028 + 183 / 366),  # a leap year
        (datetime.date(2028, 2, 29), 2028 + 59 / 366, 2028 + 60 / 366),
    ],
)
def test_decimal_year_of_years_and_dates(moment: int | datetime.date, opening: float, closing: float) -> None:
    assert to_decimal_year(moment) == pytest.approx(opening, abs=1e-12)
    assert to_decimal_year(moment, closing=True) == pytest.approx(closing, abs=1e-12)


@given(st.dates(datetime.date(1900, 1, 1), datetime.date(2150, 1, 1)))
def test_a_day_ends_where_the_next_begins(day: datetime.date) -> None:
    assert to_decimal_year(day, closing=True) == to_decimal_year(day + datetime.timedelta(days=1))
    assert day.year <= to_decimal_year(day) < day.year + 1


@pytest.mark.parametrize(
    ("span", "cover"),
    [
        ((2027.0, INF), [0, 1, 1, 1]),
        ((2027.0, 2028.0), [0, 1, 0, 0]),
        ((2026.25, 2027.5), [0.75, 0.5, 0, 0]),
        ((2000.0, 2020.0), [0, 0, 0, 0]),
        ((2000.0, 2026.5), [0.5, 0, 0, 0]),
        ((2029.9, INF), [0, 0, 0, 0.1]),
        ((2030.0, INF), [0, 0, 0, 0]),
    ],
)
def test_cover_with_yearly_steps(grid: TimeGrid, span: tuple[float, float], cover: list[float]) -> None:
    assert grid.cover(span) == pytest.approx(np.array(cover, dtype=float), abs=1e-9)


def test_cover_with_half_year_steps(halves: TimeGrid) -> None:
    assert halves.cover((2026.25, 2027.25)) == pytest.approx(np.array([0.5, 1.0, 0.5, 0.0]))


@given(st.floats(2020, 2035), st.floats(2020, 2035), st.sampled_from([1.0, 0.5, 0.25, 1 / 3, 1 / 12]))
def test_cover_adds_up_to_the_time_in_force(a: float, b: float, step: float) -> None:
    steps = round(4 / step)
    grid = TimeGrid(2026 + step * np.arange(steps), step, (), (), (), ())
    begin, end = sorted((a, b))
    inside = max(0.0, min(end, 2030.0) - max(begin, 2026.0))
    assert grid.cover((begin, end)).sum() * step == pytest.approx(inside, abs=1e-9)


def test_one_time_event_takes_effect_in_first_step_after_base_year(grid: TimeGrid) -> None:
    assert grid.first((2027.9, INF)) == 1
    assert grid.first((2028.0, INF)) == 2
    assert grid.first((2026.0, INF)) == 1
    assert grid.first((2000.0, INF)) is None
    assert grid.first((2030.0, INF)) is None


def test_rows_skip_countries_not_in_scenario(grid: TimeGrid) -> None:
    assert grid.rows(None) == [0, 1, 2]
    assert grid.rows(["KOR", "NZL", "AUS"]) == [2, 0]
    assert grid.rows([]) == []
