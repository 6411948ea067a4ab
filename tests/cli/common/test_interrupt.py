"""After Ctrl-C, either the finished work is saved or nothing is written."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import psutil
import pytest
from long_run import ROOT, interrupt_process, start_pactsim, wait_for_cpu_seconds, wait_until

pytestmark = pytest.mark.end_to_end

LONG = "1000000"


def until_written(process: subprocess.Popen[bytes], home: Path) -> None:
    """Wait until the first worlds have been written to the temporary folder."""
    wait_until(process, lambda: any(home.glob("results/.partial-outcomes-*/*")))


@pytest.mark.sample(2)
@pytest.mark.parametrize("workers", ["1", "2"])
def test_a_long_run_keeps_the_worlds_that_are_finished(tmp_path: Path, workers: str) -> None:
    words = ("run", "status_quo", "--replicates", LONG, "--set", "horizon.end=2030", "--workers", workers)
    process = start_pactsim(*words, cwd=tmp_path)
    until_written(process, tmp_path)
    code, out, err = interrupt_process(process)
    assert code == 130, err
    assert "Traceback" not in err
    assert not list(tmp_path.glob("results/.*"))
    (folder,) = tmp_path.glob("results/*")
    made = json.loads((folder / "manifest.json").read_text(encoding="utf-8"))
    assert 0 < made["replicates"] < int(LONG)
    assert f"interrupted after {made['replicates']:,} of {int(LONG):,} runs; these were saved and can be used" in err
    assert f"Figures: pactsim plot {folder.name[-8:]}\n" in out
    assert {"PACTSIM_NOTICE.txt", "manifest.json", "summary.md", "tables"} == {
        path.name for path in folder.glob("[!.]*")
    }


@pytest.mark.release
def test_interrupted_study_is_reproduced_exactly(tmp_path: Path) -> None:
    """This includes studies that keep yearly rows for only some of their worlds."""
    words = ("compare", "status_quo", "asian_nato", "--replicates", LONG, "--keep", "3", "--set", "horizon.end=2028")
    process = start_pactsim(*words, cwd=tmp_path)
    until_written(process, tmp_path)
    code, _, err = interrupt_process(process)
    assert code == 130, err
    (folder,) = tmp_path.glob("results/*")
    made = json.loads((folder / "manifest.json").read_text(encoding="utf-8"))
    assert made["replicates"] > 3
    assert made["options"] == {"keep": 3}
    assert "outcomes" in made["tables"]
    again = start_pactsim("run", "--from", str(folder), "--results", "again", "--no-figures", cwd=tmp_path)
    _, stderr = again.communicate(timeout=100)
    assert "identical to the original" in stderr.decode()


@pytest.mark.release
def test_killed_run_leaves_no_processes_and_the_next_run_cleans_up(tmp_path: Path) -> None:
    words = ("run", "status_quo", "--set", "horizon.end=2027", "--no-figures")
    process = start_pactsim(*words, "--replicates", LONG, "--workers", "2", cwd=tmp_path)
    until_written(process, tmp_path)
    helpers = psutil.Process(process.pid).children(recursive=True)
    assert len(helpers) >= 2
    process.kill()
    process.communicate()
    _, alive = psutil.wait_procs(helpers, timeout=30)
    assert alive == []
    assert {path.name[0] for path in tmp_path.glob("results/*")} == {"."}
    again = start_pactsim(*words, "--replicates", "2", cwd=tmp_path)
    again.communicate(timeout=100)
    assert [path.name[:4] for path in tmp_path.glob("results/*")] == ["run-"]


@pytest.mark.parametrize("seconds", [0.1, 0.6])
def test_an_early_interrupt_leaves_nothing(tmp_path: Path, seconds: float) -> None:
    process = start_pactsim("run", "status_quo", "--replicates", LONG, "--workers", "1", cwd=tmp_path)
    wait_for_cpu_seconds(process, seconds)  # of the processor, so that Python itself has started on a busy machine
    code, out, err = interrupt_process(process)
    assert (code, out) == (130, "")
    assert not list(tmp_path.rglob("*"))
    if process.returncode == 130:  # else it was stopped before it could say anything
        assert "Traceback" not in err


@pytest.mark.release
def test_interrupted_tipping_search_saves_nothing(tmp_path: Path) -> None:
    words = ("asian_nato", "--until", "MEAN(trust.mean.JPN) > 0.4", "--vary", "countries.JPN.hub_trust", "--no-figures")
    process = start_pactsim("tipping", *words, "--replicates", LONG, "--workers", "1", cwd=tmp_path)
    wait_for_cpu_seconds(process, 3)
    assert interrupt_process(process) == (130, "", "pactsim: interrupted; nothing incomplete was saved\n")
    assert not list(tmp_path.rglob("*"))


def on_a_terminal(*words: str, cwd: Path, **extra: str) -> tuple[int, str]:
    """Run the program on a pseudo-terminal and return its exit code and output."""
    pty = pytest.importorskip("pty", reason="Windows has no pseudo-terminals", exc_type=ImportError)
    leader, follower = pty.openpty()
    kept = {key: value for key, value in os.environ.items() if key not in ("NO_COLOR", "FORCE_COLOR")}
    env = {**kept, "PYTHONPATH": str(ROOT), "TERM": "xterm", **extra}
    process = subprocess.Popen(
        [sys.executable, "-m", "sim.cli", *words], cwd=cwd, env=env, stdout=follower, stderr=follower, stdin=follower
    )
    os.close(follower)
    shown = b""
    while True:
        try:
            part = os.read(leader, 1 << 16)
        except OSError:  # the other end is closed
            break
        if not part:
            break
        shown += part
    os.close(leader)
    return process.wait(), shown.decode()


@pytest.mark.release
def test_errors_are_red_on_a_terminal_only(tmp_path: Path) -> None:
    text = "nowhere: no scenario has this name"
    assert on_a_terminal("check", "nowhere", cwd=tmp_path) == (2, f"\x1b[31m{text}\x1b[0m\r\n")
    assert on_a_terminal("check", "nowhere", cwd=tmp_path, NO_COLOR="1") == (2, f"{text}\r\n")
    assert on_a_terminal("check", "nowhere", cwd=tmp_path, TERM="dumb") == (2, f"{text}\r\n")


@pytest.mark.release
def test_progress_is_shown_on_a_terminal(tmp_path: Path) -> None:
    words = ("run", "status_quo", "--replicates", "5000", "--workers", "1", "--keep", "3", "--no-figures")
    words += ("--set", "horizon.end=2028")
    code, shown = on_a_terminal(*words, cwd=tmp_path)
    assert code == 0
    assert "simulating status_quo" in shown
    assert re.search(r"[1-9]\d*/5000", shown)


def test_interrupt_after_the_headline_saves_the_study_without_figures(tmp_path: Path) -> None:
    program = start_pactsim("compare", "status_quo", "us_retreat", "--replicates", "40", "--workers", "1", cwd=tmp_path)
    assert program.stdout is not None
    first = program.stdout.readline()  # the answer comes before the figures
    code, _, stderr = interrupt_process(program)
    assert first
    assert code == 130, stderr
    assert "without figures" in stderr
    (study,) = (tmp_path / "results").glob("compare-*")
    assert (study / "summary.md").exists()
    assert not (study / "figures").exists()


@pytest.mark.release
def test_interrupt_ends_the_reruns_of_a_pact_and_repeating_completes_the_study(tmp_path: Path) -> None:
    words = ("compare", "status_quo", "asian_nato", "--runs", "500", "--until", "2030")  # enough for a second process
    program = start_pactsim(*words, cwd=tmp_path)
    assert program.stdout is not None
    program.stdout.readline()
    children = psutil.Process(program.pid).children()
    code, _, stderr = interrupt_process(program)
    assert (code, "repeat the command" in stderr, "Traceback" in stderr) == (130, True, False), stderr
    assert psutil.wait_procs(children, timeout=30)[1] == []

    again = start_pactsim(*words, cwd=tmp_path)
    again.communicate(timeout=300)
    assert again.returncode == 0
    (study,) = (tmp_path / "results").iterdir()
    assert (study / "tables" / "pact_effects.parquet").exists()
    assert (study / "figures" / "overview.png").exists()
