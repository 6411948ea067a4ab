"""Test the operators `*=`, `/=`, `+=` and `-=` in overrides."""

from __future__ import annotations

import pytest
from what_ifs import collect_what_if_ranges

from sim.evidence.loader import Evidence
from sim.scenario.effective import EffectiveValues
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict


def test_relative_change_applies_to_the_range_of_the_evidence(evidence: Evidence) -> None:
    share = evidence.countries["KOR"].parameters["export_share_challenger"]
    halved = load_scenario("asian_nato", ["KOR.trade_dependence*=0.5"], evidence)
    assert halved.overrides == (("countries.KOR.export_share_challenger", share.value, share.value / 2),)
    assert collect_what_if_ranges(halved) == {
        ("KOR", "export_share_challenger"): (share.low / 2, share.value / 2, share.high / 2)
    }
    assert scenario_from_resolved_dict(halved.resolved(), evidence) == halved


def test_relative_change_applies_to_a_range_from_a_table(write, evidence: Evidence) -> None:
    write("mine.csv", "country,trust_in_us\nJapan,0.2..0.4\n")
    scenario = load_scenario("status_quo", ["countries_file=mine.csv", "Japan.trust_in_us+=0.1"], evidence)
    assert collect_what_if_ranges(scenario) == {("JPN", "hub_trust"): (0.3, 0.4, 0.5)}


def test_relative_change_applies_to_the_range_of_a_coefficient(evidence: Evidence) -> None:
    heed = evidence.law["heed"]
    scenario = load_scenario("status_quo", ["heed*=2"], evidence)
    assert scenario.parameters == {"heed": {"low": 2 * heed.low, "value": 2 * heed.value, "high": 2 * heed.high}}
    assert scenario_from_resolved_dict(scenario.resolved(), evidence) == scenario


def test_coefficient_that_runs_do_not_draw_stays_a_number(evidence: Evidence) -> None:
    assert load_scenario("status_quo", ["reliability_gap-=1"], evidence).parameters == {"reliability_gap": -1}


@pytest.mark.parametrize(
    ("relative", "absolute"),
    [
        (["JPN.trust_in_us=0.1", "JPN.trust_in_us += 0.2"], ["JPN.trust_in_us=0.3"]),
        (["JPN.trust_in_us=40%", "JPN.trust_in_us-=10%"], ["JPN.trust_in_us=0.3"]),
        (["all.trust_in_us=0.4", "JPN.trust_in_us/=2"], ["all.trust_in_us=0.4", "JPN.trust_in_us=0.2"]),
        (["KOR.mistrust.JPN=0.4", "JPN.mistrust.KOR*=0.5"], ["KOR.mistrust.JPN=0.4", "JPN.mistrust.KOR=0.2"]),
        (["heed=2", "heed*=1.5"], ["heed=3"]),
        (["pact.quorum-=1", "pact.start+=3"], ["pact.quorum=2", "pact.start=2030"]),
        (["pact.invited+=India", "pact.invited-=[australia]"], ["pact.invited=[JPN, PHL, IND]"]),
        (["tariff+=10", "tariff+=5"], ["tariff.change=15"]),
        (["tariff=10", "tariff*=2"], ["tariff=20"]),
        (["horizon.end-=5"], ["horizon.end=2040"]),
    ],
)
def test_relative_change_equals_absolute(relative: list[str], absolute: list[str], evidence: Evidence) -> None:
    assert load_scenario("asian_nato", relative, evidence) == load_scenario("asian_nato", absolute, evidence)


def test_relative_change_uses_the_scenarios_edition(evidence: Evidence) -> None:
    scenario = load_scenario("history_1990", ["Japan.gdp*=2"], evidence)
    assert (
        EffectiveValues(scenario)["countries.JPN.gdp"].value
        == 2 * evidence.for_edition(1990).countries["JPN"].parameters["gdp"].value
    )


def test_all_changes_each_countrys_own_value_and_states_the_clip(evidence: Evidence) -> None:
    scenario = load_scenario("status_quo", ["Japan.trust_in_us=0.9", "all.trust_in_us+=0.2"], evidence)
    own = {code: evidence.countries[code].parameters["hub_trust"].value for code in scenario.include}
    expected = {code: value + 0.2 for code, value in own.items()} | {"JPN": 1}
    assert {code: EffectiveValues(scenario)[f"countries.{code}.hub_trust"].value for code in own} == pytest.approx(
        expected
    )
    assert scenario.notes == ("--set all.trust_in_us+=0.2 is clipped to the limit of 1 for Japan",)


@pytest.mark.parametrize("override", ["Japan.trust_in_us*=1", "all.trade_dependence+=0", "pact.invited+=Japan"])
def test_neutral_change_leaves_the_scenario_as_it_is(override: str, evidence: Evidence) -> None:
    scenario = load_scenario("asian_nato", [override], evidence)
    assert scenario.resolved() == load_scenario("asian_nato", (), evidence).resolved()
    assert scenario.notes == (f"--set {override} changes nothing",)


@pytest.mark.parametrize(
    ("override", "message"),
    [
        ("Japan.trust_in_us+=0.9", "is out of range"),
        ("Japan.trust_in_us=*0.5", "did you mean 'Japan.trust_in_us*=0.5'"),
        ("Japan.trust_in_us*=half", "must be followed by a number"),
        ("Japan.trust_in_us/=0", "divide by zero"),
        ("Japan.trust_us*=2", "did you mean 'trust_in_us'"),
        ("Japan.posture+=1", "needs a number to change"),
        ("pact.end+=1", "has no value in this scenario"),
        ("pact.invited-=India", "cannot remove IND"),
        ("pact.invited*=2", "only be changed with += and -="),
        ("tariff*=2", "rates differ by country"),
    ],
)
def test_impossible_relative_change_is_an_error(override: str, message: str, refusal) -> None:
    (problem,) = refusal("asian_nato", override)
    assert problem.startswith(f"--set {override}: ")
    assert message in problem
