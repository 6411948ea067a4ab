"""A rule reads the same `model.steps` on every route: 1 in the first step after the base year."""

from dataclasses import replace

import pytest

import sim
from sim.model.phases import iter_year_phases


def check_clock(model):
    assert model.steps == model.year - 2026


class Counting(sim.Country):
    def step(self):
        check_clock(self.model)

    def update_trust(self, signals):
        check_clock(self.model)
        return self.model.steps / 10


class Seeing(Counting):
    def see(self):
        check_clock(self.model)
        return super().see()


class RunByRun(Counting):
    def choose(self):
        return "hedge" if self.trust > 1 else super().choose()


class OneModelPerRun(Seeing):
    def choose(self):
        assert self.model.running
        assert self.model.time == self.model.year
        return super().choose()


@pytest.mark.slow
@pytest.mark.parametrize("rule", [Seeing, RunByRun, OneModelPerRun])
def test_first_year_after_the_base_year_is_step_one(rule):
    sets = {"horizon.end": 2028, "policies.calm": {"type": "dialogue", "strength": 1}}
    model = sim.PactModel(country=rule, world=0, sets=sets)
    model.run_model()
    assert model.country("Japan").trust == pytest.approx(0.2)

    table = sim.run("status_quo", country=rule, replicates=2, sets=sets).table("countries")
    assert table.query("country == 'JPN' and year == 2028")["trust"].to_list() == pytest.approx([0.2, 0.2])


@pytest.mark.slow
def test_steps_are_counted_when_an_analysis_runs_the_phases(factory):
    (model,) = replace(factory("status_quo"), agent=Seeing).build_models(range(2))
    for _ in range(3):
        list(iter_year_phases(model))
    assert model.steps == 2
