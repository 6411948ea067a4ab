"""Fixtures that run `pactsim`, and small studies that are created once per test session."""

from __future__ import annotations

import os
import subprocess
import sys
from contextlib import redirect_stderr, redirect_stdout
from io import StringIO
from pathlib import Path

import pytest
from cli_results import CommandResult, CommandStudy, RunCli
from other_terms import compute_other_terms
from plugin_state import forget_plugins

from sim.cli import main

ROOT = Path(__file__).parents[2]
TERMINAL_VARIABLES = ("NO_COLOR", "FORCE_COLOR", "COLUMNS", "CLICOLOR_FORCE")


def environment(**extra: str) -> dict[str, str]:
    """Return a subprocess environment that uses this checkout and ignores the user's colour and width settings."""
    kept = {k: v for k, v in os.environ.items() if k not in TERMINAL_VARIABLES}
    return {**kept, "PYTHONPATH": str(ROOT), **extra}


def _run_subprocess(*words: str, cwd: Path, **extra: str) -> CommandResult:
    """Run `pactsim` in a subprocess and check that it prints no traceback or escape codes."""
    done = subprocess.run(
        [sys.executable, "-m", "sim.cli", *words], cwd=cwd, env=environment(**extra), capture_output=True, timeout=120
    )
    return _assert_clean_output(CommandResult(done.returncode, done.stdout.decode(), done.stderr.decode()))


def _assert_clean_output(result: CommandResult) -> CommandResult:
    for text in (result.out, result.err):
        assert "Traceback" not in text, text
        assert "\x1b" not in text, text
    return result


@pytest.fixture
def run_cli_subprocess(tmp_path: Path) -> RunCli:
    """A function that runs `pactsim` in a subprocess in an empty folder, for process-level effects."""

    def run(*words: str, cwd: Path = tmp_path, **extra: str) -> CommandResult:
        return _run_subprocess(*words, cwd=cwd, **extra)

    return run


@pytest.fixture
def run_cli(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> RunCli:
    """A function that runs `pactsim` in an empty folder, in this process, which saves seconds of start-up time.

    As in a process of its own, the plugins that a command loads are forgotten when it ends.
    """
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("COLUMNS", raising=False)

    def run(*words: str, cwd: Path = tmp_path, **extra: str) -> CommandResult:
        with monkeypatch.context() as here:
            here.chdir(cwd)
            forget_plugins(here)
            here.setattr("sys.argv", ["pactsim", *words])
            for name, value in extra.items():
                here.setenv(name, value)
            code = main(words)
        return _assert_clean_output(CommandResult(code, *capsys.readouterr()))

    return run


def _make_study(home: Path, *words: str) -> CommandStudy:
    with pytest.MonkeyPatch.context() as patch, redirect_stdout(StringIO()) as out, redirect_stderr(StringIO()) as err:
        patch.chdir(home)
        patch.setattr("sys.argv", ["pactsim", *words])
        for name in TERMINAL_VARIABLES:
            patch.delenv(name, raising=False)
        with compute_other_terms():
            code = main(words)
    result = _assert_clean_output(CommandResult(code, out.getvalue(), err.getvalue()))
    assert result.code == 0, result.err
    folders = [path for path in (home / "results").iterdir() if path.name.startswith(words[0])]
    assert len(folders) == 1
    return CommandStudy(folders[0], result)


@pytest.fixture(scope="session")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder that holds the session's shared studies."""
    return tmp_path_factory.mktemp("studies")


@pytest.fixture(scope="session")
def compared(home: Path) -> CommandStudy:
    """A comparison."""
    return _make_study(
        home, "compare", "status_quo", "asian_nato", "--replicates", "6", "--until", "2036", "--no-figures"
    )


@pytest.fixture(scope="session")
def explained(home: Path) -> CommandStudy:
    """An explanation with `--against` and `--details`."""
    words = (
        "asian_nato",
        "japan",
        "--year",
        "2030",
        "--until",
        "2031",
        "--against",
        "status_quo",
        "--runs",
        "4",
        "--no-figures",
    )
    return _make_study(home, "explain", *words, "--details")


@pytest.fixture(scope="session")
def simulated(home: Path) -> CommandStudy:
    """A run with CSV tables, no figures and `--json` output."""
    return _make_study(home, "run", "us_retreat", "--replicates", "3", "--format", "csv", "--no-figures", "--json")


@pytest.fixture(scope="session")
def validated(home: Path) -> CommandStudy:
    """A scorecard with its figure."""
    return _make_study(home, "validate", "--replicates", "2", "--seed", "11")
