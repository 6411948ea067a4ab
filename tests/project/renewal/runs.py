"""Measurements that several pages quote. Each is simulated once, with the default seed and number of runs."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import cache

import numpy as np
from manual import read_page

from sim.evidence.loader import Evidence, load_evidence
from sim.model.recorder import THEATRE_COLUMNS
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import ScenarioSource, load_scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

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


def measure_paired_runs(
    scenarios: Sequence[ScenarioSource],
    outcomes: Sequence[OutcomeToMeasure],
    *overrides: str,
    runs: int = RUNS,
    evidence: Evidence | None = None,
) -> np.ndarray:
    """Return each run's outcomes, paired as in `compare`; shape (outcomes, scenarios, runs)."""
    evidence = evidence or load_evidence()
    compared = load_and_harmonise_scenarios(scenarios, overrides, evidence)
    factory = ModelFactory(evidence, compared)
    values, failures = simulate_and_measure_outcomes(factory, [outcomes] * len(compared), range(runs), workers=1)
    assert not failures
    return np.array([[values[index, outcome] for index in range(len(compared))] for outcome in outcomes])
