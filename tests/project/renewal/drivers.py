"""The ODD's table of each driver's effect on each country."""

from __future__ import annotations

from collections.abc import Mapping

import numpy as np

from renewal.parts import Block, format_table
from sim.model.recorder import COUNTRY_COLUMNS
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import load_scenario_as_model_factory

SCENARIO = "status_quo"
RUNS = 500

DRIVERS = {
    "trust": ({"hub_trust": 0.05}, {"hub_trust": 0.95}),
    "trade": ({"export_share_challenger": 2}, {"export_share_challenger": 60}),
    "ageing": ({"median_age": 25, "working_age_change": 20}, {"median_age": 55, "working_age_change": -30}),
}
"""The low and the high setting of each driver."""


def measure_final_state(code: str, parameters: Mapping[str, float], runs: int = RUNS) -> np.ndarray:
    """Return a country's mean alignment and defence effort in the last year, with some of its parameters changed."""
    overrides = {f"countries.{code}.{name}": value for name, value in parameters.items()}
    (model,) = load_scenario_as_model_factory(SCENARIO, None, overrides).build_models(range(runs))
    final_year = model.run().countries[-1, model.inputs.evidence.countries.index(code)]
    columns = [COUNTRY_COLUMNS.index("alignment"), COUNTRY_COLUMNS.index("effort")]
    return final_year[columns].mean(axis=1)


def measure_row(code: str, runs: int = RUNS) -> list[str]:
    """Return a country's cells: the baseline and each driver's effect, for alignment and then for defence effort."""
    baseline = measure_final_state(code, {}, runs)
    effects = []
    for low, high in DRIVERS.values():
        effects.append(measure_final_state(code, high, runs) - measure_final_state(code, low, runs))

    cells = [code]
    for column, level in enumerate(baseline):
        cells.append(f"{level:z.2f}")
        cells += [f"{effect[column]:+z.2f}" for effect in effects]
    return cells


def build_table() -> str:
    header = ["country", "alignment", *DRIVERS, "defence, % of GDP", *DRIVERS]
    return format_table(header, [measure_row(code) for code in load_scenario(SCENARIO).include])


PARTS = (Block("sim/model/ODD.md", "drivers", build_table),)
