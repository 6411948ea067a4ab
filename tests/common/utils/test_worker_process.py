"""A single worker process returns results and errors, and reports its own death."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from multiprocessing.connection import _ConnectionBase

import pytest

from sim.common.utils.worker_process import WorkerLostError, WorkerProcess


@pytest.fixture
def worker(tmp_path) -> Iterator[WorkerProcess]:
    started = WorkerProcess(os.chdir, tmp_path)
    yield started
    started.kill()


def test_calls_follow_the_initializer_and_survive_an_error(worker: WorkerProcess, tmp_path) -> None:
    assert tmp_path.samefile(worker.call(os.getcwd))
    with pytest.raises(ZeroDivisionError) as caught:
        worker.call(divmod, 1, 0)
    assert "Traceback" in str(caught.value.__cause__)
    assert worker.call(bytes, 10**6) == bytes(10**6)  # more than a pipe holds


def test_killing_ends_a_call_and_refuses_later_ones(worker: WorkerProcess) -> None:
    worker.call(int)
    with ThreadPoolExecutor(1) as thread:
        call = thread.submit(worker.call, time.sleep, 600)
        worker.kill()
        assert isinstance(call.exception(timeout=60), WorkerLostError)
    with pytest.raises(WorkerLostError):
        worker.call(int)


@pytest.mark.parametrize("size", [1, 10**6])
def test_a_worker_that_dies_while_it_starts_is_reported(monkeypatch: pytest.MonkeyPatch, size: int) -> None:
    open_ends = []  # as on Windows, where the parent holds the worker's end of the pipe until the worker takes it
    monkeypatch.setattr(_ConnectionBase, "__exit__", lambda end, *_: open_ends.append(end))
    worker = WorkerProcess(int)
    worker.kill()
    thread = ThreadPoolExecutor(1)
    try:
        assert isinstance(thread.submit(worker.call, len, bytes(size)).exception(timeout=20), WorkerLostError)
    finally:
        open_ends.clear()


def test_no_thread_is_started_that_would_prevent_a_fork() -> None:
    threads = set(threading.enumerate())
    worker = WorkerProcess(int)
    assert set(threading.enumerate()) <= threads
    worker.kill()
