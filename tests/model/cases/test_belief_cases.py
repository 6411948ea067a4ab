"""How doubt should weaken deterrence (a), what trust should read (b), what spending should follow (c), and tariffs (d).

The ranges are model-labelled, and were fixed before the rules were coded. A case is no evidence of skill. The cases
from a5, b7 and c5 on were run only once the design was fixed. The rule for the region's troops was then changed because
of b10, and b13 and b14 test the new one. Both rules for c were rejected. A miss stays a miss.

An effect is against `status_quo`. It is in 2045, except that odds, crises and risks cover all years, in points.
The ranges of c5 and c6 come from SIPRI's record of spending.
"""

from math import inf

import numpy as np
import pytest
from paired_runs import FOUNDERS, TWELVE, assert_within, policy
from protocol_cases import list_cases, make_simulator

from sim.model.recorder import RecordedColumns

pytestmark = pytest.mark.slow

COLUMNS = RecordedColumns(
    countries=("side", "alignment", "trust", "deterrence", "effort", "workforce", "conquest_risk"),
    flashpoints=("deterrence", "hazard"),
)
JAPAN_DOUBTS = "JPN.trust_in_us=0.2"
ALL_DOUBT = "all.trust_in_us-=0.15"
KOREA_TRUSTS = "KOR.trust_in_us=0.8"
FEWER_WORKERS = "all.working_age_change-=20"
PACT = policy("formal_pact", invited=FOUNDERS, in_force=True)
CAMP_DAVID_ENDS = policy("institution", institution="camp_david", depth=0)
QUAD_ENDS = policy("institution", institution="quad", depth=0)

# Three cases compare with what model 16, which lacked the rules, gave in the same runs.
ODDS_AFTER_TARIFF_BEFORE = -4.23
TRUST_AFTER_HALF_EXIT_BEFORE = -0.163
SPENDING_WITHOUT_TREATY_BEFORE = 29

simulate = make_simulator(COLUMNS, 300, "status_quo")


def troops(code, change):
    return policy("troop_change", countries=[code], change=change)


def guarantee(code, change):
    return policy("security_guarantee", countries=[code], change=change)


def level(measure, unit, runs):
    if measure in ("odds", "crises"):
        column = "deterrence" if measure == "odds" else "hazard"
        values = runs.path(column, unit, "flashpoints") if unit else runs.tables["flashpoints"].get_column(column)
        return 100 * values.mean()
    if measure == "holds out":
        return 100 * runs.path("deterrence", unit).mean()
    if measure == "risk":
        return 100 * runs.path("conquest_risk", unit)[1:].mean(1).sum()
    return runs.path(measure, unit)[-1].mean()


def effect(measure, unit, *changes):
    return level(measure, unit, simulate(*changes)) - level(measure, unit, simulate())


def per_cent(measure, unit, change):
    return 100 * effect(measure, unit, change) / level(measure, unit, simulate())


def of_all(measure, change, codes=TWELVE):
    return np.array([effect(measure, code, change) for code in codes])


def onlooker_over_host(onlooker, host, change):
    return effect("trust", onlooker, troops(host, change)) / effect("trust", host, troops(host, change))


def mistaken_over_justified_doubt():
    """Return the ratio of the Philippines' losses in holding out, for each unit of lost trust."""
    losses = []
    for change in ("PHL.trust_in_us-=0.3", policy("credibility_shock", countries=["PHL"], size=-1.2)):
        lost_trust = (simulate(change).path("trust", "PHL") - simulate().path("trust", "PHL")).mean()
        losses.append(effect("holds out", "PHL", change) / lost_trust)
    return losses[0] / losses[1]


def log_ratios(measure, change):
    return np.log([level(measure, code, simulate(change)) / level(measure, code, simulate()) for code in TWELVE])


def lowest_alignment_of_taxed_partner():
    runs = simulate(policy("tariff", countries=["TWN"], rate=100))
    return runs.path("alignment", "TWN")[-1][(runs.path("side", "TWN")[-5:] > 0).all(0)].min()


CASES = {
    "a1 Japan doubts": (lambda: effect("holds out", "JPN", JAPAN_DOUBTS), -12, -1),
    "a1 its odds": (lambda: effect("odds", "east_china_sea", JAPAN_DOUBTS), -12, -1),
    "a1 its crises": (lambda: per_cent("crises", "east_china_sea", JAPAN_DOUBTS), 1, 30),
    "a2 all doubt": (lambda: of_all("holds out", ALL_DOUBT), -inf, 0),
    "a2 their odds": (lambda: effect("odds", None, ALL_DOUBT), -8, -0.5),
    "a3 a tariff counts once": (
        lambda: effect("odds", None, policy("tariff", change=25)) / ODDS_AFTER_TARIFF_BEFORE,
        0.95,
        1.05,
    ),
    "a4 Taiwan doubts": (lambda: effect("risk", "TWN", "TWN.trust_in_us=0.2"), 0.1, 2),
    "a5 Australia doubts": (lambda: effect("holds out", "AUS", "AUS.trust_in_us=0.25"), -10, 0),
    "a5 India doubts": (lambda: effect("holds out", "IND", "IND.trust_in_us=0.1"), -10, 0),
    "a6 Korea trusts": (lambda: effect("odds", "korea", KOREA_TRUSTS), 0.5, 12),
    "a6 its crises": (lambda: per_cent("crises", "korea", KOREA_TRUSTS), -inf, 0),
    "a7 a mistaken doubt": (mistaken_over_justified_doubt, 0.3, 1.1),
    "a8 Taiwan trusts": (lambda: effect("risk", "TWN", "TWN.trust_in_us=0.6"), -2, -0.1),
    "b1 guarantee for Taiwan": (lambda: effect("trust", "TWN", guarantee("TWN", 0.3)), 0.01, 0.08),
    "b2 pact": (lambda: effect("trust", "JPN", PACT), 0.005, 0.06),
    "b3 troops leave Korea": (lambda: onlooker_over_host("JPN", "KOR", -1), 0.05, 0.7),
    "b4 for Japan": (lambda: effect("trust", "JPN", troops("KOR", -1), troops("JPN", 24.515 / 55.154)), -0.01, inf),
    "b5 Camp David and Korea": (lambda: effect("trust", "KOR", CAMP_DAVID_ENDS), -0.06, -0.005),
    "b5 and Japan": (lambda: effect("trust", "JPN", CAMP_DAVID_ENDS), -0.06, 0),
    "b6 an exit counts once": (
        lambda: of_all("trust", policy("hub_exit", share=0.5)).mean() / TRUST_AFTER_HALF_EXIT_BEFORE,
        0.95,
        1.05,
    ),
    "b7 treaty for Taiwan": (lambda: effect("trust", "TWN", policy("treaty_offer", countries=["TWN"])), 0.02, 0.12),
    "b8 guarantee for Korea": (lambda: effect("trust", "KOR", guarantee("KOR", 0.5)), 0.01, 0.08),
    "b9 half leave Japan": (lambda: of_all("trust", troops("JPN", -0.5), ["TWN", "AUS"]), -0.1, -0.01),
    "b10 Taiwan loses less": (lambda: onlooker_over_host("TWN", "JPN", -0.5), 0.05, 1),
    "b11 the Quad and India": (lambda: effect("trust", "IND", QUAD_ENDS), -0.06, -0.005),
    "b11 and Thailand": (lambda: effect("trust", "THA", QUAD_ENDS), -0.003, 0.003),
    "b12 pact without the US": (lambda: effect("trust", "JPN", PACT | {"led": False}), -0.005, 0.005),
    "b13 a quarter leave Korea": (lambda: onlooker_over_host("JPN", "KOR", -0.25), 0.05, 1.05),
    "b14 more troops for Japan": (lambda: effect("trust", "JPN", troops("JPN", 0.5)), 0.005, 0.08),
    "b14 and Taiwan": (lambda: onlooker_over_host("TWN", "JPN", 0.5), 0.05, 1.05),
    "c1 Korea shrinks": (lambda: effect("effort", "KOR", "KOR.working_age_change=-40"), 0, 0.4),
    "c2 China arms": (lambda: effect("effort", "JPN", "China.defence_effort*=1.5"), 0.1, 0.6),
    "c3 a graver threat": (lambda: effect("effort", "KOR", "KOR.other_threat*=1.5"), 0.1, 0.6),
    "c4 a lost treaty": (
        lambda: (
            per_cent("effort", "KOR", policy("treaty_offer", countries=["KOR"], ended=True))
            / SPENDING_WITHOUT_TREATY_BEFORE
        ),
        0.9,
        inf,
    ),
    "c5 elasticity to workers": (
        lambda: np.mean(log_ratios("effort", FEWER_WORKERS) / log_ratios("workforce", FEWER_WORKERS)),
        -0.24,
        0.21,
    ),
    "c6 to productivity": (lambda: log_ratios("effort", "all.growth_per_worker-=1").mean() / -0.19, -0.46, 0.01),
    "c7 arms for Australia": (
        lambda: per_cent("effort", "AUS", policy("arms_and_technology", countries=["AUS"], change=0.3)),
        -10,
        0,
    ),
    "c8 Taiwan shrinks": (lambda: effect("effort", "TWN", "TWN.working_age_change=-40"), 0, 0.4),
    "d1 a taxed partner": (lowest_alignment_of_taxed_partner, 0, 1),
    "d2 Vietnam": (lambda: effect("alignment", "VNM", policy("tariff", countries=["VNM"], rate=46)), -0.2, -0.1),
}
QUICK = ("a1 Japan doubts", "a1 its odds", "a1 its crises", "b2 pact", "b3 troops leave Korea")
IGNORES_WEAKNESS = "spending follows the cost of defence, and not weakness"
MISSES = {
    "b8 guarantee for Korea": "its treaty leaves little to add",
    "c1 Korea shrinks": IGNORES_WEAKNESS,
    "c3 a graver threat": "spending responds too little to a threat",
    "c8 Taiwan shrinks": IGNORES_WEAKNESS,
    "d2 Vietnam": "it goes over to China too often",
}


@pytest.mark.parametrize(("measure", "low", "high"), list_cases(CASES, QUICK, MISSES))
def test_case(measure, low, high):
    assert_within(measure(), low, high)
