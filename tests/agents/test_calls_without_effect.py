"""An assignment or a call that does not change the simulation says so."""

from __future__ import annotations

from typing import Any

import numpy as np
import pandas as pd
import pytest

import sim
from sim.common.schema.tables import RUN_TABLES

SHORT = {"horizon.end": 2029}


def make_model(**arguments: Any) -> sim.PactModel:
    return sim.PactModel("asian_nato", world=0, **SHORT, **arguments)


def finish(model: sim.PactModel) -> pd.DataFrame:
    model.run_model()
    return model.datacollector.get_agent_vars_dataframe()


@pytest.mark.slow
@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("owner", "name", "advice"),
    [
        ("agent", "tariff", '"COUNTRY.tariff"'),
        ("agent", "us_tariff_rate", '"COUNTRY.tariff"'),
        ("agent", "embargo", "`embargo` policy"),
        ("agent", "heed", '"parameters.heed"'),
        ("agent", "margin", "computes it every year"),
        ("model", "tariff", '{"tariff": RATE}'),
        ("model", "trust_in_us", "assign it on the agents"),
        ("model", "provocation", '"parameters.provocation"'),
        ("model", "pact_in_force", "`formal_pact` policy"),
        ("model", "seed", "seed="),
    ],
)
def test_assignment_says_what_to_use(owner: str, name: str, advice: str, caplog: pytest.LogCaptureFixture) -> None:
    model = make_model()
    target = model if owner == "model" else model.countries[3]
    setattr(target, name, 60)
    assert getattr(target, name) == 60
    (message,) = caplog.messages
    assert f"`{name}`" in message
    assert "has no effect" in message
    assert advice in message
    pd.testing.assert_frame_equal(finish(model), finish(make_model()))


def test_no_policy_or_column_is_assigned_in_silence(caplog: pytest.LogCaptureFixture) -> None:
    tables = [RUN_TABLES[name] for name in ("countries", "theatre", "flashpoints")]
    columns = {column.name for table in tables for column in table.columns if column.name not in table.key}
    model = make_model(country=type("Plain", (sim.Country,), {}))
    effective = {"posture", "trust", "effort", "government", "fallen", "median_age"}
    for target, skipped in ((model.countries[3], effective), (model, set())):
        for name in sorted({*columns, *sim.levers().index} - skipped - {"helped"}):
            caplog.clear()
            try:
                setattr(target, name, 1)
            except AttributeError:
                continue
            assert f"`{name}`" in caplog.text


@pytest.mark.slow
def test_rule_that_assigns_a_tariff_is_told_once(caplog: pytest.LogCaptureFixture) -> None:
    class Taxing(sim.Country):
        def step(self) -> None:
            self.tariff = 60
            self.model.heed = 2

    sim.run("status_quo", country=Taxing, replicates=2, sets=SHORT)
    assert caplog.text.count("`tariff` on a country has no effect") == 1
    assert caplog.text.count("`heed` on the model has no effect") == 1


def test_own_attributes_get_no_warning(caplog: pytest.LogCaptureFixture) -> None:
    class Keeping(sim.Country):
        embargo = 0

        def __init__(self, *args: Any) -> None:
            super().__init__(*args)
            self.tariff = 10

        def step(self) -> None:
            self.embargo = self.mood = self.tariff + 1

    model = make_model(country=Keeping)
    model.label = "mine"
    model.run_model()
    assert model.countries[0].embargo == 11
    assert not caplog.text


class Cautious(sim.Country):
    def weigh(self, view: Any) -> Any:
        utilities = super().weigh(view)
        utilities[1] += 0.1 * ~(self.gdp > 1000)
        return utilities

    def choose(self) -> Any:
        return np.where(~self.holds("ally"), "hedge", super().choose())


@pytest.mark.parametrize("rule", [sim.Country, Cautious])
def test_rule_methods_can_be_called_between_steps(rule: type[sim.Country], caplog: pytest.LogCaptureFixture) -> None:
    model = make_model(country=rule)
    for _ in range(2):
        for agent in model.agents:
            assert agent.choose() == (agent.posture if rule is sim.Country or agent.holds("ally") else "hedge")
        model.step()
    assert caplog.text.count("choose() changes nothing when you call it") == 1
    pd.testing.assert_frame_equal(finish(model), finish(make_model(country=rule)))


def test_weighing_between_steps_gives_the_current_utilities() -> None:
    model = make_model(country=Cautious)
    model.step()  # the pact is on offer, so the countries have also weighed conditions that did not come about
    for agent in model.agents:
        np.testing.assert_allclose(agent.weigh(agent.see()), model.utility[:, agent.index])


def test_each_neighbour_answers_with_its_own_proposal() -> None:
    own, reported = {}, {}

    class Asking(sim.Country):
        def choose(self) -> Any:
            own[self.name] = super().choose()
            reported.update({other.name: sim.Country.choose(other) for other in self.neighbours})
            return own[self.name]

    sim.PactModel("status_quo", world=0, country=Asking).step()
    assert reported == own
    assert len(set(own.values())) > 1
