"""A page, brief, report or export holds nothing from the user's disk but its study's inputs, and no folder names."""

from __future__ import annotations

import lzma
import shlex
import shutil
import zlib
from pathlib import Path
from zipfile import ZipFile

import pandas as pd
import pytest
from cli_results import CommandStudy, RunCli
from explored import decode_base85_block

from sim.common.storage.studies import read_manifest
from sim.evidence.paths import find_evidence_folder
from sim.extras.reports.public_command import format_public_command
from sim.extras.web.explorer.built_in_scenarios import list_built_in_scenario_files
from sim.scenario.files.search import list_built_in_scenario_folders

pytestmark = pytest.mark.slow

MARK = "zqprivate"
QUICK = "--runs 4 --until 2028 --no-figures --workers 1"
INPUTS = f"--evidence ../{MARK}_client/{MARK}_seeds --levers ../{MARK}_client/own.py"
RESULTS = f"--results ../{MARK}_results"

PLUGIN = f'''\
from typing import Literal

from sim.policy import Policy


class Calm(Policy):
    """Nothing happens."""

    type: Literal["calm"] = "calm"
    example = "{{type: calm, start: 2027}}"

    def apply(self, levers, grid):
        pass


class Unused(Calm):
    """A plan of {MARK}."""

    type: Literal["{MARK}_plan"] = "{MARK}_plan"
    example = "{{type: {MARK}_plan, start: 2027}}"
'''


@pytest.fixture
def work(tmp_path: Path) -> Path:
    """A working folder, and beside it a client's. All that is private has the mark."""
    work, client = tmp_path / f"{MARK}_work", tmp_path / f"{MARK}_client"
    for folder in (work, client):
        (folder / "scenarios").mkdir(parents=True)
        (folder / "scenarios" / f"{MARK}.yaml").write_text(f"# {MARK}\nextends: asian_nato\ntitle: {MARK}\n", "utf-8")
    shutil.copytree(find_evidence_folder(), client / f"{MARK}_seeds")
    (client / f"{MARK}_seeds" / "countries" / "LKA.yaml").write_text("like: Philippines\nnear: India\n", "utf-8")
    (client / "own.py").write_text(PLUGIN, "utf-8")
    (client / "table.csv").write_text("country,trust_in_us\nJapan,0.3\n", "utf-8")
    (client / "mine.yaml").write_text("extends: us_retreat\npolicies:\n  - {type: calm, start: 2027}\n", "utf-8")
    (client / "other.yaml").write_text("extends: tariffs_rise\ncountries_file: table.csv\n", "utf-8")
    (client / "past.yaml").write_text("extends: history_1990\n", "utf-8")
    (client / "other_old1.yaml").write_text("extends: tariffs_rise\n", "utf-8")
    return work


def unpack(file: Path) -> bytes:
    """Return all that a file holds, including its compressed parts."""
    content = file.read_bytes()
    if file.suffix == ".xlsx":
        with ZipFile(file) as archive:
            return b"".join(map(archive.read, archive.namelist()))
    if file.suffix == ".parquet":
        return content + pd.read_parquet(file).to_csv().encode()
    if file.name == "page.html":
        html = content.decode()
        content += zlib.decompress(decode_base85_block(html, "data"))
        content += lzma.decompress(decode_base85_block(html, "model"))
    return content


EXPORTS = ["export --table main -o out/main.xlsx", "export --format csv -o out/csv"]
REPORT = f"report {INPUTS} -o out/report.html"
TABLE = f"--countries ../{MARK}_client/table.csv"


@pytest.mark.parametrize(
    ("study", "commands"),
    [
        (
            f"compare status_quo ../{MARK}_client/mine.yaml {TABLE}",
            [
                f"explore {INPUTS} -o out/page.html",
                "brief -o out/brief.html",
                "brief -o out/brief.md",
                "export --format parquet -o out/parquet",
                "export --table levels -o out/levels.xlsx",
                REPORT,
                *EXPORTS,
            ],
        ),
        pytest.param(f"compare ../{MARK}_client", [REPORT, *EXPORTS], marks=pytest.mark.release),
        pytest.param(
            f"sweep ../{MARK}_client/mine.yaml --vary tariff=10,20 {TABLE}",
            [REPORT, *EXPORTS],
            marks=pytest.mark.release,
        ),
    ],
    ids=["comparison", "ranking", "sweep"],
)
def test_outputs_hold_nothing_private(run_cli: RunCli, work: Path, study: str, commands: list[str]) -> None:
    (work / "out").mkdir()
    for command in (f"{study} {INPUTS} {QUICK}", *commands):
        result = run_cli(*f"{command} {RESULTS}".split(), cwd=work)
        assert result.code == 0, result.err

    files = [path for path in (work / "out").rglob("*") if path.is_file()]
    assert len(files) >= len(commands)
    leaks = {}
    for file in files:
        content = unpack(file).lower()
        for private in (MARK, str(find_evidence_folder().parent).lower()):
            if (start := content.find(private.encode())) >= 0:
                leaks[file.name] = content[max(0, start - 80) : start + 80]
    assert not leaks


def test_every_shipped_scenario_counts_as_built_in() -> None:
    shipped = {path.stem for path in list_built_in_scenario_folders()[0].glob("*.yaml")}
    assert set(list_built_in_scenario_files()) == shipped


@pytest.mark.parametrize(
    ("typed", "published"),
    [
        ("compare status_quo ../Acme/mine.yaml --results /data --seed 3", "compare status_quo mine.yaml --seed 3"),
        (r"run 'C:\Acme\mine.yaml' --levers=Acme/own.py --results=Acme", "run mine.yaml --levers=own.py"),
        ("--evidence Acme compare --json Acme 'Acme/*.yaml'", "--evidence FOLDER compare --json FOLDER '*.yaml'"),
        ("compare 'Asian NATO' 'pact_*' --baseline Acme/a.yaml", "compare 'Asian NATO' 'pact_*' --baseline a.yaml"),
        ("run Acme/a.yaml --set Acme/a.yaml:tariff=25", "run a.yaml --set a.yaml:tariff=25"),
        ("run us_retreat --set countries_file=Acme/t.csv", "run us_retreat --set countries_file=t.csv"),
        ("run us_retreat --set title=US/China", "run us_retreat --set title=US/China"),
        ("explain Acme/compare-a-b-1a2b3c4d Japan", "explain compare-a-b-1a2b3c4d Japan"),
        ("sweep us_retreat --vary tariff=0:50 --scheduler tcp://acme:8786", "sweep us_retreat --vary tariff=0:50"),
    ],
)
def test_published_command_names_only_files(simulated: CommandStudy, typed: str, published: str) -> None:
    command = format_public_command(read_manifest(simulated.folder), ["pactsim", *shlex.split(typed)])
    assert shlex.split(command) == ["pactsim", *shlex.split(published)]


@pytest.mark.usefixtures("with_other_terms")
def test_summary_of_an_incomplete_study_names_no_folder(run_cli: RunCli, work: Path) -> None:
    assert run_cli(*f"compare status_quo asian_nato {QUICK} {RESULTS}".split(), cwd=work).code == 0
    (summary,) = work.parent.glob(f"{MARK}_results/*/summary.md")
    text = summary.read_text("utf-8")
    assert "--details --results FOLDER" in text
    assert MARK not in text


@pytest.mark.parametrize("typed", ["--seeds Acme", "--seeds=Acme"])
def test_earlier_name_of_the_evidence_option_hides_its_folder(
    simulated: CommandStudy, tmp_path: Path, typed: str
) -> None:
    manifest = read_manifest(simulated.folder).model_copy(update={"command": ("pactsim", "run", *typed.split())})
    manifest = manifest.model_copy(update={"format_version": 3})
    (tmp_path / "manifest.json").write_text(manifest.to_json(), "utf-8")
    command = format_public_command(read_manifest(tmp_path))
    assert command.replace("=", " ") == "pactsim run --evidence FOLDER"
