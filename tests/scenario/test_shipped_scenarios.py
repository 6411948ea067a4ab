"""Test that every bundled scenario is valid, documented, linked to claims, and runs."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from dataclasses import fields
from pathlib import Path

import numpy as np
import pytest

from sim.errors import InputError
from sim.evidence.loader import Evidence
from sim.model.inputs import ScenarioArrays
from sim.policy.base import Policy, get_condition
from sim.policy.levers import Levers
from sim.scenario.comparison.comparability import check_scenarios_comparable
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.files.catalogue import list_scenarios
from sim.scenario.files.search import is_built_in_scenario_file
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict
from sim.scenario.models import Scenario
from sim.scenario.schedule import list_dated_policies
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory

TWELVE = {"AUS", "IDN", "IND", "JPN", "KOR", "MYS", "NZL", "PHL", "SGP", "THA", "TWN", "VNM"}
FOLDER = Path(__file__).parents[2] / "scenarios"
SHIPPED = sorted(FOLDER.glob("*.yaml"))
HISTORY = [path for path in SHIPPED if "\ngroup: History\n" in path.read_text(encoding="utf-8")]
EUROPE = [path for path in SHIPPED if "\ngroup: Europe\n" in path.read_text(encoding="utf-8")]
TODAY = [path for path in SHIPPED if path not in [*HISTORY, *EUROPE]]
each = pytest.mark.parametrize("path", SHIPPED, ids=lambda path: path.stem)


@each
def test_bundled_scenario_is_valid_and_documented(path: Path, evidence: Evidence) -> None:
    scenario = load_scenario(path, (), evidence)
    assert scenario.name == path.stem
    assert scenario.title != scenario.name
    assert len(scenario.description) > 20
    assert scenario_from_resolved_dict(json.loads(json.dumps(scenario.resolved())), evidence) == scenario
    (claims,) = re.findall(r"(?m)^# Claims: C\d{3}(?:, C\d{3})*$", path.read_text(encoding="utf-8"))
    assert set(re.findall(r"C\d{3}", claims)) <= set(evidence.claims)


@pytest.mark.slow
@each
def test_bundled_scenario_has_narrative_without_jargon(path: Path, evidence: Evidence) -> None:
    scenario = load_scenario(path, (), evidence)
    question, label, sentence, events = scenario.question, scenario.label, scenario.sentence, scenario.events
    assert question
    assert label
    assert sentence
    assert events is not None
    assert question.endswith("?")
    assert len(question) <= 80
    assert len(label) <= 24
    assert sentence.endswith(".")
    assert len(sentence) <= 240
    narrative = " ".join([question, label, sentence, *events.values()])
    assert not re.search(r"\b(hub|spokes?|core four|challenger|minilaterals?)\b", narrative, re.IGNORECASE)
    assert not re.search(r"\b(hub|spokes?|challenger)\b", f"{scenario.title} {scenario.description}", re.IGNORECASE)
    dated = list_dated_policies(scenario.policies)
    starts = {int(policy.span[0]) for policy in dated}
    assert set(events) <= {year for policy in dated for year in _turns(policy)}
    assert path in HISTORY or starts <= set(events)
    years = {int(year) for year in re.findall(r"\b(?:19|20)\d\d\b", sentence)}
    assert path in HISTORY or starts <= years


def _turns(policy: Policy) -> set[int]:
    """Return the years in which a policy starts, ends, reaches full strength or changes the administration."""
    start, end = policy.span
    turns = {start, start + (getattr(policy, "years", None) or 0), *([] if end == float("inf") else [end])}
    if getattr(policy, "holder", "") == "alternating":
        turns.add(start + 4)
    return {int(turn) for turn in turns}


@pytest.mark.slow
def test_bundled_scenarios_are_distinct(evidence: Evidence) -> None:
    read = {path.stem: load_scenario(path, (), evidence) for path in SHIPPED}
    arrays = {
        name: ScenarioArrays.from_scenario(evidence.for_scenarios(scenario), scenario)
        for name, scenario in read.items()
    }
    pairs = [
        (a, b)
        for a in arrays
        for b in arrays
        if a < b
        and (read[a].countries, read[a].parameters) == (read[b].countries, read[b].parameters)
        and _alike(arrays[a].levers, arrays[b].levers)
        and _list_reacting(read[a]) == _list_reacting(read[b])
    ]
    assert pairs == []


def _list_reacting(scenario: Scenario) -> list[Policy]:
    return [policy for policy in scenario.policies if get_condition(policy)]


def _alike(first: Levers, second: Levers) -> bool:
    arrays = [part.name for part in fields(Levers) if part.name != "pact"]
    return first.pact == second.pact and all(
        np.array_equal(getattr(first, name), getattr(second, name)) for name in arrays
    )


@pytest.mark.slow
@pytest.mark.sample(8)
@pytest.mark.parametrize("together", [EUROPE, TODAY, *([path] for path in HISTORY)], ids=lambda paths: paths[0].stem)
def test_bundled_scenarios_run(factory: Callable[..., ModelFactory], together: list[Path]) -> None:
    done, failures = simulate_world_batch(factory(*(path.stem for path in together)), np.arange(2))
    assert failures == []
    assert len(done) == 2


def test_list_has_title_summary_and_group_for_each_scenario() -> None:
    for entry in list_scenarios():
        assert not entry.title.startswith("cannot be read"), entry
        assert 0 < len(entry.summary) <= 80, entry
        assert entry.group, entry


def test_a_clone_beside_the_installed_package_has_the_built_in_scenarios(tmp_path, monkeypatch) -> None:
    installed = {entry.name: entry for entry in list_scenarios()}["asian_nato"]
    clone = tmp_path / "scenarios" / "asian_nato.yaml"
    clone.parent.mkdir()
    clone.write_text(installed.path.read_text(encoding="utf-8"), encoding="utf-8", newline="\r\n")
    monkeypatch.chdir(tmp_path)
    assert is_built_in_scenario_file(clone)
    assert {entry.name: entry for entry in list_scenarios()}["asian_nato"].summary == installed.summary != ""

    clone.write_text(clone.read_text(encoding="utf-8") + "runs: 7\n", encoding="utf-8")
    assert not is_built_in_scenario_file(clone)


@pytest.mark.release
def test_list_filters_comparable_scenarios(evidence: Evidence) -> None:
    read = {path.stem: load_scenario(path, (), evidence) for path in SHIPPED}

    def alike(one: Scenario, other: Scenario) -> bool:
        try:
            check_scenarios_comparable(
                load_and_harmonise_scenarios(
                    [one, other.model_copy(update={"name": "other"})], [], evidence, share_scope=False
                )
            )
        except InputError:
            return False
        return True

    for name in ("status_quo", "whole_theatre", "nato_1949", "pacific_pact_1951", "history_1951"):
        listed = {entry.name for entry in list_scenarios(read[name].resolved())}
        assert listed == {other for other in read if alike(read[name], read[other])}
    assert {entry.name for entry in list_scenarios({})} == {path.stem for path in TODAY}


@pytest.mark.parametrize("name", sorted({path.stem for path in TODAY} - {"whole_theatre"}))
def test_present_day_scenarios_include_the_same_twelve_countries(name: str, evidence: Evidence) -> None:
    assert set(load_scenario(name, (), evidence).include) == TWELVE


def test_whole_theatre_includes_every_country(evidence: Evidence) -> None:
    assert load_scenario("whole_theatre", (), evidence).include == tuple(evidence.countries)
    assert set(evidence.countries) - TWELVE == {"BRN", "KHM", "LAO", "MMR", "MNG", "PNG"}
