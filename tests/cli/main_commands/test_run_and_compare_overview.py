"""The default output of `run` and `compare`, `--details`, and the commands that the footer suggests."""

from __future__ import annotations

import json
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from cli_results import CommandStudy, RunCli

QUICK = ("--replicates", "2", "--no-figures")


def read_footer(output: str) -> dict[str, str]:
    """Return the footer's entries by label, after checking the width of the output."""
    lines = output.splitlines()
    assert max(len(line) for line in lines if not line.startswith(("Saved:", "Effect:", "Crises:"))) <= 80
    start = next(index for index, line in enumerate(lines) if line.startswith("Saved:"))
    return {label: text.strip() for label, _, text in (line.partition(":") for line in lines[start:])}


@pytest.mark.slow
def test_saved_study_is_shown_again_with_its_details(run_cli: RunCli, compared: CommandStudy) -> None:
    footer = read_footer(compared.result.out)
    assert list(footer) == ["Saved", "Why", "Crises", "Details"]
    overview = compared.result.out.partition("Saved:")[0]
    assert overview.count("The pact forms by") == 1

    home = compared.folder.parents[1]
    again = run_cli(*shlex.split(footer["Details"])[1:], cwd=home)
    assert (again.code, again.err) == (0, "")
    assert again.out.startswith(overview)
    assert "The pact on other terms" in again.out.removeprefix(overview)
    assert run_cli("results", compared.folder.name, cwd=home).out.partition("Saved:")[0] == overview
    assert json.loads(run_cli("results", str(compared.folder), "--json").out)["study"] == compared.folder.name


@pytest.mark.slow
def test_footer_names_the_lead_figure(run_cli: RunCli, compared: CommandStudy, tmp_path: Path) -> None:
    folder = shutil.copytree(compared.folder, tmp_path / "results" / compared.folder.name)
    (folder / "figures").mkdir()
    for name in ("votes", "alignment", "network"):
        (folder / "figures" / f"{name}.png").touch()
    assert read_footer(run_cli("results", "latest").out)["Saved"].endswith("(figures/alignment.png)")
    assert "Figures: figures/alignment.png; also votes, network\n" in run_cli("results", "latest", "--details").out


@pytest.mark.slow
@pytest.mark.release
def test_suggested_commands_work_as_printed(run_cli: RunCli) -> None:
    first = run_cli("compare", "status_quo", "hub_exit", "--set", "KOR.dispute*=0.5", "--until", "2030", *QUICK)
    footer = read_footer(first.out)
    assert footer["Isolate"].replace('"', "'") == "pactsim compare hub_exit --set 'KOR.dispute*=0.5' --until 2030"

    isolated = run_cli(*shlex.split(footer["Isolate"])[1:], *QUICK)
    assert ", before and after:" in isolated.out.splitlines()[0]
    (folder,) = Path().glob(read_footer(isolated.out)["Saved"].split()[0])
    assert folder.name.startswith("compare-hub_exit-hub_exit_KOR")

    detailed = run_cli("run", "hub_exit", "--until", "2030", "--details", *QUICK).out
    for label in ("Why", "Tweak"):
        command = re.search(f"^{label}: +pactsim (.*)", detailed, re.MULTILINE)[1]
        assert run_cli(*shlex.split(command), *QUICK).code == 0


@pytest.mark.slow
def test_long_study_name_is_printed_in_full(run_cli: RunCli) -> None:
    names = ("status_quo", "internationalist_return", "alternating_administrations", "america_first_for_good")
    saved = read_footer(run_cli("compare", *names, "--until", "2030", *QUICK).out)["Saved"]
    assert [Path(saved)] == list(Path("results").iterdir())


@pytest.mark.end_to_end
@pytest.mark.release
def test_arrows_and_minus_signs_survive_an_ascii_terminal(run_cli_subprocess: RunCli, compared: CommandStudy) -> None:
    result = run_cli_subprocess("results", str(compared.folder), "--details", PYTHONIOENCODING="ascii", PYTHONUTF8="0")
    assert "Status quo -> Asian NATO" in result.out
    assert "Alignment runs from -1 (China)" in result.out
    assert "-- Alignment in " in result.out
    assert "?" not in re.sub(r"(?<=[\d.])\?|\? may be", "", result.out)  # apart from the mark for unclear changes


@pytest.mark.slow
def test_headline_does_not_wait_for_pandas() -> None:
    modules = "sim.output.compare.screen.screen, sim.output.compare.answer.study"
    program = f"import sys, {modules}; " + "print(*{'pandas', 'pyarrow', 'matplotlib'} & set(sys.modules))"
    assert subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout == "\n"


@pytest.mark.sample(2)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("opening", "parent"),
    [
        ("extends: tariffs_rise", "tariffs_rise"),
        ("extends: base", "own/base.yaml"),
        ("title: Mine", "status_quo"),
        ("extends: status_quo\ndrop: [India]", None),  # `compare` would refuse it
    ],
)
def test_first_hint_after_running_a_file_is_its_effect(
    run_cli: RunCli, tmp_path: Path, opening: str, parent: str | None
) -> None:
    (tmp_path / "own").mkdir()
    (tmp_path / "own/base.yaml").write_text("extends: status_quo", encoding="utf-8")
    (tmp_path / "own/mine.yaml").write_text(f"{opening}\ncountries: {{JPN: {{median_age: 40}}}}", encoding="utf-8")
    footer = read_footer(run_cli("run", "own/mine.yaml", "--until", "2028", *QUICK, cwd=tmp_path).out)
    assert list(footer)[1] == ("Effect" if parent else "Why")
    if parent:
        command = shlex.split(footer["Effect"].replace("\\", "/"))[1:]
        assert command == ["compare", parent, "own/mine.yaml", "--until", "2028"]
        assert run_cli(*command, *QUICK, cwd=tmp_path).code == 0


@pytest.mark.slow
@pytest.mark.parametrize(("entry", "is_comparable"), [("seed: 3", True), ("step: 0.5", True), ("drop: [India]", False)])
def test_run_suggests_only_a_comparison_that_is_accepted(run_cli, tmp_path, entry, is_comparable):
    (tmp_path / "mine.yaml").write_text(f"extends: asian_nato\n{entry}", encoding="utf-8")
    result = run_cli("run", "mine.yaml", "--runs", "2", "--until", "2028", "--workers", "1", "--no-figures")
    assert result.code == 0, result.err
    assert ("pactsim compare asian_nato mine.yaml" in result.out) == is_comparable
