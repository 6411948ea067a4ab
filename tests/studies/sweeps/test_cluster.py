"""Test that a Dask cluster gives the same bytes as a local run, and that its failures lose no finished work.

All schedulers and workers are started by these tests and listen on the loopback interface.
"""

from __future__ import annotations

import json
import logging
import os
import signal
import subprocess
import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from importlib.metadata import version
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from distributed import LocalCluster
from long_run import wait_until

from sim.errors import InputError, RunFailed
from sim.evidence.loader import Evidence
from sim.policy.plugins import load_plugins
from sim.studies.simulation.interrupts import DeferredInterrupt
from sim.studies.sweeps.execution import dask_runner, dask_worker
from sim.studies.sweeps.execution.checkpoint import SweepCheckpoint
from sim.studies.sweeps.execution.dask_runner import DaskSweepExecutor, DaskWorkUnitScheduler
from sim.studies.sweeps.execution.dask_worker import (
    IncompatibleWorkerError,
    SweepWorkerPayload,
    collect_versions_workers_must_match,
)
from sim.studies.sweeps.execution.runner import SweepUnitRunner, run_pending_sweep_units
from sim.studies.sweeps.plan import PreparedSweep

pytestmark = pytest.mark.end_to_end

LEVERS = '''\
from typing import ClassVar, Literal

from sim.policy import Policy


class Summit(Policy):
    """A summit that calms Beijing for a while."""

    example: ClassVar[str] = "{type: summit, start: 2028, calm: 0.3}"

    type: Literal["summit"]
    calm: float

    def apply(self, levers, grid):
        levers.coercion *= 1 - self.calm * grid.cover(self.span)
'''


@pytest.fixture(scope="module")
def address() -> Iterator[str]:
    """The address of a local cluster with two worker processes."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # Dask warns about briefly slow disks
        prepared = dask_runner.start_local_dask_cluster(2)
    with prepared:
        yield prepared.scheduler_address


@pytest.fixture
def notes() -> list[str]:
    """The messages that the cluster sends to the user."""
    return []


@pytest.fixture
def cluster(address: str, notes: list[str]) -> Iterator[DaskSweepExecutor]:
    with DaskSweepExecutor(address, None, notes.append) as prepared:
        yield prepared


def test_cluster_results_are_byte_identical(
    sweep: PreparedSweep, evidence: Evidence, cluster: DaskSweepExecutor, notes: list[str], tmp_path: Path
) -> None:
    store = SweepCheckpoint.create(tmp_path, sweep)
    runner = SweepUnitRunner(sweep.plan, sweep.points, evidence)
    seen: list[int] = []
    store.write_unit(3, runner.run_unit(3))
    assert run_pending_sweep_units(sweep, store, evidence, None, seen.append, cluster.run_units)
    assert (seen[0], sum(seen), notes, cluster.threads) == (4, 30, [], 2)
    for unit in range(8):
        assert (store.folder / "parts" / f"{unit:06}.parquet").read_bytes() == runner.run_unit(unit)


@pytest.mark.usefixtures("isolated_plugins")
def test_custom_policy_types_are_sent_to_workers(
    read: Callable[..., PreparedSweep],
    evidence: Evidence,
    cluster: DaskSweepExecutor,
    tmp_path: Path,
) -> None:
    (tmp_path / "summit.py").write_text(LEVERS, encoding="utf-8")
    load_plugins([tmp_path / "summit.py"])
    base = "base: {extends: status_quo, name: talks, policies: [{id: talks, type: summit, start: 2027, calm: 0.5}]}"
    prepared = read("levers: {policies.talks.calm: [0.1, 0.9]}\ndesign: {type: grid}\nreplicates: 4", base=base)
    ((_, part),) = cluster.run_units(prepared, evidence, [0], DeferredInterrupt())
    assert part == SweepUnitRunner(prepared.plan, prepared.points, evidence).run_unit(0)
    (tmp_path / "summit.py").write_text(f"{LEVERS}\n", encoding="utf-8")
    with pytest.raises(InputError, match=r"summit\.py: has changed"):
        SweepWorkerPayload.from_sweep(prepared, evidence)
    with pytest.raises(IncompatibleWorkerError, match="earlier study"):
        dask_worker._register_policy_types({str(tmp_path / "summit.py"): b"x = 1"}, "a worker")


def test_interrupt_completes_only_running_units(
    sweep: PreparedSweep, evidence: Evidence, cluster: DaskSweepExecutor
) -> None:
    interrupt = DeferredInterrupt()
    parts = cluster.run_units(sweep, evidence, range(8), interrupt)
    next(parts)
    interrupt.requested = True
    assert len(list(parts)) < 7


@pytest.mark.release
def test_incompatible_worker_is_rejected(
    sweep: PreparedSweep, evidence: Evidence, cluster: DaskSweepExecutor, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The error names the worker, and the worker survives."""
    versions = collect_versions_workers_must_match()
    with monkeypatch.context() as patch:
        patch.setattr(dask_worker, "collect_versions_workers_must_match", lambda: {**versions, "pactsim": "99"})
        with pytest.raises(InputError, match=rf"tcp://127\.0\.0\.1:.* pactsim {versions['pactsim']} instead of 99"):
            list(cluster.run_units(sweep, evidence, range(8), DeferredInterrupt()))
    with monkeypatch.context() as patch:
        patch.setattr(dask_runner, "TASK_EXPRESSION", "__import__('sim.of_another_version')")
        with pytest.raises(InputError, match=r"No module named 'sim\.of_another_version'"):
            list(cluster.run_units(sweep, evidence, range(8), DeferredInterrupt()))
    assert len(list(cluster.run_units(sweep, evidence, range(8), DeferredInterrupt()))) == 8
    assert cluster.threads == 2


def test_sweep_stops_when_a_unit_fails_three_times(
    sweep: PreparedSweep,
    evidence: Evidence,
    cluster: DaskSweepExecutor,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(dask_runner, "TASK_EXPRESSION", "{}['nonsense']")
    store = SweepCheckpoint.create(tmp_path, sweep)
    with pytest.raises(RunFailed, match=r"unit \d of 8 failed 3 times.*'nonsense'.*pactsim sweep --resume"):
        run_pending_sweep_units(sweep, store, evidence, None, remote_executor=cluster.run_units)
    assert store.find_finished_units() == set()


class FakeClient:
    """A fake Dask client that records submitted units and never finishes them."""

    def __init__(self) -> None:
        self.asked: list[tuple[int, str | None]] = []

    def subscribe_topic(self, topic: str, handler: Any) -> None: ...

    def submit(self, call: Any, *words: Any, key: str, workers: Any = (None,), allow_other_workers: bool = True) -> Any:
        if call is eval:
            self.asked.append((words[1]["unit"], *workers))
        return SimpleNamespace(key=key, cancelled=lambda: False, add_done_callback=lambda handler: None)


def test_every_worker_has_two_units_for_each_of_its_threads() -> None:
    client: Any = FakeClient()
    scheduler = DaskWorkUnitScheduler(client, b"", range(20), 20)
    threads = {"a": 1, "b": 2}
    for _ in range(2):
        scheduler.submit_units(threads)
        assert client.asked == [(0, "a"), (1, "b"), (2, "a"), (3, "b"), (4, "b"), (5, "b")]
    for key in [key for key, (unit, _, _) in scheduler.running.items() if unit in (0, 3, 4)]:
        del scheduler.running[key]
    scheduler.submit_units({**threads, "c": 1})  # a new worker joins
    assert client.asked[6:] == [(6, "c"), (7, "a"), (8, "c"), (9, "b"), (10, "b")]


@contextmanager
def dask(*words: str) -> Iterator[subprocess.Popen[bytes]]:
    """Run a `dask` command in a subprocess, and kill it on exit."""
    command = [sys.executable, "-m", "dask", *words, "--no-dashboard"]
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
    try:
        yield process
    finally:
        process.kill()
        process.wait()


def read_scheduler_address(file: Path) -> str | None:
    """Return the address in a scheduler's file, or None if it is incomplete. Dask creates the file, then fills it."""
    try:
        return json.loads(file.read_text(encoding="utf-8"))["address"]
    except FileNotFoundError, json.JSONDecodeError:
        return None


@pytest.mark.release
def test_late_workers_are_used_and_lost_scheduler_keeps_finished_units(
    sweep: PreparedSweep, evidence: Evidence, notes: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dask_runner, "TIMEOUT_SECONDS", 5)
    store, file = SweepCheckpoint.create(tmp_path, sweep), tmp_path / "scheduler.json"
    with dask("scheduler", "--host", "127.0.0.1", "--port", "0", "--scheduler-file", str(file)) as process:
        wait_until(process, lambda: read_scheduler_address(file) is not None)
        address = read_scheduler_address(file)
        workers = ExitStack()

        def start_worker_when_notified(note: str) -> None:
            notes.append(note)
            workers.enter_context(dask("worker", address, "--nthreads", "1", "--host", "127.0.0.1"))

        with workers, DaskSweepExecutor(address, None, start_worker_when_notified) as cluster:

            def progress(worlds: int) -> None:
                if len(store.find_finished_units()) == 3:
                    process.kill()

            with pytest.raises(RunFailed, match=rf"{address} was lost.*pactsim sweep --resume"):
                run_pending_sweep_units(sweep, store, evidence, None, progress, cluster.run_units)
    assert notes == [f"{address} has no workers; waiting for one"]
    assert 3 <= len(store.find_finished_units()) < 8


@pytest.mark.release
@pytest.mark.skipif(os.name != "posix", reason="Windows cannot suspend a process with a signal")
@pytest.mark.parametrize("request_name", ["gather", pytest.param("nthreads", marks=pytest.mark.release)])
def test_frozen_scheduler_stops_the_sweep_and_keeps_finished_units(
    sweep: PreparedSweep, evidence: Evidence, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request_name: str
) -> None:
    store, file = SweepCheckpoint.create(tmp_path, sweep), tmp_path / "scheduler.json"
    with dask("scheduler", "--host", "127.0.0.1", "--port", "0", "--scheduler-file", str(file)) as process:
        wait_until(process, lambda: read_scheduler_address(file) is not None)
        address = read_scheduler_address(file)
        worker = dask("worker", address, "--nthreads", "1", "--host", "127.0.0.1", "--no-nanny")
        send = getattr(dask_runner.DaskClientWithTimeout, request_name)

        def freeze_and_send(client: Any, *arguments: Any) -> Any:
            is_empty = arguments == ([],)  # the client answers an empty `gather` itself
            if store.find_finished_units() and not is_empty:
                monkeypatch.setattr(dask_runner, "REQUEST_TIMEOUT_SECONDS", 0.5)
                process.send_signal(signal.SIGSTOP)
            return send(client, *arguments)

        monkeypatch.setattr(dask_runner.DaskClientWithTimeout, request_name, freeze_and_send)
        monkeypatch.setattr(dask_runner, "POLL_SECONDS", 0.01)
        expected = rf"{address} has stopped responding.*pactsim sweep --resume"
        with worker, DaskSweepExecutor(address, None, print) as cluster, pytest.raises(RunFailed, match=expected):
            run_pending_sweep_units(sweep, store, evidence, None, remote_executor=cluster.run_units)
    assert 1 <= len(store.find_finished_units()) < 8


def test_unit_that_times_out_is_not_repeated_forever(
    sweep: PreparedSweep, evidence: Evidence, cluster: DaskSweepExecutor, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dask_runner, "TASK_EXPRESSION", "exec('raise TimeoutError')")
    with pytest.raises(RunFailed, match=r"unit 1 of 8 failed 3 times.*timed out"):
        list(cluster.run_units(sweep, evidence, [0], DeferredInterrupt()))


@pytest.fixture
def idle_cluster() -> Iterator[LocalCluster]:
    """A cluster without workers, whose scheduler runs in this process."""
    with dask_runner.start_local_dask_cluster(0) as prepared:
        yield prepared


def reject_arguments(**arguments: Any) -> None:
    """Fail as a scheduler does when a client of another version sends other arguments."""
    raise TypeError("got an unexpected keyword argument")


def test_sweep_stops_if_a_later_scheduler_drops_every_task(
    sweep: PreparedSweep, evidence: Evidence, idle_cluster: LocalCluster
) -> None:
    idle_cluster.scheduler.stream_handlers["update-graph"] = reject_arguments
    expected = rf"failed 3 times.*check that it has Dask {version('dask')}"
    address = idle_cluster.scheduler_address
    with DaskSweepExecutor(address, None, print) as cluster, pytest.raises(RunFailed, match=expected):
        list(cluster.run_units(sweep, evidence, [0], DeferredInterrupt()))


def test_earlier_scheduler_is_reported_as_bad_input(idle_cluster: LocalCluster) -> None:
    idle_cluster.scheduler.handlers["identity"] = reject_arguments
    expected = rf"--scheduler tcp://.*has Dask {version('dask')}"
    with pytest.raises(InputError, match=expected), DaskSweepExecutor(idle_cluster.scheduler_address, None, print):
        pass


def test_tls_without_certificates_is_reported_as_bad_input(idle_cluster: LocalCluster) -> None:
    address = idle_cluster.scheduler_address.replace("tcp://", "tls://")
    with pytest.raises(InputError, match=r"--scheduler tls://.*TLS settings"), DaskSweepExecutor(address, None, print):
        pass


def test_changed_evidence_is_not_sent(sweep: PreparedSweep, evidence: Evidence) -> None:
    with pytest.raises(InputError, match="has changed"):
        SweepWorkerPayload.from_sweep(replace(sweep, plan=sweep.plan.model_copy(update={"seeds": "0" * 64})), evidence)


@pytest.mark.release
def test_dask_client_warnings_are_silenced() -> None:
    with DaskSweepExecutor(None, 1, print):
        assert not logging.getLogger("distributed.client").isEnabledFor(logging.WARNING)
