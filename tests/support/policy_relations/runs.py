"""Load and simulate the scenarios that a relation compares."""

from __future__ import annotations

import json
from functools import lru_cache
from typing import Any, NamedTuple

import numpy as np

from sim.errors import InputError
from sim.model.recorder import ALL_COLUMNS, RecordedColumns
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.model_cache import ModelCache

from .options import EVIDENCE, Entry

RUN_COUNT = 16
LAST_YEAR = 2030

Columns = dict[str, np.ndarray]
"""Recorded results by a name such as `countries.trust`. Each has the shape (steps, countries or flashpoints, runs)."""

_SHARED_DRAWS = ModelCache()


class Variant(NamedTuple):
    """The status quo with some policies, and with other keys of a scenario file, such as `step` or `seed`."""

    policies: list[Entry]
    settings: dict[str, Any]

    def __str__(self) -> str:
        """Return the text of a scenario file, which `pactsim run` accepts."""
        return json.dumps({"extends": "status_quo", "horizon": LAST_YEAR, **self.settings, "policies": self.policies})

    def load(self) -> Scenario:
        """Return the scenario. Raises `InputError` if it is refused."""
        return _load(str(self))

    def is_accepted(self) -> bool:
        """Return whether the scenario is valid."""
        try:
            self.load()
        except InputError:
            return False
        return True

    def list_places(self, column: str) -> list[str]:
        """Return the countries or the flashpoints of a column, in the order of its values."""
        scenario = self.load()
        return list(scenario.include) if column.startswith("countries.") else sorted(scenario.evidence.flashpoints)

    def simulate(self, run_count: int = RUN_COUNT, recorded: RecordedColumns = ALL_COLUMNS) -> Columns:
        """Return what the runs record. Raises `InputError` if the scenario is refused."""
        return _simulate(str(self), run_count, recorded)


@lru_cache(maxsize=64)
def _load(text: str) -> Scenario:
    return load_scenario(json.loads(text), (), EVIDENCE)


@lru_cache(maxsize=32)
def _simulate(text: str, run_count: int, recorded: RecordedColumns) -> Columns:
    scenario = _load(text)
    factory = ModelFactory(scenario.evidence, (scenario,), columns=recorded, cache=_SHARED_DRAWS)
    (model,) = factory.build_models(range(run_count))
    record = model.run()
    tables = {"countries": record.countries, "theatre": record.theatre[:, None], "flashpoints": record.flashpoints}
    columns = {}
    for table, values in tables.items():
        for index, name in enumerate(getattr(record.columns, table)):
            columns[f"{table}.{name}"] = values[:, :, index]
    return columns
