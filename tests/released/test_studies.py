"""Stored studies open whole and can be used. Stored numbers never change; simulated ones may, with the model."""

from __future__ import annotations

import json
import shutil
import tarfile
from functools import cache
from pathlib import Path, PurePosixPath

import pandas as pd
import pytest
from archives import assert_table_is_complete, extract_archive, read_folder, read_stored_table
from sampling import release_except, slow_except

import sim
from sim.cli import main
from sim.common.schema.manifest import MODEL_VERSION
from sim.common.schema.migrations import RELEASED_EVIDENCE

HERE = Path(__file__).parent
ARCHIVES = {
    **{path.name.removesuffix(".tar.xz"): path for path in sorted(HERE.glob("format_*.tar.xz"))},
    **{path.parent.name: path for path in sorted(HERE.glob("*/studies.tar.xz"))},
}


def list_folders(marker: str) -> list[str]:
    """Return `ARCHIVE/FOLDER` for each folder of results that has a file of some name."""
    folders = []
    for name, archive in ARCHIVES.items():
        with tarfile.open(archive) as tar:
            files = [file for file in map(PurePosixPath, tar.getnames()) if file.match(f"results/*/{marker}")]
        folders += sorted(f"{name}/{file.parent.name}" for file in files)
    return folders


STUDIES = list_folders("manifest.json")
KILLED = list_folders("unfinished.json")
COMPARISONS = [name for name in STUDIES if "/compare-" in name]

OLDEST = "format_1/compare-status_quo-asian_nato-4d3df16f"
NEWEST = "8eb804d/compare-status_quo-levels-e8f1eeeb"
ONE_OF_EACH_FORMAT = (
    OLDEST,
    "format_2/compare-status_quo-asian_nato-0f94ad68",
    "72df4b8/compare-status_quo-steps-337f2d22",
    NEWEST,
)
OLDEST_EXPLANATION = "format_1/explain-asian_nato-status_quo-JPN-cbee3da7"
OLDEST_SWEEP = "format_1/sweep-tariff_and_commitment-995c6eb5"
KILLED_SWEEP = "1a5aed3/sweep-half-976addc2"
KILLED_RANKING = "13f709c/ranking-status_quo-9_scenarios-8e2f83c6"

KILLED_RUNS = {
    "format_1/sweep-tariff_and_commitment-2eeb8909": 162,
    "f1494f2/sweep-half-b7f5f084": 2200,
    "b692c30/sweep-half-3cd6cfe2": 4200,
    KILLED_SWEEP: 12,
    KILLED_RANKING: 40,
}
"""The number of runs of each killed sweep whose file is in the record."""


@pytest.fixture(scope="module")
def extract(tmp_path_factory):
    """A function that returns the folder in which an archive has been extracted, once."""

    @cache
    def extract_once(archive: str) -> Path:
        root = tmp_path_factory.mktemp(archive)
        extract_archive(ARCHIVES[archive], root)
        return root

    return extract_once


@pytest.fixture
def folder(name, extract, tmp_path, monkeypatch):
    """A copy of a study in `results/`, with its input files in the working folder."""
    monkeypatch.chdir(tmp_path)
    archive, study = name.split("/")
    root = extract(archive)
    if (root / "files").exists():  # some studies were made from inside that folder
        shutil.copytree(root / "files", tmp_path / "files")
        shutil.copytree(root / "files", tmp_path, dirs_exist_ok=True)
    return shutil.copytree(root / "results" / study, tmp_path / "results" / study)


def read_manifest(folder: Path) -> dict:
    return json.loads((folder / "manifest.json").read_text(encoding="utf-8"))


def read_table(folder: Path, table: str) -> pd.DataFrame:
    (file,) = folder.glob(f"tables/{table}.*")
    return read_stored_table(file)


# --- Finished studies ---------------------------------------------------------------------------------------------
@pytest.mark.parametrize("name", slow_except(STUDIES, *ONE_OF_EACH_FORMAT))
def test_study_opens_whole_and_stays_unchanged(folder):
    before = read_folder(folder)
    study = sim.open_study(folder)
    files = list((folder / "tables").iterdir())

    assert files
    for file in files:
        assert_table_is_complete(study, file)
    assert study.manifest.law == read_manifest(folder).get("law", 1)
    assert read_folder(folder) == before


@pytest.mark.parametrize("archive", ARCHIVES)
def test_studies_are_listed(archive, extract, pactsim):
    listed = json.loads(pactsim("results", "--results", str(extract(archive) / "results"), "--json"))
    expected = dict.fromkeys(STUDIES, "finished") | dict.fromkeys(KILLED, "unfinished")
    assert {f"{archive}/{entry['study']}": entry["state"] for entry in listed} == {
        name: state for name, state in expected.items() if name.startswith(archive)
    }


@pytest.mark.slow
@pytest.mark.parametrize("name", STUDIES)
def test_study_is_shown(folder, pactsim):
    assert str(sim.open_study(folder))
    assert folder.name in pactsim("results", folder.name)


@pytest.mark.slow
@pytest.mark.parametrize("name", release_except(STUDIES, OLDEST, OLDEST_EXPLANATION, OLDEST_SWEEP, NEWEST))
def test_study_is_exported(folder, pactsim):
    before = read_folder(folder)
    pactsim("export", folder.name, "-o", "out")

    for file in (folder / "tables").iterdir():
        stored = read_stored_table(file).select_dtypes("number")
        if not stored.empty:
            exported = pd.read_csv(f"out/{file.stem}.csv")[list(stored)]
            pd.testing.assert_frame_equal(exported, stored, check_dtype=False, obj=file.name)
    assert read_folder(folder) == before


@pytest.mark.slow
@pytest.mark.parametrize("name", release_except(STUDIES, OLDEST))
def test_study_is_plotted(folder, pactsim):
    pactsim("plot", folder.name, "--format", "svg", "-o", "drawn")
    has_figure = not folder.name.startswith(
        "calibrate-e184fe57"
    )  # it estimated none of the coefficients that are drawn
    assert bool(list(Path("drawn").glob("*.svg"))) == has_figure


@pytest.mark.slow
@pytest.mark.parametrize("name", release_except(STUDIES, OLDEST_EXPLANATION))
def test_study_is_reported(folder, pactsim):
    pactsim("report", folder.name, "-o", "page.html")
    assert folder.name in Path("page.html").read_text(encoding="utf-8")


@pytest.mark.release
@pytest.mark.parametrize("name", STUDIES)
def test_study_is_copied_to_csv_and_back(folder):
    as_csv = sim.open_study(sim.open_study(folder).to_folder("csv", format="csv", figures=False))
    copy = sim.open_study(as_csv.to_folder("parquet", figures=False))
    for file in (folder / "tables").iterdir():
        stored = read_stored_table(file).select_dtypes("number")
        pd.testing.assert_frame_equal(copy.table(file.stem)[list(stored)], stored, check_dtype=False, obj=file.name)


@pytest.mark.slow
@pytest.mark.parametrize("name", release_except(COMPARISONS, OLDEST, NEWEST))
def test_comparison_answers_with_its_stored_numbers(folder, pactsim):
    stored = read_table(folder, "comparison").query("outcome == 'trust.mean' and scope == 'JPN'")
    records = json.loads(pactsim("results", folder.name, "--outcome", "trust.Japan", "--json"))["selected"]
    shown = {record["b"]: record["difference"] for record in records}  # designs have their own order
    assert shown == stored.set_index("b")["difference"].to_dict() != {}
    assert pactsim("results", folder.name, "--details")


@pytest.mark.slow
@pytest.mark.parametrize("name", release_except(COMPARISONS, OLDEST, NEWEST))
def test_effects_are_explained_only_under_the_model_that_made_them(folder, capsys):
    code = main(["explain", folder.name, "--workers", "1", "--no-figures"])
    if read_manifest(folder).get("law") == MODEL_VERSION:
        assert code == 0
    else:
        assert code == 2
        assert "pactsim " in capsys.readouterr().err  # the command that repeats it


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    release_except(
        [
            OLDEST,
            OLDEST_EXPLANATION,
            "format_1/run-history_1970-2b331e5f",
            "format_2/run-asian_nato-263beb3e",
            "13f709c/run-us_retreat-694356a2",
            "b692c30/compare-asian_nato-mine-f451752c",
            NEWEST,
        ],
        OLDEST,
        NEWEST,
    ),
)
def test_study_is_repeated_from_its_manifest(folder, pactsim):
    pactsim("run", "--from", str(folder), "--results", "again", "--workers", "1", "--no-figures")
    (again,) = Path("again").iterdir()
    assert sim.open_study(again).scenarios == sim.open_study(folder).scenarios


@pytest.mark.parametrize("name", [OLDEST])
def test_comparison_is_queried(folder):
    study = sim.open_study(folder)
    found = study.difference("pact_members")
    assert (found.value, found.level_a, found.level_b, found.p_better) == (2.5, 0, 2.5, 0.75)
    assert (found.low, found.high) == pytest.approx((-0.8953117312065202, 5.895311731206521))
    assert study.levels("trust.mean", of="Japan")["mean"].to_list() == pytest.approx([0.43593521672300994] * 2)
    assert study.paths("members")["year"].max() == 2037

    draws = read_table(folder, "draws").query("parameter == 'countries.JPN.hub_trust'")
    assert study.table("tidy")["countries.JPN.hub_trust"].to_list() == pytest.approx([*draws["value"]] * 2)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["72df4b8/compare-stays_out-joins-2b4110e0"])
def test_gains_that_lack_a_term_keep_their_numbers_and_name_no_winner(folder, pactsim):
    study = sim.open_study(folder)
    stored = pd.read_parquet(folder / "tables" / "gains.parquet").query("country == 'KOR' and term == 'total'")
    options = study.options("Korea")
    assert options.loc["Gain, % of GDP a year", "joins"] == stored.query("runs == 'all'")["difference"].iloc[0]
    assert options.attrs["verdict"].startswith("No option is named as best. The gains of this study's earlier model")
    details = " ".join(pactsim("results", str(folder), "--details").split())
    assert "do not say who is better off" in details
    assert "is best" not in details
    assert "expected cost" not in details
    assert "Gain, % of GDP" not in pactsim("results", str(folder), "--country", "US")
    assert study.options("US").attrs["verdict"] == options.attrs["verdict"]


@pytest.mark.parametrize("name", [OLDEST_EXPLANATION])
def test_explanation_is_queried(folder):
    study = sim.open_study(folder)
    assert study.chances()["pact"] == pytest.approx(0.5943962)
    assert study.terms().loc["security", "pact"] == pytest.approx(-2.761080)
    assert study.flips().loc["trust", "rival"] == "ally"


@pytest.mark.slow
@pytest.mark.parametrize("name", [OLDEST_SWEEP])
def test_sweep_is_queried_and_analysed(folder, pactsim):
    effects = sim.open_study(folder).effects("trade_loss")
    assert effects.loc["policies.tariffs.change", "difference"] == pytest.approx(0.267508, abs=1e-6)

    pactsim("sensitivity", folder.name, "--no-figures")
    pactsim("discover", folder.name, "--where", "hazard > 1", "--worlds", "--no-figures")
    assert set(sim.open_study(folder).table("boxes")["question"]) == {"hazard > 1"}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["f1494f2/compare-status_quo-status_quo_JPN_hub_trust_0.3-854188f0"])
def test_tweak_keeps_both_fixed_values(folder):
    for study in (sim.open_study(folder), sim.ask("run", source=folder)):
        japan = study.table("countries").query("country == 'JPN' and year == 2026")
        assert japan["trust"].to_list() == pytest.approx([0.48] * 3 + [0.3] * 3)


@pytest.mark.parametrize("name", ["13f709c/compare-status_quo-asian_nato-a8a7b547"])
def test_story_tells_the_stored_events(folder, pactsim):
    stored = read_table(folder, "events").query("scenario == 'asian_nato' and replicate == 0")
    story = json.loads(pactsim("story", folder.name, "--run", "1", "--no-figures", "--json"))
    told = [[event["year"], event["event"], event["country"]] for event in story["events"]]
    assert told == stored[["year", "event", "country"]].to_numpy().tolist() != []


# --- Killed sweeps and rankings -----------------------------------------------------------------------------------
@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in KILLED if name != KILLED_RANKING])
def test_finished_runs_of_a_killed_sweep_are_exported(folder, pactsim):
    before = read_folder(folder)
    stored = pd.concat(map(read_stored_table, sorted(folder.glob("parts/0*.parquet"))), ignore_index=True)
    pactsim("export", folder.name, "-o", "out")

    exported = pd.read_csv("out/worlds.csv")
    outcomes = [column for column in exported if "." in column and column in stored]
    assert outcomes
    pd.testing.assert_frame_equal(exported[outcomes], stored[outcomes], check_dtype=False)
    assert read_folder(folder) == before


@pytest.mark.slow
@pytest.mark.parametrize("name", [KILLED_RANKING])
def test_finished_runs_of_a_killed_ranking_are_exported(folder, pactsim):
    pactsim("export", folder.name, "-o", "out")
    worlds = pd.read_csv("out/worlds.csv")
    assert len(worlds) == 16
    assert worlds["hazard.mean"].iloc[[0, 8]].to_list() == pytest.approx([0.5045176185667515, 0.5384660121053457])


@pytest.mark.slow
@pytest.mark.parametrize("name", release_except(KILLED_RUNS, KILLED_SWEEP))
def test_killed_sweep_is_finished(name, folder, pactsim):
    """Under another model it restarts in a new folder, so that runs of two models are never mixed."""
    before = read_folder(folder)
    law = json.loads(before[folder / "unfinished.json"]).get("law")
    command = ["sweep", "--resume", folder.name, "--no-figures"]
    if name == KILLED_RANKING:
        command = ["compare", "files/half/", "--set", "step=0.25", "--rank", "crises", "--runs", "4", "--no-figures"]

    study = sim.open_study(json.loads(pactsim(*command, "--workers", "1", "--json"))["path"])

    assert len(study.table("worlds")) == KILLED_RUNS[name]
    if law != MODEL_VERSION:
        assert read_folder(folder) == before


@pytest.mark.parametrize("name", [KILLED_SWEEP])
def test_killed_sweep_with_own_evidence_does_not_restart_on_the_built_in_evidence(folder, capsys):
    file = folder / "unfinished.json"
    plan = json.loads(file.read_text(encoding="utf-8"))
    file.write_text(json.dumps(plan | {"seeds": "0" * 64}), encoding="utf-8")

    assert main(["sweep", "--resume", folder.name, "--no-figures", "--workers", "1"]) == 2
    assert "Give the same folder with --evidence" in " ".join(capsys.readouterr().err.split())
    assert [path.name for path in folder.parent.glob("sweep-*")] == [folder.name]


@pytest.mark.end_to_end
@pytest.mark.results
def test_evidence_of_this_release_is_listed_for_later_releases(evidence):
    assert evidence.fingerprint[:8] in RELEASED_EVIDENCE
