"""A run's result does not depend on the other runs or sweep points in its batch."""

from __future__ import annotations

import numpy as np
import pytest
from schema_cases import draw_random_policies, list_policy_settings, simulate_recorded_values, try_load_scenario
from sweep_cases import measure_run_outcomes, measure_sweep_outcomes

from sim.model.recorder import COUNTRY_COLUMNS
from sim.studies.explanation.utility_breakdown import iter_utility_breakdowns
from sim.studies.simulation import runner
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.request import RunRequest

pytestmark = pytest.mark.usefixtures("without_summaries")

RUNS = 4
EASY_PACT = {"id": "pact", "type": "formal_pact", "start": 2027, "invited": ["AUS", "JPN", "PHL"], "quorum": 2}
EVENTFUL = {
    "extends": "status_quo",
    "horizon": {"end": 2034},
    "parameters": {"step": 0.2, "offer": 0.1},
    "flashpoints": {"taiwan_strait": {"hazard": 0.6, "war_share": 0.3}},
}
ALL_MECHANISMS = {  # frequent sanctions and crises, and every mechanism that is off or idle by default
    **EVENTFUL,
    "parameters": {"sanction_rate": 0.9, "reliability_gap": -1.0, "pact_probing": 1.0, "opinion_signing": 1.0},
    "countries": {"PHL": {"hub_trust": 0.2, "dispute": 0.6}},
    "powers": {"CHN": {"defence_effort": 3.0}},
    "policies": [
        EASY_PACT | {"invited": ["AUS", "JPN", "KOR", "PHL"], "quorum": 3},
        {"type": "tariff", "start": 2028, "change": 20},
        {"type": "minilateral", "start": 2028, "members": ["IDN", "THA", "VNM"], "depth": 0.4},
        {"type": "set_parameter", "start": 2031, "parameter": "parameters.distance_scale", "value": 2000},
    ],
}
NUMERIC = [
    setting
    for setting in list_policy_settings()
    if len(setting.values) > 1 and all(isinstance(value, float) for value in setting.values)
]


@pytest.mark.slow
@pytest.mark.generated(10)
@pytest.mark.parametrize("setting", NUMERIC, ids=str)
def test_sweep_point_does_not_depend_on_extreme_points_beside_it(setting, tmp_path):
    base = setting.added_to({**EVENTFUL, "policies": [EASY_PACT]})
    values = [value for value in setting.values if try_load_scenario(base, setting.text(value))]
    if setting.name == "change" and -1 <= min(values) < 0:  # a bare share is ambiguous beside larger numbers
        values = [f"{value:.0%}" for value in values]
    swept = measure_sweep_outcomes(tmp_path, base, {setting.path: values}, RUNS)
    middle = (len(values) - 1) // 2
    np.testing.assert_array_equal(
        swept[middle], measure_run_outcomes(try_load_scenario(base, setting.text(values[middle])), RUNS)
    )


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize("seed", range(12))
def test_run_does_not_depend_on_its_batch(seed):
    policies = draw_random_policies(seed)
    scenario = try_load_scenario({**EVENTFUL, "policies": [EASY_PACT, *policies]}) or try_load_scenario(
        {**EVENTFUL, "policies": policies}
    )
    together = simulate_recorded_values(scenario, range(40))
    for runs in ([seed], [3, 17, 39]):
        np.testing.assert_array_equal(simulate_recorded_values(scenario, runs), together[runs])


@pytest.mark.slow
@pytest.mark.sample(2)
@pytest.mark.parametrize("step", [1, pytest.param(0.5, marks=pytest.mark.slow)])
def test_sanctions_and_learning_do_not_depend_on_the_batch(step):
    scenario = try_load_scenario({**ALL_MECHANISMS, "step": step})
    together = simulate_recorded_values(scenario, range(24))
    for name in ("sanction", "reputation", "reliability", "export_share", "alignment"):
        column = scenario.include.index("AUS") * len(COUNTRY_COLUMNS) + COUNTRY_COLUMNS.index(name)
        assert np.ptp(together[:, -1, column]) > 0, f"{name} must differ between the runs"
    for runs in (*([run] for run in range(8)), [23, 9], list(range(7, 24))):
        np.testing.assert_array_equal(simulate_recorded_values(scenario, runs), together[runs])


@pytest.mark.release
@pytest.mark.end_to_end
def test_results_do_not_depend_on_workers(monkeypatch):
    scenario = try_load_scenario(ALL_MECHANISMS)
    factory = ModelFactory(scenario.evidence, (scenario,))
    serial = runner.run_worlds(factory, range(12), workers=1).merge_batches()
    monkeypatch.setattr(runner, "MAX_BATCH_SIZE", 5)
    parallel = runner.run_worlds(factory, range(12), workers=2).merge_batches()
    for table in ("countries", "theatre", "flashpoints"):
        np.testing.assert_array_equal(getattr(parallel, table), getattr(serial, table))


@pytest.mark.slow
@pytest.mark.sample(8)
@pytest.mark.parametrize("section", ["levers", "uncertainties"])
@pytest.mark.parametrize(
    "values",
    [
        {"distance_scale": [500, 9000], "ppp_weight": [0, 1]},
        {"sanction_rate": [0, 0.8], "sanctions_since": [2010, 2031], "dynamic_trade": [1, 0]},
        {"reliability_sd": [0, 1.1], "separate_reliability": [1, 0], "cooperation_response": [0, 4]},
        {"demographic_paths": [1, 0], "spending_plans": [1, 0], "buildup_response": [1, 0]},
    ],
    ids=",".join,
)
def test_runs_with_different_coefficients_can_share_a_batch(values, section, tmp_path):
    paths = {f"parameters.{name}": levels for name, levels in values.items()}
    swept = measure_sweep_outcomes(tmp_path, ALL_MECHANISMS, paths, RUNS, section)
    for point in (0, -1):
        alone = try_load_scenario(ALL_MECHANISMS, *(f"{path}={levels[point]}" for path, levels in paths.items()))
        np.testing.assert_array_equal(swept[point], measure_run_outcomes(alone, RUNS))


@pytest.mark.slow
@pytest.mark.parametrize("year", [2027, 2030])
def test_explanation_does_not_depend_on_its_batch(year):
    decided = {"type": "decision", "start": 2027, "country": "PHL", "sign": True}
    scenario = try_load_scenario({**EVENTFUL, "policies": [EASY_PACT, decided]})
    factory = ModelFactory(scenario.evidence, (scenario,))
    order = RunRequest("explain", (scenario,), country="all", year=year)
    together = {account.country: account.terms for account in iter_utility_breakdowns(factory, order, np.arange(30))}
    for run in range(10):
        for account in iter_utility_breakdowns(factory, order, np.array([run])):
            np.testing.assert_array_equal(account.terms[..., 0], together[account.country][..., run])
