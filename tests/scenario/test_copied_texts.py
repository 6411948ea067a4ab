"""A scenario is never described by texts that were written for other policies."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.evidence.loader import Evidence
from sim.scenario.files.catalogue import list_scenarios
from sim.scenario.files.search import find_scenario_files
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.scenario.templates import render_copied_scenario_file
from sim.scenario.wording.description import get_or_generate_scenario_texts

Write = Callable[[str, str], Path]
SOURCE = find_scenario_files()["asian_nato"]
ORIGINAL = SOURCE.read_text(encoding="utf-8")


def postpone(text: str) -> str:
    return text.replace("start: 2027", "start: 2032")


def collect_texts(scenario: Scenario) -> str:
    return f"{get_or_generate_scenario_texts(scenario.resolved())} {scenario.description}"


def test_every_route_to_a_later_pact_is_described_by_its_year(write: Write, evidence: Evidence) -> None:
    resolved = load_scenario("asian_nato", (), evidence).resolved()
    resolved["policies"][0]["start"] = 2032
    routes = [
        (write("new.yaml", postpone(render_copied_scenario_file(SOURCE, Path("new.yaml")))), ()),
        (write("verbatim.yaml", postpone(ORIGINAL)), ()),
        (write("child.yaml", "extends: asian_nato\npolicies: [{id: pact, start: 2032}]\n"), ()),
        (resolved, ()),
        ("asian_nato", ["pact.start=2032"]),
    ]
    for source, sets in routes:
        texts = collect_texts(load_scenario(source, sets, evidence))
        assert ("2032" in texts, "2027" in texts, "its own NATO" in texts) == (True, False, False), source


def test_rewritten_texts_stay_and_the_others_are_named(write: Write, evidence: Evidence) -> None:
    text = postpone(ORIGINAL).replace("label: An Asian NATO", "label: A late pact")
    scenario = load_scenario(write("scenarios/late.yaml", text), (), evidence)
    assert scenario.label == "A late pact"
    (note,) = scenario.notes
    assert "question, sentence, events and description" in note
    assert {entry.name: entry.summary for entry in list_scenarios()}["late"] == ""


@pytest.mark.parametrize("sets", [[], ["Japan.trust_in_us=0.3"]])
def test_an_unedited_copy_keeps_its_texts(write: Write, evidence: Evidence, sets: list[str]) -> None:
    scenario = load_scenario(write("same.yaml", ORIGINAL), sets, evidence)
    assert (scenario.label, scenario.notes) == ("An Asian NATO", ())
    assert "Ratner" in scenario.description


def test_a_changed_status_quo_does_not_say_that_nothing_changes(write: Write, evidence: Evidence) -> None:
    text = find_scenario_files()["status_quo"].read_text(encoding="utf-8") + "countries: {JPN: {hub_trust: 0.2}}\n"
    assert "othing changes" not in collect_texts(load_scenario(write("wary.yaml", text), (), evidence))
