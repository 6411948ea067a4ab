"""Schedules of many policies, values for many countries and tables of the world."""

import random

import numpy as np
import pycountry
import pytest

import sim
from sim.policy.rate_index import RateIndex
from sim.scenario.comparison.edits import list_entries
from sim.scenario.comparison.group_changes import mark_group_changes
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.tariffs import EffectiveTariffs

TARIFFS_OF_2026 = {"AUS": 7.7, "JPN": 13.1, "KOR": 13.6}


def load(policies):
    return sim.load_scenario({"extends": "status_quo", "policies": policies})


def test_schedule_that_starts_at_the_present_rates_gets_one_note():
    policies = [
        {"type": "tariff", "start": year, "rate": rate + max(0, year - 2027), "countries": [code]}
        for code, rate in TARIFFS_OF_2026.items()
        for year in range(2026, 2030)
    ]
    scenario = load(policies)
    (note,) = describe_scenario_warnings([scenario], scenario.evidence)
    assert "(like 5 more policies) has no effect" in note
    assert [EffectiveTariffs(scenario).get_rate("JPN", step) for step in range(5)] == [13.1, 13.1, 14.1, 15.1, 15.1]


@pytest.mark.parametrize("seed", range(20))
def test_index_gives_the_rates_of_a_search_through_all_policies(seed, monkeypatch):
    rng = random.Random(seed)
    policies = []
    for year in rng.sample(range(2026, 2042), 12):
        policy = {"type": "tariff", "start": year, rng.choice(["rate", "rate", "change"]): rng.randint(1, 50)}
        optional = {
            "end": year + rng.randint(0, 8),
            "countries": rng.sample(list(TARIFFS_OF_2026), rng.randint(1, 3)),
            "exclusive": rng.random() < 0.4,
        }
        policies.append(policy | {key: value for key, value in optional.items() if rng.random() < 0.6})
    scenario = load(policies)
    rates = EffectiveTariffs(scenario).rates
    monkeypatch.setattr(RateIndex, "select", lambda index, _: index._policies)
    np.testing.assert_array_equal(rates, EffectiveTariffs(scenario).rates)


def test_list_as_long_as_a_group_is_no_exception_to_it():
    tariff = {"type": "tariff", "start": 2027}
    asean = tariff | {"rate": 20, "countries": ["ASEAN"]}
    five = ["VNM", "JPN", "KOR", "AUS", "IND"]
    assert EffectiveTariffs(load([asean, tariff | {"rate": 40, "countries": five}])).get_rate("VNM", 1) == 40
    with pytest.raises(sim.InputError, match="tariff of VNM at the same time"):
        load([asean, tariff | {"rate": 40, "countries": [*five, "NZL"]}])


def test_change_goes_first_to_the_group_with_the_fewest_exceptions(read_scenario):
    baseline = read_scenario("status_quo")
    scenario = read_scenario("status_quo", "all.trust_in_us*=0.5", "Japan.trust_in_us=0.6")
    edits = mark_group_changes(list_entries(baseline, scenario), baseline, scenario)
    groups = {edit.parts[1]: edit.shared.group for edit in edits if edit.shared}
    assert {code for code in groups if groups[code] == "asean"} == {"IDN", "MYS", "PHL", "SGP", "THA", "VNM"}
    assert "JPN" not in groups


def test_table_of_the_world_says_how_to_change_the_powers(tmp_path):
    others = [country.alpha_3 for country in pycountry.countries if country.alpha_3[0] in "DEFGH"]
    others += [country.alpha_3 for country in pycountry.countries if country.alpha_3[0] in "LOQRYZ"]
    rows = [f"{name},3" for name in ("Japan", "China", "United States", *others)]
    (tmp_path / "world.csv").write_text("\n".join(["country,defence_effort", *rows]), encoding="utf-8")
    scenario = sim.load_scenario({"extends": "status_quo", "countries_file": str(tmp_path / "world.csv")})
    (note,) = scenario.notes
    assert "China is a power" in note
    assert "--set powers.CHN." in note
    assert "--set powers.USA." in note
    assert not scenario.powers
