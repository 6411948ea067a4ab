"""Tests of exit codes, error messages, closed pipes and the scope of overrides."""

from __future__ import annotations

import io
import json
import os
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from packaging.requirements import Requirement

from sim.cli import main
from sim.cli.terminal import print_errors, print_json, run_with_error_handling
from sim.errors import InputError, InputProblem, PactsimError, RunFailed, SourceLocation
from sim.evidence.loader import Evidence, load_evidence
from sim.scenario.comparison.study import load_and_harmonise_scenarios

SEEDS = Path(__file__).parents[3] / "seeds"


@pytest.fixture(scope="module")
def evidence() -> Evidence:
    return load_evidence(SEEDS)


@pytest.mark.parametrize(
    ("error", "code", "message"),
    [
        (
            InputError(
                [
                    InputProblem(SourceLocation("b", 2, 1), "x", "is wrong", "y"),
                    InputProblem(SourceLocation("a"), "", "is bad"),
                ]
            ),
            2,
            "a: is bad\nb:2:1: x: is wrong; did you mean 'y'?\n",
        ),
        (RunFailed("all 3 worlds failed"), 1, "pactsim: all 3 worlds failed\n"),
        (PactsimError("two\nlines"), 1, "pactsim: two\\nlines\n"),
        (PermissionError(13, "Permission denied", "/closed/scenarios"), 2, "/closed/scenarios: Permission denied\n"),
        (KeyboardInterrupt(), 130, "pactsim: interrupted; nothing incomplete was saved\n"),
    ],
)
def test_errors_become_messages_and_exit_codes(
    capsys: pytest.CaptureFixture[str], error: BaseException, code: int, message: str
) -> None:
    def act() -> int:
        raise error

    assert run_with_error_handling(act) == code
    assert capsys.readouterr() == ("", message)


@pytest.mark.slow
@given(st.text(max_size=60))
def test_error_messages_escape_control_characters(text: str) -> None:
    import contextlib
    import io

    with contextlib.redirect_stderr(io.StringIO()) as err:
        print_errors([text])
    printed = err.getvalue()
    assert printed.endswith("\n")
    assert printed[:-1].isprintable()


PIPED = """
import sys
from sim.cli.terminal import run_tolerating_broken_pipe

def act():
    {act}
    return 0

sys.exit(run_tolerating_broken_pipe(act))
"""


@pytest.mark.slow
@pytest.mark.skipif(os.name != "posix", reason="Windows cannot tell")
@pytest.mark.parametrize(
    ("act", "leaves", "code"), [("print('x' * 100_000, flush=True)", True, 0), ("raise BrokenPipeError", False, 1)]
)
def test_broken_pipe_is_ignored_only_for_standard_streams(act: str, leaves: bool, code: int) -> None:
    with subprocess.Popen(
        [sys.executable, "-c", PIPED.format(act=act)], stdout=subprocess.PIPE, stderr=subprocess.PIPE
    ) as run:
        assert run.stdout is not None
        if leaves:
            run.stdout.close()
        assert run.wait(60) == code


@pytest.mark.sample(3)
@pytest.mark.end_to_end
@pytest.mark.skipif(os.name != "posix", reason="needs a POSIX shell")
@pytest.mark.parametrize(
    ("arguments", "code", "prints"),
    [
        ("scenarios >&-", 0, False),
        ("scenarios --json >&-", 0, False),
        ("--help >&-", 0, False),
        ("check asian_nato 2>&-", 0, True),
        ("check asian_natto 2>&-", 2, False),
    ],
)
def test_closed_stream_changes_no_exit_code(tmp_path: Path, arguments: str, code: int, prints: bool) -> None:
    command = ["sh", "-c", f'"$0" -m sim.cli {arguments}', sys.executable]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=120)
    assert (done.returncode, bool(done.stdout), done.stderr) == (code, prints, "")


def test_unknown_option_gets_plain_suggestions(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["compare", "--runz"]) == 2
    assert "no such option: --runz (Possible options: --rank, --runs, --until)\n" in capsys.readouterr().err


def test_typer_that_garbles_suggestions_is_not_allowed() -> None:
    """Version 0.26.0 prints them as a tuple."""
    project = tomllib.loads((SEEDS.parent / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    (typer,) = (each for each in map(Requirement, project["dependencies"]) if each.name == "typer")
    assert "0.26.0" not in typer.specifier


@pytest.mark.parametrize("encoding", ["ascii", "cp1252", "utf-8"])
def test_json_is_lossless_in_any_terminal_encoding(monkeypatch: pytest.MonkeyPatch, encoding: str) -> None:
    written = io.BytesIO()
    monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(written, encoding=encoding, errors="replace"))
    print_json({"Türkiye": "한국"})
    sys.stdout.flush()
    text = written.getvalue().decode("utf-8")
    assert json.loads(text) == {"Türkiye": "한국"}
    assert text.isascii() == (encoding != "utf-8")


@pytest.mark.slow
def test_override_applies_to_all_scenarios_or_to_one(evidence: Evidence) -> None:
    sets = [
        "countries.JPN.hub_trust=0.4",
        "B:countries.KOR.hub_trust=0.3",
        "asian_nato:policies.pact.quorum=2",
        "seed=5",
    ]
    first, second = load_and_harmonise_scenarios(["status_quo", "asian_nato"], sets, evidence, replicates=9)
    assert first.countries == {"JPN": {"hub_trust": 0.4}}
    assert list(first.held) == ["countries.KOR.hub_trust"]
    assert second.countries == {"JPN": {"hub_trust": 0.4}, "KOR": {"hub_trust": 0.3}}
    assert second.policies[0].model_dump()["quorum"] == 2
    assert (first.seed, second.seed, first.replicates, second.replicates) == (5, 5, 9, 9)


def test_override_prefix_matches_a_file_stem(evidence: Evidence, tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    path.write_text("extends: status_quo\n", encoding="utf-8")
    (mine,) = load_and_harmonise_scenarios([str(path)], ["mine:seed=3"], evidence)
    assert (mine.name, mine.seed) == ("mine", 3)


WINDOWS_PIPE = """
import errno, io, sys
from sim.cli import main

class ClosedPipe(io.RawIOBase):
    def writable(self):
        return True

    def fileno(self):
        return 1

    def write(self, data):
        if not finished:
            raise OSError(errno.EINVAL, "Invalid argument")
        return len(data)

finished = False
sys.stdout = io.TextIOWrapper(io.BufferedWriter(ClosedPipe()))
code = main(sys.argv[1:])
finished = True
sys.exit(code)
"""


@pytest.mark.release
@pytest.mark.end_to_end
def test_closed_pipe_on_windows_ends_quietly_and_stores_the_study(tmp_path: Path) -> None:
    """Windows reports a closed pipe as EINVAL."""
    words = ["run", "status_quo", "--replicates", "2", "--no-figures", "--results", str(tmp_path)]
    done = subprocess.run([sys.executable, "-c", WINDOWS_PIPE, *words], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (0, "")
    assert len(list(tmp_path.glob("run-*/manifest.json"))) == 1


@pytest.mark.skipif(os.name != "posix", reason="Windows cannot remove the current folder")
def test_removed_current_folder_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tmp_path / "removed"
    folder.mkdir()
    monkeypatch.chdir(folder)
    folder.rmdir()
    assert main(["run", "status_quo", "--replicates", "2"]) == 2
    assert "the current folder has been removed" in capsys.readouterr().err
