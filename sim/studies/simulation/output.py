"""Containers for the results of simulated worlds.

Array shapes use R for worlds (replicates), T for time steps, N for countries and F for flashpoints.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.measurement import BatchTableArrays, YearlyTableArrays
from sim.common.schema.outcomes.stored_columns import OutcomeColumns
from sim.model.event_log import EVENT_DTYPE, EventArray
from sim.model.numerics import Ints
from sim.model.recorder import BatchResultRecorder
from sim.scenario.schedule import get_category_labels
from sim.studies.simulation.factory import ModelFactory, WorldIds
from sim.studies.simulation.reaction_counts import ReactionCounts

Floats = NDArray[np.float64]


@dataclass(frozen=True)
class WorldFailure:
    """A world that raised an exception or produced a non-finite value.

    Attributes:
        scenario: Name of the scenario in which it failed.
        replicate: Id of the world.
        error: One-line description of the error.
        traceback: Formatted traceback, or an empty string if no exception was raised.
    """

    scenario: str
    replicate: int
    error: str
    traceback: str


@dataclass(frozen=True)
class BatchResult:
    """Yearly values of finished worlds, with one array per scenario for each table.

    The columns are those of `ModelFactory.columns`.

    Attributes:
        replicates: World ids in ascending order, shape (R,).
        countries: Arrays of shape (R, T, N, columns).
        theatre: Arrays of shape (R, T, columns).
        flashpoints: Arrays of shape (R, T, F, columns).
        events: The events, whose field `world` is a position in `replicates`. Empty unless they were recorded.
        reaction_steps: The step in which each policy with a condition first acted, or 0; shape (R, policies).
    """

    replicates: WorldIds
    countries: tuple[Floats, ...]
    theatre: tuple[Floats, ...]
    flashpoints: tuple[Floats, ...]
    events: tuple[EventArray, ...]
    reaction_steps: tuple[Ints, ...]

    def __len__(self) -> int:
        return len(self.replicates)

    def select(self, worlds: slice) -> BatchResult:
        """Return a view of some consecutive worlds, given by their positions."""
        if worlds.indices(len(self)) == (0, len(self), 1):
            return self
        return BatchResult(
            replicates=self.replicates[worlds],
            countries=tuple(values[worlds] for values in self.countries),
            theatre=tuple(values[worlds] for values in self.theatre),
            flashpoints=tuple(values[worlds] for values in self.flashpoints),
            events=tuple(_select_events(events, *worlds.indices(len(self))[:2]) for events in self.events),
            reaction_steps=tuple(steps[worlds] for steps in self.reaction_steps),
        )

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the arrays in the order in which they lie in memory. NumPy would rearrange them, which is slow."""
        tables = (self.countries, self.theatre, self.flashpoints)
        swapped = [[values.swapaxes(0, -1) for values in table] for table in tables]
        return _unpickle_batch, (self.replicates, swapped, self.events, self.reaction_steps)

    def head(self, count: int) -> BatchResult:
        """Return the first `count` worlds. They are copied if there are others, so that those can be freed."""
        if count >= len(self):
            return self
        return BatchResult(
            replicates=self.replicates[:count].copy(),
            countries=tuple(values[:count].copy("K") for values in self.countries),
            theatre=tuple(values[:count].copy("K") for values in self.theatre),
            flashpoints=tuple(values[:count].copy("K") for values in self.flashpoints),
            events=tuple(_select_events(events, 0, count) for events in self.events),
            reaction_steps=tuple(steps[:count].copy() for steps in self.reaction_steps),
        )


def _unpickle_batch(
    replicates: WorldIds, tables: Sequence[Sequence[Floats]], events: tuple[EventArray, ...], steps: tuple[Ints, ...]
) -> BatchResult:
    countries, theatre, flashpoints = (tuple(values.swapaxes(0, -1) for values in table) for table in tables)
    return BatchResult(replicates, countries, theatre, flashpoints, events, steps)


def _select_events(events: EventArray, start: int, stop: int) -> EventArray:
    """Return a copy of the events of some consecutive worlds, which are then numbered from 0."""
    selected = events[slice(*np.searchsorted(events["world"], (start, stop)))]
    selected = selected.view(np.uint8).copy().view(EVENT_DTYPE)  # NumPy copies plain bytes much faster than records
    selected["world"] -= start
    return selected


def _concat_events(batches: Sequence[BatchResult], scenario: int) -> EventArray:
    events = np.concatenate([batch.events[scenario].view(np.uint8) for batch in batches]).view(EVENT_DTYPE)
    first_worlds = np.cumsum([0, *map(len, batches[:-1])], dtype=np.int32)
    events["world"] += np.repeat(first_worlds, [len(batch.events[scenario]) for batch in batches])
    return events


@dataclass(frozen=True)
class FinishedBatch:
    """What a study stores of a batch of worlds.

    Attributes:
        replicates: Ids of the worlds that finished in every scenario.
        kept: Yearly values of the first of these worlds, possibly none or all.
        outcomes: Outcomes of all these worlds in each scenario. Empty if they were not measured.
        failures: The worlds that failed.
        reactions: When the policies with a condition acted in all finished worlds.
    """

    replicates: WorldIds
    kept: BatchResult
    outcomes: Sequence[OutcomeColumns]
    failures: Sequence[WorldFailure]
    reactions: ReactionCounts = field(default_factory=Counter)


def records_to_batch_result(
    ids: WorldIds, records: Sequence[BatchResultRecorder], mask: NDArray[np.bool_] | None = None
) -> BatchResult:
    """Combine the models' records, one per scenario, into a batch result.

    Args:
        ids: Ids of the recorded worlds, shape (R,).
        records: Recorded arrays, in which worlds are the last axis.
        mask: Worlds to include, shape (R,). None includes all without copying.
    """
    selected = slice(None) if mask is None else mask

    def reorder_axes(values: Floats) -> Floats:
        """Move worlds to the first axis, which leaves columns on the last."""
        return np.moveaxis(values[..., selected], -1, 0)

    return BatchResult(
        replicates=ids[selected],
        countries=tuple(reorder_axes(record.countries) for record in records),
        theatre=tuple(reorder_axes(record.theatre) for record in records),
        flashpoints=tuple(reorder_axes(record.flashpoints) for record in records),
        events=tuple(record.events.to_array(mask) if record.events else np.empty(0, EVENT_DTYPE) for record in records),
        reaction_steps=tuple(record.reaction_steps.T[selected] for record in records),
    )


def concat_batches(batches: Sequence[BatchResult]) -> BatchResult:
    """Concatenate one or more batch results along the world axis."""
    if len(batches) == 1:
        return batches[0]

    def concat_by_scenario(tables: Iterable[tuple[NDArray[Any], ...]]) -> tuple[NDArray[Any], ...]:
        return tuple(np.concatenate(arrays) for arrays in zip(*tables, strict=True))

    return BatchResult(
        replicates=np.concatenate([batch.replicates for batch in batches]),
        countries=concat_by_scenario(batch.countries for batch in batches),
        theatre=concat_by_scenario(batch.theatre for batch in batches),
        flashpoints=concat_by_scenario(batch.flashpoints for batch in batches),
        events=tuple(_concat_events(batches, scenario) for scenario in range(len(batches[0].events))),
        reaction_steps=concat_by_scenario(_pad_reaction_steps(batches)),
    )


def _pad_reaction_steps(batches: Sequence[BatchResult]) -> Iterator[tuple[Ints, ...]]:
    """Give the `reaction_steps` of all batches the same width. The worlds of a sweep can follow different scenarios."""
    widths = np.max([[steps.shape[1] for steps in batch.reaction_steps] for batch in batches], axis=0)
    for batch in batches:
        yield tuple(
            np.pad(steps, ((0, 0), (0, width - steps.shape[1])))
            for steps, width in zip(batch.reaction_steps, widths, strict=True)
        )


def make_empty_batch_result(factory: ModelFactory, scenario_indices: Iterable[int] | None = None) -> BatchResult:
    """Create a batch result that has no worlds but otherwise the right shapes for some scenarios, by default all."""
    if scenario_indices is None:
        scenario_indices = range(len(factory.scenarios))
    countries = []
    theatre = []
    flashpoints = []
    for index in scenario_indices:
        grid = factory.scenario_arrays[index].grid
        n_steps = len(grid.starts)
        countries.append(np.empty((0, n_steps, len(grid.countries), len(factory.country_columns))))
        theatre.append(np.empty((0, n_steps, len(factory.columns.theatre))))
        flashpoints.append(np.empty((0, n_steps, len(grid.flashpoints), len(factory.columns.flashpoints))))
    events = tuple(np.empty(0, EVENT_DTYPE) for _ in countries)
    steps = tuple(np.empty((0, 0), np.intp) for _ in countries)
    return BatchResult(np.empty(0, np.int64), tuple(countries), tuple(theatre), tuple(flashpoints), events, steps)


def get_result_tables_of_scenario(
    factory: ModelFactory, batch: BatchResult, scenario: int, years: tuple[int, int] | None = None
) -> dict[str, YearlyTableArrays]:
    """Return one scenario's tables by name, in the form that `measure_outcome` takes.

    Args:
        factory: The factory that built the models.
        batch: The finished worlds.
        scenario: Index of the scenario.
        years: First and last year to include. None includes all years.
    """
    grid = factory.scenario_arrays[scenario].grid
    steps = slice(None)
    if years is not None:
        first_year, last_year = years
        steps = slice(*np.searchsorted(grid.starts, (first_year, last_year + 1)))

    def wrap(values: Floats, columns: tuple[str, ...], units: tuple[str, ...]) -> YearlyTableArrays:
        return BatchTableArrays(values[:, steps], columns, units, grid.starts[steps], get_category_labels(grid))

    return {
        "countries": wrap(batch.countries[scenario], factory.country_columns, grid.countries),
        "theatre": wrap(batch.theatre[scenario][:, :, None], factory.columns.theatre, (ALL,)),
        "flashpoints": wrap(batch.flashpoints[scenario], factory.columns.flashpoints, grid.flashpoints),
    }


@dataclass
class AccumulatedRunResults:
    """Results of a run, accumulated batch by batch in order of world id.

    A world that fails in one scenario is dropped from all of them, so that comparisons stay paired.

    Attributes:
        factory: The factory that built the models.
        batches: Yearly values of the worlds that are kept in memory.
        replicates: Ids of all finished worlds, one array per batch.
        failures: The worlds that failed.
        interrupted: Whether the user pressed Ctrl-C during the run.
        reactions: When the policies with a condition acted in all finished worlds.
    """

    factory: ModelFactory
    batches: list[BatchResult] = field(default_factory=list)
    replicates: list[WorldIds] = field(default_factory=list)
    failures: list[WorldFailure] = field(default_factory=list)
    interrupted: bool = False
    reactions: ReactionCounts = field(default_factory=Counter)

    @property
    def n_finished(self) -> int:
        """Number of worlds that finished in every scenario."""
        return sum(len(ids) for ids in self.replicates)

    @property
    def n_attempted(self) -> int:
        """Number of worlds that finished or failed."""
        failed_ids = {failure.replicate for failure in self.failures}
        return self.n_finished + len(failed_ids)

    @property
    def n_kept(self) -> int:
        """Number of worlds whose yearly values are in memory."""
        return sum(len(batch) for batch in self.batches)

    def add_batch(self, batch: FinishedBatch) -> None:
        """Add the finished and the failed worlds of the next batch."""
        self.failures += sorted(batch.failures, key=lambda failure: (failure.replicate, failure.scenario))
        self.reactions.update(batch.reactions)
        if len(batch.replicates) > 0:
            self.replicates.append(batch.replicates)
        if len(batch.kept) > 0:
            self.batches.append(batch.kept)

    def merge_batches(self) -> BatchResult:
        """Return all kept worlds as one batch, which replaces the separate batches to save memory."""
        if not self.batches:
            self.batches = [make_empty_batch_result(self.factory)]
        if len(self.batches) > 1:
            # The countries take most of the memory, so the pieces of a scenario are freed as soon as they are joined.
            pieces = list(zip(*(batch.countries for batch in self.batches), strict=True))
            self.batches = [replace(batch, countries=()) for batch in self.batches]
            countries = []
            while pieces:
                countries.append(np.concatenate(pieces.pop(0)))
            self.batches = [replace(concat_batches(self.batches), countries=tuple(countries))]
        return self.batches[0]
