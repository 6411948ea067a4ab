"""What new users write in a scenario or sweep is either accepted or answered with the right advice."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

import sim
from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.output.inputs.evidence_lookup import look_up_evidence
from sim.scenario.comparison.study import restrict_overrides_to_second_scenario
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_sweep_file


def test_runs_and_a_last_year_are_inherited_and_overridden(tmp_path: Path) -> None:
    (tmp_path / "parent.yaml").write_text("extends: history_1990\nruns: 7\nhorizon: 2020\n")
    (tmp_path / "child.yaml").write_text("extends: parent\nreplicates: 8\n")
    for name, sets, expected in [
        ("parent", [], (7, 1990, 2020)),
        ("child", [], (8, 1990, 2020)),
        ("child", ["runs=9", "horizon=2021"], (9, 1990, 2021)),
    ]:
        scenario = sim.load_scenario(tmp_path / f"{name}.yaml", sets)
        assert (scenario.replicates, scenario.start, scenario.end) == expected


def test_runs_apply_before_and_after_a_change() -> None:
    assert restrict_overrides_to_second_scenario(["runs=9"]) == ["runs=9"]


def test_sweep_accepts_runs_but_not_both_spellings(tmp_path: Path, evidence: Evidence) -> None:
    path = tmp_path / "sweep.yaml"
    text = "base: {extends: status_quo, horizon: 2030}\nlevers: {tariff: [0, 10]}\nruns: 7\n"
    path.write_text(text)
    plan = load_sweep_file(path, evidence, SweepCommandLineOverrides()).plan
    assert plan.replicates == 7
    assert [base["horizon"]["end"] for base in plan.bases.values()] == [2030]
    path.write_text(text + "replicates: 8\n")
    with pytest.raises(InputError, match="runs: is the same setting as replicates"):
        load_sweep_file(path, evidence, SweepCommandLineOverrides())


@pytest.mark.parametrize(
    ("content", "ending"),
    [
        ({"runs": 3, "replicates": 4}, "is the same setting as in scenario"),
        ({"agents": ["JPN"]}, "did you mean 'countries'?"),
        ({"rules": 1}, "unknown key"),
        (
            {"policies": [{"id": "pact", "invited": ["US", "JPN"]}]},
            "always takes part, as a great power; name only the other countries here",
        ),
        ({"add": ["China"]}, "China is a great power, not one of the countries that choose; name only those here"),
        ({"powers": {"PRK": {"nuclear": 0}}}, "of the countries that fear it, which sets its pressure and forces"),
        ({"powers": {"PRK": {"latitde": 9}}}, "did you mean 'latitude'?"),
        (
            {"policies": [{"type": "set_parameter", "parameter": "powers.PRK.nuclear_armed", "value": 0}]},
            "North Korea, change other_threat of the countries that fear it, which sets its pressure and forces",
        ),
        ({"add": ["UK"]}, "as in countries: {GBR: {like: AUS, near: AUS, gdp: 10, posture: ally}}"),
        ({"add": ["Austria"]}, "as in countries: {AUT: {like: AUS, near: AUS, gdp: 10, posture: ally}}"),
        ({"policies": [{"type": "set_parameter", "parameter": "JPN.hub_tarif", "value": 1}]}, "JPN.hub_tarif'"),
    ],
)
def test_advice(content: dict[str, Any], ending: str) -> None:
    with pytest.raises(InputError) as caught:
        sim.load_scenario({"extends": "asian_nato", **content})
    assert str(caught.value.problems[-1]).endswith(ending)


def test_advice_on_defining_a_country_can_be_followed() -> None:
    scenario = sim.load_scenario({"extends": "status_quo", "countries": {"GBR": {"like": "AUS", "near": "AUS"}}})
    assert "GBR" in scenario.include


@pytest.mark.parametrize("name", ["revisionist", "hub_tarif", "JPN.hub_tarif", "control_sensitivty"])
def test_evidence_suggests_no_unrelated_or_retired_name(name: str, evidence: Evidence) -> None:
    with pytest.raises(InputError) as caught:
        look_up_evidence(evidence, name)
    assert caught.value.problems[0].nearest is None


@pytest.mark.parametrize(
    ("sets", "quorum", "minimum"),
    [
        (["pact.invited-=Japan"], 2, 2),
        (["pact.invited+=Korea"], 4, 2),
        (["pact.invited=[AUS, JPN]"], 2, 2),
        (["pact.quorum-=1"], 2, 2),
        (["pact.invited-=[Japan, Australia]"], 1, 1),
        (["pact.invited-=Japan", "pact.invited+=India"], 3, 2),
    ],
)
def test_a_pact_that_needed_all_invitees_needs_all_who_remain(sets: list[str], quorum: int, minimum: int) -> None:
    scenario = sim.load_scenario("asian_nato", sets)
    pact = scenario.policies[0]
    assert (pact.needed, pact.minimum) == (quorum, minimum)


@pytest.mark.parametrize(
    ("sets", "advice"),
    [
        (["pact.quorum=3", "pact.invited=[AUS, JPN]"], "--set pact.quorum=2"),
        (["pact.quorum=3", "pact.invited-=Japan"], "--set pact.quorum=2"),
        (["pact.minimum=4"], "--set pact.minimum=3"),
        (["pact.obligation=consult"], "the fields of formal_pact are .*quorum.*did you mean 'duty'"),
        (["pact.colour=red"], "the fields of formal_pact are .*quorum"),
        (["Japan.threat_perception=0.9"], "did you mean 'dispute'"),
        (["Japan.threat=0.9"], "did you mean 'dispute'"),
        (["Japan.risk_tolerance=0.9"], "did you mean 'dispute'"),
        (["Japan.dispute_with_china=0"], "did you mean 'dispute'"),
        (["Japan.dispute_with_korea=0"], "did you mean 'JPN.mistrust.KOR'"),
        (["assertiveness=2"], "is a type of policy.*did you mean 'assertiveness.strength'"),
        (["end_year=2035"], "--until.*did you mean 'horizon.end'"),
    ],
)
def test_advice_on_overrides(sets: list[str], advice: str) -> None:
    with pytest.raises(InputError, match=advice):
        sim.load_scenario("asian_nato", sets)


@pytest.mark.parametrize("name", ["us_retreat", "taiwan_attacked_us_retreat"])
def test_the_timeline_of_a_retreat_states_the_cut_in_forces(name: str) -> None:
    scenario = sim.load_scenario(name)
    cut = scenario.find_policy("commitment")
    assert f"fall {-cut.change:.0%}" in scenario.events[int(cut.span[0])]
