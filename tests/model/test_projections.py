"""Workforce and median age follow the UN's projections."""

from __future__ import annotations

import numpy as np
import pytest
from model_runs import build_model, get_column, get_parameter, get_row, run_model

import sim
from sim.evidence.records import Projections
from sim.model.projections import ProjectedChanges
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory

YEARS = slice(1, 21)
"""The positions of 2026 to 2045 in paths that start in 2025."""


def trace_workforce(model):
    """Run a model and return the workforces of its first world; shape (steps, countries)."""
    workforces = []
    while model.t < model.inputs.steps:
        model.step()
        workforces.append(model.state.workforce[:, 0])
    return np.array(workforces)


def test_changes_are_interpolated_and_end_with_the_path():
    """The workforce doubles in the first of 15 years, so steady growth would be log 2 / 15 a year."""
    projections = Projections(first_year=2025, workforce={"A": (1,) + (2,) * 15}, median_age={"A": (30, 31, 33)})
    changes = ProjectedChanges.interpolate(projections, ["A", "B"], {}, np.array([2025, 2025.5, 2026, 2027, 2028]))
    assert changes.median_age[:, 0, 0] == pytest.approx([0, 0.5, 0.5, 2, 0])
    assert changes.workforce[:, 0, 0] == pytest.approx(np.log(2) * np.array([0, 7, 7, -1, -1]) / 15)
    assert not changes.median_age[:, 1].any()
    assert not changes.workforce[:, 1].any()


@pytest.mark.parametrize("step", [1, 0.5])
def test_central_values_give_the_paths_of_the_un(evidence, step):
    model = build_model(end=2045, step=step)
    years = slice(None, None, round(1 / step))
    workforces = trace_workforce(model)[years]
    for row, code in enumerate(model.inputs.evidence.countries):
        path = np.array(evidence.projections.workforce[code][YEARS])
        assert workforces[:, row] == pytest.approx(path / path[0], rel=2e-3), code
        ages = get_column(model, "median_age", code)[years, 0]
        assert ages == pytest.approx(evidence.projections.median_age[code][YEARS], abs=0.051), code


def test_workforces_of_the_powers_follow_their_paths(evidence):
    model = run_model(end=2045, powers={code: {"growth_per_worker": 0} for code in ("USA", "CHN")})
    for code, role in model.inputs.evidence.roles.items():
        path = evidence.projections.workforce[code][YEARS]
        assert model.state.power_index[role] == pytest.approx(path[-1] / path[0], rel=2e-3)


class YoungJapan(sim.Country):
    def step(self):
        if self.name == "JPN":
            self.median_age = 30
            self.working_age_change = 10


def build_young_japan(route):
    """Build a model in which Japan's median age is 30 and its workforce grows by 10% in 15 years."""
    values = {"median_age": 30, "working_age_change": 10}
    paths = {f"countries.JPN.{name}": value for name, value in values.items()}
    if route == "override":
        return build_model(end=2035, countries={"JPN": values})
    if route == "policy":
        policies = [{"type": "set_parameter", "start": 2027, "parameter": path, "value": paths[path]} for path in paths]
        return build_model(*(policy | {"base_year": True} for policy in policies), end=2035)
    scenario = load_scenario({"extends": "status_quo", "horizon": {"end": 2035}, "draws": "central"})
    if route == "rule":
        return next(ModelFactory(scenario.evidence, (scenario,), YoungJapan).build_models([0], single_world=True))
    sampled = {path: np.array([value], float) for path, value in paths.items()}
    return next(ModelFactory(scenario.evidence, (scenario,)).build_models([0], parameters=sampled))


@pytest.mark.parametrize("route", ["override", "policy", "rule", "sample"])
def test_changed_parameter_shifts_the_whole_path(evidence, route):
    model = build_young_japan(route)
    workforce = trace_workforce(model)[:, get_row(model, "JPN")]

    ages = np.array(evidence.projections.median_age["JPN"])
    assert get_column(model, "median_age", "JPN")[1:, 0] == pytest.approx(30 + ages[2:11] - ages[1])
    path = np.array(evidence.projections.workforce["JPN"])
    added_growth = (1.1 * path[0] / path[15]) ** (np.arange(10) / 15)
    assert workforce == pytest.approx(path[1:11] / path[1] * added_growth)


def test_rising_age_raises_the_cost_of_effort():
    model = run_model(end=2040, parameters={"ageing": 0.2})
    korea = get_row(model, "KOR")
    age = get_column(model, "median_age", "KOR")[-1]
    assert model.conditions.effort_cost[korea] == pytest.approx((1 + 0.02 * (age - 30)) / model.state.workforce[korea])


def test_constant_age_and_steady_growth_without_demographic_paths():
    model = build_model(end=2035, parameters={"demographic_paths": 0})
    workforce = trace_workforce(model)[:, get_row(model, "JPN")]
    growth = 1 + get_parameter(model, "working_age_change", "JPN") / 100
    assert workforce == pytest.approx(growth ** (np.arange(10) / 15))
    assert not np.ptp(get_column(model, "median_age"), axis=0).any()
