"""Fields and scenarios that are newer than a user's own of the same name leave the user's meaning alone."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from plugin_state import forget_plugins

import sim
from sim.cli import main
from sim.extras.essays.loader import ClaimExperiment, load_claim_experiments
from sim.policy.plugins import load_plugins
from sim.scenario.comparison.collection import expand_collection, is_folder
from sim.scenario.comparison.study import load_and_harmonise_scenarios

PLUGIN = '''
from typing import ClassVar, Literal

from sim.policy import Policy, registry


class Headquarters(Policy):
    """Reduces China's coercion."""

    example: ClassVar[str] = "{type: headquarters, start: 2027}"
    type: Literal["headquarters"]
    command: float = 0.3
    emboldening: float = 0.0

    def apply(self, levers, grid):
        levers.coercion *= 1 - self.command * grid.cover(self.span)


class NamedPact(registry()["formal_pact"]):
    """A pact that names the nationality of its commander."""

    example: ClassVar[str] = "{type: named_pact, start: 2027, invited: [JPN, AUS]}"
    type: Literal["named_pact"]
    command: str = "us"


class OrderingPact(registry()["formal_pact"]):
    """A pact with a method of that name."""

    example: ClassVar[str] = "{type: ordering_pact, start: 2027, invited: [JPN, AUS]}"
    type: Literal["ordering_pact"]

    def command(self):
        return "us"


class Amendment(registry()["set_parameter"]):
    """A setting that records the length of a term of office."""

    example: ClassVar[str] = "{type: amendment, start: 2027, parameter: parameters.heed, value: 1}"
    type: Literal["amendment"]
    years: float = 4
'''
PACT = {"start": 2027, "invited": ["JPN", "AUS", "PHL"], "in_force": True}
TRUST = {"start": 2027, "parameter": "countries.JPN.hub_trust", "value": 0.1}
BOMB = {"start": 2027, "parameter": "countries.JPN.nuclear_armed", "value": 1}
LATER_SCENARIOS = [
    "cha_view",
    "pact_unready",
    "japan_says_no",
    "network_alone",
    "nuclear_threats",
    "pact_us_command",
    "pact_with_foresight",
    "pact_with_veto",
    "trade_truce",
    "trade_war",
    "secrets_doubted",
    "technology_controls_hold",
]


@pytest.fixture(autouse=True)
def _work_with_plugin(tmp_path, monkeypatch, isolated_plugins):
    monkeypatch.chdir(tmp_path)
    Path("own.py").write_text(PLUGIN, encoding="utf-8")
    load_plugins([Path("own.py")])


def simulate(policy):
    model = sim.PactModel({"extends": "status_quo", "policies": [policy]}, seed=1)
    for _ in range(3):
        model.step()
    return [(agent.alignment, agent.deterrence) for agent in model.agents]


@pytest.mark.parametrize(
    ("own", "builtin", "fields"),
    [
        ("named_pact", "formal_pact", PACT),
        ("named_pact", "formal_pact", PACT | {"led": False}),
        ("ordering_pact", "formal_pact", PACT),
        ("amendment", "set_parameter", TRUST),
        ("amendment", "set_parameter", BOMB),
    ],
)
def test_member_of_a_subclass_does_not_act_as_the_later_field(own, builtin, fields):
    assert simulate({"type": own, **fields}) == simulate({"type": builtin, **fields})


def test_bare_name_still_means_the_field_of_a_custom_policy():
    mine = {"extends": "asian_nato", "policies": [{"type": "headquarters", "start": 2028}]}
    pact, headquarters = sim.load_scenario(mine, sets=["command=0.5"]).policies
    assert (pact.command, headquarters.command) == (None, 0.5)


def test_later_coefficient_leaves_its_bare_name_to_the_field_of_a_custom_policy(evidence):
    mine = {"extends": "asian_nato", "policies": [{"type": "headquarters", "start": 2028}]}
    baseline, changed = load_and_harmonise_scenarios(["asian_nato", mine], ["emboldening=0.5"], evidence)
    assert (baseline.parameters, changed.parameters, changed.policies[1].emboldening) == ({}, {}, 0.5)
    assert sim.load_scenario(mine, sets=["parameters.emboldening=0.5"]).parameters == {"emboldening": 0.5}


def test_own_scenario_with_a_later_name_wins_but_is_no_parent_of_a_built_in_one():
    Path("scenarios").mkdir()
    Path("scenarios/treaty_fails_test.yaml").write_text("title: MINE\nextends: status_quo", encoding="utf-8")
    assert sim.load_scenario("treaty_fails_test").title == "MINE"
    assert {policy.id for policy in sim.load_scenario("pact_fails_test").policies} == {"pact", "test", "blow"}


def test_bare_name_means_the_later_field_if_no_other_type_has_it(monkeypatch):
    forget_plugins(monkeypatch)
    (pact,) = sim.load_scenario("asian_nato", sets=["command=veto"]).policies
    assert pact.command == "veto"


def test_bare_name_reaches_no_later_field_in_another_scenario(evidence):
    Path("step.yaml").write_text(f"extends: status_quo\npolicies: [{TRUST | {'type': 'set_parameter'}}]", "utf-8")
    Path("ramp.yaml").write_text(
        "extends: status_quo\npolicies: [{type: trade_access, start: 2028, change: 15%, countries: [JPN]}]", "utf-8"
    )
    step, ramp = load_and_harmonise_scenarios(["step.yaml", "ramp.yaml"], ["years=7"], evidence)
    assert (step.policies[0].years, ramp.policies[0].years) == (None, 7)


def write_own_files_with_later_names():
    Path("scenarios").mkdir()
    for name in LATER_SCENARIOS:
        Path("scenarios", f"{name}.yaml").write_text("title: MINE\nextends: us_retreat\nhorizon: {end: 2026}", "utf-8")


@pytest.mark.slow
def test_own_scenario_with_a_later_name_stays_out_of_the_claims(evidence):
    write_own_files_with_later_names()
    experiments = [each for each in load_claim_experiments(evidence).values() if isinstance(each, ClaimExperiment)]
    assert len(experiments) > 70
    arms = [arm for each in experiments for arm in (each.without, each.with_) if arm]
    assert "MINE" not in {arm.scenario.title for arm in arms}


@pytest.mark.slow
def test_own_scenario_with_a_later_name_stays_out_of_the_sweeps():
    write_own_files_with_later_names()
    assert main(["check", "pact_or_network"]) == 0


WAR_PLUGIN = '''
from typing import Literal

from sim.policy import registry


class Siege(registry()["war"]):
    """A war that may begin as a blockade."""

    example = "{type: siege, start: 2027, flashpoints: [taiwan_strait]}"
    type: Literal["siege"]
    severity: Literal["minor", "serious", "blockade", "war"] | None = None
'''


@pytest.mark.slow
def test_own_severity_named_blockade_is_still_a_war():
    Path("siege.py").write_text(WAR_PLUGIN, encoding="utf-8")
    siege = {"type": "siege", "start": 2027, "flashpoints": ["taiwan_strait"], "severity": "blockade"}
    scenario = {"name": "mine", "extends": "status_quo", "policies": [siege]}
    study = sim.run(scenario, levers=["siege.py"], replicates=2, until=2028)
    strait = study.table("flashpoints").query("flashpoint == 'taiwan_strait' and year == 2027")
    assert strait["severity"].tolist() == [3, 3]
    assert not study.table("countries")["blockade"].any()


def write_own_scenario(path):
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text("extends: status_quo\n", encoding="utf-8")


@pytest.mark.parametrize("name", ["taiwan_blockaded", "japan_says_no", "hasty_pact"])
def test_own_folder_with_a_later_name_is_a_folder(name):
    assert not is_folder(name)
    write_own_scenario(f"{name}/mine.yaml")
    assert is_folder(name)


def test_pattern_takes_an_own_file_in_place_of_a_later_scenario():
    assert expand_collection("taiwan_b*") == ["taiwan_blockaded"]
    write_own_scenario("taiwan_blockaded.yaml")
    assert expand_collection("taiwan_b*") == [Path("taiwan_blockaded.yaml")]


def test_own_sweep_with_a_later_name_is_checked_as_a_sweep(capsys):
    Path("scenarios/sweeps").mkdir(parents=True)
    sweep = Path(__file__).parents[2] / "scenarios/sweeps/tariff_and_commitment.yaml"
    Path("scenarios/sweeps/taiwan_blockaded.yaml").write_bytes(sweep.read_bytes())
    assert main(["check", "taiwan_blockaded", "--json"]) == 0
    assert "sweep" in json.loads(capsys.readouterr().out)
