"""Tests of reading lever files and of the candidate scenarios built from them."""

from __future__ import annotations

import math
from collections.abc import Callable
from pathlib import Path

import pytest

from sim.common.utils.formatting import MINUS
from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.extras.analyses.advice.candidates import AdviceScenarioFactory
from sim.extras.analyses.advice.lever_files import find_lever_files, read_lever_file
from sim.extras.analyses.advice.levers import format_lever_value
from sim.scenario.models import Scenario
from sim.scenario.wording.setting_labels import label_setting
from sim.studies.simulation.provenance import extract_evidence_for_analysis

ScenarioReader = Callable[..., Scenario]
DUTIES = "policies:\n  - {id: duties, type: tariff, start: 2027}\nlevers:\n"


@pytest.fixture
def write_levers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str], str]:
    """Return a function that writes a lever file in an empty working directory and returns its name."""
    monkeypatch.chdir(tmp_path)

    def write_file(text: str) -> str:
        Path("mine.yaml").write_text(text, encoding="utf-8")
        return "mine.yaml"

    return write_file


def test_ranges_and_lists_are_parsed(write_levers: Callable[[str], str]) -> None:
    space = read_lever_file(
        write_levers("""\
title: Mine
levers:
  policies.pact: [off, on]
  policies.pact.quorum: {low: 2, high: 4, step: 1}
  policies.pact.invited: [[AUS, JPN], [AUS, JPN, KOR]]
  countries.JPN.hub_trust: {low: 0.1, high: 0.7, step: 0.2, label: trust}
  policies.talks.strength: {low: 0, high: 0.5}
  policies.talks.start: [2027, 2030, 2035]
  policies.bloc.duty: {values: [false, true], label: duty}
""")
    )
    pact, quorum, invited, trust, strength, start, duty = space.levers
    assert (pact.is_switch, pact.policy_id, pact.values, pact.is_numeric) == (True, "pact", ("off", "on"), False)
    assert (quorum.values, quorum.label) == ((2, 3, 4), "pact quorum")
    assert invited.values == (("AUS", "JPN"), ("AUS", "JPN", "KOR"))
    assert (trust.values, trust.label, trust.policy_id) == ((0.1, 0.3, 0.5, 0.7), "trust", None)
    assert (strength.values, strength.low, strength.high) == ((), 0.0, 0.5)
    assert (start.relative_position(2030), math.isnan(quorum.relative_position(None))) == (3 / 8, True)
    assert [format_lever_value(value) for value in (*duty.values, None, -0.25, invited.values[0])] == [
        "no", "yes", "—", f"{MINUS}0.25", "AUS, JPN",
    ]  # fmt: skip
    assert space.size == math.inf
    setting = space.normalise(("off", 3, ("AUS", "JPN"), 0.1, 0.2, 2030, True))
    assert setting == ("off", None, None, 0.1, 0.2, 2030, True)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("levers: {}", "1:9: levers: "),
        ("titel: x\nlevers: {}", "'title'?"),
        ("policies: {}\nlevers: {policies.a.x: [1, 2]}", "1:11: policies: "),
        ("levers:\n  policies: [1, 2]", "2:3: levers.policies: "),
        ("levers:\n  parameters.wedge: [1, 2]", "2:3: levers.parameters.wedge: "),
        ("levers:\n  policies..x: [1, 2]", "2:3: levers.policies..x: "),
        ("levers:\n  policies.a.x: [1]", "2:17: levers.policies.a.x: "),
        ("levers:\n  policies.a.x: [1, 2, 1]", "2:24: levers.policies.a.x[2]: "),
        ("levers:\n  policies.a.x: [1, {a: 2}]", "2:21: levers.policies.a.x[1]: "),
        ("levers:\n  policies.a.x: 3", "2:17: levers.policies.a.x: "),
        ("levers:\n  policies.a.x: {low: 1}", "'high'"),
        ("levers:\n  policies.a.x: {low: 2, high: 2}", "2:32: levers.policies.a.x.high: "),
        ("levers:\n  policies.a.x: {low: 0, high: 1, step: 0.3}", "levers.policies.a.x.step: "),
        ("levers:\n  policies.a.x: {low: 0, high: 1, step: -1}", "levers.policies.a.x.step: "),
        ("levers:\n  policies.a.x: {low: 0, high: 1, step: 0.0001}", "1,000"),
        ("levers:\n  policies.a: [true, false]", "2:15: levers.policies.a: "),
    ],
)
def test_error_includes_its_location(text: str, expected: str, write_levers: Callable[[str], str]) -> None:
    with pytest.raises(InputError) as caught:
        read_lever_file(write_levers(text))
    assert expected in str(caught.value)
    assert str(caught.value).startswith("mine.yaml:")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("levers:\n  policies.pact: [off, on]\n", "mine.yaml:2:18: policies.pact: "),
        (f"{DUTIES}  policies.dutis.change: [0, 1]\n", "'duties'?"),
        (DUTIES.replace("tariff", "tarif") + "  policies.duties.change: [0, 1]\n", "'tariff'?"),
        (
            "levers:\n  countries.JPN.hub_trust: {low: 0.2, high: 1.2}\n",
            "mine.yaml:2:28: countries.JPN.hub_trust: ",
        ),
    ],
)
def test_lever_that_does_not_fit_the_scenario_is_reported(
    text: str, expected: str, write_levers: Callable[[str], str], read_scenario: ScenarioReader, evidence: Evidence
) -> None:
    with pytest.raises(InputError) as caught:
        AdviceScenarioFactory(read_scenario("status_quo"), read_lever_file(write_levers(text)), evidence).prepare()
    assert expected in str(caught.value)


def test_levers_are_applied_and_disabled_policies_removed(
    write_levers: Callable[[str], str], read_scenario: ScenarioReader, evidence: Evidence
) -> None:
    text = f"{DUTIES}  policies.pact: [off, on]\n  policies.pact.quorum: [2, 3]\n  policies.duties.change: [0, 20]\n"
    base = read_scenario("asian_nato", "seed=5")
    candidates = AdviceScenarioFactory(base, read_lever_file(write_levers(text)), evidence)
    candidates.prepare()
    on = candidates.build_scenario(("on", 2, 20))
    off = candidates.build_scenario(("off", 2, 20))
    assert [(policy.id, policy.type) for policy in on.policies] == [("pact", "formal_pact"), ("duties", "tariff")]
    assert (on.policies[0].model_dump()["quorum"], on.policies[1].model_dump()["change"], on.seed) == (2, 20, 5)
    assert [policy.id for policy in off.policies] == ["duties"]


def test_value_that_is_valid_with_some_other_values_is_accepted(
    write_levers: Callable[[str], str], read_scenario: ScenarioReader, evidence: Evidence
) -> None:
    text = "levers:\n  policies.pact.invited: [[AUS, JPN], [AUS, JPN, KOR]]\n  policies.pact.quorum: [2, 3]\n"
    candidates = AdviceScenarioFactory(
        read_scenario("asian_nato", "policies.pact.quorum=2"), read_lever_file(write_levers(text)), evidence
    )
    candidates.prepare()
    with pytest.raises(InputError, match="quorum 3 "):
        candidates.build_scenario((("AUS", "JPN"), 3))
    assert candidates.build_scenario((("AUS", "JPN", "KOR"), 3)).policies[0].model_dump()["quorum"] == 3


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["status_quo", "asian_nato", "us_retreat"])
def test_builtin_lever_files_fit_builtin_scenarios(
    scenario: str, read_scenario: ScenarioReader, evidence: Evidence
) -> None:
    assert {"china", "japan", "us"} <= set(find_lever_files())
    for name in find_lever_files():
        AdviceScenarioFactory(read_scenario(scenario), read_lever_file(name), evidence).prepare()


def test_built_in_lever_on_a_parameter_has_the_parameter_s_label(evidence: Evidence) -> None:
    facts = extract_evidence_for_analysis(evidence, ["JPN"])
    labels = []
    for name in find_lever_files():
        space = read_lever_file(name)
        parameters = {policy["id"]: policy.get("parameter") for policy in space.policies.data}
        for lever in space.levers:
            if parameter := parameters[lever.policy_id]:
                assert label_setting(parameter, {}, facts).endswith(f", {lever.label}")
                labels.append(lever.label)
    assert "strictness of legal limits (0: none)" in labels
