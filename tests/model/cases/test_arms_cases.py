"""How weakness should affect spending (a) and bombs (b), who should meet a US demand (c), and two controls (d, e).

The ranges are model-labelled, and they or their methods were fixed before the rules were written. A case shows that a
rule works as meant, and is no evidence of skill. A miss stays a miss. Labels in test names identify the cases.
Cases a5, a6, b4, c5 and c6 had no part in the choice of the rules.

A range that is calculated from a record is its 90% interval, by 2,000 resamples of countries. The bases are:

- a1 to a3, a6: 15-year changes in log spending as a share of GDP, in 136 states of 1975-2020. One regression has the
  changes in log workforce, median age and log output per worker (SIPRI, United Nations, World Bank).
  Case a6 has only the states whose median age started at 33 or more.
- a4: real budgets rose in Japan in 1995-2020, and in South Korea in 2015-25 (SIPRI).
- a5: the elasticity of that share to 1 + the rivals' GDP over a state's own (rivalries of Thompson and others).
- b1, b2: table 3 of Jo and Gartzke (2007), in its manuscript of 2006. Weak states without a firm guarantee can be
  stopped (Monteiro and Debs, 2014, in excerpts).
- b3: a nuclear defender lowers the chance of a bomb by at least 26% (Jo and Gartzke).
- b4: the 24 starts of a programme in their data. States without rivals count too, so it also reflects threat.
- c1 to c3: the share of their gap to 2% of GDP that NATO's members closed in 2014-21 (SIPRI). Front members border
  Russia, Belarus, Ukraine or the Black Sea. Case c2 is net of the change in non-members.
- c4: after the demands of 2025, South Korea pledged 3.5% of GDP, and India's budget went from 1.91 to 2.00%.
- c5, c6: as c2, but not net, for 3.5% in 2021-25 and for 2% in 2006-13.
- d1: studies disagree on whether arms make a buyer follow its supplier. Case d2 asks only whether the record
  contradicts d1. It does not, and has no test.
- e1: the change of alignment within countries as they aged.
"""

from functools import cache
from typing import NamedTuple

import numpy as np
import pytest
from paired_runs import BASE_YEAR, TWELVE, Runs, assert_within, build_factory, policy
from protocol_cases import missed, setting

from sim.model.mechanisms.armament import find_nuclear_motives, nuclear_acquisition_rate, update_nuclear_status
from sim.model.phases import iter_year_phases
from sim.model.recorder import NO_COLUMNS, RecordedColumns

pytestmark = pytest.mark.slow

RUNS = 400
END = 2045
COLUMNS = RecordedColumns(countries=("effort", "capability", "alignment"))


def run(*policies, end=END, **options):
    return Runs(*policies, runs=RUNS, end=end, columns=COLUMNS, **options)


@cache
def run_status_quo():
    return run()


class Trace(NamedTuple):
    """A country's values as it decides on a bomb, most of which no table records. Each has the shape (years, runs)."""

    log_spending: np.ndarray
    log_workforce: np.ndarray
    log_productivity: np.ndarray
    log_inverse_self_defence: np.ndarray
    bomb_rate: np.ndarray


def trace_country(code, *policies, has_bombs=True, sets=()):
    """Return a country's values in each year after the base year. Without `has_bombs`, nobody builds one."""
    (model,) = build_factory(policies, "status_quo", END, sets, NO_COLUMNS).build_models(range(RUNS))
    if not has_bombs:
        model.draws.yearly["bomb"][:] = 1
    row = model.inputs.evidence.countries.index(code)
    years = []
    for _ in range(BASE_YEAR, END + 1):
        for phase in iter_year_phases(model):
            if phase is update_nuclear_status:
                trace = read_trace(model)
                years.append([values[row] for values in trace])
    return Trace(*np.swapaxes(years, 0, 1))


def read_trace(model):
    state, parameters, motives = model.state, model.parameters.countries, find_nuclear_motives(model)
    readiness = parameters["nuclear_latency"] * (parameters["nuclear_support"] + motives.won_over)
    rate = nuclear_acquisition_rate(model.coefficients, readiness, motives.threat, motives.lost_cover)
    return Trace(
        log_spending=np.log(state.effort),
        log_workforce=np.log(state.workforce),
        log_productivity=np.log(state.productivity),
        log_inverse_self_defence=-np.log(model.conditions.self_defence),
        bomb_rate=rate * motives.weakness * ~state.fallen,
    )


# --- Spending ---
@cache
def measure_effects_of_setting(code, name, value):
    """Return the mean effects in the last year of a parameter that changes in 2027."""
    after = trace_country(code, setting(f"countries.{code}.{name}", value, 2027))
    return Trace(*np.subtract(after, trace_country(code))[:, -1].mean(1))


@pytest.mark.parametrize(
    ("code", "low", "high"),
    [pytest.param("KOR", -0.24, 0.21, id="a1"), pytest.param("JPN", -1.15, 0.71, id="a6", marks=pytest.mark.release)],
)
def test_share_spent_hardly_follows_the_workforce(code, low, high):
    effects = measure_effects_of_setting(code, "working_age_change", -40)
    assert_within(effects.log_spending / effects.log_workforce, low, high)


@pytest.mark.release
def test_a2_ten_years_of_age_hardly_lower_it():
    """The result is close to the lower limit."""
    assert_within(measure_effects_of_setting("KOR", "median_age", 56.2).log_spending, -0.022, 0.4)


@pytest.mark.release
def test_a3_it_does_not_rise_with_productivity():
    """The result is close to the upper limit."""
    effects = measure_effects_of_setting("KOR", "growth_per_worker", 0)
    assert_within(effects.log_spending / effects.log_productivity, -0.46, 0.01)


@pytest.mark.release
@pytest.mark.parametrize("code", ["JPN", "KOR"])
def test_a4_forces_grow_although_the_workforce_shrinks(code):
    forces = run_status_quo().path("capability", code).mean(1)
    assert forces[-1] > forces[0]


@pytest.mark.release
def test_a5_share_spent_hardly_follows_the_odds_against_a_rival():
    effects = measure_effects_of_setting("KOR", "growth_per_worker", 0)
    assert_within(effects.log_spending / effects.log_inverse_self_defence, -0.25, 0.64)


# --- The bomb ---
def halve_forces(code):
    return policy("arms_and_technology", countries=[code], change=-0.5)


def trace_with_and_without(code, change):
    """Nobody builds a bomb in these runs, so the rates are those of a country without one.

    The cases are about weakness alone, so a cut in arms must cost no trust.
    """
    options = {"has_bombs": False, "sets": ["parameters.faith=0"]}
    return trace_country(code, change, **options), trace_country(code, **options)


def compare_bomb_rates(after, before):
    return after.bomb_rate.sum() / before.bomb_rate.sum()


@pytest.mark.parametrize(
    ("code", "low", "high"),
    [pytest.param("KOR", 1.1, 1.7, id="b1"), pytest.param("TWN", 1, 1.7, id="b2", marks=pytest.mark.release)],
)
def test_halved_forces_make_a_bomb_likelier(code, low, high):
    assert_within(compare_bomb_rates(*trace_with_and_without(code, halve_forces(code))), low, high)


@pytest.mark.release
def test_b3_lost_treaty_makes_a_bomb_likelier():
    treaty_ends = policy("treaty_offer", countries=["KOR"], ended=True)
    assert_within(compare_bomb_rates(*trace_with_and_without("KOR", treaty_ends)), 1.35, np.inf)


@pytest.mark.release
@missed("weakness spurs a bomb less than it spurred the start of programmes")
def test_b4_rate_of_bombs_follows_the_odds_against_a_rival():
    after, before = trace_with_and_without("JPN", halve_forces("JPN"))
    worse_odds = (after.log_inverse_self_defence - before.log_inverse_self_defence).mean()
    assert_within(np.log(compare_bomb_rates(after, before)) / worse_odds, 0.64, 1.48)


# --- A demand for spending ---
TARGET = 3.5
FRONT = ["JPN", "KOR", "PHL"]
REAR = ["AUS", "NZL"]


@cache
def run_demand():
    return run(policy("burden_demand", target=TARGET), end=2033)


def measure_share_of_gap_closed(codes, year=2033):
    after, before = (runs.read("effort", year, codes) for runs in (run_demand(), run_status_quo()))
    return (after - before).sum() / np.maximum(TARGET - before, 0).sum()


def measure_front_less_rear(year):
    return measure_share_of_gap_closed(FRONT, year) - measure_share_of_gap_closed(REAR, year)


def test_c1_allies_close_a_part_of_the_gap():
    assert_within(measure_share_of_gap_closed(FRONT + REAR), 0.27, 0.52)


@pytest.mark.parametrize(
    ("year", "low", "high"),
    [
        pytest.param(2033, 0.3, 1.43, id="c2", marks=missed("the front leads by slightly less than in 2014-21")),
        pytest.param(2030, 0.07, 0.61, id="c5"),
        pytest.param(2033, -1.24, 0.22, id="c6", marks=missed("the front always leads, but did not in 2006-13")),
    ],
)
def test_front_and_rear_differ_as_in_nato(year, low, high):
    assert_within(measure_front_less_rear(year), low, high)


def test_c3_starting_level_makes_no_difference():
    low_starters, high_starters = ["JPN", "PHL", "NZL"], ["AUS", "KOR"]
    assert_within(measure_share_of_gap_closed(low_starters) - measure_share_of_gap_closed(high_starters), -0.25, 0.28)


def test_c4_india_closes_far_less_than_south_korea():
    assert_within(measure_share_of_gap_closed(["IND"]) / measure_share_of_gap_closed(["KOR"]), 0, 0.5)


# --- Arms supply and ageing ---
@pytest.mark.release
def test_d1_us_submarines_hardly_move_australia():
    after, before = (runs.read("alignment", END, ["AUS"]) for runs in (run(base="aukus_delivered"), run_status_quo()))
    assert_within((after - before).mean(), -0.02, 0.02)


@pytest.mark.release
@pytest.mark.parametrize("code", TWELVE)
def test_e1_ageing_brings_a_country_little_closer_to_the_us(code):
    """These are the settings of the ODD's table of drivers."""
    old = run(sets=[f"{code}.median_age=55", f"{code}.working_age_change=-30"])
    young = run(sets=[f"{code}.median_age=25", f"{code}.working_age_change=20"])
    assert_within((old.read("alignment", END, [code]) - young.read("alignment", END, [code])).mean(), -2.07, 0.3)
