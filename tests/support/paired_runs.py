"""Simulate a scenario without a study, for tests that compare runs with the same draws."""

import numpy as np

from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.measurement import measure_outcome
from sim.model.recorder import ALL_COLUMNS, RecordedColumns
from sim.scenario.loader import load_scenario
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.output import get_result_tables_of_scenario

SEED = 2026
BASE_YEAR = 2026
TWELVE = ["AUS", "IDN", "IND", "JPN", "KOR", "MYS", "NZL", "PHL", "SGP", "THA", "TWN", "VNM"]
ALLIES = ["AUS", "JPN", "KOR", "PHL"]
FOUNDERS = ["AUS", "JPN", "PHL"]

_PROTOCOL_COLUMNS = RecordedColumns(
    countries=("posture", "side", "alignment", "trust", "member", "government", "sanction", "coercion_loss"),
    theatre=("pact_in_force",),
    flashpoints=("hazard",),
)


def policy(kind, start=2027, **fields):
    return {"type": kind, "start": start, **fields}


def build_factory(policies, base, end, sets=(), columns=ALL_COLUMNS, **entries):
    content = {"extends": base, "horizon": {"end": end}, "seed": SEED, "policies": list(policies), **entries}
    scenario = load_scenario(content, list(sets))
    return ModelFactory(scenario.evidence, (scenario,), columns=columns)


class Runs:
    """Some runs of a scenario. The defaults suit relations that must hold exactly.

    `drawn` replaces the draws of some parameters. It maps their full names to a value for each run.
    """

    def __init__(self, *policies, base="status_quo", runs=3, end=2032, drawn=None, **options):
        factory = build_factory(policies, base, end, **options)
        batch, failures = simulate_world_batch(factory, np.arange(runs), drawn)
        assert not failures, failures[0]
        self.tables = get_result_tables_of_scenario(factory, batch, 0)
        self.arrays = (batch.countries[0], batch.theatre[0], batch.flashpoints[0])
        self.outcomes = build_outcome_catalogue(factory.evidence.postures)

    def values(self, name, units=()):
        """Return an outcome in each run, for the region or as the mean of some countries or flashpoints."""
        outcome = self.outcomes[name]
        table = self.tables[outcome.table]
        measured = measure_outcome(outcome, table)
        return measured.by_unit[[table.units.index(unit) for unit in units]].mean(0) if units else measured.total

    def mean(self, name, *units):
        return float(self.values(name, units).mean())

    def path(self, column, unit, table="countries"):
        """Return a column for a country or a flashpoint; shape (years, runs)."""
        arrays = self.tables[table]
        return arrays.get_column(column)[:, arrays.units.index(unit)]

    def read(self, column, year, codes=TWELVE):
        """Return a column in one year; shape (countries, runs)."""
        return np.array([self.path(column, code)[year - BASE_YEAR] for code in codes])

    def pact_chance(self):
        """Return the share of runs in which the pact is ever in force."""
        return self.tables["theatre"].get_column("pact_in_force").any(axis=0).mean()

    def equals(self, other):
        return all(np.allclose(a, b, rtol=0, atol=1e-9) for a, b in zip(self.arrays, other.arrays, strict=True))


def run_case(*policies, end, **options):
    """Return the 1,000 runs of a case whose expected range was fixed before its rule was written."""
    return Runs(*policies, runs=1000, end=end, columns=_PROTOCOL_COLUMNS, **options)


def assert_within(values, low, high):
    assert np.all((low <= values) & (values <= high)), f"{np.round(values, 3)} is not between {low} and {high}"
