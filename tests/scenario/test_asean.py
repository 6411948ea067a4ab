"""`ASEAN` is a group wherever `allies` is one, and gives way to a user's own names."""

from __future__ import annotations

import pytest

import sim
from sim.errors import InputError
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.effective import EffectiveValues
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict
from sim.scenario.names.country_resolvers import build_scenario_resolver, build_study_resolver
from sim.scenario.reactions import Spell, build_reaction_schedule
from sim.scenario.schedule import build_time_grid
from sim.scenario.tariffs import EffectiveTariffs

MEMBERS = ("IDN", "MYS", "PHL", "SGP", "THA", "VNM")
TARIFF = {"type": "tariff", "rate": 30, "countries": ["ASEAN"]}
OWN = {"like": "IDN", "near": "IDN", "gdp": 3000}
DISTRUST = {"ASEAN": {"trust_in_us": 0.111}}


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


@pytest.mark.parametrize(
    ("override", "code"),
    [
        ("add+=Cambodia", "KHM"),
        ("add=[ASEAN]", "LAO"),
        ("include=[JPN, BRN]", "BRN"),
        ("countries.TLS={like: KHM, near: IDN, gdp: 2}", "TLS"),
    ],
)
def test_a_file_reaches_a_member_that_an_override_adds(override: str, code: str, evidence) -> None:
    sources = ["status_quo", {"extends": "status_quo", "countries": DISTRUST}]
    baseline, scenario = load_and_harmonise_scenarios(sources, [override], evidence)
    assert code in with_trust(scenario, 0.111)
    assert "JPN" not in with_trust(scenario, 0.111)
    assert not with_trust(baseline, 0.111)


def test_an_added_member_follows_the_usual_precedence() -> None:
    assert with_trust(load("KHM.trust_in_us*=2", "add+=KHM", countries=DISTRUST), 0.222) == ("KHM",)
    assert "KHM" in with_trust(load("all.trust_in_us=0.9", "add+=KHM", countries=DISTRUST), 0.9)
    table = [["country", "trust_in_us"], ["Cambodia", 0.9]]
    assert "KHM" in with_trust(load("add+=KHM", country_table=table, countries=DISTRUST), 0.111)


def rate(percent: int, *countries: str, **timing):
    return {"type": "tariff", "rate": percent, "countries": list(countries), **timing}


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(
    ("exception", "expected"),
    [
        (rate(46, "Vietnam"), [46, 46, 20]),
        (rate(46, "Vietnam", end=2028), [46, 20, 20]),
        (rate(46, "Vietnam", "Japan"), [46, 46, 20]),
        (rate(10, "allies"), [20, 20, 10]),
    ],
)
def test_a_rate_for_a_member_beats_that_of_its_group(exception: dict, expected: list[int], order: int) -> None:
    scenario = load(policies=[rate(20, "ASEAN"), exception][::order])
    tariffs = EffectiveTariffs(scenario_from_resolved_dict(scenario.resolved()))
    assert [tariffs.get_rate("VNM", 1), tariffs.get_rate("VNM", 5), tariffs.get_rate("PHL", 1)] == expected


def test_a_later_rate_for_the_group_replaces_that_of_a_member() -> None:
    tariffs = EffectiveTariffs(load(policies=[rate(20, "ASEAN", start=2030), rate(46, "Vietnam")]))
    assert [tariffs.get_rate("VNM", step) for step in (3, 4)] == [46, 20]


@pytest.mark.parametrize(("first", "second"), [(["ASEAN"], ["ASEAN"]), (["VNM", "JPN"], ["VNM", "IND", "KOR"])])
def test_rates_of_which_neither_is_an_exception_are_refused(first: list[str], second: list[str]) -> None:
    with pytest.raises(InputError, match="keep one of them"):
        load(policies=[rate(20, *first), rate(46, *second)])


def test_one_rate_holds_if_a_reaction_starts_with_a_group_and_its_exception() -> None:
    scenario = load(policies=[rate(46, "VNM"), rate(70, "VNM", "THA", when="year > 2000"), rate(20, "ASEAN")])
    grid = build_time_grid(scenario.evidence, scenario)
    levers = build_reaction_schedule(scenario, grid).apply([(Spell(1, 2027, 2040), None)])
    assert (levers.tariff[2] + grid.duties)[grid.rows(["VNM", "THA"])] == pytest.approx([70, 20])


@pytest.mark.parametrize("path", ["asean.depth", "institutions.ASEAN.depth"])
def test_its_depth_gets_one_error_about_the_institution(path: str) -> None:
    with pytest.raises(InputError, match="the depth of this institution is not simulated") as caught:
        load(f"{path}=0.5")
    assert len(caught.value.problems) == 1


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
def test_in_conditions_outcomes_and_stored_studies(tmp_path) -> None:
    scenario = {"extends": "status_quo", "policies": [{**TARIFF, "when": "trust.ASEAN < 0.9"}]}
    study = sim.run(scenario, replicates=3, until=2029, results=tmp_path)
    rows = study.table("countries").query("year == 2029 and country in @MEMBERS")
    assert study.levels("trust.end.ASEAN")["mean"].item() == pytest.approx(rows["trust"].mean())
    assert build_study_resolver(study.manifest).resolve_list("ASEAN", "--country") == MEMBERS
