"""A baseline follows the user's file in its years, countries and runs."""

from __future__ import annotations

from pathlib import Path

import pytest

import sim

WARY = "countries: {Japan: {trust: 0.2}}\n"


def write(name: str, text: str) -> None:
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(text, encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "baseline"),
    [
        ("extends: asian_nato\npolicies: [{id: pact, quorum: 2}]", "asian_nato"),
        ("extends: asian_nato", "status_quo"),
        ("extends: [asian_nato, us_retreat]", "status_quo"),
        (f"extends: [asian_nato, us_retreat]\n{WARY}", "asian_nato_and_us_retreat"),
        (f"extends: parent\nstep: 0.5\ndrop: [India]\n{WARY}", "parent"),
        (f"extends: status_quo\ninclude: [JPN, KHM]\n{WARY}", "status_quo"),
    ],
)
def test_the_implied_baseline_follows_the_file_and_differs_from_it(run_cli, text: str, baseline: str) -> None:
    write("parent.yaml", "extends: status_quo\nuntil: 2040\nruns: 9\nseed: 1\n")
    write("mine.yaml", f"{text}\nuntil: 2029\ndraws: central\nseed: 7\nruns: 2\n")
    result = run_cli("compare", "mine.yaml", "--quick", "--no-figures")
    assert result.code == 0, result.err
    assert ("Step: 0.5 years (in both scenarios)" in result.out) == ("step" in text)
    scenarios = sim.open_study("latest").manifest.scenarios
    assert list(scenarios) == [baseline, "mine"]
    written = sim.load_scenario("mine.yaml")
    for resolved in scenarios.values():
        assert (resolved["horizon"]["end"], resolved["draws"], resolved["seed"], resolved["replicates"]) == (
            2029,
            "central",
            7,
            2,
        )
        assert (resolved["step"], tuple(resolved["include"])) == (written.step, written.include)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "reason"),
    [
        ("whole_theatre", "has the policies and values of status_quo"),
        ("mine.yaml", "has the policies and values of status_quo"),
        ("nato_1952", "starts in 1951 and nato_1949 in 1948"),
    ],
)
def test_a_scenario_without_a_baseline_is_refused_with_advice(run_cli, source: str, reason: str) -> None:
    write("mine.yaml", "extends: status_quo\nuntil: 2030\n")
    result = run_cli("compare", source)
    assert result.code != 0
    assert reason in result.err
    assert f"pactsim run {source}" in result.err


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        "compare status_quo --set Cambodia.trust_in_us=0.9",
        "sweep status_quo --vary Cambodia.trust_in_us=0.1,0.9",
        pytest.param("compare folder/", marks=pytest.mark.slow),
        pytest.param("run folder/mine.yaml", marks=pytest.mark.slow),
    ],
)
def test_the_opening_names_the_added_country(run_cli, command: str) -> None:
    write("folder/mine.yaml", "extends: status_quo\ncountries: {Cambodia: {trust_in_us: 0.9}}\n")
    write("folder/pact.yaml", "extends: asian_nato\n")
    result = run_cli(*command.split(), "--runs", "2", "--until", "2028", "--no-figures")
    assert (result.code, result.err) == (0, "")
    assert result.out.count("Changed: Add: Cambodia") == 1
