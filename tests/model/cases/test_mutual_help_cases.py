"""When the members of a pact should help each other, with the US and without it.

The ranges are model-labelled, and were fixed before the rules were written. A case shows that a rule works as meant,
and is no evidence of skill. A miss stays a miss, and is a limit in the ODD. Test names identify the relations R1 to R5,
the harms H1 to H3, and the cases, whose numbers continue those of `test_alliance_cases.py`.

The bases of the ranges are:

- R1 to R4 follow from the meaning of a pact: neither a further defender nor a stronger duty should weaken it.
- R5, 29: fellow members fought for 0 of 6 states whose leading power stayed out, and for 9 of 22 whose pact had no
  great power (counted in ATOP 4.01, by Leeds and others). So few cases do not show that the two kinds differ.
- 30: members that fight and pay for an outsider should help it. A gain below 0.005 counts as noise.
- 31: a duty to consult is 0.2 of a duty to fight, but both bring joint planning.
- 32 and 33 are controls: the Pacific pact of 1951 never formed, and NATO did.
- H1 to H3 are implausible results of `mutual_defence=1`. Their limits lie between its results and those of model
  version 13, and were fixed when both were known, but before the present rule was run.
"""

from functools import cache
from itertools import product
from typing import NamedTuple

import numpy as np
import pytest
from paired_runs import ALLIES, FOUNDERS, assert_within, build_factory, policy, run_case
from protocol_cases import RUNS, missed, run_recording, war
from sampling import release_except

from sim.model.recorder import RecordedColumns
from sim.studies.explanation.pact_terms import simulate_offers

pytestmark = pytest.mark.slow

GROUPS = {"founders": FOUNDERS, "japan_and_korea": ["JPN", "KOR"], "allies": ALLIES}
DUTIES = ["consult", "article 5", 1]
QUICK_TERMS = ("founders", 1)
DEFENDERS_ODDS = "flashpoint_deterrence.mean"
SECURITY_COLUMNS = RecordedColumns(countries=("deterrence", "war", "fallen"), flashpoints=("deterrence", "defended"))

for_all_terms = pytest.mark.parametrize(
    ("group", "duty"),
    [
        pytest.param(*terms, marks=() if terms == QUICK_TERMS else pytest.mark.release)
        for terms in product(GROUPS, DUTIES)
    ],
)
with_and_without_us = pytest.mark.parametrize("led", [True, False], ids=["with_us", "without_us"])
by_default_and_with_mutual_defence = pytest.mark.parametrize(
    "sets",
    [
        pytest.param((), id="default", marks=missed("US allies help only beside the US, which stays out of this war")),
        pytest.param(("mutual_defence=1",), id="mutual_defence"),
    ],
)


class Protection(NamedTuple):
    """The means over runs of each member's deterrence in 2033, and of the defenders' odds until then."""

    deterrence: np.ndarray
    defenders_odds: float


def pact(members, **terms):
    return policy("formal_pact", invited=members, quorum=len(members), preparedness=0.6, **terms)


@cache
def measure_protection(group, duty, led, base="status_quo"):
    """Return the protection of a group of countries by a pact that is imposed on them."""
    members = GROUPS[group]
    runs = run_recording(SECURITY_COLUMNS, pact(members, in_force=True, duty=duty, led=led), base=base, end=2033)
    return Protection(runs.read("deterrence", 2033, members).mean(1), runs.mean(DEFENDERS_ODDS))


def run_invasion_of_taiwan(members, sets, **terms):
    """Return the runs in which a pact is imposed, China invades Taiwan in 2029, and the US stays out."""
    policies = pact(members, in_force=True, **terms), war("taiwan_strait", 2029)
    return run_recording(SECURITY_COLUMNS, *policies, sets=sets, end=2029)


@cache
def measure_share_that_fights(led, sets):
    """Return the share of Taiwan's fellow members that fight for it."""
    fights, is_attacked = 2, 3
    runs = run_invasion_of_taiwan([*FOUNDERS, "TWN"], sets, led=led)
    if not (runs.read("war", 2029, ["TWN"]) == is_attacked).any():
        pytest.fail("Taiwan is not invaded")
    return (runs.read("war", 2029, FOUNDERS) == fights).mean()


def measure_willingness_of_japan(base):
    """Return the share of runs in which Japan would sign at the first offer, as in the table `pact_votes`."""
    (responses,) = simulate_offers(build_factory([], base, end=2027), np.arange(RUNS)).values()
    return responses.signs[responses.invited.index("JPN")].mean()


@for_all_terms
def test_r1_adding_the_us_makes_no_member_more_vulnerable(group, duty):
    with_us, without_us = (measure_protection(group, duty, led) for led in (True, False))
    assert_within(with_us.deterrence - without_us.deterrence, -0.002, 1)


@for_all_terms
def test_r2_adding_the_us_does_not_lower_the_defenders_odds(group, duty):
    with_us, without_us = (measure_protection(group, duty, led) for led in (True, False))
    assert_within(with_us.defenders_odds - without_us.defenders_odds, -0.002, 1)


@for_all_terms
def test_r3_consenting_us_does_not_make_the_pact_much_less_likely(group, duty):
    with_us, without_us = (
        run_case(pact(GROUPS[group], duty=duty, led=led), sets=["america_first_consent=1"], end=2035)
        for led in (True, False)
    )
    assert_within(with_us.pact_chance() - without_us.pact_chance(), -0.05, 1)


@with_and_without_us
@pytest.mark.parametrize("group", release_except(GROUPS, "founders"))
def test_r4_duty_to_consult_protects_less_than_a_duty_to_fight(group, led):
    to_consult, to_fight = (measure_protection(group, duty, led) for duty in ("consult", 1))
    assert_within(to_fight.deterrence - to_consult.deterrence, 1e-9, 1)


def test_r5_fellows_fight_about_as_often_in_both_kinds_of_pact():
    with_us, without_us = (measure_share_that_fights(led, ()) for led in (True, False))
    assert_within(with_us - without_us, -0.1, 0.1)


@with_and_without_us
@by_default_and_with_mutual_defence
def test_29_some_fellows_fight_for_a_deserted_member(sets, led):
    assert_within(measure_share_that_fights(led, sets), 0.05, 0.5)


@pytest.mark.release
@with_and_without_us
@by_default_and_with_mutual_defence
def test_30_members_help_a_deserted_outsider_that_they_defend(sets, led):
    undefended = run_invasion_of_taiwan(FOUNDERS, sets, led=led).read("fallen", 2029, ["TWN"])
    defended = run_invasion_of_taiwan(FOUNDERS, sets, led=led, defends=["TWN"]).read("fallen", 2029, ["TWN"])
    assert_within((undefended - defended).mean(), 0.005, 1)


def test_31_duty_to_consult_protects_much_less_after_a_us_exit():
    without_pact = run_recording(SECURITY_COLUMNS, base="hub_exit", end=2033).read("deterrence", 2033, FOUNDERS).mean()
    gain_by_consulting, gain_by_fighting = (
        measure_protection("founders", duty, led=False, base="hub_exit").deterrence.mean() - without_pact
        for duty in ("consult", 1)
    )
    assert_within(gain_by_consulting / gain_by_fighting, 0, 0.6)


@pytest.mark.release
def test_32_pacific_pact_of_1951_is_not_much_likelier_than_before():
    """Model version 13 gave it 52%, which was already too much for a pact that never formed."""
    runs = run_case(base="pacific_pact_1951", end=1961, seed=1949)
    assert_within(runs.mean("pact_in_force.ten_years"), 0, 0.62)


@pytest.mark.release
def test_33_nato_forms():
    runs = run_case(base="nato_1949", end=1958, seed=1949)
    assert_within(runs.mean("pact_in_force.ten_years"), 0.95, 1)


def test_h1_distrust_of_the_us_makes_the_pact_less_likely():
    usual = run_case(base="asian_nato", end=2035)
    distrustful = run_case(base="asian_nato", sets=["AUS.hub_trust=0.3"], end=2035)
    assert_within(distrustful.pact_chance() / usual.pact_chance(), 0, 0.7)


@pytest.mark.release
def test_h2_inviting_taiwan_makes_japan_hardly_keener():
    rise = measure_willingness_of_japan("pact_with_taiwan") - measure_willingness_of_japan("asian_nato")
    assert_within(rise, -1, 0.06)


@pytest.mark.release
def test_h3_pact_that_fails_its_test_is_no_gain():
    failed, usual = (run_recording(SECURITY_COLUMNS, base=base, end=2045) for base in ("pact_fails_test", "status_quo"))
    assert_within(failed.mean(DEFENDERS_ODDS) - usual.mean(DEFENDERS_ODDS), -1, 0.005)
