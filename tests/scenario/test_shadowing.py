"""A user's file that has the name of a built-in scenario."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.files.search import find_scenario_files
from sim.scenario.loader import load_scenario
from sim.scenario.templates import render_copied_scenario_file

Write = Callable[[str, str], Path]
WARY = "extends: status_quo\ncountries: {JPN: {hub_trust: 0.2}}\n"


def compare(evidence: Evidence, *sources: str) -> list[str]:
    return [scenario.name for scenario in load_and_harmonise_scenarios(sources, (), evidence)]


@pytest.mark.parametrize("path", ["scenarios/status_quo.yaml", "set/status_quo.yaml", "status_quo.yml"])
def test_a_file_extends_the_built_in_scenario_of_its_name(write: Write, evidence: Evidence, path: str) -> None:
    source = write(path, WARY)
    copy = write("copy.yaml", render_copied_scenario_file(source, Path("copy.yaml")))
    for file in (source, copy):
        scenario = load_scenario(file, (), evidence)
        assert (len(scenario.include), scenario.countries) == (12, {"JPN": {"hub_trust": 0.2}})


def test_a_file_without_a_namesake_cannot_extend_itself(write: Write, evidence: Evidence) -> None:
    with pytest.raises(InputError, match="circular"):
        load_scenario(write("mine.yaml", "extends: mine\n"), (), evidence)


@pytest.mark.parametrize(
    ("path", "sources"),
    [
        ("scenarios/status_quo.yaml", ["status_quo", "asian_nato"]),
        ("scenarios/status_quo.yaml", ["asian_nato", "status_quo"]),
        ("set/status_quo.yaml", ["set/status_quo.yaml", "set/pact.yaml"]),
        ("set/status_quo.yaml", ["status_quo", "set/child.yaml"]),
    ],
)
def test_one_name_for_two_files_is_refused(write: Write, evidence: Evidence, path: str, sources: list[str]) -> None:
    write(path, WARY)
    write("set/pact.yaml", "extends: asian_nato\n")
    write("set/child.yaml", "extends: status_quo\n")
    with pytest.raises(InputError, match="uses the built-in status_quo, not this file") as caught:
        compare(evidence, *sources)
    assert str(caught.value).startswith(str(Path(path)))


def test_built_in_scenarios_keep_their_parents_and_the_advice_combines_them(write: Write, evidence: Evidence) -> None:
    write("scenarios/status_quo.yaml", WARY)
    assert load_scenario("asian_nato", (), evidence).countries == {}
    with pytest.raises(InputError, match=r"extends: \[asian_nato, status_quo\]"):
        compare(evidence, "status_quo", "asian_nato")
    write("scenarios/asian_nato.yaml", "extends: [asian_nato, status_quo]\n")
    pact = load_scenario("asian_nato", (), evidence)
    assert (pact.countries, [policy.id for policy in pact.policies]) == ({"JPN": {"hub_trust": 0.2}}, ["pact"])
    assert len(compare(evidence, "status_quo", "asian_nato")) == 2


def test_an_equal_file_or_a_direct_comparison_is_accepted(write: Write, evidence: Evidence) -> None:
    write("same/status_quo.yaml", find_scenario_files()["status_quo"].read_text(encoding="utf-8"))
    write("set/status_quo.yaml", WARY)
    assert len(compare(evidence, "same/status_quo.yaml", "asian_nato")) == 2
    assert len(compare(evidence, "status_quo", "set/status_quo.yaml")) == 2
