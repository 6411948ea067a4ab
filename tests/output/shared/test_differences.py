"""A summary lists what differs between its scenarios, however it was written."""

from __future__ import annotations

import pytest

import sim
from sim.output.compare.answer.simulated import describe_scenarios
from sim.output.shared.changes import describe_changes
from sim.pipeline.stages.simulate import build_simulation_manifest
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.studies.analysis.results import StudyResults
from sim.studies.simulation.request import RunRequest


def trust(value):
    return {"countries": {"Japan": {"trust_in_us": value}}}


def table(value):
    return {"country_table": [["country", "trust_in_us", "median_age"], ["Japan", value, "n/a"]]}


def dated(value):
    policy = {"type": "set_parameter", "start": 2030, "parameter": "Japan.trust_in_us", "value": value}
    return {"policies": [policy | {"base_year": True}]}


def tariffs(*policies):
    return {"policies": [{"type": "tariff", "countries": ["JPN"], **policy} for policy in policies]}


SECTOR = {"change": 25, "coverage": 0.3}  # 7.5 points
TARIFF = "Japan, US tariff: "
TRUST = "Japan, trust in the US: "
CASES = [
    ({}, trust(0.45), [], [TRUST + "0.48 → 0.45"]),
    ({}, table(0.45), [], [TRUST + "0.48 → 0.45"]),
    ({}, {}, ["B:Japan.trust_in_us=0.45"], [TRUST + "0.48 → 0.45"]),
    ({}, {}, ["B:countries.JPN={trust_in_us: 0.45}"], [TRUST + "0.48 → 0.45"]),
    ({}, trust(0.48), [], []),
    (table(0.45), {}, [], [TRUST + "0.45 → 0.48"]),
    (table(0.45), table(0.4), [], [TRUST + "0.45 → 0.40"]),
    (trust(0.45), {}, ["B:Japan.trust_in_us=0.4"], [TRUST + "0.45 → 0.40"]),
    ({}, trust(0.45), ["Japan.trust_in_us-=0.1"], [TRUST + "0.38 → 0.35"]),
    ({}, dated(0.45), [], [TRUST + "0.48 → 0.45 from 2030"]),
    (dated(0.45), {}, [], [TRUST + "0.45 → 0.48 from 2030"]),
    (dated(0.45), dated(0.35), [], ["Japan, trust in the US: 0.45 → 0.35 from 2030"]),
    ({}, dated(0.3) | table(0.4), [], [TRUST + "0.48 → 0.40", TRUST + "0.48 → 0.30 from 2030"]),
    ({}, {"countries": {"all": {"trust_in_us": 0.1}}}, [], ["All countries, trust in the US: 0.22 to 0.64 → 0.10"]),
    ({}, {"countries": {"JPN": {"mistrust": {"KOR": 0.1}}}}, [], ["Japan and South Korea, mistrust: 0.55 → 0.10"]),
    ({}, {"countries": {"KOR": {"posture": "hedge"}}}, [], ["South Korea, posture: US ally → Hedging"]),
    ({}, {"postures": {"ally": {"promise": 0.7}}}, [], ["Ally, promise: 0.90 → 0.70"]),
    ({}, {"policies": [{"id": "pact", "quorum": 2}]}, [], ["Pact quorum: 3 → 2 countries"]),
    ({}, {}, ["B:formal_pact.quorum=2"], ["Pact quorum: 3 → 2 countries"]),
    (
        {},
        {"policies": [{"type": "tariff", "rate": "25%", "countries": ["JPN"]}]},
        [],
        ["Japan, US tariff: 13.1% → 25% from 2027"],
    ),
    ({"policies": [{"id": "pact", "command": "veto"}]}, {}, [], ["Pact, command: veto → default"]),
    (tariffs({"rate": 25}), {}, [], [TARIFF + "25% → 13.1% from 2027"]),
    ({}, {}, ["A:Japan.tariff=25"], [TARIFF + "25% → 13.1% from 2027"]),
    (tariffs({"rate": 25, "start": 2028, "end": 2028}), {}, [], [TARIFF + "25% → 13.1% in 2028"]),
    (tariffs(SECTOR, {"rate": 20}), tariffs(SECTOR, {"rate": 50}), [], [TARIFF + "27.5% → 57.5% from 2027"]),
    ({}, tariffs(SECTOR), ["B:Japan.tariff=50"], [TARIFF + "13.1% → 57.5% from 2027"]),
    (
        tariffs({"change": 10, "start": 2030}),
        tariffs({"rate": 50}),
        [],
        [TARIFF + "13.1% → 50% from 2027", TARIFF + "23.1% → 50% from 2030"],
    ),
    (
        {},
        {"policies": [{"id": "pact", "invited": ["AUS", "JPN", "KOR", "PHL"], "quorum": 4}]},
        [],
        ["Pact, invited: with South Korea", "Pact quorum: 3 of 3 → 4 of 4"],
    ),
]


@pytest.mark.slow
@pytest.mark.parametrize(("first", "second", "sets", "expected"), CASES)
def test_old_and_new_values_are_listed_once(evidence, first, second, sets, expected):
    sources = [{"name": "a", "extends": "asian_nato", **first}, {"name": "b", "extends": "asian_nato", **second}]
    request = RunRequest("compare", load_and_harmonise_scenarios(sources, sets, evidence))
    results = StudyResults(build_simulation_manifest(request, evidence, 1), {})
    assert [line.partition(" (")[0] for line in describe_changes(results)] == expected
    assert "Changed" not in " ".join(describe_scenarios(results, "b"))


@pytest.mark.slow
@pytest.mark.release
def test_sweep_does_not_list_a_value_that_it_replaces():
    mine = {"name": "mine", "extends": "status_quo", "countries": {"JPN": {"trust_in_us": 0.45, "median_age": 60}}}
    sweep = sim.sweep("status_quo", mine, vary={"JPN.trust_in_us": [0.1, 0.2]}, replicates=2, until=2027, workers=1)
    assert describe_changes(sweep.material) == ["Japan, median age: 50.2 → 60 years (only in mine)"]


def test_list_gives_the_differences_of_the_users_scenarios_only(evidence):
    sources = ["status_quo", "jimbo_view", {"name": "mine", "extends": "status_quo", **trust(0.45)}]
    request = RunRequest("compare", load_and_harmonise_scenarios(sources, [], evidence))
    assert list(build_simulation_manifest(request, evidence, 1).differences) == ["mine"]


@pytest.mark.slow
def test_sweep_of_another_policy_lists_a_dated_value():
    mine = {"name": "mine", "extends": "status_quo", **dated(0.45)}
    sweep = sim.sweep("status_quo", mine, vary={"tariff": [0, 10]}, replicates=2, until=2030, workers=1)
    assert describe_changes(sweep.material) == [TRUST + "0.48 → 0.45 from 2030 (only in mine)"]


def test_released_keys_of_the_manifest_keep_their_content(evidence):
    sources = ["asian_nato", {"name": "b", "extends": "asian_nato", **trust(0.4), **dated(0.3)}]
    request = RunRequest("compare", load_and_harmonise_scenarios(sources, ["B:pact.invited+=KOR"], evidence))
    manifest = build_simulation_manifest(request, evidence, 1)
    assert [record.path for record in manifest.overrides["b"]] == ["policies.pact.invited"]
    assert [(record.before, record.after) for record in manifest.differences["b"]] == [(0.48, 0.4), (3, 4), (0.48, 0.3)]
    assert manifest.changes["b"][-1].after == {"needed": 4, "invited": 4}
    assert "a set_parameter policy takes over in 2030" in describe_changes(StudyResults(manifest, {}))[0]
