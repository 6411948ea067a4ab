"""Run the worlds of a study batch by batch and collect the results."""

from __future__ import annotations

import math
from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import closing
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.stored_columns import measure_outcome_columns
from sim.studies.simulation.batches import choose_columns_to_record, simulate_world_batch, split_into_batches
from sim.studies.simulation.factory import ModelFactory, WorldIds
from sim.studies.simulation.interrupts import DeferredInterrupt
from sim.studies.simulation.output import (
    AccumulatedRunResults,
    BatchResult,
    FinishedBatch,
    get_result_tables_of_scenario,
)
from sim.studies.simulation.reaction_counts import count_reactions_in_batch
from sim.studies.simulation.workers import map_jobs_across_workers

if TYPE_CHECKING:
    from sim.common.storage.outcome_writer import OutcomeWriter

MAX_BATCH_SIZE = 1000
"""Worlds per batch in a study of the usual size. Larger batches are hardly faster."""

MIN_BATCH_SIZE = 250
"""Worlds per batch in a study with many countries or scenarios. Smaller batches have much more overhead per world."""

COUNTRY_RUNS_PER_BATCH = 24_000
"""Limit on worlds times scenarios times countries, whose yearly values take about 120 MB over 20 years."""

ProgressCallback = Callable[[int], None]
"""Called with the number of worlds completed since the previous call."""


def run_worlds(
    factory: ModelFactory,
    replicates: Iterable[int],
    workers: int | None = None,
    progress: ProgressCallback | None = None,
    *,
    keep: int | None = None,
    outcome_writer: OutcomeWriter | None = None,
    on_all_kept: Callable[[BatchResult], None] | None = None,
    events: bool = False,
    extra_outcomes: Sequence[str] = (),
) -> AccumulatedRunResults:
    """Run the given worlds in every scenario of a study.

    A world's results depend only on its id, not on the batch or process that runs it. Once the first batch has
    finished, Ctrl-C stops the run after the current batch and returns the worlds finished so far.

    Args:
        factory: Builds the models.
        replicates: Ids of the worlds to run.
        workers: Number of processes. By default, large runs use one per core.
        progress: Called after each batch.
        keep: Number of worlds whose yearly values are kept in memory. None keeps all.
        outcome_writer: Receives the outcomes of every world, including those that are not kept.
        on_all_kept: Called with the yearly values as soon as `keep` worlds have finished. Workers go on meanwhile.
        events: Whether to record the events of the worlds that are kept.
        extra_outcomes: Further outcomes for `outcome_writer`, such as `crises.sum@2030`.
    """
    output = AccumulatedRunResults(factory)
    measure = () if outcome_writer is None else (*build_outcome_catalogue(factory.evidence.postures), *extra_outcomes)
    batches = iter_simulated_batches(factory, sorted(replicates), workers, keep, measure, events)
    with DeferredInterrupt() as interrupt, closing(batches):
        for batch in batches:
            n_before = output.n_attempted
            output.add_batch(batch)
            if outcome_writer is not None and batch.outcomes:
                outcome_writer.add(batch.replicates, batch.outcomes)
            interrupt.start_deferring()
            if progress is not None:
                progress(output.n_attempted - n_before)
            if on_all_kept is not None and len(batch.kept) > 0 and output.n_kept == keep:
                on_all_kept(output.merge_batches())
            if interrupt.requested:
                break
    output.interrupted = interrupt.requested
    return output


class _BatchJob(NamedTuple):
    """A batch of worlds to simulate, and what to return of it.

    Attributes:
        ids: World ids.
        keep: Number of worlds whose yearly values are returned.
        measure: The outcomes to return for all worlds.
        events: Whether to return the events of the worlds that are kept.
    """

    ids: WorldIds
    keep: int
    measure: tuple[str, ...]
    events: bool


def iter_simulated_batches(
    factory: ModelFactory,
    replicates: Sequence[int],
    workers: int | None = None,
    keep: int | None = None,
    measure: tuple[str, ...] = (),
    events: bool = False,
) -> Generator[FinishedBatch]:
    """Run worlds in every scenario and yield the result of each batch, in the order of `replicates`.

    Only the first `keep` worlds that finish have yearly values and, if asked for, `events`. All worlds have the
    outcomes in `measure`.
    """
    n_missing = len(replicates) if keep is None else keep
    batch_size = choose_batch_size(factory)
    if workers is not None:  # give every requested worker a batch
        batch_size = min(batch_size, max(math.ceil(len(replicates) / workers), MIN_BATCH_SIZE))
    jobs = [
        _BatchJob(ids, max(n_missing - index * batch_size, 0), measure, events)
        for index, ids in enumerate(split_into_batches(replicates, batch_size))
    ]
    n_worlds = len(replicates) * len(factory.scenarios)
    with closing(map_jobs_across_workers(factory, _run_batch_job, jobs, n_worlds, workers)) as results:
        for job, result in zip(jobs, results, strict=True):
            batch = result
            if len(batch.kept) < min(n_missing, len(batch.replicates)):
                # Earlier worlds have failed, so more of this batch must be kept than was planned.
                batch = _run_batch_job(factory, job._replace(keep=n_missing))
            n_missing -= len(batch.kept)
            yield batch


def choose_batch_size(factory: ModelFactory) -> int:
    """Return the number of worlds to simulate at once in every scenario of a study."""
    country_count = sum(len(arrays.grid.countries) for arrays in factory.scenario_arrays)
    size = max(COUNTRY_RUNS_PER_BATCH // country_count, MIN_BATCH_SIZE)
    if factory.agent is not None:
        size = min(size, 2 * MIN_BATCH_SIZE)  # a rule may be slow, so even a small study needs several jobs
    return min(size, MAX_BATCH_SIZE)


def _run_batch_job(factory: ModelFactory, job: _BatchJob) -> FinishedBatch:
    """Simulate a batch and reduce it to what the study stores, so that a worker process has little to send back."""
    catalogue = build_outcome_catalogue(factory.evidence.postures)
    if job.keep == 0:
        columns = choose_columns_to_record(factory, catalogue.values())
        factory = replace(factory, columns=columns, prebuilt_arrays=factory.scenario_arrays)
    batch, failures = simulate_world_batch(factory, job.ids, events=job.events and job.keep > 0)
    outcomes = []
    if job.measure and len(batch) > 0:
        for scenario in range(len(factory.scenarios)):
            tables = get_result_tables_of_scenario(factory, batch, scenario)
            outcomes.append(measure_outcome_columns([catalogue[name] for name in job.measure], tables))
    return FinishedBatch(
        batch.replicates,
        batch.head(job.keep),
        outcomes,
        failures,
        count_reactions_in_batch(factory, batch.reaction_steps),
    )
