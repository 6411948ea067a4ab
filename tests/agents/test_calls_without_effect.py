"""An assignment or a call that does not change the simulation says so."""

from __future__ import annotations

from typing import Any

import numpy as np
import pandas as pd
import pytest

import sim
from sim.common.schema.tables import RUN_TABLES
from sim.errors import RunFailed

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
def test_assignment_is_refused_with_what_to_use(owner: str, name: str, advice: str) -> None:
    model = make_model()
    target = model if owner == "model" else model.countries[3]
    with pytest.raises(AttributeError, match=f"`{name}` .* has no effect") as raised:
        setattr(target, name, 60)
    assert advice in str(raised.value)


def test_no_policy_or_column_can_be_assigned_in_vain() -> None:
    tables = [RUN_TABLES[name] for name in ("countries", "theatre", "flashpoints")]
    columns = {column.name for table in tables for column in table.columns if column.name not in table.key}
    model = make_model(country=type("Plain", (sim.Country,), {}))
    effective = {"posture", "trust", "effort", "government", "fallen", "median_age"}
    for target, skipped in ((model.countries[3], effective), (model, set())):
        for name in sorted({*columns, *sim.levers().index} - skipped - {"helped"}):
            with pytest.raises(AttributeError):
                setattr(target, name, 1)


class Taxing(sim.Country):
    def step(self) -> None:
        self.tariff = 60


class Heeding(sim.Country):
    def step(self) -> None:
        self.model.heed = 2


class Aligning(sim.Country):
    def step(self) -> None:
        self.alignment += 0.1


class Misspelling(sim.Country):
    def step(self) -> None:
        self.trust_in_usa = 0.1


class Doubting(sim.Country):
    trust_in_us = 0.1


class Cooperating(sim.Country):
    def cooperate(self) -> float:
        return 1.0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "message"),
    [
        (Taxing, "`tariff` on a country has no effect"),
        (Heeding, "`heed` on the model has no effect"),
        (Aligning, "`alignment` is computed by the model"),
        (Misspelling, "did you mean `trust_in_us`"),
        (Doubting, "Doubting.trust_in_us is a class attribute"),
        (Cooperating, "does not call Cooperating.cooperate"),
    ],
)
def test_rule_whose_change_would_be_ignored_gives_no_study(rule: type[sim.Country], message: str) -> None:
    with pytest.raises((RunFailed, TypeError), match=message):
        sim.compare("status_quo", country=rule, replicates=2, sets=SHORT)


def test_subclass_may_store_the_seed_that_it_was_given() -> None:
    model = make_model(seed=4)
    model.seed = 4
    assert model.seed == 4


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


@pytest.mark.slow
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
