"""`BackgroundTasks`, which a spare core works through while the main process simulates and analyses."""

from __future__ import annotations

import threading
from collections.abc import Callable, Hashable, Mapping
from concurrent.futures import BrokenExecutor, Future, wait
from contextlib import suppress
from typing import Any, Self

from sim.common.utils.interrupts import shield_from_interrupts
from sim.common.utils.parallel import WorkerPool, has_spare_core
from sim.policy.plugins import get_loaded_plugins
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.request import RunRequest
from sim.studies.simulation.workers import MIN_PARALLEL_WORLDS, WorkerSetup, initialize_worker, run_job_in_worker

MIN_BACKGROUND_RUNS = 500
"""Smaller studies are finished before another process is of use."""

_POLL_SECONDS = 0.1  # on Windows, Ctrl-C does not end a wait that has no timeout

Task = Callable[[], Any]
"""A piece of work that gives the same result in any process."""

TaskRunner = Callable[[Mapping[Any, Task]], Mapping[Any, Any]]
"""Returns the results of some tasks, under the same keys."""


def run_tasks_here(tasks: Mapping[Any, Task]) -> Mapping[Any, Any]:
    """Return the results of some tasks, computed in this process."""
    return {key: task() for key, task in tasks.items()}


def leaves_a_core_idle(request: RunRequest, n_worlds: int) -> bool:
    """Return whether a study takes some seconds on one core by default, and may start a process on another.

    A user's rule or plugin stays in the main process.
    """
    is_medium = MIN_BACKGROUND_RUNS <= n_worlds < MIN_PARALLEL_WORLDS / len(request.scenarios)
    has_user_code = request.agent is not None or bool(get_loaded_plugins())
    return request.workers is None and is_medium and not has_user_code and has_spare_core()


class BackgroundTasks:
    """Tasks that another process works through in order. That process ends with this context.

    Tasks cannot be pickled, so each process defines them for itself, and only their keys are exchanged. When the main
    process needs some results, it does those that the other has not started.

    Attributes:
        worker: The other process. It starts no task while it is lent for other work.
    """

    def __init__(self, factory: ModelFactory, define_tasks: Callable[[ModelFactory], Mapping[Any, Task]]) -> None:
        """Start the process, which calls `define_tasks(factory)`. That function and the keys must be picklable."""
        self.worker = WorkerPool(1, initialize_worker, WorkerSetup.from_factory(factory), may_fork=True)
        self._lock = threading.Lock()
        self._claims: dict[Hashable, Future[Any] | None] = {}  # None for the tasks of the main process
        keys = self.worker.executor.submit(run_job_in_worker, _define_tasks_in_worker, define_tasks)
        self._dispatcher = threading.Thread(target=self._hand_out_tasks, args=(keys,), daemon=True)
        with shield_from_interrupts():
            self._dispatcher.start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self.worker.kill()  # quicker than the process's own clean-up
        self.worker.executor.shutdown(wait=True, cancel_futures=True)
        self.worker.is_free.set()
        self._dispatcher.join()

    def complete(self, tasks: Mapping[Any, Task]) -> Mapping[Any, Any]:
        """Return the results of some tasks, computing those that the other process has not started."""
        results = {}
        for key, task in tasks.items():
            with self._lock:
                future = self._claims.setdefault(key, None)
            if future is None:
                results[key] = task()
        return {key: results[key] if key in results else self._fetch_result(key, task) for key, task in tasks.items()}

    def _fetch_result(self, key: Hashable, task: Task) -> Any:
        """Wait for the other process. If it was killed, do its task here."""
        future = self._claims[key]
        assert future is not None
        while not future.done():
            wait([future], _POLL_SECONDS)
        with suppress(BrokenExecutor):
            return future.result().result
        return task()

    def _hand_out_tasks(self, keys: Future[Any]) -> None:
        """Submit one task at a time, because a process pool cannot give back the jobs that it has queued."""
        with suppress(Exception):  # `complete` raises the error of a task, and does those that are not handed out
            for key in keys.result().result:
                self.worker.is_free.wait()
                with self._lock:
                    if key in self._claims:
                        continue
                    future = self._claims[key] = self.worker.executor.submit(run_job_in_worker, _run_task, key)
                future.result()


_worker_tasks: dict[Hashable, Task] = {}


def _define_tasks_in_worker(
    factory: ModelFactory, define_tasks: Callable[[ModelFactory], Mapping[Any, Task]]
) -> list[Hashable]:
    _worker_tasks.update(define_tasks(factory))
    return list(_worker_tasks)


def _run_task(factory: ModelFactory, key: Hashable) -> Any:
    return _worker_tasks[key]()
