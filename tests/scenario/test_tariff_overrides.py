"""Test the rates that countries pay when tariffs from files and overrides are combined."""

from __future__ import annotations

import pytest

from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import load_scenario
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid
from sim.scenario.tariffs import EffectiveTariffs

ON_VIETNAM = {"type": "tariff", "start": 2027, "rate": 46, "countries": ["VNM"]}


def with_tariffs(*policies: dict) -> dict:
    return {"name": "mine", "extends": "status_quo", "policies": list(policies)}


def rates(source, *sets: str, year: int = 2030) -> dict[str, float]:
    scenario = load_scenario(source, sets)
    tariffs = EffectiveTariffs(scenario)
    return {code: tariffs.get_rate(code, year - scenario.start) for code in scenario.include}


def warnings(source, *sets: str) -> list[str]:
    scenario = load_scenario(source, sets)
    return list(describe_scenario_warnings([scenario], scenario.evidence))


@pytest.mark.parametrize("scenario", ["status_quo", "tariffs_rise", "tariffs_struck_down", "asian_nato_members_exempt"])
@pytest.mark.parametrize("rate", [0, 25])
def test_country_pays_the_rate_that_an_override_gives_it(scenario: str, rate: int) -> None:
    for year in (2027, 2028, 2040):
        assert rates(scenario, f"Japan.tariff={rate}", year=year) == rates(scenario, year=year) | {"JPN": rate}


def test_overridden_rate_is_not_subject_to_the_exemptions_of_another_tariff() -> None:
    tariffs = EffectiveTariffs(load_scenario("asian_nato_members_exempt", ["Japan.tariff=0"]))
    assert tariffs.list_exempt_postures(["JPN"], 3) == []
    assert tariffs.list_exempt_postures(["AUS"], 3) == ["pact"]


def test_override_replaces_the_countrys_rate_in_the_file() -> None:
    assert rates(with_tariffs(ON_VIETNAM), "Vietnam.tariff=5")["VNM"] == 5


def test_all_reaches_every_country_and_the_bare_name_keeps_the_tariffs_countries() -> None:
    assert set(rates(with_tariffs(ON_VIETNAM), "all.tariff=50").values()) == {50}
    assert rates(with_tariffs(ON_VIETNAM), "tariff=50") == rates("status_quo") | {"VNM": 50}


@pytest.mark.parametrize("order", [(0, 1, 2), (2, 1, 0), (1, 2, 0)])
def test_rate_for_fewer_countries_takes_precedence_in_any_order(order: tuple[int, ...]) -> None:
    sets = ("tariff=30", "allies.tariff=20", "Japan.tariff=10")
    paid = rates("tariffs_rise", *(sets[index] for index in order))
    assert (paid["VNM"], paid["KOR"], paid["JPN"]) == (30, 20, 10)


def test_added_points_apply_to_an_overridden_rate_too() -> None:
    paid = rates("status_quo", "Japan.tariff=0", "tariff+=10")
    assert (paid["JPN"], paid["KOR"]) == (10, 23.6)


@pytest.mark.parametrize(
    ("sets", "japan", "korea"),
    [
        (("allies.tariff=20", "Japan.tariff+=5"), 25, 20),
        (("Japan.tariff+=5", "tariff=20"), 25, 20),
        (("Japan.tariff=10", "allies.tariff+=3"), 13, 16.6),
    ],
)
def test_points_and_rates_for_different_groups_combine(sets: tuple[str, str], japan: float, korea: float) -> None:
    paid = rates("status_quo", *sets)
    assert (paid["JPN"], paid["KOR"]) == (japan, korea)


def test_tariff_on_a_group_applies_to_every_compared_scenario(evidence) -> None:
    for scenario in load_and_harmonise_scenarios(["status_quo", "tariffs_rise"], ["all.tariff=30"], evidence):
        assert set(rates(scenario).values()) == {30}


def test_policy_id_does_not_hide_the_country_and_sector_tariffs_apply_on_top() -> None:
    scenario = load_scenario("car_tariffs", ["Japan.tariff=25", "Japan.posture=hedge", "Japan.mistrust.KOR=0.1"])
    assert scenario.countries == {"JPN": {"posture": "hedge", "mistrust": {"KOR": 0.1}}}
    effect = scenario.effects["policies.tariff_JPN.rate"]
    assert effect.values["JPN"].after[1] == 25 + 12.5 * 0.34
    assert effect.remarks == ("25% plus other tariffs",)


def test_change_in_a_file_adds_to_a_rate_in_a_file() -> None:
    source = with_tariffs(ON_VIETNAM, {"type": "tariff", "start": 2027, "change": 15})
    assert rates(source)["VNM"] == 61


def test_sum_of_tariffs_is_clipped_with_a_warning() -> None:
    paid = rates("status_quo", "tariff-=10")
    assert (paid["AUS"], paid["JPN"]) == (0, 3.1)
    assert warnings("status_quo", "tariff-=10") == [
        "the tariff is clipped to the limit of 0% for Australia, Malaysia, Singapore and Taiwan (in status_quo)"
    ]
    assert set(rates("status_quo", "tariff+=299").values()) == {300}
    assert set(rates("status_quo", "tariff=10", "tariff-=30").values()) == {0}


def test_exemption_cannot_take_a_tariff_below_zero() -> None:
    cut = {"type": "tariff", "start": 2027, "change": -20}
    rise = {"type": "tariff", "start": 2027, "change": 25, "exempt": {"ally": 1}}
    scenario = load_scenario(with_tariffs(cut, rise))
    grid = build_time_grid(scenario.evidence, scenario)
    levers = apply_policies_to_neutral_levers(scenario.policies, grid)
    row = grid.countries.index("JPN")
    assert grid.duties[row] + levers.tariff[2, row] == pytest.approx(18.1)
    assert grid.duties[row] + levers.tariff[2, row] - levers.waiver[
        2, grid.postures.index("ally"), row
    ] == pytest.approx(0)


def test_market_closes_at_most_completely() -> None:
    closure = {"type": "trade_access", "start": 2027, "change": -0.8, "countries": ["JPN"]}
    scenario = load_scenario(with_tariffs(closure, closure))
    levers = apply_policies_to_neutral_levers(scenario.policies, build_time_grid(scenario.evidence, scenario))
    assert levers.access.min() == -1
    assert "market access is clipped to a closed market for Japan (in mine)" in warnings(with_tariffs(closure, closure))
