"""A subclass may hold a copy of any method of 0.13.0's agent, which ac3582a/country.py has unedited."""

import runpy
from pathlib import Path

import numpy as np
import pytest
from sampling import release_except

import sim
from sim.agents import situation

RELEASED = runpy.run_path(str(Path(__file__).parent / "ac3582a" / "country.py"), run_name="pasted")["Country"]
METHODS = ("update_trust", "see", "weigh", "choose")
SETS = {
    "horizon.end": 2029,
    "parameters.noise": 3,  # countries move often
    "policies.stay": {"type": "decision", "country": "VNM", "posture": "network"},
}
COLUMNS = ["trust", "utility", "alignment", "posture"]


def step_run_by_run(self):
    assert self.trust <= 1


def run_model(rule):
    model = sim.PactModel("asian_nato_with_tariffs", world=1, country=rule, sets=SETS)
    model.run_model()
    return model.datacollector.get_agent_vars_dataframe()[COLUMNS]


def run_study(rule):
    return sim.run("asian_nato_with_tariffs", country=rule, replicates=3, sets=SETS).table("countries")[COLUMNS]


@pytest.fixture(scope="module")
def builtin_study():
    return run_study(None)


@pytest.mark.parametrize("method", METHODS)
def test_pasted_method_gives_the_builtin_results_in_a_model(method):
    rule = type("Pasted", (sim.Country,), {method: vars(RELEASED)[method]})
    assert run_model(rule).equals(run_model(sim.Country))


@pytest.mark.slow
@pytest.mark.parametrize("others", [{}, {"step": step_run_by_run}], ids=["all runs", "run by run"])
@pytest.mark.parametrize("methods", release_except([*METHODS, " ".join(METHODS)], "choose", " ".join(METHODS)))
def test_pasted_methods_give_the_builtin_results_in_a_study(builtin_study, methods, others):
    pasted = {name: vars(RELEASED)[name] for name in methods.split()}
    assert run_study(type("Pasted", (sim.Country,), pasted | others)).equals(builtin_study)


def test_changed_copy_of_choose_draws_with_its_own_probabilities():
    class Restless(sim.Country):
        def choose(self):
            options = situation.get_options(self)
            if options is None or self.trust > 1:
                return situation.get_proposal(self)
            return situation.draw_posture(self, np.array([[0.0], [1.0], [0.0], [0.0]]))

    study = sim.run("status_quo", country=Restless, replicates=2, until=2027)
    assert set(study.table("countries").query("year == 2027")["posture"]) == {"hedge"}
