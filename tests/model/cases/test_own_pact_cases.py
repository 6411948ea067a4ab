"""A pact without the US adds nothing to a member's tie to the US, and the US harms no pact by joining it.

The ranges are model-labelled. They were fixed before the rules were run, but the rules were written to meet the
invariants (i). The rule on legal limits (`covered_wars`) was chosen after the sizes (s) were seen. So a case is no
evidence of skill. A miss stays a miss.

Odds are the chance of holding out, in points. Gains are in % of GDP a year. The bases of the sizes are:

- s1, s2: 11% of states with a patron joined such a pact in seven years. NATO's wording is nearer Japan's law.
- s3 to s5, s12: after an exit the members have no other protector, but they are far apart or mistrust each other.
- s6: security is the purpose of the pact.
- s7, s8: treaties that last should hold most allies back, unless any two of four suffice.
- s11: the allies cannot balance China alone (The Economist).

`test_planning_cases.py` has i8 (as p1), s1 (p3), s9 (p4) and s10 (p2).
"""

import numpy as np
import pytest
from paired_runs import ALLIES, assert_within, policy
from protocol_cases import list_cases, make_simulator

from sim.model.recorder import RecordedColumns

pytestmark = pytest.mark.slow

PAIR = ["AUS", "JPN"]
TERMS = ("security", "yielding", "trade", "market", "demands", "home", "spending", "wars")
COLUMNS = RecordedColumns(
    countries=("side", "deterrence", *(f"utility_{term}" for term in TERMS)),
    theatre=("pact_in_force", "hub_utility", "hub_utility_promises"),
)

simulate_invariant = make_simulator(COLUMNS, runs=60, default_base="status_quo")
simulate_size = make_simulator(COLUMNS, runs=400, default_base="status_quo")


def offer(members, start=2027, *, led=False, **terms):
    return policy("formal_pact", start, invited=members, led=led, **terms)


def impose(members, start=2027, **terms):
    return offer(members, start, in_force=True, **terms)


def exit_by(share):
    return [policy("hub_exit", share=share)] if share else []


def measure_effect(column, year, codes, pact, *background, base="status_quo", simulate=simulate_invariant):
    """Return what a pact adds to a column in a year, for each country."""
    without, with_pact = (simulate(*background, *added, base=base, end=year) for added in ([], [pact]))
    return (with_pact.read(column, year, codes) - without.read(column, year, codes)).mean(1)


def measure_effect_on_us(column, pact, *background):
    without, with_pact = (simulate_invariant(*background, *added, end=2029) for added in ([], [pact]))
    return (with_pact.path(column, "all", "theatre")[-1] - without.path(column, "all", "theatre")[-1]).mean()


def make_partner_weightless(code):
    """Return the changes that take all weight from New Zealand, and fix another country's spending."""
    return ["NZL.gdp=0.01 billion", policy("decision", country=code, effort="2%")]


def measure_term_after_exit(term, code, simulate=simulate_invariant):
    """Return what the pact of Australia and Japan adds to a term in 2037, if it is imposed as the US leaves."""
    return measure_effect(f"utility_{term}", 2037, [code], impose(PAIR, 2029), base="hub_exit", simulate=simulate)[0]


# --- Invariants ---


@pytest.mark.parametrize(("code", "exit_share"), [("JPN", 0), ("JPN", 0.5), ("VNM", 0)])
def test_i1_weightless_partner_adds_no_security(code, exit_share):
    background = [*make_partner_weightless(code), *exit_by(exit_share)]
    assert_within(100 * measure_effect("deterrence", 2029, [code], impose([code, "NZL"]), *background), -0.2, 0.2)


def test_i2_weightless_partner_gains_the_us_nothing():
    gain = measure_effect_on_us("hub_utility", impose(["JPN", "NZL"]), *make_partner_weightless("JPN"))
    assert_within(gain, -0.02, 0.02)


def test_i3_own_pact_opens_no_us_market():
    assert_within(measure_term_after_exit("market", "JPN"), -0.005, 0.005)


def test_i4_own_pact_earns_no_credit_for_siding_with_the_us():
    assert_within(measure_term_after_exit("home", "AUS"), -np.inf, 0.005)


def test_i5_allies_in_their_own_pact_stay_with_the_us():
    sides = (simulate_invariant(*added, end=2035).read("side", 2035, PAIR) for added in ([], [impose(PAIR)]))
    without, with_pact = (100 * np.mean(side > 0) for side in sides)
    assert_within(with_pact - without, -3, 3)


@pytest.mark.parametrize(
    ("members", "exit_share"), [(ALLIES, 0), (ALLIES, 0.5), (ALLIES, 0.8), (["IND", "IDN", "VNM"], 0)]
)
def test_i6_i7_no_member_is_less_safe_if_the_us_joins(members, exit_share):
    pacts = (simulate_size(*exit_by(exit_share), impose(members, led=led), end=2033) for led in (False, True))
    without, with_us = (runs.read("deterrence", 2033, members).mean(1) for runs in pacts)
    assert_within(100 * (with_us - without), -0.2, np.inf)


def test_i9_own_pact_costs_the_us_no_promise():
    assert_within(measure_effect_on_us("hub_utility_promises", impose(["IDN", "MYS", "THA"])), -0.002, 0.002)


# --- Sizes ---


def measure_chance(*changes, base="status_quo", end=2035):
    return 100 * simulate_size(*changes, base=base, end=end).pact_chance()


def chance_beside_us(duty):
    return measure_chance(offer(PAIR, duty=duty))


def chance_after_exit(duty):
    return measure_chance(offer(PAIR, 2029, duty=duty), base="hub_exit", end=2037)


def measure_share_of_security():
    terms = {term: measure_term_after_exit(term, "AUS", simulate_size) for term in TERMS}
    return terms["security"] / sum(max(value, 0) for value in terms.values())


def measure_restored_odds():
    def read_odds(*policies, base):
        return simulate_size(*policies, base=base, end=2037).read("deterrence", 2037, ALLIES).mean()

    alone = read_odds(base="hub_exit")
    return (read_odds(impose(ALLIES, 2029), base="hub_exit") - alone) / (read_odds(base="status_quo") - alone)


JAPAN_AND_KOREA = policy("minilateral", 2029, members=["JPN", "KOR"], depth=0.3, duty=True)
SIZES = {
    "s2 Australia and Japan adopt Article 5 beside the US": (lambda: chance_beside_us("article 5"), 2, 40),
    "s3 they ally after an exit": (lambda: chance_after_exit("full"), 15, 80),
    "s4 the same with Article 5": (lambda: chance_after_exit("article 5"), 25, 90),
    "s5 an exit makes a full duty likelier": (lambda: chance_after_exit("full") - chance_beside_us("full"), 10, 100),
    "s5 and Article 5": (lambda: chance_after_exit("article 5") - chance_beside_us("article 5"), 10, 100),
    "s6 Australia mostly gains security": (measure_share_of_security, 0.5, 1),
    "s7 the founders ally alone if US forces halve": (
        lambda: measure_chance("pact.led=false", "commitment.change=-0.5", base="asian_nato"),
        2,
        40,
    ),
    "s8 any two of four allies": (lambda: measure_chance(base="spokes_ally_among_themselves", end=2037), 30, 90),
    "s11 the allies restore a part of their odds": (measure_restored_odds, 0.1, 0.7),
    "s12 Japan and Korea ally after an exit": (
        lambda: measure_chance(policy("hub_exit", 2028), JAPAN_AND_KOREA, end=2040),
        8,
        60,
    ),
}
MISSES = {
    "s2 Australia and Japan adopt Article 5 beside the US": "members wait for a US that protects them",
    "s6 Australia mostly gains security": "most of its gain is saved spending",
    "s12 Japan and Korea ally after an exit": "mistrust and Korean governments outweigh the added security",
}


@pytest.mark.parametrize(("measure", "low", "high"), list_cases(SIZES, quick=(), misses=MISSES))
def test_size(measure, low, high):
    assert_within(measure(), low, high)
