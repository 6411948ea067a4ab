"""A country that one scenario adds or names is simulated in those that it is compared with."""

from __future__ import annotations

import pytest

import sim
from sim.errors import InputError
from sim.scenario.comparison.comparability import check_scenarios_comparable
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict

MINE = {"name": "mine", "extends": "status_quo", "add": ["Cambodia", "Laos"]}


@pytest.mark.parametrize("is_loaded", [False, True])
def test_the_baseline_gets_them_before_any_override(evidence, is_loaded: bool) -> None:
    sources = [load_scenario(source) if is_loaded else source for source in ("status_quo", MINE)]
    baseline, mine = load_and_harmonise_scenarios(sources, ["ASEAN.trust_in_us=0.2"], evidence)
    assert baseline.include == mine.include
    assert (baseline.name, baseline.countries["KHM"]) == ("status_quo", {"hub_trust": 0.2})


def test_each_gets_those_of_the_other(evidence) -> None:
    scenarios = load_and_harmonise_scenarios([MINE, {"extends": "asian_nato", "add": ["Brunei"]}], [], evidence)
    assert [len(scenario.include) for scenario in scenarios] == [15, 15]


def test_a_dropped_country_is_not_put_back(evidence) -> None:
    scenarios = load_and_harmonise_scenarios([MINE, MINE], ["B:drop+=Laos"], evidence)
    with pytest.raises(InputError, match=r"has different countries from 'mine' \(LAO\)"):
        check_scenarios_comparable(scenarios)


@pytest.mark.slow
def test_on_the_page_and_in_the_file_that_it_saves(evidence) -> None:
    answer = sim.answer({"scenario": {**MINE, "horizon": 2028}, "worlds": 2})
    assert "KHM" in answer["countries"]
    check_scenarios_comparable(load_and_harmonise_scenarios(["status_quo", answer["file"]], [], evidence))


@pytest.mark.release
def test_in_a_sweep(tmp_path) -> None:
    vary = {"ASEAN.trust_in_us": [0.2, 0.4]}
    sweep = sim.sweep("status_quo", MINE, vary=vary, outcome="trust.KHM", replicates=2, until=2028, results=tmp_path)
    assert "KHM" in sweep.manifest.scenarios["status_quo"]["include"]


def naming(**content):
    return {"name": "mine", "extends": "asian_nato", **content}


INVITES_PNG = [{"id": "pact", "invited": ["AUS", "JPN", "PNG"]}]


@pytest.mark.parametrize(
    ("content", "sets", "expected"),
    [
        ({"policies": INVITES_PNG}, [], {"PNG"}),
        ({}, ["pact.invited+=PNG"], {"PNG"}),
        ({}, ["B:Cambodia.trust_in_us=0.9"], {"KHM"}),
        ({}, ["countries={Cambodia: {trust_in_us: 0.9}}"], {"KHM"}),
        ({}, ["Laos.tariff=50", "add+=Brunei"], {"LAO", "BRN"}),
        ({"countries": {"Japan": {"mistrust": {"Mongolia": 0.5}}}}, [], {"MNG"}),
        ({"policies": [{"type": "set_parameter", "parameter": "Laos.dispute", "value": 0.5}]}, [], {"LAO"}),
        ({"countries": {"PAK": {"like": "KHM", "near": "MMR"}}}, [], {"PAK"}),
        ({}, ["ASEAN.trust_in_us=0.2", "ASEAN.tariff=30"], set()),
        ({"policies": INVITES_PNG}, ["drop+=PNG"], set()),
        ({"country_table": [["country", "trust_in_us"], ["Cambodia", 0.9]]}, [], set()),
    ],
)
def test_a_country_that_the_user_names_is_added_to_every_scenario(evidence, content, sets, expected) -> None:
    usual = set(load_scenario("status_quo").include)
    scenarios = load_and_harmonise_scenarios(["status_quo", naming(**content)], sets, evidence)
    assert [set(scenario.include) for scenario in scenarios] == [usual | expected] * 2


def test_the_users_own_list_of_countries_stays() -> None:
    scenario = load_scenario(naming(include=["AUS", "JPN"], policies=INVITES_PNG))
    assert scenario.include == load_scenario(scenario, ["Laos.dispute=0.5"]).include == ("AUS", "JPN")


def test_a_stored_scenario_gains_only_the_countries_that_are_named_later() -> None:
    stored = scenario_from_resolved_dict(load_scenario(naming(policies=INVITES_PNG, drop=["PNG"])).resolved())
    changed = load_scenario(stored, ["Laos.dispute=0.5"])
    assert (len(stored.include), set(changed.include) - set(stored.include)) == (12, {"LAO"})


def test_a_named_country_gets_the_values_of_its_group() -> None:
    scenario = load_scenario("status_quo", ["ASEAN.dispute=0.1", "Cambodia.trust_in_us=0.9"])
    assert scenario.countries["KHM"] == {"dispute": 0.1, "hub_trust": 0.9}


@pytest.mark.slow
def test_the_page_adds_a_named_country() -> None:
    answer = sim.answer({"scenario": naming(policies=INVITES_PNG, horizon=2028), "worlds": 2})
    assert "PNG" in answer["countries"]


def test_the_file_of_a_page_keeps_a_named_country_out() -> None:
    answer = sim.answer({"scenario": naming(policies=INVITES_PNG, drop=["PNG"], horizon=2028), "worlds": 2})
    assert load_scenario(answer["file"]).include == load_scenario("status_quo").include
