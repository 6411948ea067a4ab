"""A single worker process returns results and errors, and reports its own death."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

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


def test_no_thread_is_started_that_would_prevent_a_fork() -> None:
    threads = set(threading.enumerate())
    worker = WorkerProcess(int)
    assert set(threading.enumerate()) <= threads
    worker.kill()
