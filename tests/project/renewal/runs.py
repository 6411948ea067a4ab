"""Measurements that several pages quote. Each is simulated once, with the default seed and number of runs."""

from __future__ import annotations

import re
from functools import cache

from manual import read_page

from sim.model.recorder import THEATRE_COLUMNS
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory

RUNS = 1000


@cache
def measure_pact_chance(*overrides: str, scenario: str = "asian_nato") -> float:
    """Return the share of runs in which the pact forms by 2035. The overrides are arguments of `--set`."""
    loaded = load_scenario(scenario, [*overrides, "horizon.end=2035"])
    (model,) = ModelFactory(loaded.evidence, (loaded,)).build_models(range(RUNS))
    return float(model.run().theatre[:, THEATRE_COLUMNS.index("pact_in_force")].max(0).mean())


def read_figures(page: str, pattern: str) -> list[float]:
    """Return the groups of a pattern as numbers, from an example's output or a generated table."""
    match = re.search(pattern, read_page(page).replace("\N{MINUS SIGN}", "-"))
    assert match, f"{page} does not show {pattern}"
    return [float(figure.replace(",", "")) for figure in match.groups()]
