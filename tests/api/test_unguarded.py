"""The API works in scripts without an `if __name__ == "__main__":` guard, which worker processes would re-run."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.end_to_end

ROOT = Path(__file__).parents[2]
SHORT = 'sets={"horizon.end": 2027}'
RUN = f'print(sim.run("status_quo", replicates=1000, workers=2, {SHORT}).table("tidy")["trust.mean"].sum())'
SWEEP = (
    f'print(sim.run_sweep("tariff_and_commitment", replicates=40, workers=2, {SHORT}).table("summary")["mean"].sum())'
)
GUARD = 'if __name__ == "__main__":'
HINT = "put the call under `if __name__ == '__main__':`"


def ran(tmp_path: Path, *lines: str, piped: bool = False) -> subprocess.CompletedProcess[str]:
    """Run the given lines as a script and return its output."""
    # A second thread rules out a fork, so workers are spawned as they are on Windows and macOS.
    thread = "import threading; threading.Thread(target=threading.Event().wait, daemon=True).start()"
    text = "\n".join(("import sim", thread, 'print("read")', *lines))
    (tmp_path / "script.py").write_text(text)
    command, given = ([sys.executable, "-"], text) if piped else ([sys.executable, "script.py"], "")
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    return subprocess.run(
        command, input=given, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=300, check=True
    )


@pytest.mark.release
@pytest.mark.parametrize("call", [RUN, SWEEP])
def test_script_without_a_main_guard_gives_the_same_results(tmp_path: Path, call: str) -> None:
    plain, guarded = ran(tmp_path, call, call), ran(tmp_path, GUARD, f"    {call}")
    first, result, again = plain.stdout.splitlines()
    assert (first, result) == ("read", again)
    assert guarded.stdout.count("read") == 3  # for two processes read the script
    assert guarded.stdout.splitlines()[-1] == result
    assert guarded.stderr == ""
    (line,) = plain.stderr.splitlines()  # however many calls there are
    assert HINT in line


@pytest.mark.release
@pytest.mark.parametrize(
    ("lines", "piped"),
    [
        ((RUN,), True),
        (("from threading import Thread", f"one = Thread(target=lambda: {RUN})", "one.start()", "one.join()"), False),
        (("def main():", f"    {RUN}", "if True:", "    main()"), False),
    ],
)
def test_script_can_be_piped_or_call_from_another_module(tmp_path: Path, lines: tuple[str, ...], piped: bool) -> None:
    done = ran(tmp_path, *lines, piped=piped)
    assert len(done.stdout.splitlines()) == 2
    assert HINT in done.stderr


@pytest.mark.release
def test_calls_work_inside_and_outside_the_main_guard(tmp_path: Path) -> None:
    done = ran(tmp_path, GUARD, f"    {RUN}", RUN)
    one, other = done.stdout.splitlines()[-2:]
    assert one == other
    assert done.stderr.count(HINT) == 1


def test_a_small_study_and_its_figures_need_no_guard(tmp_path: Path) -> None:
    done = ran(
        tmp_path,
        f'made = sim.run("status_quo", replicates=30, workers=2, {SHORT})',
        'print(len([*made.to_folder("mine").glob("figures/*.png")]) > 0)',
    )
    assert (done.stdout, done.stderr) == ("read\nTrue\n", "")


@pytest.mark.release
def test_figures_and_reruns_start_no_process_that_repeats_the_script(tmp_path: Path) -> None:
    two_cores = "from sim.common.utils import parallel; parallel.count_usable_cores = lambda: 2"
    call = 'sim.run("asian_nato", replicates=500, until=2027, results="results")'
    ran(tmp_path, two_cores, 'with open("log", "a") as log: log.write("read")', GUARD, f"    {call}")
    assert (tmp_path / "log").read_text() == "read"


@pytest.mark.release
def test_a_worker_of_a_pool_runs_on_one_core(tmp_path: Path) -> None:
    lines = ("import multiprocessing", "def work():", f"    {RUN}", GUARD)
    pool = ("    with multiprocessing.get_context('spawn').Pool(1) as pool:", "        pool.apply(work)")
    assert "a worker of multiprocessing.Pool cannot start processes" in ran(tmp_path, *lines, *pool).stderr
