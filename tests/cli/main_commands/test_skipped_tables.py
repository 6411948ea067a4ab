"""A command computes what its screen and its figures show. Whatever asks for the rest gets that of a full study."""

import re
import shutil
from pathlib import Path

import pandas as pd
import pytest
from sampling import release_except

import sim
from sim.errors import RunFailed
from sim.pipeline.saved import skipped_tables

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("with_other_terms")]

SMALL = ("--runs=30", "--until=2029")
TINY = ("--runs=4", "--until=2028", "--no-figures")
COMPARISON = "compare status_quo asian_nato"
TWEAK = "compare asian_nato --set Japan.trust_in_us=0.3"
DETAILS = {"pact_changes", "flips"}
EFFECTS = {"pact_effects", "pact_paths", "pact_reversals"}
SKIPPED = {
    COMPARISON: DETAILS,
    TWEAK: DETAILS | EFFECTS,
    "run asian_nato": DETAILS,
    "compare asian_nato status_quo": DETAILS,
    "compare status_quo tariffs_rise asian_nato": DETAILS,
    f"{COMPARISON} --keep=5 --format=csv": DETAILS,
}


def drop_timing(text):
    return re.sub(r"\d+(\.\d+)? s\b|\d{4}-\d\d-\d\d[^ ]*", "", text)


def read_figures(folder):
    return {path.name: path.read_bytes() for path in Path(folder).glob("*.png")}


@pytest.mark.release
@pytest.mark.sample(2)
@pytest.mark.parametrize("command", release_except(SKIPPED, COMPARISON, TWEAK))
def test_details_complete_a_study_as_if_they_had_been_asked_for_at_once(run_cli, command):
    full_screen = run_cli(*command.split(), *SMALL, "--details", "--results=full").out
    screen = run_cli(*command.split(), *SMALL).out
    study = sim.open_study("latest")
    full = sim.open_study(Path("full", study.name))

    assert full_screen.splitlines()[:6] == screen.splitlines()[:6]
    assert set(study.manifest.skipped_tables) == set(full.tables) - set(study.manifest.tables) == SKIPPED[command]
    assert study.tables == full.tables
    assert read_figures(study.path / "figures") == read_figures(full.path / "figures") != {}
    assert f"pactsim results {study.name[-8:]} --details" in (study.path / "summary.md").read_text("utf-8")

    details = run_cli("results", study.name[-8:], "--details")
    expected = run_cli("results", "latest", "--details", "--results=full").out
    assert not details.err
    assert "This study leaves out" not in details.out
    assert drop_timing(details.out.split("Saved:")[0]) == drop_timing(expected.split("Saved:")[0])
    assert sim.open_study("latest").manifest.tables == full.manifest.tables  # these have the checksums
    summaries = [drop_timing((folder / "summary.md").read_text("utf-8")) for folder in (study.path, full.path)]
    assert summaries[0].partition("pactsim ")[0] == summaries[1].partition("pactsim ")[0]
    assert "leaves out" not in summaries[0]
    assert not list(study.path.glob("*old*"))


LATER_COMMANDS = {
    "plot --figure alignment,gains --format png -o {}": EFFECTS,
    "export --table flips -o {}": {"flips"},
    "export -o {}": DETAILS | EFFECTS,
    "export --table main -o {}": set(),
    "brief -o {}/brief.md": set(),
    "report -o {}/report.html": DETAILS | EFFECTS,
}


@pytest.mark.sample(2)
@pytest.mark.parametrize("command", release_except(LATER_COMMANDS, *list(LATER_COMMANDS)[:2]))
def test_later_command_adds_what_it_needs_and_gives_the_output_of_a_full_study(run_cli, command):
    outputs = []
    for folder, options in {"full": ["--no-quick"], "default": []}.items():
        shutil.rmtree("results", ignore_errors=True)
        run_cli(*TWEAK.split(), *TINY, *options)
        Path(folder).mkdir()
        result = run_cli(*command.format(folder).split())
        assert result.code == 0
        assert "leaves out" not in result.err
        files = {path.name: path.read_bytes() for path in Path(folder).iterdir()}
        outputs.append({name: data for name, data in files.items() if name.endswith((".png", ".csv"))} or files.keys())

    assert outputs[0]
    assert outputs[0] == outputs[1]
    assert set(sim.open_study("latest").manifest.skipped_tables) == (DETAILS | EFFECTS) - LATER_COMMANDS[command]


@pytest.mark.release
def test_python_reads_a_default_study_as_a_full_one(run_cli):
    run_cli(*TWEAK.split(), *TINY)
    study = sim.open_study("latest")
    full = sim.compare("asian_nato", sets=["Japan.trust_in_us=0.3"], replicates=4, until=2028, workers=1)

    pd.testing.assert_frame_equal(study.conclusions(), full.conclusions())
    assert set(study.manifest.skipped_tables) == DETAILS
    pd.testing.assert_frame_equal(study.table("pact_changes"), full.table("pact_changes"))


@pytest.mark.release
def test_repeat_with_details_completes_the_same_study(run_cli):
    run_cli(*COMPARISON.split(), *TINY)
    assert "The last two columns" in run_cli(*COMPARISON.split(), *TINY, "--details").out
    assert len(list(Path("results").glob("compare-*"))) == 1
    assert not sim.open_study("latest").manifest.skipped_tables

    assert "identical to the original" in run_cli("run", "--from", "latest", "--no-figures").err
    run_cli(*COMPARISON.split(), *TINY[:2])  # this simulates again, for the figures
    assert "leaves out" not in (sim.open_study("latest").path / "summary.md").read_text("utf-8")


@pytest.mark.release
def test_completion_keeps_the_latest_study_and_an_edited_summary(run_cli):
    run_cli(*COMPARISON.split(), *TINY)
    first = sim.open_study("latest")
    (first.path / "summary.md").write_text("My notes", encoding="utf-8")
    run_cli("run", "status_quo", *TINY)

    run_cli("results", first.name, "--details")

    assert sim.open_study("latest").kind == "run"
    assert "flips" in sim.open_study(first.path).manifest.tables
    assert (first.path / "summary.md").read_text("utf-8") == "My notes"


@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("change", "reason"),
    [
        ({"law": 14}, "the model has changed"),
        ({"model_fingerprint": "other"}, "the model has changed"),
        ({"seeds_fingerprint": "other"}, "other evidence"),
        ({}, "its manifest has been edited"),
    ],
)
def test_study_that_cannot_be_repeated_shows_what_is_stored(run_cli, change, reason):
    run_cli(*COMPARISON.split(), *TINY)
    study = sim.open_study("latest")
    text = study.manifest.model_copy(update=change).to_json()
    if not change:
        text = text.replace('"seed": 2026', '"seed": 1')
    (study.path / "manifest.json").write_text(text, encoding="utf-8")

    result = run_cli("results", "latest", "--details")

    assert result.code == 0
    assert "The pact on other terms" in result.out
    assert "The last two columns" not in result.out
    warning = " ".join(result.err.split())
    assert "leaves out the effects of other terms and what would persuade a country" in warning
    assert reason in warning
    assert (study.path / "manifest.json").read_text("utf-8") == text


@pytest.mark.release
def test_study_with_own_evidence_is_full_at_once(run_cli):
    assert run_cli("evidence", "--copy", "mine").code == 0
    run_cli(*COMPARISON.split(), *TINY, "--evidence=mine")
    assert set(sim.open_study("latest").manifest.tables) >= DETAILS


@pytest.mark.release
def test_study_in_a_read_only_folder_gives_its_details(run_cli, monkeypatch):
    def refuse(*_):
        raise RunFailed("tables could not be written")

    run_cli(*COMPARISON.split(), *TINY)
    monkeypatch.setattr(skipped_tables, "extend_study", refuse)  # permissions do not bind root, or folders on Windows

    assert "The last two columns" in run_cli("results", "latest", "--details").out
    assert set(sim.open_study("latest").manifest.skipped_tables) == DETAILS
