"""What the US should gain from its policies, and to which pacts it should consent.

The ranges are model-labelled, and were fixed before the rules were coded. The rules were written with all cases in
mind, so a case is no evidence of skill. The h cases were run only once the design was fixed. The political cost of
every administration was chosen with d8 in view. A miss stays a miss.

A gain is in % of US GDP a year, against `status_quo`. Consent is in % of runs at the first offer.

- h3: the tariffs of 2018 had a net cost of 5.9% of the imports that they covered (Amiti, Redding and Weinstein 2019).
- h11: the State Department stayed aloof from the union that Chiang, Quirino and Rhee proposed in 1949 (Foreign
  Relations of the United States, 1949, VII, document 344), and itself proposed the pact of 1951.

`invariants/test_paired_batches.py` has d11, that a run does not depend on its batch. h12 is the scorecard.
"""

import json
from functools import cache
from math import inf

import numpy as np
import pytest
from paired_runs import FOUNDERS, Runs, assert_within, policy
from protocol_cases import list_cases, make_simulator

from sim.common.schema.tables import HUB_UTILITY_COLUMNS
from sim.model.mechanisms.consent import find_hub_consent
from sim.model.recorder import NO_COLUMNS, RecordedColumns
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory

pytestmark = pytest.mark.slow

RUNS = 300
COLUMNS = RecordedColumns(
    countries=("utility_wars", "war_loss"),
    theatre=("pact_in_force", "hub_utility", *HUB_UTILITY_COLUMNS.values(), "hub_gdp", "tariff_revenue"),
)
ALL_JOIN = "pact.in_force=true"
WITH_TAIWAN = [*FOUNDERS, "TWN"]
EXPOSED = ["JPN", "PHL", "TWN", "VNM"]
NATO_WITH_GREECE_AND_TURKEY = "BEL CAN DNK FRA GBR ISL ITA LUX NLD NOR PRT GRC TUR"
MANILA_WITH_TAIWAN = "AUS IDN IND LKA MMR NZL PAK PHL THA TWN"
UNION = policy("formal_pact", 1952, invited=["KOR", "PHL", "TWN"], preparedness=0.3, duty="article 5", effort=0)
SMALLEST = 1e-9

simulate = make_simulator(COLUMNS, RUNS, "status_quo")


def gain(*changes, term="", **options):
    column = HUB_UTILITY_COLUMNS[term] if term else "hub_utility"
    before, after = (runs.tables["theatre"].get_column(column) for runs in (simulate(), simulate(*changes, **options)))
    return (after - before).mean()


@cache
def _measure_consent(content):
    scenario = load_scenario(json.loads(content))
    (model,) = ModelFactory(scenario.evidence, (scenario,), columns=NO_COLUMNS).build_models(np.arange(RUNS))
    while model.signing_terms is None:
        model.step()
    shares = []
    for is_internationalist in (1.0, 0.0):
        model.state.internationalist = np.full(RUNS, is_internationalist)
        shares.append(100 * find_hub_consent(model).mean())
    return np.array(shares)


def consent(base="asian_nato", *policies, **terms):
    """Return the consent of an internationalist administration, and of an America First one."""
    edits = [{"id": "pact", **terms}] if terms else []
    return _measure_consent(json.dumps({"extends": base, "policies": [*policies, *edits]}))


def change_of_consent(base="asian_nato", **terms):
    return (consent(base, **terms) - consent(base)).mean()


def gain_over_cost_of_more_forces():
    more = policy("commitment", change=0.1)
    return gain(more) / -gain(more, term="forces")


def expected_over_actual_war_losses():
    countries = simulate().tables["countries"]
    return -countries.get_column("utility_wars").sum() / countries.get_column("war_loss").sum()


def net_loss_from_15_points():
    """Return it in % of the imports that the tariff covers."""
    free, taxed, tiny = (simulate(policy("tariff", rate=rate), end=2027).tables["theatre"] for rate in (0, 15, "0.01%"))
    change = taxed.get_column("hub_utility_tariffs") - free.get_column("hub_utility_tariffs")
    imports = tiny.get_column("tariff_revenue")[-1] / 1e-4
    return -(change[-1] * free.get_column("hub_gdp")[-1] / imports).mean()


CASES = {
    "d1 more forces": (gain_over_cost_of_more_forces, -0.5, 0.5),
    "d2 exit": (lambda: gain(base="hub_exit"), -3, 0),
    "d3 tariffs": (lambda: gain(base="tariffs_rise", term="tariffs"), -0.25, -0.05),
    "d3 their other terms": (lambda: gain(base="tariffs_rise") - gain(base="tariffs_rise", term="tariffs"), -inf, 0),
    "d4 all join": (lambda: gain(ALL_JOIN, base="asian_nato"), 0, 0.5),
    "d4 its wars": (lambda: gain(ALL_JOIN, base="asian_nato", term="wars"), -inf, 0),
    "d5 expected wars": (expected_over_actual_war_losses, 0.7, 1.3),
    "d6 the pact's chance": (lambda: simulate(base="asian_nato", end=2035).pact_chance(), 0.08, 0.2),
    "d7 internationalists": (lambda: consent()[0], 85, 100),
    "d7 America First": (lambda: consent()[1], 15, 30),
    "d8 Taiwan joins": (lambda: consent(invited=WITH_TAIWAN).mean() / consent().mean(), 0, 0.5),
    "d9 a full duty": (lambda: (consent(invited=EXPOSED) - consent(invited=EXPOSED, duty="consult")).mean(), -inf, 0),
    "h1 demand for 5%": (lambda: gain(policy("burden_demand", target=5)), 0.05, 1.5),
    "h2 trade war": (lambda: gain(base="trade_war", term="tariffs"), -0.4, -0.1),
    "h3 net loss": (net_loss_from_15_points, 1.5, 6),
    "h4 tariffs on two allies": (lambda: gain(policy("tariff", countries=["JPN", "KOR"], rate=40)), -inf, 0),
    "h5 treaty for Taiwan": (lambda: gain(base="treaty_for_taiwan"), -inf, 0),
    "h6 Taiwan is defended": (lambda: consent(defends=["TWN"]).mean() / consent().mean(), 0, 0.5),
    "h7 US command": (lambda: change_of_consent(command="us"), SMALLEST, inf),
    "h7 veto": (lambda: change_of_consent(command="veto"), -inf, -SMALLEST),
    "h8 more spending": (lambda: change_of_consent(effort=3.5), SMALLEST, inf),
    "h9 NATO": (lambda: consent("nato_1949")[0], 80, 100),
    "h9 with a full duty": (lambda: (consent("nato_1949", duty=1) - consent("nato_1949"))[0], -inf, -SMALLEST),
    "h9 with Greece and Turkey": (
        lambda: (consent("nato_1949", invited=NATO_WITH_GREECE_AND_TURKEY.split()) - consent("nato_1949"))[0],
        -inf,
        -SMALLEST,
    ),
    "h10 Manila": (lambda: consent("manila_pact_1954")[0], 70, 100),
    "h10 with Taiwan": (
        lambda: (consent("manila_pact_1954", invited=MANILA_WITH_TAIWAN.split()) - consent("manila_pact_1954"))[0],
        -inf,
        -SMALLEST,
    ),
    "h11 union of 1949": (lambda: consent("history_1951", UNION)[0], 0, 30),
    "h11 pact of 1951": (lambda: consent("pacific_pact_1951")[0], 70, 100),
}
QUICK = (
    "d2 exit",
    "d4 all join",
    "d7 internationalists",
    "d7 America First",
    "d8 Taiwan joins",
    "h6 Taiwan is defended",
)
MISSES = {
    "d9 a full duty": "a weak pact adds too little security to outweigh a political cost that is the same for any pact",
}


@pytest.mark.parametrize(("measure", "low", "high"), list_cases(CASES, QUICK, MISSES))
def test_case(measure, low, high):
    assert_within(measure(), low, high)


def test_d10_the_costs_of_the_us_move_no_country_without_a_pact():
    troops = policy("troop_change", change=1)
    usual, dearer = (Runs(troops, sets=sets) for sets in ([], ["hub_rupture=20", "theatre_personnel=100"]))
    assert np.array_equal(usual.arrays[0], dearer.arrays[0])
    assert not np.array_equal(usual.arrays[1], dearer.arrays[1])
