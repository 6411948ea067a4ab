"""Build the tables `tie_schedule` and `tie_offers`. The ties of every run follow, and are too many to store."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import numpy as np

if TYPE_CHECKING:
    from sim.model.numerics import Floats
    from sim.policy.levers import TimeGrid
    from sim.studies.simulation.factory import ModelFactory

Row = dict[str, Any]


def build_tie_tables(factory: ModelFactory) -> dict[str, list[Row]]:
    """Return both tables by name. `tie_offers` is left out if nothing is offered."""
    schedule: list[Row] = []
    offers: list[Row] = []
    for scenario, inputs in zip(factory.scenarios, factory.scenario_arrays, strict=True):
        existing, offered = inputs.ties
        for cell, key in _iter_pairs(existing + offered, scenario.name, inputs.grid):
            schedule.append({**key, "existing": float(existing[cell]), "offered": float(offered[cell])})

        _, depths_by_offer = inputs.ties_and_offers
        for index, depths in depths_by_offer.items():
            name, bits = inputs.levers.bodies[index].name, inputs.offer_bits[index].tolist()
            for cell, key in _iter_pairs(depths, scenario.name, inputs.grid):
                _, first, second = cell
                values = {"first_bit": bits[first], "second_bit": bits[second], "depth": float(depths[cell])}
                offers.append({**key, "offer": name, **values})
    return {"tie_schedule": schedule, "tie_offers": offers} if offers else {"tie_schedule": schedule}


def _iter_pairs(depths: Floats, scenario: str, grid: TimeGrid) -> Iterator[tuple[tuple[int, int, int], Row]]:
    """Yield the position and the key of each depth that is not 0. The two countries are in alphabetical order."""
    codes = np.array(grid.countries)
    for step, first, second in np.argwhere((depths != 0) & (codes[:, None] < codes)).tolist():
        pair = {"first": grid.countries[first], "second": grid.countries[second]}
        yield (step, first, second), {"scenario": scenario, "year": float(grid.starts[step]), **pair}
