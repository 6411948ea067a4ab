"""What the terms of a pact should give and cost its members.

The ranges are model-labelled, and were fixed before the rules were coded. A case is no evidence of skill. The k cases
were run only once the design was fixed, but two rules came later: that planning is complete at the duty of Article 5
(k1, k2, k8, k9), and that a member whose existence is disputed costs support at home (k5). A miss stays a miss.

A chance is that by 2035, and willingness that at the first offer, both in %. A gain is that in clashes won if all join,
in points. The f cases are the README's findings.

- d1, d3: commitments to intervene deter, and the content of an agreement decides its effect (Leeds 2003; Benson 2011).
- d6: in a war over Taiwan, 11% of Japanese would use force (Asahi Shimbun, 1 May 2023).
"""

from math import inf

import numpy as np
import pytest
from paired_runs import TWELVE, assert_within, policy
from protocol_cases import list_cases, make_simulator

from sim.model.recorder import RecordedColumns

pytestmark = pytest.mark.slow

COLUMNS = RecordedColumns(
    countries=("alignment", "willing", "fallen", "expected_conquests"),
    theatre=("pact_in_force",),
    flashpoints=("deterrence", "defended", "severity"),
)
ALL_JOIN = "pact.in_force=true"
CONSULT = "pact.duty=consult"
ARTICLE_5 = "pact.duty=article 5"
COMMAND = "pact.command=us"
DEFENDS_TAIWAN = "pact.defends=[TWN]"
LOOSE = (ARTICLE_5, "pact.quorum=2")
DUTIES = [f"pact.duty={tenths / 10}" for tenths in range(11)]

simulate = make_simulator(COLUMNS, 400, "asian_nato")


def chance(*changes):
    return 100 * simulate(*changes, end=2035).pact_chance()


def willing(code, *changes, **options):
    return 100 * simulate(*changes, end=2028, **options).read("willing", 2027, [code]).mean()


def change_of_willingness(code, change, **options):
    return willing(code, change, **options) - willing(code, **options)


def effect(outcome, *changes, units=(), **options):
    return simulate(*changes, **options).mean(outcome, *units) - simulate(base="status_quo").mean(outcome, *units)


def gain(*changes):
    return 100 * effect("flashpoint_deterrence.mean", ALL_JOIN, *changes)


def added_crises(*changes):
    return effect("crises.sum", ALL_JOIN, *changes)


def added_risk_of_taiwan(*changes):
    return 100 * effect("expected_conquests.sum", ALL_JOIN, *changes, units=["TWN"])


def move_of_japan(base):
    return effect("alignment.end", units=["JPN"], base=base)


def largest_move_without_a_duty():
    terms = (ALL_JOIN, DUTIES[0], "pact.invited=[AUS,JPN,KOR,PHL]")
    return max(abs(effect("alignment.end", *terms, units=[code])) for code in TWELVE)


def alignment_of_consulting_thailand():
    return simulate(ALL_JOIN, CONSULT, "pact.invited=[AUS,JPN,PHL,THA]").mean("alignment.end", "THA")


CASES = {
    "d1 consulting protects little": (lambda: gain(CONSULT) / gain(), 0.05, 0.4),
    "d2 and is likelier": (lambda: chance(CONSULT) - chance(), 5, 40),
    "d3 no duty": (lambda: gain(DUTIES[0]), -0.1, 0.1),
    "d3 steps of duty": (lambda: np.diff([gain(duty) for duty in DUTIES]) / gain(), 0, 0.25),
    "d4 Thailand": (alignment_of_consulting_thailand, 0.2, 0.6),
    "d5 US command": (lambda: chance(COMMAND) / chance(), 0.2, 0.7),
    "d6 defending Taiwan": (lambda: change_of_willingness("JPN", DEFENDS_TAIWAN), -30, -8),
    "d7 demand for 3%": (lambda: chance(policy("burden_demand", target="3%")) - chance(), -6, 1),
    "d8 US command on loose terms": (lambda: chance(*LOOSE, COMMAND) - chance(*LOOSE), -25, -5),
    "k1 Article 5 protects less": (lambda: gain(ARTICLE_5) / gain(), 0.45, 0.9),
    "k1 and is likelier": (lambda: chance(ARTICLE_5) - chance(), 3, 25),
    "k2 consulting provokes little": (lambda: added_crises(CONSULT) / added_crises(), -0.3, 0.4),
    "k3 no duty moves nobody": (largest_move_without_a_duty, 0, 0.02),
    "k4 Australia under command": (lambda: willing("AUS", COMMAND) / willing("AUS"), 0.3, 0.8),
    "k5 inviting Taiwan": (lambda: change_of_willingness("JPN", "pact.invited=[AUS,JPN,PHL,TWN]"), -25, -3),
    "k6 Korea and Taiwan": (lambda: change_of_willingness("KOR", DEFENDS_TAIWAN, base="pact_with_korea"), -20, -2),
    "k7 demand for 5%": (lambda: chance(policy("burden_demand", target="5%")) - chance(), -8, 2),
    "k8 consulting under command": (lambda: chance(CONSULT, COMMAND) / chance(CONSULT), 0, 0.7),
    "k9 steps of chance": (lambda: np.abs(np.diff([chance(duty) for duty in DUTIES[1:]])), 0, 10),
    "g1 the pact's chance": (chance, 8, 20),
    "f1 looser terms": (lambda: np.array([chance(one) for one in (*LOOSE, "mutual_defence=1")]) - chance(), 0, inf),
    "f1 foresight": (lambda: chance("crisis_foresight=1") - chance(), -inf, 0),
    "f2 more clashes won, and more crises": (lambda: np.array([gain(), added_crises()]), 0, inf),
    "f3 Taiwan's risk": (added_risk_of_taiwan, 0, inf),
    "f3 with a veto": (lambda: added_risk_of_taiwan("pact.command=veto") - added_risk_of_taiwan(), 0, inf),
    "f3 under US command": (lambda: added_risk_of_taiwan(COMMAND), -0.4, 0.4),
    "f4 tariffs move Japan more": (lambda: move_of_japan("tariffs_rise") + abs(move_of_japan("asian_nato")), -inf, 0),
}
QUICK = (
    "d1 consulting protects little",
    "d5 US command",
    "d6 defending Taiwan",
    "d7 demand for 3%",
    "k5 inviting Taiwan",
)
MISSES = {
    "d3 steps of duty": "the last step lowers the gain, by 0.3% of it",
    "k1 Article 5 protects less": "it brings all the planning and the promise of a full duty",
    "k4 Australia under command": "Australia, whose gain is small anyway, resists US command more",
}


@pytest.mark.parametrize(("measure", "low", "high"), list_cases(CASES, QUICK, MISSES))
def test_case(measure, low, high):
    assert_within(measure(), low, high)
