"""Simulate a study's worlds again under other scenarios, without repeating work that is already done."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

import numpy as np

from sim.common.schema.outcomes.table_arrays import YearlyTableArrays
from sim.model.inputs import ScenarioArrays
from sim.model.recorder import NO_COLUMNS, RecordedColumns
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory, WorldIds
from sim.studies.simulation.model_cache import ModelCache
from sim.studies.simulation.output import BatchResult, get_result_tables_of_scenario

if TYPE_CHECKING:
    from sim.agents.country import Country

RERUN_BATCH_SIZE = 1024
"""Worlds per batch in reruns. They record little, so they can afford large batches, which have less overhead."""

_FIELDS_WITHOUT_EFFECT = ("name", "title", "description", "replicates", "seed")
"""Fields of a scenario that do not affect its worlds within a study, in which the first scenario's seed applies."""


def make_rerun_factory(factory: ModelFactory) -> ModelFactory:
    """Return a factory for the same scenarios that records nothing, and shares a cache with those derived from it."""
    return replace(factory, columns=NO_COLUMNS, cache=ModelCache())


def make_factory_for_same_worlds(
    factory: ModelFactory,
    scenarios: Iterable[Scenario],
    prebuilt_arrays: tuple[ScenarioArrays, ...] = (),
    columns: RecordedColumns = NO_COLUMNS,
) -> ModelFactory:
    """Return a factory for the same worlds under other scenarios, which are renamed to their indices."""
    first = factory.scenarios[0]
    renamed = [
        scenario.model_copy(update={"name": str(index), "seed": first.seed, "draws": first.draws})
        for index, scenario in enumerate(scenarios)
    ]
    return replace(
        factory,
        scenarios=tuple(renamed),
        prebuilt_arrays=prebuilt_arrays,
        fallbacks=set(factory.fallbacks),
        columns=columns,
    )


@dataclass(frozen=True)
class RecordedWorlds:
    """The yearly values that a study has in memory, which need not be simulated again.

    Attributes:
        factory: the factory of the study.
        batch: the worlds that the study has kept.
    """

    factory: ModelFactory
    batch: BatchResult

    def find_tables(
        self, scenario: Scenario, ids: WorldIds, rule: type[Country] | None = None
    ) -> dict[str, YearlyTableArrays] | None:
        """Return the tables of some consecutive worlds under a scenario and a rule, or None if the study lacks them."""
        start = int(np.searchsorted(self.batch.replicates, ids[0]))
        worlds = self.batch.select(slice(start, start + len(ids)))
        if not np.array_equal(worlds.replicates, ids):
            return None
        for index, recorded_scenario in enumerate(self.factory.scenarios):
            if have_same_results(scenario, recorded_scenario) and self.factory.get_rule(index) is rule:
                return get_result_tables_of_scenario(self.factory, worlds, index)
        return None


def have_same_results(first: Scenario, second: Scenario) -> bool:
    """Return whether two scenarios have the same evidence and settings, whatever they are called."""
    renamed = first.model_copy(update={name: getattr(second, name) for name in _FIELDS_WITHOUT_EFFECT})
    return renamed == second and first.evidence is second.evidence
