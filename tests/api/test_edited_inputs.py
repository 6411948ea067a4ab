"""A notebook that repeats a call after a file was edited gets the results of the edited file."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from model_runs import read_japans_trust

import sim
from sim.evidence.history_loader import load_alignment_history
from sim.evidence.loader import load_evidence
from sim.evidence.paths import find_evidence_folder
from sim.policy.plugins import load_plugins
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.worker_inputs import INPUTS_CHANGED_MESSAGE
from sim.studies.simulation.workers import map_jobs_across_workers

PLUGIN = '''
from typing import ClassVar, Literal
from sim.policy import Policy


class Levy(Policy):
    """A tariff on all countries."""

    example: ClassVar[str] = "{type: levy, start: 2025}"
    type: Literal["levy"]

    def apply(self, levers, grid):
        levers.tariff += 11
'''
LEVY = {"name": "levy", "horizon": {"end": 2027}, "policies": [{"type": "levy", "start": 2026}]}


def edit(path: Path, old: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert old in text
    path.write_text(text.replace(old, new, 1), encoding="utf-8")


def lower_japans_trust(seeds: Path) -> None:
    edit(seeds / "countries" / "JPN.yaml", "hub_trust: {value: 0.48,", "hub_trust: {value: 0.16,")


@pytest.fixture
def seeds(tmp_path: Path) -> Path:
    return shutil.copytree(find_evidence_folder(), tmp_path / "my_seeds")


@pytest.fixture
def plugin(tmp_path: Path, isolated_plugins: None) -> Path:
    """A loaded file with the policy type `levy`, which is forgotten afterwards."""
    path = tmp_path / "levy.py"
    path.write_text(PLUGIN, encoding="utf-8")
    load_plugins([path])
    return path


@pytest.mark.slow
def test_edited_evidence_is_simulated(seeds: Path) -> None:
    def run() -> sim.Study:
        return sim.run("status_quo", evidence=seeds, replicates=1, until=2027, sets={"draws": "central"})

    def read_trust(study: sim.Study) -> float:
        return study.table("countries").query("country == 'JPN'")["trust"].iloc[0]

    before = run()
    lower_japans_trust(seeds)
    after = run()
    assert read_trust(before) == pytest.approx(0.48, abs=0.05)
    assert read_trust(after) == pytest.approx(0.16, abs=0.05)
    assert after.manifest.study != before.manifest.study


@pytest.mark.slow
def test_edited_claims_history_and_editions_are_read(seeds: Path) -> None:
    def read_all() -> tuple[object, ...]:
        evidence = load_evidence(seeds)
        trust_in_1990 = load_evidence(seeds, 1990).countries["JPN"].parameters["hub_trust"]
        return evidence.claims["C001"].text, load_alignment_history(evidence).chronicles["AUS"], trust_in_1990.note

    assert not any("Edited" in repr(part) for part in read_all())
    edit(seeds / "claims.yaml", "Ely Ratner", "Edited")
    edit(seeds / "history" / "AUS.yaml", "ANZUS", "Edited")
    edit(seeds / "editions" / "1990" / "countries" / "JPN.yaml", "Judged from what the government planned on", "Edited")
    assert all("Edited" in repr(part) for part in read_all())


def test_edited_scenario_parent_and_country_table_are_read(tmp_path: Path) -> None:
    parent, child, table = (tmp_path / name for name in ("parent.yaml", "child.yaml", "table.csv"))
    parent.write_text("extends: status_quo\nseed: 11\n", encoding="utf-8")
    child.write_text("extends: parent\nruns: 22\ncountries_file: table.csv\n", encoding="utf-8")
    table.write_text("country,trust_in_us\nJapan,0.33\n", encoding="utf-8")
    sim.load_scenario(child)
    edit(parent, "11", "44")
    edit(child, "22", "55")
    edit(table, "0.33", "0.66")
    resolved = sim.load_scenario(child).resolved()
    assert (resolved["seed"], resolved["replicates"], resolved["countries"]["JPN"]["hub_trust"]) == (44, 55, 0.66)


@pytest.mark.slow
def test_answer_does_not_reuse_the_baseline_of_an_earlier_plugin(plugin: Path) -> None:
    request = {"against": LEVY, "scenario": LEVY | {"name": "same"}, "worlds": 2, "explain": False}
    before = sim.answer(request)
    assert "problems" not in before
    edit(plugin, "+= 11", "+= 55")
    load_plugins([plugin])
    assert sim.answer(request) != before


@pytest.mark.end_to_end
@pytest.mark.release
def test_workers_never_use_other_evidence_than_the_main_process(seeds: Path, caplog: pytest.LogCaptureFixture) -> None:
    scenario = sim.load_scenario("status_quo", evidence=seeds)
    factory = ModelFactory(scenario.evidence, (scenario,))
    lower_japans_trust(seeds)
    assert list(map_jobs_across_workers(factory, read_japans_trust, range(3), 3, workers=2)) == [0.48] * 3
    assert caplog.messages == [INPUTS_CHANGED_MESSAGE]


@pytest.mark.release
@pytest.mark.end_to_end
def test_run_never_mixes_two_versions_of_a_plugin(plugin: Path, caplog: pytest.LogCaptureFixture) -> None:
    expected = sim.run(LEVY, replicates=1001, workers=1).table("outcomes")
    edit(plugin, "+= 11", "+= 55")
    assert sim.run(LEVY, replicates=1001, workers=2).table("outcomes").equals(expected)
    assert INPUTS_CHANGED_MESSAGE in caplog.messages


@pytest.mark.slow
def test_country_parameter_that_the_evidence_holds_is_the_same_in_every_run(seeds: Path) -> None:
    edit(seeds / "countries" / "JPN.yaml", "hub_trust: {value: 0.48,", "hub_trust: {draw: held, value: 0.48,")
    table = sim.run("status_quo", evidence=seeds, replicates=4, until=2027).table("countries")
    assert table.query("country == 'JPN' and year == 2026")["trust"].to_list() == pytest.approx([0.48] * 4)


@pytest.mark.release
@pytest.mark.end_to_end
def test_sweep_never_mixes_two_versions_of_a_plugin(plugin: Path, caplog: pytest.LogCaptureFixture) -> None:
    scenario = {**LEVY, "extends": "status_quo"}

    def sweep(workers: int) -> sim.Sweep:
        return sim.sweep(scenario, vary={"Japan.trust_in_us": [0.3, 0.6]}, replicates=1100, workers=workers)

    expected = sweep(1).table("summary")
    edit(plugin, "+= 11", "+= 55")
    assert sweep(2).table("summary").equals(expected)
    assert INPUTS_CHANGED_MESSAGE in caplog.messages
