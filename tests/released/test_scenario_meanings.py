"""Studies and files of releases keep what they simulated, although the same words are now refused or mean otherwise."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

import sim
from sim.common.schema.manifest import MODEL_VERSION, ManifestPluginEntry
from sim.common.schema.migrations import migrate_to_current_format
from sim.common.storage.studies import read_manifest
from sim.pipeline.saved.rerun import build_rerun_request
from sim.policy.plugins import load_plugins
from sim.scenario.loader import load_scenario, override_resolved_scenario, scenario_from_resolved_dict
from sim.scenario.schedule import apply_policies_to_neutral_levers, build_time_grid
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.provenance import list_changed_plugin_warnings
from sim.studies.sweeps.plan import SweepCommandLineOverrides
from sim.studies.sweeps.reading.loader import load_sweep_file
from sim.studies.sweeps.reading.saved_file import render_sweep_files

FILES = Path(__file__).parent / "1a5aed3" / "files"
FILES_OF_FORMAT_3 = Path(__file__).parent / "72df4b8" / "files"


def assert_old_meaning(scenario):
    grid = build_time_grid(scenario.evidence, scenario)
    levers = apply_policies_to_neutral_levers(scenario.policies, grid)
    assert levers.coercion == pytest.approx([1, 5, 5, 5, 30, 30, 6])
    waivers = dict(zip(grid.postures, levers.waiver[-1, :, grid.countries.index("JPN")], strict=True))
    assert (waivers["ally"], waivers["pact"]) == (25, 0)
    assert scenario.find_policy("low").rate == 0.5
    assert scenario.countries["JPN"]["export_share_challenger"] == 0.3


@pytest.mark.slow
def test_repeated_study_keeps_its_meaning_also_with_an_override(evidence):
    request, _ = build_rerun_request(FILES, evidence)
    assert_old_meaning(request.scenarios[0])
    assert_old_meaning(load_scenario(request.scenarios[0], ["Australia.trust_in_us=0.2"]))


def test_repeated_study_follows_an_override_of_an_overlapped_strength(evidence):
    request, _ = build_rerun_request(FILES, evidence)
    scenario = load_scenario(request.scenarios[0], ["first.strength=1"])
    levers = apply_policies_to_neutral_levers(scenario.policies, build_time_grid(evidence, scenario))
    assert levers.coercion == pytest.approx([1, 1, 1, 1, 6, 6, 6])


def assert_meaning_of_format_3(scenario, evidence, mild=2):
    """`72df4b8/files` holds a scenario with each rule that format 4 changed."""
    (model,) = ModelFactory(evidence, (scenario,)).build_models(range(1))
    model.run()
    countries = model.inputs.grid.countries
    assert model.levers.coercion.ravel() == pytest.approx([1, mild, mild, mild, *[3 * mild] * 4])
    embargoes = {code: model.levers.embargo[1:, countries.index(code), 0] for code in ("AUS", "JPN", "KOR")}
    assert embargoes["AUS"] == pytest.approx([0.37] * 7)
    assert embargoes["JPN"] == pytest.approx([0.37, 0.37, 0.5, 0.5, 0.37, 0.37, 0.37])
    assert embargoes["KOR"] == pytest.approx([0.1] * 7)
    assert model.parameters.powers["challenger"]["gdp"] == 15000
    assert model.pact.quorum == 3
    assert {code: one.value for code, one in scenario.evidence.flashpoints["south_china_sea"].claims.items()} == {
        "VNM": 0.9
    }
    assert vars(scenario.find_policy("drifters"))["while"] == "(posture != ally or posture == pact)"
    assert scenario.find_policy("wartime").when == "war.KOR >= 1"


@pytest.mark.slow
def test_study_of_format_3_keeps_its_meaning_also_with_an_override(evidence):
    request, _ = build_rerun_request(FILES_OF_FORMAT_3, evidence)
    (scenario,) = request.scenarios
    assert_meaning_of_format_3(scenario, evidence)
    assert_meaning_of_format_3(load_scenario(scenario, ["mild.strength=5"]), evidence, mild=5)
    theatre = sim.run(scenario, replicates=1).table("theatre").set_index("year")
    assert theatre.loc[2030, "challenger_gdp"] == pytest.approx(17495.45, abs=0.01)  # as 0.18.0 recorded it


@pytest.mark.slow
def test_sweep_of_format_3_keeps_its_meaning_when_it_is_saved_again(evidence, tmp_path):
    path = FILES_OF_FORMAT_3 / "sweep.yaml"
    for _ in range(2):
        sweep = load_sweep_file(path, evidence, SweepCommandLineOverrides())
        (base,) = sweep.plan.bases.values()
        point = override_resolved_scenario(base, sweep.plan.dimensions[0].list_overrides(4, base), evidence)
        assert_meaning_of_format_3(point, evidence, mild=4)
        path = tmp_path / "sweep.yaml"
        path.write_text(render_sweep_files(sweep)["sweep.yaml"], "utf-8")


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("pactsim explain latest --worlds=5 --seeds mine", "pactsim explain latest --runs=5 --evidence mine"),
        ("pactsim discover latest --worlds", "pactsim discover latest --worlds"),
    ],
)
def test_stored_command_has_todays_options(command, expected):
    content = {"format_version": 3, "command": command.split(), "ranking": {"command": command.split()}}
    migrated = migrate_to_current_format(content, Path("manifest.json"))
    assert migrated["command"] == migrated["ranking"]["command"] == expected.split()


@pytest.mark.parametrize("horizon", [{"start": 2026, "end": 2030}, 2030])
def test_level_that_is_replaced_to_the_last_year_does_not_resume(evidence, horizon):
    """The embargoes of 10% and 30% leave 0.9 x 0.7 of the trade."""
    embargoes = [
        {"type": "embargo", "share": 0.1, "start": 2027},
        {"type": "embargo", "share": 0.3, "start": 2027},
        {"type": "embargo", "share": 0.5, "start": 2029, "end": 2030},
    ]
    stored = {"extends": "status_quo", "horizon": horizon, "policies": embargoes}
    migrated = migrate_to_current_format({"format_version": 3, "scenario": stored}, Path("manifest.json"))
    (model,) = ModelFactory(evidence, (load_scenario(migrated["scenario"]),)).build_models(range(1))
    japan = model.inputs.grid.countries.index("JPN")
    assert model.levers.embargo[:, japan, 0] == pytest.approx([0, 0.37, 0.37, 0.5, 0.5])


def test_migration_runs_once():
    path = FILES / "manifest.json"
    migrated = migrate_to_current_format(json.loads(path.read_text("utf-8")), path)
    assert migrate_to_current_format(migrated, path) == migrated


@pytest.mark.slow
def test_saved_sweep_keeps_its_meaning_when_it_is_saved_again(evidence, tmp_path):
    path = FILES / "sweep.yaml"
    for _ in range(2):
        sweep = load_sweep_file(path, evidence, SweepCommandLineOverrides())
        assert sweep.points.columns[0].tolist() == [0, 0.5]
        (base,) = sweep.plan.bases.values()
        assert len(base["policies"]) == 8
        assert_old_meaning(scenario_from_resolved_dict(base, evidence))
        path = tmp_path / "sweep.yaml"
        path.write_text(render_sweep_files(sweep)["sweep.yaml"], "utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "value", "coercion"),
    [
        ("first.strength", 2, [1, 2, 2, 2, 12, 12, 6]),
        ("second.strength", 2, [1, 5, 5, 5, 10, 10, 2]),
        ("first.end", 2030, [1, 5, 5, 5, 30, 6, 6]),
        ("first.start", 2031, [1, 1, 1, 1, 6, 30, 6]),
        ("second.start", 2027, [1, 30, 30, 30, 30, 30, 6]),
    ],
)
def test_saved_sweep_of_an_overlapping_strength_still_multiplies(evidence, tmp_path, path, value, coercion):
    """The stored strengths are 5 from 2027 to 2031, and 6 from 2030."""
    text = (FILES / "sweep.yaml").read_text("utf-8")
    lever = f"policies.{path}: [{value}, {value - 1}]"
    (tmp_path / "sweep.yaml").write_text(text.replace("policies.low.rate: [0, 0.5]", lever), "utf-8")
    plan = load_sweep_file(tmp_path / "sweep.yaml", evidence, SweepCommandLineOverrides()).plan
    (base,) = plan.bases.values()
    point = override_resolved_scenario(base, plan.dimensions[0].list_overrides(value, base), evidence)

    (model,) = ModelFactory(evidence, (point,)).build_models(range(1))
    model.run()
    assert model.levers.coercion.ravel() == pytest.approx(coercion)


def assert_allies_miss_the_cut(scenario):
    """Japan pays 13.1% in the base year. The stored rate is 0.5%, and only allies are exempt."""
    grid = build_time_grid(scenario.evidence, scenario)
    levers = apply_policies_to_neutral_levers(scenario.policies, grid)
    japan = grid.countries.index("JPN")
    rates = dict(zip(grid.postures, 13.1 + levers.tariff[-1, japan] - levers.waiver[-1, :, japan], strict=True))
    assert (rates["hedge"], rates["ally"], rates["pact"]) == pytest.approx((0.5, 13.1, 0.5))


def test_repeated_study_keeps_the_exempt_out_of_a_cut(evidence, tmp_path):
    manifest = json.loads((FILES / "manifest.json").read_text("utf-8"))
    (friends,) = [policy for policy in manifest["scenarios"]["old"]["policies"] if policy.get("id") == "friends"]
    friends["rate"] = 0.5
    del friends["change"]
    (tmp_path / "manifest.json").write_text(json.dumps(manifest), "utf-8")
    request, _ = build_rerun_request(tmp_path, evidence)
    assert_allies_miss_the_cut(request.scenarios[0])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lever", "tariff"),
    [
        ("rate: [0.5, 30]", "change: 25.0\n    exempt: {ally: 1.0}"),
        ("exempt.ally: [1, 0]", "rate: 0.5\n    exempt: {}"),
    ],
)
def test_saved_sweep_keeps_the_exempt_out_of_a_cut(evidence, tmp_path, lever, tariff):
    text = (FILES / "sweep.yaml").read_text("utf-8").replace("low.rate: [0, 0.5]", f"friends.{lever}")
    text = text.replace("    change: 25.0\n", "").replace("exempt: {ally: 1.0}", tariff)
    (tmp_path / "sweep.yaml").write_text(text, "utf-8")
    sweep = load_sweep_file(tmp_path / "sweep.yaml", evidence, SweepCommandLineOverrides())
    (base,) = sweep.plan.bases.values()
    overrides = sweep.plan.dimensions[0].list_overrides(sweep.points.columns[0][0].item(), base)
    assert_allies_miss_the_cut(override_resolved_scenario(base, overrides, evidence))


def test_policy_file_with_imports_is_not_said_to_have_changed(isolated_plugins, tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "old_settings.py").write_text("COLUMN = 'trust'\n", "utf-8")
    outcome = "sim.Outcome('worry.mean', 'Worry', '', 'countries', old_settings.COLUMN, 'mean', 'mean')"
    (tmp_path / "mine.py").write_text(f"import old_settings, sim\nworry = {outcome}\n", "utf-8")
    load_plugins([tmp_path / "mine.py"])
    record = ManifestPluginEntry(file="mine.py", sha256="0" * 64, types=("worry.mean",))
    old = read_manifest(FILES).model_copy(update={"levers": (record,)})
    assert list_changed_plugin_warnings(old, FILES) == []
    (warning,) = list_changed_plugin_warnings(old.model_copy(update={"law": MODEL_VERSION}), FILES)
    assert "'mine.py' has changed" in warning


def test_old_download_is_not_refused(tmp_path):
    path = tmp_path / "mine.yaml"
    stamp = "# pactsim 0.8.0, inputs d578299c. Data as of 2026.\n"
    path.write_text(stamp + "extends: status_quo\npolicies: [{type: tariff, start: 2027, rate: 0.5}]\n", "utf-8")
    assert load_scenario(path).policies[0].rate == 0.5
    assert load_scenario({"extends": str(path)}).policies[0].rate == 0.5


def write_download_of_format_3(folder, content):
    path = folder / "mine.yaml"
    path.write_text(f"# pactsim 0.18.0, inputs 759737d7. Data as of 2026.\n# Format 3\n{content}\n", "utf-8")
    return path


def test_download_leaves_the_members_of_an_inherited_pact_out_of_the_allies(tmp_path):
    content = "extends: asian_nato\npolicies: [{type: tariff, start: 2027, change: 20, when: posture != ally}]"
    scenario = load_scenario(write_download_of_format_3(tmp_path, content))
    assert scenario.policies[-1].when == "(posture != ally or posture == pact)"


@pytest.mark.parametrize("selection", ["drop: [PHL]", "include: [AUS, JPN, KOR, TWN]"])
def test_pact_of_a_download_still_needs_an_invitee_that_is_not_simulated(tmp_path, selection):
    pact = "{type: formal_pact, id: pact, start: 2027, invited: [AUS, JPN, PHL]}"
    path = write_download_of_format_3(tmp_path, f"extends: status_quo\n{selection}\npolicies: [{pact}]")
    scenario = load_scenario(path)
    assert "PHL" not in scenario.include
    assert scenario.find_policy("pact").needed == 3
    assert load_scenario(scenario, ["Japan.trust_in_us=0.2"]).find_policy("pact").needed == 3
    assert load_scenario(path, ["drop=[PHL]"]).find_policy("pact").needed == 2  # typed today
