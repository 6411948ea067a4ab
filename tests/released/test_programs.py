"""Programs and commands written for earlier releases run unedited.

COMMIT/programs/ holds them byte for byte. If one fails, fix pactsim: never edit, reformat or shorten these files.
"""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from sampling import release_except

pytestmark = [pytest.mark.end_to_end, pytest.mark.usefixtures("with_other_terms")]

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
RELEASES = (
    "294b2c5",
    "3f86ca8",
    "4569bbf",
    "db8e6e8",
    "13f709c",
    "f1494f2",
    "2d100e2",
    "d241ccd",
    "5191af7",
    "e57a91f",
    "b692c30",
    "14e033f",
    "ac3582a",
    "7ed0aa5",
    "f025742",
    "fda5c23",
)
Program = Callable[..., str]


def read_commands(path: Path) -> list[str]:
    return path.read_text(encoding="utf-8").splitlines()


def copy_programs(release: str, folder: Path) -> None:
    shutil.copytree(HERE / release / "programs", folder, dirs_exist_ok=True)


def run_python(folder: Path, *arguments: str) -> str:
    """Run Python in a process of its own, check that it succeeds and return its output."""
    env = {**os.environ, "PYTHONPATH": str(ROOT)}
    command = [sys.executable, *arguments]
    done = subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, timeout=900)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.mark.parametrize("release", release_except(RELEASES, *RELEASES[-2:]))
def test_program_runs(tmp_path: Path, release: str) -> None:
    """From 3f86ca8 on, api.py runs every doc_*.py and the commands in questions.txt."""
    copy_programs(release, tmp_path)
    assert run_python(tmp_path, "api.py").endswith("api works\n")


@pytest.mark.parametrize("release", release_except(RELEASES, *RELEASES[-2:]))
def test_commands_succeed(pactsim: Program, tmp_path: Path, release: str) -> None:
    """They run in order in one folder, because a command may use the study of an earlier one."""
    copy_programs(release, tmp_path)
    for line in read_commands(tmp_path / "commands.txt"):
        arguments = shlex.split(line)
        if "--levers" in arguments:  # in this process, its policy types would stay registered for other tests
            run_python(tmp_path, "-m", "sim.cli", *arguments)
        else:
            pactsim(*arguments)


@pytest.mark.sample(6)
@pytest.mark.slow
@pytest.mark.parametrize("line", read_commands(HERE / "inputs" / "questions.txt"))
def test_further_command_succeeds(pactsim: Program, tmp_path: Path, line: str) -> None:
    shutil.copytree(HERE / "inputs", tmp_path, dirs_exist_ok=True)
    pactsim(*shlex.split(line))


@pytest.mark.release
def test_study_with_custom_levers_is_repeated(stored: Path, tmp_path: Path) -> None:
    copy_programs("294b2c5", tmp_path)
    (study,) = stored.glob("compare-asian_nato-summit-*")
    again = ("run", "--from", str(study), "--levers", "my_levers.py", "--results", "again", "--no-figures")
    run_python(tmp_path, "-m", "sim.cli", *again)
    assert list((tmp_path / "again").glob("compare-asian_nato-summit-*"))
