"""`ASEAN` is a group wherever `allies` is one, and gives way to a user's own names."""

from __future__ import annotations

import pytest

import sim
from sim.errors import InputError
from sim.scenario.effective import EffectiveValues
from sim.scenario.loader import load_scenario
from sim.scenario.names.country_resolvers import build_scenario_resolver, build_study_resolver
from sim.scenario.tariffs import EffectiveTariffs

MEMBERS = ("IDN", "MYS", "PHL", "SGP", "THA", "VNM")
TARIFF = {"type": "tariff", "rate": 30, "countries": ["ASEAN"]}
OWN = {"like": "IDN", "near": "IDN", "gdp": 3000}


def load(*sets: str, **content):
    return load_scenario({"extends": "status_quo", **content}, sets)


def with_trust(scenario, value: float) -> tuple[str, ...]:
    values = EffectiveValues(scenario)
    return tuple(code for code in scenario.include if values[f"countries.{code}.hub_trust"].value == value)


def test_in_lists() -> None:
    assert load(policies=[TARIFF]).policies[0].countries == MEMBERS
    assert set(load(add="ASEAN", policies=[TARIFF]).policies[0].countries) == {*MEMBERS, "BRN", "KHM", "LAO", "MMR"}
    assert load("drop+=asean").include == ("AUS", "IND", "JPN", "KOR", "NZL", "TWN")
    assert set(load_scenario("asian_nato", ["pact.invited+=ASEAN"]).policies[0].invited) == {*MEMBERS, "AUS", "JPN"}


@pytest.mark.parametrize(
    "override", ["ASEAN.trust_in_us=0.111", "countries.Asean.hub_trust=0.111", "countries.ASEAN={trust_in_us: 0.111}"]
)
def test_an_override_reaches_a_member_that_is_added_later(override: str) -> None:
    assert set(with_trust(load(override, "add+=Laos"), 0.111)) == {*MEMBERS, "LAO"}


@pytest.mark.parametrize("order", [1, -1])
def test_the_narrower_group_takes_precedence(order: int) -> None:
    values = [("Vietnam", 0.444), ("allies", 0.333), ("ASEAN", 0.222), ("all", 0.111)][::order]
    in_file = load(countries={name: {"trust_in_us": value} for name, value in values})
    for scenario in (in_file, load(*(f"{name}.trust_in_us={value}" for name, value in values))):
        assert with_trust(scenario, 0.222) == ("IDN", "MYS", "SGP", "THA")
        assert with_trust(scenario, 0.333) == ("AUS", "JPN", "KOR", "PHL")
    tariffs = EffectiveTariffs(load(*(f"{name}.tariff={100 * value:.0f}" for name, value in values)))
    assert [tariffs.get_rate(code, 2) for code in ("VNM", "PHL", "THA", "IND")] == [44, 33, 22, 11]


def test_it_takes_precedence_over_the_table_of_its_file() -> None:
    table = [["country", "trust_in_us"], ["Thailand", 0.9]]
    assert with_trust(load(country_table=table, countries={"ASEAN": {"trust_in_us": 0.111}}), 0.111) == MEMBERS


def test_a_past_edition_has_the_members_of_its_year() -> None:
    resolver = build_scenario_resolver(load_scenario({"edition": 1990}))
    assert "THA" in resolver.expand("ASEAN")
    assert "VNM" in set(resolver.countries) - set(resolver.expand("ASEAN"))


def test_where_one_country_is_needed() -> None:
    with pytest.raises(InputError, match="'ASEAN' is a group, but one country is needed"):
        load(policies=[{"type": "decision", "country": "ASEAN", "sign": False}])


@pytest.mark.parametrize(("code", "entry"), [("ASN", {"name": "ASEAN", **OWN}), ("ASEAN", OWN), ("asean", OWN)])
def test_an_own_country_comes_first(code: str, entry: dict) -> None:
    scenario = load("countries.ASEAN.trust_in_us=0.111", countries={code: entry}, policies=[TARIFF])
    assert scenario.policies[0].countries == with_trust(scenario, 0.111) == (code,)
    assert build_scenario_resolver(scenario).resolve_list("ASEAN", "--country") == (code,)


def test_an_override_can_define_an_own_country() -> None:
    assert "ASEAN" in load("countries.ASEAN={like: IDN, near: IDN, gdp: 3000}").include


@pytest.mark.parametrize(("name", "override"), [("ASEAN", "ASEAN.rate=40"), ("tariff_asean", "tariff=40")])
def test_an_own_policy_comes_first(name: str, override: str) -> None:
    (policy,) = load(override, policies=[{**TARIFF, "id": name, "countries": ["THA"]}]).policies
    assert (policy.rate, policy.countries) == (40, ("THA",))


@pytest.mark.slow
def test_in_conditions_outcomes_and_older_studies(tmp_path) -> None:
    scenario = {"extends": "status_quo", "policies": [{**TARIFF, "when": "trust.ASEAN < 0.9"}]}
    study = sim.run(scenario, replicates=3, until=2029, results=tmp_path)
    rows = study.table("countries").query("year == 2029 and country in @MEMBERS")
    assert study.levels("trust.end.ASEAN")["mean"].item() == pytest.approx(rows["trust"].mean())

    older = study.manifest.model_copy(update={"facts": study.manifest.facts.model_copy(update={"groups": {}})})
    assert build_study_resolver(older).resolve_list("ASEAN", "--country") == MEMBERS
