"""A command on a saved study uses the study that the user means, and that study's evidence."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from cli_results import CommandStudy, RunCli

import sim
from sim.errors import InputError
from sim.evidence.paths import find_evidence_folder

pytestmark = pytest.mark.slow

QUICK = ("--runs=2", "--until=2027", "--no-figures", "--workers=1")


@pytest.fixture
def own_evidence(tmp_path: Path) -> Path:
    """A copy of the evidence with another country."""
    folder = shutil.copytree(find_evidence_folder(), tmp_path / "my_seeds")
    (folder / "countries" / "LKA.yaml").write_text("like: Philippines\nnear: India\n", encoding="utf-8")
    return folder


@pytest.mark.release
def test_latest_never_means_an_earlier_study(run_cli: RunCli, tmp_path: Path) -> None:
    run_cli("compare", "status_quo", "us_retreat", *QUICK)
    run_cli("explain", "latest", "Japan", "--no-figures")
    assert run_cli("brief", "latest").code == 0

    run_cli("run", "tariffs_rise", *QUICK)
    (comparison,) = tmp_path.glob("results/compare-*")
    for command in ("brief latest", "explore", "export --table comparison"):
        result = run_cli(*command.split())
        assert (result.code, result.out) == (2, "")
        assert "is run-tariffs_rise-" in result.err
        assert comparison.name in result.err
    with pytest.raises(InputError, match=comparison.name):
        sim.brief("latest")

    run_cli("sweep", "us_retreat", "--vary", "tariff=10,20", *QUICK)
    for command in ("run --from latest", "story"):
        assert "the last study that does is run-tariffs_rise-" in " ".join(run_cli(*command.split()).err.split())


@pytest.mark.parametrize("in_python", [False, True])
def test_study_with_own_evidence_needs_it(run_cli: RunCli, own_evidence: Path, in_python: bool) -> None:
    if in_python:
        sim.compare("status_quo", "us_retreat", evidence=own_evidence, runs=2, until=2027).to_folder(figures=False)
    else:
        run_cli("compare", "status_quo", "us_retreat", "--evidence", "my_seeds", *QUICK)
    for command in ("run --from latest", "explore"):
        result = run_cli(*command.split())
        assert (result.code, result.out) == (2, "")
        assert "give that with --evidence" in " ".join(result.err.split())
    with pytest.raises(InputError, match="evidence="):
        sim.explore("latest", "page.html")
    assert run_cli("run", "--from", "latest", "--evidence", "my_seeds", "--no-figures").code == 0


def test_page_takes_no_evidence_that_its_study_lacked(
    run_cli: RunCli, compared: CommandStudy, own_evidence: Path
) -> None:
    result = run_cli("explore", str(compared.folder), "--evidence", str(own_evidence))
    assert result.code == 2
    assert "omit --evidence" in " ".join(result.err.split())


@pytest.mark.parametrize(
    ("entries", "code"),
    [
        ({}, 0),
        ({"modes": {"recalibrated": ["the evidence in ../Acme/seeds"]}}, 2),
        ({"command": ["pactsim", "run", "us_retreat", "--seeds=mine"]}, 2),
    ],
)
def test_earlier_study_repeats_if_its_evidence_was_built_in(
    run_cli: RunCli, simulated: CommandStudy, tmp_path: Path, entries: dict[str, object], code: int
) -> None:
    manifest = json.loads((simulated.folder / "manifest.json").read_text(encoding="utf-8"))
    manifest |= {"seeds_fingerprint": "0" * 64, "format_version": 3, **entries}
    (tmp_path / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    assert run_cli("run", "--from", "manifest.json", "--results", "again", "--no-figures").code == code
    assert "Acme" not in str(sim.open_study(tmp_path).manifest.modes)
