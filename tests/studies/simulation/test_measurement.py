"""Scenarios that share a batch give the values that each gives alone."""

from __future__ import annotations

import numpy as np

import sim
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.measurement import measure_mean_of_members
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes
from sim.studies.simulation.output import get_result_tables_of_scenario
from sim.studies.simulation.runner import run_worlds

TRUST = OutcomeToMeasure("trust.end", ("JPN",))
RUNS = range(3, 6)


class Doubter(sim.Country):
    def update_trust(self, signals):
        return 0.5 * super().update_trust(signals)


def make_factory(*sources, **options):
    scenarios = tuple(load_scenario({"horizon": {"end": 2029}, **source}) for source in sources)
    return ModelFactory(scenarios[0].evidence, scenarios, **options)


def with_tariff(parent, change):
    return {"extends": parent, "policies": [{"type": "tariff", "start": 2027, "change": change}]}


def test_values_equal_those_of_separate_runs():
    factory = make_factory(*(with_tariff(name, rate) for rate in (0, 20, 40) for name in ("status_quo", "asian_nato")))
    assert len({arrays.batch_key for arrays in factory.scenario_arrays}) == 2
    values, failures = simulate_and_measure_outcomes(factory, [[TRUST]] * 6, RUNS, workers=1)
    assert not failures
    assert (values[4, TRUST] < values[0, TRUST]).all()
    separate = run_worlds(factory, RUNS, workers=1).merge_batches()
    for index in range(6):
        table = get_result_tables_of_scenario(factory, separate, index)["countries"]
        expected = measure_mean_of_members(build_outcome_catalogue()[TRUST.outcome], table, TRUST.scopes)
        assert values[index, TRUST].tolist() == expected.tolist()


def test_failure_belongs_to_its_own_scenario_and_run():
    factory = make_factory(
        *({"extends": "status_quo", "name": f"gdp{gdp}", "countries": {"all": {"gdp": gdp}}} for gdp in (1000, 0))
    )
    values, failures = simulate_and_measure_outcomes(factory, [[TRUST]] * 2, RUNS, workers=1)
    assert [(failure.scenario, failure.replicate) for failure in failures] == [("gdp0", run) for run in RUNS]
    assert np.isfinite(values[0, TRUST]).all()
    assert np.isnan(values[1, TRUST]).all()


def test_only_the_baseline_keeps_the_builtin_rule():
    factory = make_factory(*[{"extends": "status_quo"}] * 5, agent=Doubter, builtin_baseline=True)
    values, _ = simulate_and_measure_outcomes(factory, [[TRUST]] * 5, RUNS, workers=1)
    for index in range(1, 5):
        assert (values[index, TRUST] < values[0, TRUST]).all()
