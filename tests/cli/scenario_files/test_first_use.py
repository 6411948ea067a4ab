"""What a new user reads from `check` and `levers`, and the name of a full duty."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from cli_results import RunCli

import sim
from sim.policy.builtin import BUILTIN_TYPES, registry


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("base: status_quo\npolicies: []", "did you mean 'extends'?"),
        ("base: status_quo\ncountries: {JPN: {trust: 0.3}}", "did you mean 'extends'?"),
        ("baseline: status_quo", "did you mean 'extends'?"),
        ("pact: {invited: [JPN, AUS]}", "under 'policies', with 'type: formal_pact'"),
        ("troop_change: {change: -50%}", "under 'policies', with 'type: troop_change'"),
        ("extends: asian_nato\npolicies: [{id: pact, min_members: 3}]", "did you mean 'quorum'?"),
        ("extends: asian_nato\npolicies: [{id: pact, signatures_needed: 2}]", "did you mean 'quorum'?"),
    ],
)
def test_unknown_key_gets_the_right_advice(run_cli: RunCli, tmp_path: Path, text: str, advice: str) -> None:
    (tmp_path / "mine.yaml").write_text(text, encoding="utf-8")
    assert advice in " ".join(run_cli("check", "mine.yaml").err.split())


@pytest.mark.slow
def test_check_takes_several_files(run_cli: RunCli) -> None:
    assert run_cli("check", "status_quo", "asian_nato").code == 0
    result = run_cli("check", "lost.yaml", "asian_nato", "gone.yaml")
    assert result.code == 2
    assert "asian_nato is valid" in result.out
    assert "lost.yaml" in result.err
    assert "gone.yaml" in result.err
    answer = json.loads(run_cli("check", "lost.yaml", "asian_nato", "--json").out)
    assert [answer["ok"], *(file["ok"] for file in answer["files"])] == [False, False, True]


@pytest.mark.parametrize("change", ["Japan.trust_in_us=0.3", "drop+=PHL"])
def test_check_does_not_deny_a_change(run_cli: RunCli, change: str) -> None:
    text = run_cli("check", "status_quo", "--set", change).out
    assert "Changed: " in text
    assert "nothing changes" not in text.lower()


def test_changed_status_quo_loses_its_question(run_cli: RunCli) -> None:
    text = run_cli("check", "status_quo", "--set", "Japan.trust_in_us=0.3", "--json").out
    assert json.loads(text)["scenario"].keys().isdisjoint(("question", "label"))


@pytest.mark.parametrize("name", [name for name, policy in registry().items() if policy in BUILTIN_TYPES])
def test_every_field_has_a_stated_default(run_cli: RunCli, name: str) -> None:
    text = run_cli("levers", name).out
    assert "Default" in text
    assert not re.search(r"  (none|not set)  ", text)


def test_pact_needs_all_and_has_a_full_duty_by_default(run_cli: RunCli) -> None:
    text = run_cli("levers", "formal_pact", COLUMNS="200").out
    assert re.search(r"^quorum .*  all invited  ", text, re.MULTILINE)
    assert re.search(r"^duty .*  full  ", text, re.MULTILINE)


@pytest.mark.slow
@pytest.mark.parametrize("duty", ["full", "1", "100%"])
def test_full_duty_is_described_and_simulated_as_one(run_cli: RunCli, duty: str) -> None:
    text = " ".join(run_cli("check", "asian_nato", "--set", f"pact.duty={duty}").out.split())
    assert "a pact whose members owe each other a full duty to fight (3 of 3 must sign)." in text
    named, default = (
        sim.run("asian_nato", sets=["pact.in_force=true", *sets], replicates=2, until=2029).table("countries")
        for sets in ([f"pact.duty={duty}"], [])
    )
    assert named.equals(default)
