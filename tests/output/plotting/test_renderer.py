"""Rendering in several processes gives the same files, and passes on errors and interrupts."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from multiprocessing import active_children
from pathlib import Path

import pytest

from sim.output.plotting.renderer import ParallelFigureRenderer
from sim.studies.analysis.loader import load_and_analyse_study

ROOT = Path(__file__).parents[3]
NAMES = ("sides", "pact", "flashpoints")
SMALL = {"worlds": 4, "years": range(2026, 2029)}


def render_files(results, folder: Path, workers: int, progress: list | None = None) -> dict[str, bytes]:
    with ParallelFigureRenderer(NAMES, workers) as renderer:
        renderer.start(results, folder)
        files = renderer.finish(None if progress is None else lambda *part: progress.append(part))
    return {file.name: file.read_bytes() for file in files}


@pytest.mark.end_to_end
def test_files_do_not_depend_on_the_number_of_processes(worlds, tmp_path) -> None:
    results = load_and_analyse_study(worlds.write_random_study(tmp_path, **SMALL).path)
    progress: list[tuple[str, int, int]] = []
    serial = render_files(results, tmp_path / "1", 1, progress)
    assert progress == [("figure flashpoints", 0, 3), ("figure pact", 1, 3), ("figure sides", 2, 3)]
    assert list(serial) == [f"{name}.{ending}" for name in NAMES for ending in ("png", "svg")]
    progress.clear()
    parallel = render_files(results, tmp_path / "3", 3, progress)
    assert list(parallel) == list(serial)
    assert [name for name in serial if serial[name] != parallel[name]] == []
    assert all(0 <= done < total == len(NAMES) for _, done, total in progress)


def test_one_worker_starts_no_process(worlds, tmp_path, monkeypatch) -> None:
    results = load_and_analyse_study(worlds.write_random_study(tmp_path, **SMALL).path)

    def fail_to_start(*_: object, **__: object) -> None:
        raise AssertionError("a process was started")

    monkeypatch.setattr("sim.output.plotting.renderer.WorkerProcess", fail_to_start)
    assert len(render_files(results, tmp_path / "figures", 1)) == 2 * len(NAMES)
    assert ParallelFigureRenderer(NAMES)._workers == []
    assert ParallelFigureRenderer(NAMES[:1], 8)._workers == []
    with pytest.raises(AssertionError):
        ParallelFigureRenderer(NAMES, 2)


@pytest.mark.end_to_end
def test_figures_of_a_killed_worker_are_drawn_in_the_main_process(worlds, tmp_path) -> None:
    results = load_and_analyse_study(worlds.write_random_study(tmp_path, **SMALL).path)
    with ParallelFigureRenderer(NAMES, 2) as renderer:
        for worker in active_children():
            worker.kill()
            worker.join()
        time.sleep(0.3)
        renderer.start(results, tmp_path / "figures")
        files = renderer.finish()
    assert [file.stem for file in files[::2]] == list(NAMES)
    assert all(file.stat().st_size for file in files)


@pytest.mark.end_to_end
def test_worker_error_is_raised_with_its_traceback(worlds, tmp_path) -> None:
    results = load_and_analyse_study(worlds.write_random_study(tmp_path, **SMALL).path)
    folder = tmp_path / "figures"
    (folder / "sides.png").mkdir(parents=True)
    with ParallelFigureRenderer(("sides", "pact"), 2) as renderer:
        renderer.start(results, folder)
        with pytest.raises((IsADirectoryError, PermissionError)) as caught:  # the latter on Windows
            renderer.finish()
    error = caught.value
    assert "in render_figure_to_folder" in str(error.__cause__)


def test_early_error_kills_the_workers() -> None:
    renderer = ParallelFigureRenderer(NAMES, 3)
    workers = {worker.process for worker in renderer._workers}
    assert len(workers) == 2  # in addition to this process
    renderer.__exit__(ValueError, ValueError(), None)
    kill_signal = signal.SIGTERM if sys.platform == "win32" else signal.SIGKILL
    assert {worker.exitcode for worker in workers} == {-kill_signal}


@pytest.mark.end_to_end
@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no process groups to interrupt")
def test_interrupt_stops_all_processes(worlds, tmp_path) -> None:
    path = worlds.write_random_study(tmp_path).path
    code = "import sys, pathlib; from sim.pipeline.save import redraw_study_figures; "
    code += "redraw_study_figures(pathlib.Path(sys.argv[1]), print, workers=2)"
    process = subprocess.Popen(
        [sys.executable, "-u", "-c", code, str(path)], cwd=ROOT, text=True, start_new_session=True,
        stdout=subprocess.PIPE, stderr=subprocess.PIPE, preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    )  # fmt: skip
    assert process.stdout is not None
    assert process.stdout.readline().startswith("figure ")
    os.killpg(process.pid, signal.SIGINT)
    _, stderr = process.communicate(timeout=30)  # returns once every process has closed its pipes
    assert process.returncode in (1, -signal.SIGINT)
    assert stderr.count("KeyboardInterrupt") == 1
    assert stderr.count("Traceback") == 1
