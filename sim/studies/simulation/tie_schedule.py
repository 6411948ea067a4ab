"""Build the table `tie_schedule`, from which the ties of every run follow. Those are too many to store."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import numpy as np

if TYPE_CHECKING:
    from sim.studies.simulation.factory import ModelFactory


def build_tie_schedule_rows(factory: ModelFactory) -> list[dict[str, Any]]:
    """Return a row for each scenario, year and pair of countries that has a tie or is offered one."""
    rows = []
    for scenario, inputs in zip(factory.scenarios, factory.scenario_arrays, strict=True):
        existing, offered = inputs.ties
        codes = inputs.grid.countries
        for index in zip(*np.nonzero(np.triu(existing + offered, 1)), strict=True):
            step, one, other = index
            first, second = sorted((codes[one], codes[other]))
            key = {"scenario": scenario.name, "year": float(inputs.grid.starts[step]), "first": first, "second": second}
            rows.append({**key, "existing": float(existing[index]), "offered": float(offered[index])})
    return rows
