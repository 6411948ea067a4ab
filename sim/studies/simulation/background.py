"""`BackgroundJob`, which computes one result on a spare core while the main process simulates and analyses."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import BrokenExecutor, wait
from typing import Generic, Self, TypeVar

from sim.common.utils.parallel import WorkerPool, has_spare_core
from sim.policy.plugins import get_loaded_plugins
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.request import RunRequest
from sim.studies.simulation.workers import MIN_PARALLEL_WORLDS, WorkerSetup, initialize_worker, run_job_in_worker

MIN_BACKGROUND_RUNS = 500
"""Smaller studies are finished before another process is of use."""

_POLL_SECONDS = 0.1  # on Windows, Ctrl-C does not end a wait that has no timeout

Job = TypeVar("Job")
JobResult = TypeVar("JobResult")


def leaves_a_core_idle(request: RunRequest, n_worlds: int) -> bool:
    """Return whether a study takes some seconds on one core by default, and may start a process on another.

    A user's rule or plugin stays in the main process.
    """
    is_medium = MIN_BACKGROUND_RUNS <= n_worlds < MIN_PARALLEL_WORLDS / len(request.scenarios)
    has_user_code = request.agent is not None or bool(get_loaded_plugins())
    return request.workers is None and is_medium and not has_user_code and has_spare_core()


class BackgroundJob(Generic[JobResult]):
    """A call of `function(factory, job)` in another process, which ends when this context is left.

    Attributes:
        worker: That process. It can be given further work.
    """

    def __init__(self, factory: ModelFactory, function: Callable[[ModelFactory, Job], JobResult], job: Job) -> None:
        """Start the process. `function` must be defined at the top level of a module."""
        self.worker = WorkerPool(1, initialize_worker, WorkerSetup.from_factory(factory), may_fork=True)
        self._future = self.worker.executor.submit(run_job_in_worker, function, job)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self.worker.kill()  # quicker than the process's own clean-up
        self.worker.executor.shutdown(wait=True, cancel_futures=True)

    @property
    def is_running(self) -> bool:
        """Whether `wait_for_result` would have to wait."""
        return not self._future.done()

    def wait_for_result(self) -> JobResult | None:
        """Return the result, or None if the process was killed."""
        while self.is_running:
            wait([self._future], _POLL_SECONDS)
        try:
            reply = self._future.result()
        except BrokenExecutor:
            return None
        return None if reply is None else reply.result
