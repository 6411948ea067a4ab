"""Test the groups `all` and `allies` in overrides, and values that are impossible together."""

from __future__ import annotations

import pytest
from what_ifs import collect_what_if_ranges

from sim.evidence.loader import Evidence
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios, restrict_overrides_to_second_scenario
from sim.scenario.effective import EffectiveValues
from sim.scenario.loader import load_scenario

ALLIES = ["AUS", "JPN", "KOR", "PHL"]
TIMOR = "title: With Timor-Leste\nextends: status_quo\ncountries:\n  TLS: {name: Timor-Leste, like: KHM, near: IDN}\n"


def trust(scenario) -> dict[str, float]:
    values = EffectiveValues(scenario)
    return {code: values[f"countries.{code}.hub_trust"].value for code in scenario.include}


def warnings(source, *sets: str) -> list[str]:
    scenario = load_scenario(source, sets)
    return list(describe_scenario_warnings([scenario], scenario.evidence))


def test_allies_are_the_countries_that_start_as_allies() -> None:
    assert list(load_scenario("status_quo", ["allies.defence_effort=3.5"]).countries) == ALLIES
    changed = load_scenario("status_quo", ["Japan.treaty=none", "Thailand.posture=ally", "Allies.trust_in_us*=0.5"])
    assert [code for code, _ in collect_what_if_ranges(changed)] == ["AUS", "KOR", "PHL", "THA"]


def test_allies_are_decided_after_all_changes_of_posture() -> None:
    scenario = load_scenario("status_quo", ["allies.trust_in_us*=0.5", "Japan.posture=hedge"])
    assert [code for code, _ in collect_what_if_ranges(scenario)] == ["AUS", "KOR", "PHL"]


def test_one_claim_changes_without_the_others(evidence: Evidence) -> None:
    scenario = load_scenario("status_quo", ["south_china_sea.claims.PHL+=0.01", "add+=Brunei"])
    before, after = (item.flashpoints["south_china_sea"].claims for item in (evidence, scenario.evidence))
    expected = {code: claim.value + 0.01 * (code == "PHL") for code, claim in before.items()}
    assert {code: claim.value for code, claim in after.items()} == pytest.approx(expected)


@pytest.mark.parametrize("override", ["IND.mistrust.VNM+=0.2", "taiwan_strait.claims.PHL=0.2"])
def test_old_value_of_a_new_relation_is_zero(override: str) -> None:
    (record,) = load_scenario("status_quo", [override]).overrides
    assert (record.before, record.after) == (0, 0.2)


def test_allies_in_a_file_rank_between_all_and_a_country() -> None:
    countries = {"JPN": {"trust_in_us": 0.1}, "allies": {"trust_in_us": 0.2}, "all": {"trust_in_us": 0.3}}
    values = trust(load_scenario({"extends": "status_quo", "countries": countries}))
    assert (values["JPN"], values["KOR"], values["VNM"]) == (0.1, 0.2, 0.3)


@pytest.mark.parametrize("order", [(0, 1, 2), (2, 1, 0), (1, 2, 0)])
def test_override_for_fewer_countries_takes_precedence_in_any_order(order: tuple[int, ...]) -> None:
    sets = ("all.trust_in_us=0.3", "allies.trust_in_us=0.2", "Japan.trust_in_us=0.1")
    scenario = load_scenario("status_quo", [sets[index] for index in order])
    values = trust(scenario)
    assert (values["JPN"], values["KOR"], values["VNM"]) == (0.1, 0.2, 0.3)
    assert scenario.effects["countries.all.hub_trust"].left_out == tuple(ALLIES)


@pytest.mark.slow
def test_override_for_all_replaces_a_table_a_file_and_an_operator(write) -> None:
    write("mine.csv", "country,trust_in_us\nJapan,0.3\nIndia,0.1..0.2\n")
    path = write("mine.yaml", TIMOR + "  KOR: {trust_in_us: 0.1}\n")
    scenario = load_scenario(path, ["countries_file=mine.csv", "all.trust_in_us*=0.5", "all.trust_in_us=0.9"])
    assert set(trust(scenario).values()) == {0.9}
    assert [override.path for override in scenario.overrides] == ["countries.all.hub_trust"]
    assert len(scenario.notes) == 1


@pytest.mark.slow
def test_group_includes_countries_that_are_added_later(write, evidence: Evidence) -> None:
    path = write("timor.yaml", TIMOR)
    sets = ["all.trust_in_us*=0.5", "add+=Cambodia", "TLS.median_age+=1"]
    first, second = load_and_harmonise_scenarios(["status_quo", path], sets, evidence)
    assert trust(first) == trust(second)
    assert trust(first)["KHM"] == evidence.countries["KHM"].parameters["hub_trust"].value / 2
    assert collect_what_if_ranges(first) == collect_what_if_ranges(second)


@pytest.mark.parametrize("name", ["A", "B"])
def test_scenario_that_is_called_like_a_position_is_compared_with_itself(name: str, write, evidence: Evidence) -> None:
    path = write(f"{name}.yaml", "extends: us_retreat\n")
    sets = restrict_overrides_to_second_scenario(["Japan.trust_in_us=0.1"])
    before, after = load_and_harmonise_scenarios([path, path], sets, evidence)
    assert (trust(before)["JPN"], trust(after)["JPN"]) == (0.48, 0.1)


def test_exports_above_100_percent_get_a_warning() -> None:
    (warning,) = warnings("status_quo", "Japan.trade_dependence=95")
    assert "more than 100% of exports for Japan (115%)" in warning
    later = {"type": "set_parameter", "start": 2030, "parameter": "Japan.trade_dependence_us", "value": 90}
    (warning,) = warnings({"extends": "status_quo", "policies": [later]})
    assert "Japan (107.6%)" in warning
    assert not warnings("status_quo", "Japan.trade_dependence=80")


@pytest.mark.parametrize(
    ("scenario", "override", "reason"),
    [
        ("status_quo", "Japan.posture=pact", "the scenario has no pact"),
        ("status_quo", "all.posture=pact", "the scenario has no pact"),
        ("asian_nato", "India.posture=pact", "the pact is not offered to IND"),
    ],
)
def test_country_cannot_start_in_a_pact_that_is_not_offered(scenario: str, override: str, reason: str, refusal) -> None:
    (problem,) = refusal(scenario, override)
    assert problem.startswith(f"--set {override}: ")
    assert reason in problem
