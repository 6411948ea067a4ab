"""Tests of `pactsim sweep`: after a kill, Ctrl-C or a full disk, it resumes with identical results."""

from __future__ import annotations

import hashlib
import re
import socket
import subprocess
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import long_run
import psutil
import pytest
from cli_results import RunCli
from long_run import TIMEOUT_SECONDS, interrupt_process, kill_process_group, wait_until

FILE = """
title: Trust under tariffs
question: How far do duties move trust?
base: {extends: tariffs_rise, name: duties, horizon: {end: 2028}}
levers: {policies.tariffs.change: {low: 0, high: 30, levels: 3}}
uncertainties: {parameters.tariff_trust: evidence, parameters.faith: {low: 0.3, high: 1, levels: 2}}
design: {type: grid}
replicates: %d
countries: [JPN]
"""
MANY = 500  # worlds at each of 30 points: eight units of some tenths of a second
DASK = ("--executor", "dask", "--workers", "2")


def digests(folder: Path) -> dict[str, str]:
    return {path.name: hashlib.sha256(path.read_bytes()).hexdigest() for path in sorted((folder / "tables").iterdir())}


def parts(home: Path) -> list[Path]:
    return sorted(home.glob("results/*/parts/[0-9]*.parquet"))


start = partial(long_run.start_pactsim, "sweep")


def begun(home: Path, *words: str, units: int = 2) -> subprocess.Popen[bytes]:
    """Start a sweep and wait until some of its parts have finished."""
    process = start("duties.yaml", "--no-figures", *words, cwd=home)
    wait_until(process, lambda: len(parts(home)) >= units)
    return process


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the sweep file and, in `whole`, the study from an uninterrupted run."""
    folder = tmp_path_factory.mktemp("sweeps")
    (folder / "duties.yaml").write_text(FILE % MANY, encoding="utf-8")
    process = start("duties.yaml", "--results", "whole", "--no-figures", cwd=folder)
    assert process.communicate(timeout=TIMEOUT_SECONDS)[1] == b""
    return folder


@pytest.fixture
def place(home: Path) -> Iterator[Path]:
    """The same folder without other results."""
    yield home
    subprocess.run(["rm", "-rf", str(home / "results")], check=True)


def unfinished(home: Path) -> Path:
    (folder,) = (path for path in (home / "results").iterdir() if not path.name.startswith("."))
    return folder


def same(home: Path) -> None:
    """Check that a resumed study equals the uninterrupted one."""
    (whole,) = (home / "whole").iterdir()
    assert digests(unfinished(home)) == digests(whole)
    assert not (unfinished(home) / "parts").exists()


@pytest.fixture
def resumed(run_cli: RunCli) -> Callable[[Path], None]:
    """Resume the sweep in a folder and check that it equals the uninterrupted one."""

    def resume(home: Path) -> None:
        result = run_cli("sweep", "--resume", f"results/{unfinished(home).name}", "--no-figures", "--details", cwd=home)
        assert (result.code, result.err) == (0, "")
        assert result.out.endswith("\nAgain:   pactsim sweep duties.yaml\n")  # and not the command that continued it
        same(home)

    return resume


@pytest.mark.sample(2)
@pytest.mark.end_to_end
@pytest.mark.parametrize("workers", ["1", "2"])
def test_killed_sweep_resumes_with_identical_tables(place: Path, workers: str, resumed: Callable[[Path], None]) -> None:
    kill_process_group(begun(place, "--workers", workers))
    assert {path.name for path in unfinished(place).glob("[!.]*")} == {"unfinished.json", "points.parquet", "parts"}
    kept = {path.name: path.stat().st_mtime_ns for path in parts(place)}
    kill_process_group(begun(place, "--workers", workers, units=len(kept) + 1))  # the same command, and again
    now = {path.name: path.stat().st_mtime_ns for path in parts(place)}
    assert {name: now[name] for name in kept} == kept  # nothing that was done is done again
    resumed(place)


@pytest.mark.release
@pytest.mark.end_to_end
@pytest.mark.parametrize("words", [(), DASK])
def test_ctrl_c_keeps_what_is_done_and_says_how_to_continue(
    place: Path, words: tuple[str, ...], resumed: Callable[[Path], None]
) -> None:
    code, out, err = interrupt_process(begun(place, *words, units=1))
    assert (code, out) == (130, "")
    assert f"{len(parts(place))} of 8 units" in err
    assert f"pactsim sweep --resume results/{unfinished(place).name}" in err
    assert not list((place / "results").glob(".*"))
    resumed(place)


def hands(process: subprocess.Popen[bytes], *, may_be_forked: bool = False) -> list[psutil.Process]:
    """Return the program's two worker processes."""

    def there() -> list[psutil.Process]:
        program = psutil.Process(process.pid)
        forked = program.cmdline() if may_be_forked else None
        return [one for one in program.children() if "spawn_main" in "".join(one.cmdline()) or one.cmdline() == forked]

    wait_until(process, lambda: len(there()) == 2)
    return there()


@pytest.mark.release
@pytest.mark.end_to_end
def test_killed_worker_loses_only_its_current_part(place: Path, resumed: Callable[[Path], None]) -> None:
    process = begun(place, "--workers", "2")
    hands(process, may_be_forked=True)[0].kill()
    _, err = process.communicate(timeout=TIMEOUT_SECONDS)
    assert process.returncode == 1
    assert f"pactsim sweep --resume results/{unfinished(place).name}" in err.decode()
    resumed(place)


@pytest.mark.release
@pytest.mark.end_to_end
def test_killed_cluster_worker_does_not_affect_the_results(place: Path) -> None:
    process = start("duties.yaml", "--no-figures", *DASK, cwd=place)
    first, second = hands(process)
    wait_until(process, lambda: len(parts(place)) >= 2)
    first.kill()
    _, err = process.communicate(timeout=TIMEOUT_SECONDS)
    assert process.returncode == 0, err
    assert re.fullmatch(r"note: .* unit \d+ of 8: its worker tcp://127\.0\.0\.1:\d+ was lost\n", err.decode())
    assert not second.is_running()  # nothing is left behind
    same(place)


@pytest.mark.release
@pytest.mark.end_to_end
def test_full_disk_is_reported(place: Path, resumed: Callable[[Path], None]) -> None:
    """A file size limit simulates a disk with room for the plan but not for any results."""
    resource = pytest.importorskip("resource", reason="Windows has no file size limits")

    def limited() -> None:
        resource.setrlimit(resource.RLIMIT_FSIZE, (60_000, 60_000))

    process = start("duties.yaml", "--no-figures", cwd=place, before_exec=limited)
    out, err = process.communicate(timeout=TIMEOUT_SECONDS)
    assert (process.returncode, out) == (1, b"")
    (line,) = err.decode().splitlines()
    assert "file too large" in line
    assert f"pactsim sweep --resume results/{unfinished(place).name}" in line
    resumed(place)


@pytest.mark.slow
@pytest.mark.release
def test_figures_are_drawn_and_drawn_again(tmp_path: Path, run_cli: RunCli) -> None:
    """A two-dimensional grid gets a heatmap too; other designs get a chart of each dimension's effect."""
    (tmp_path / "map.yaml").write_text((FILE % 4).replace("parameters.tariff_trust: evidence, ", ""), encoding="utf-8")
    (tmp_path / "duties.yaml").write_text(FILE % 8, encoding="utf-8")
    for name, drawn in (("map", {"heatmap", "response"}), ("duties", {"response"})):
        assert run_cli("sweep", f"{name}.yaml").code == 0
        (folder,) = tmp_path.glob(f"results/sweep-{name}-*")
        before = {path.name: path.read_bytes() for path in (folder / "figures").iterdir()}
        assert {name.partition(".")[0].partition("-")[0] for name in before} == drawn  # a map for each outcome
        assert run_cli("plot", str(folder)).code == 0
        again = {path.name: path.read_bytes() for path in (folder / "figures").iterdir()}  # and those for a second look
        assert before.items() <= again.items()
    page = (folder / "summary.md").read_text(encoding="utf-8")
    assert "*How far do duties move trust?*" in page
    assert "| `parameters.tariff_trust` | uncertainty | 0.05 to 0.5" in page
    assert "| Trust in the US | `policies.tariffs.change` |" in page
    assert "`response.png`" in page
    repeated = run_cli("run", "--from", str(folder))
    assert (repeated.code, "pactsim sweep duties.yaml" in repeated.err) == (2, True)


@pytest.mark.slow
def test_sweep_without_dimensions(tmp_path: Path, run_cli: RunCli) -> None:
    (tmp_path / "one.yaml").write_text("base: status_quo\ndesign: {type: grid}\nreplicates: 3\n", encoding="utf-8")
    result = run_cli("sweep", "one.yaml", "--set", "horizon.end=2028")
    assert result.code == 0, result.err
    assert "2026-2028, 3 paired runs per point" in result.out
    assert "  Japan " in result.out


@pytest.mark.end_to_end
def test_unreachable_scheduler_is_reported(run_cli: RunCli, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """The error comes before any work. The scheduler is a local socket that accepts connections and never replies."""
    from sim.studies.sweeps.execution import dask_runner

    monkeypatch.setattr(dask_runner, "TIMEOUT_SECONDS", 1)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        address = f"127.0.0.1:{silent.getsockname()[1]}"
        dask = ("sweep", "disputed_numbers", "--executor", "dask", "--scheduler")
        result = run_cli(*dask, f"tcp://{address}")
        assert (result.code, result.out) == (2, "")
        assert result.err.startswith(f"--scheduler tcp://{address}: ")
        result = run_cli(*dask, f"tcp://{address}", "--workers", "2")
        assert (result.code, result.err.partition(":")[0]) == (2, "--workers")
    monkeypatch.setattr(dask_runner, "Client", None)  # what is no address is never tried
    result = run_cli(*dask, "here")
    assert (result.code, result.err.partition(": ")[0]) == (2, "--scheduler here")
    assert list(tmp_path.iterdir()) == []


def test_a_package_that_is_missing_is_named(run_cli: RunCli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sim.errors.find_spec", lambda name: None)
    result = run_cli("sweep", "coefficients", "--executor", "dask")
    assert (result.code, result.out) == (2, "")
    assert result.err.startswith("--executor dask: ")
    assert result.err.endswith("pip install distributed\n")
