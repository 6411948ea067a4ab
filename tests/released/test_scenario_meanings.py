"""Studies and files of 0.17.0 keep what they simulated, although the same words are now refused or mean otherwise."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from sim.common.schema.migrations import migrate_to_current_format
from sim.pipeline.saved.rerun import build_rerun_request
from sim.scenario.loader import load_scenario, scenario_from_resolved_dict
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_sweep_file
from sim.studies.sweeps.reading.saved_file import render_sweep_files

FILES = Path(__file__).parent / "1a5aed3" / "files"


def assert_old_meaning(scenario):
    grid = build_time_grid(scenario.evidence, scenario)
    levers = apply_policies_to_neutral_levers(scenario.policies, grid)
    assert levers.coercion == pytest.approx([1, 5, 5, 5, 30, 30, 6])
    waivers = dict(zip(grid.postures, levers.waiver[-1, :, grid.countries.index("JPN")], strict=True))
    assert (waivers["ally"], waivers["pact"]) == (25, 0)
    assert scenario.find_policy("low").rate == 0.5
    assert scenario.countries["JPN"]["export_share_challenger"] == 0.3


def test_repeated_study_keeps_its_meaning_also_with_an_override(evidence):
    request, _ = build_rerun_request(FILES, evidence)
    assert_old_meaning(request.scenarios[0])
    assert_old_meaning(load_scenario(request.scenarios[0], ["Australia.trust_in_us=0.2"]))


def test_migration_runs_once():
    path = FILES / "manifest.json"
    migrated = migrate_to_current_format(json.loads(path.read_text("utf-8")), path)
    assert migrate_to_current_format(migrated, path) == migrated


def test_saved_sweep_keeps_its_meaning_when_it_is_saved_again(evidence, tmp_path):
    path = FILES / "sweep.yaml"
    for _ in range(2):
        sweep = load_sweep_file(path, evidence, SweepCommandLineOverrides())
        assert sweep.points.columns[0].tolist() == [0, 0.5]
        (base,) = sweep.plan.bases.values()
        assert len(base["policies"]) == 9
        assert_old_meaning(scenario_from_resolved_dict(base, evidence))
        path = tmp_path / "sweep.yaml"
        path.write_text(render_sweep_files(sweep)["sweep.yaml"], "utf-8")


def test_old_download_is_not_refused(tmp_path):
    path = tmp_path / "mine.yaml"
    stamp = "# pactsim 0.8.0, inputs d578299c. Data as of 2026.\n"
    path.write_text(stamp + "extends: status_quo\npolicies: [{type: tariff, start: 2027, rate: 0.5}]\n", "utf-8")
    assert load_scenario(path).policies[0].rate == 0.5
    assert load_scenario({"extends": str(path)}).policies[0].rate == 0.5
