"""The options that choose where a sweep or a ranking runs, and the connection to a Dask cluster."""

from __future__ import annotations

from contextlib import AbstractContextManager, nullcontext
from enum import StrEnum
from typing import TYPE_CHECKING, Annotated

from sim.errors import InputError, InputProblem, SourceLocation, require_optional_package
from sim.pipeline.options import make_cli_value_option
lazy from sim.studies.sweeps.execution.dask_runner import DaskSweepExecutor

if TYPE_CHECKING:
    from sim.pipeline.question import QuestionSession


class SweepExecutorChoice(StrEnum):
    """Values of `--executor`."""

    local = "local"
    dask = "dask"


ExecutorOption = Annotated[
    SweepExecutorChoice, make_cli_value_option("--executor", "NAME", "Where to run: local or dask.")
]
SchedulerOption = Annotated[
    str | None, make_cli_value_option("--scheduler", "ADDRESS", "Dask scheduler. [default: start a local cluster]")
]


def connect_dask_cluster(
    session: QuestionSession, executor: SweepExecutorChoice, scheduler: str | None
) -> AbstractContextManager[DaskSweepExecutor | None]:
    """Return a context manager that connects to the Dask cluster, or that yields None for the local executor."""
    problems = []
    if scheduler is not None and executor == SweepExecutorChoice.local:
        problems.append(InputProblem(SourceLocation("--scheduler"), "", "requires --executor dask"))
    if scheduler is not None and session.workers is not None:
        message = "cannot be used with --scheduler; the cluster has its own workers"
        problems.append(InputProblem(SourceLocation("--workers"), "", message))
    if problems:
        raise InputError(problems)
    if executor == SweepExecutorChoice.local:
        return nullcontext()

    require_optional_package("--executor dask", "distributed", "distributed")

    return DaskSweepExecutor(scheduler, session.workers, lambda line: session.warn([line]))
