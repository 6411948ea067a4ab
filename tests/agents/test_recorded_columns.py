"""Every column of the yearly tables can be read on an agent or on the model."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from copy import deepcopy
from typing import Any

import mesa
import numpy as np
import pandas as pd
import pytest

import sim
from sim.common.schema.tables import RUN_TABLES
from sim.model.recorder import NO_COLUMNS
from sim.studies.simulation.factory import ModelFactory

SCENARIO = {
    "extends": "status_quo",
    "horizon": {"end": 2029},
    "policies": [
        {"type": "formal_pact", "start": 2028, "invited": ["JPN", "AUS", "PHL"], "in_force": True},
        {"type": "conquest", "start": 2029, "countries": ["TWN"]},
    ],
}
COLUMNS = {
    name: [column.name for column in table.columns if column.name not in table.key]
    for name, table in RUN_TABLES.items()
    if name in ("countries", "theatre", "flashpoints")
}
OTHER_MEANING = {"countries": {"median_age", "utility"}, "theatre": set(), "flashpoints": {"deterrence", "provocation"}}
"""Attributes of earlier releases, whose columns are read through `recorded`."""
CURRENT_VALUES = {"posture", "signed", "trust", "effort", "gdp", "deterrence", "government", "fallen", "attack_risk",
                  "conquest_risk", "war", "war_loss", "hub_capability"}  # fmt: skip
"""Attributes that change during a step."""


def list_attributes(table: str) -> list[str]:
    return [name for name in COLUMNS[table] if name not in OTHER_MEANING[table]]


@pytest.fixture(scope="module")
def tables() -> dict[str, pd.DataFrame]:
    """The stored tables of two runs, indexed by run, year and unit."""
    study = sim.run(SCENARIO, replicates=2)
    return {name: study.table(name).set_index(list(RUN_TABLES[name].key[1:])).sort_index() for name in COLUMNS}


@pytest.mark.slow
def test_attributes_equal_the_tables_from_the_base_year_on(tables: dict[str, pd.DataFrame]) -> None:
    model = sim.PactModel(SCENARIO, world=1)
    for year in range(2026, 2030):
        for agent in model.agents:
            row = tables["countries"].loc[1, year, agent.country]
            assert dict(agent.recorded) == row[COLUMNS["countries"]].to_dict()
            assert [name for name in list_attributes("countries") if getattr(agent, name) != row[name]] == []
        theatre = tables["theatre"].loc[1, year][COLUMNS["theatre"]].to_dict()
        flashpoints = tables["flashpoints"].loc[1, year][COLUMNS["flashpoints"]].to_dict()
        assert dict(model.recorded) == theatre | flashpoints
        assert {name: getattr(model, name) for name in theatre} == theatre
        assert all(getattr(model, name) == flashpoints[name] for name in list_attributes("flashpoints"))
        model.step()
    assert model.pact_in_force is True
    assert type(model.members) is int


@pytest.mark.slow
def test_own_data_collector_reads_columns_by_name(tables: dict[str, pd.DataFrame]) -> None:
    names = [name for name in list_attributes("countries") if name != "posture"]
    reporters = {name: name for name in ("country", *names)} | {"posture": lambda agent: agent.recorded["posture"]}
    model = sim.PactModel(SCENARIO, world=0)
    model.datacollector = mesa.DataCollector({name: name for name in COLUMNS["theatre"]}, reporters)
    model.datacollector.collect(model)
    model.run_model()

    agents = model.datacollector.get_agent_vars_dataframe().reset_index().sort_values(["Step", "country"])
    for name in (*names, "posture"):
        assert agents[name].tolist() == tables["countries"].loc[0, name].tolist(), name
    regional = model.datacollector.get_model_vars_dataframe()
    for name in COLUMNS["theatre"]:
        assert regional[name].tolist() == tables["theatre"].loc[0, name].tolist(), name


@pytest.mark.slow
@pytest.mark.release
@pytest.mark.parametrize("convert", [lambda value: 1.0 * value, float], ids=["all runs at once", "run by run"])
def test_rule_reads_the_last_completed_step(tables: dict[str, pd.DataFrame], convert: Callable[[Any], Any]) -> None:
    on_agent = [name for name in list_attributes("countries") if name not in CURRENT_VALUES]
    on_model = [name for name in COLUMNS["theatre"] if name not in {*CURRENT_VALUES, "administration"}]

    class Reader(sim.Country):
        records = {f"seen_{name}": "" for name in (*on_agent, *on_model, "age", "hazard", "leader")}  # noqa: RUF012

        def __init__(self, *args: Any) -> None:
            super().__init__(*args)
            self.step()

        def step(self) -> None:
            seen = {name: getattr(self, name) for name in on_agent}
            seen |= {name: getattr(self.model, name) for name in on_model}
            seen |= {"age": self.recorded["median_age"], "hazard": self.model.hazard["taiwan_strait"]}
            seen["leader"] = self.model.administration == "america_first"
            for name, value in seen.items():
                setattr(self, f"seen_{name}", convert(value))

    rows = sim.run(SCENARIO, country=Reader, replicates=2, workers=1).table("countries")
    for _, row in rows[rows["country"] == "JPN"].iterrows():
        key = row["replicate"], max(row["year"] - 1, 2026)
        country, theatre = tables["countries"].loc[*key, "JPN"], tables["theatre"].loc[key]
        expected = {**country[on_agent], **theatre[on_model], "age": country["median_age"]}
        expected["hazard"] = tables["flashpoints"].loc[*key, "taiwan_strait"]["hazard"]
        expected["leader"] = theatre["administration"] == "america_first"
        assert {name: row[f"seen_{name}"] for name in expected} == expected


class Entrenched(sim.Country):
    def weigh(self, view: Any) -> Any:
        utilities = super().weigh(view)
        utilities[1] += 1 - self.alignment + self.model.polarisation
        return utilities


@pytest.mark.slow
def test_rule_reads_columns_that_a_rerun_does_not_record(factory: Callable[..., ModelFactory]) -> None:
    source = factory(sim.load_scenario(SCENARIO))
    rerun = ModelFactory(source.evidence, source.scenarios, Entrenched, columns=NO_COLUMNS)
    (batch,) = rerun.build_models(range(3))
    batch.run()
    single = sim.PactModel(SCENARIO, world=2, country=Entrenched)
    single.run_model()
    assert not rerun.fallbacks
    np.testing.assert_array_equal(batch.utility[..., 2:], single.utility)


def test_earlier_attributes_keep_their_meaning() -> None:
    model = sim.PactModel(SCENARIO, world=0)
    japan = model.countries[3]
    initial_age = japan.median_age
    model.run_model()
    assert japan.median_age == initial_age < japan.recorded["median_age"]
    assert japan.utility.shape == (5, 1)
    assert model.deterrence.shape == (12, 1)


def test_own_attributes_take_precedence(caplog: pytest.LogCaptureFixture) -> None:
    class Mixin:
        sanction = signatories = "inherited"

    class Rule(sim.Country, Mixin):
        alignment = "class"
        margin = property(lambda self: "property")
        changed = 10

        def step(self) -> None:
            self.changed += 1
            self.model.polarisation += 1

    class Model(sim.PactModel, Mixin):
        pact_in_force = "class"
        mean_trust = property(lambda self: "property")
        polarisation = 100
        members = ()

        def step(self) -> None:
            super().step()
            self.members = ["instance"]
            self.cooperation = [agent.cooperation for agent in self.agents]

    model = Model(SCENARIO, world=0, country=Rule)
    model.step()
    agent = model.countries[0]
    assert (agent.alignment, agent.margin, agent.changed, agent.sanction) == ("class", "property", 11, "inherited")
    assert (model.pact_in_force, model.mean_trust, model.members) == ("class", "property", ["instance"])
    assert (model.polarisation, model.signatories) == (112, "inherited")
    assert model.cooperation[0] == agent.recorded["cooperation"]
    assert (agent.recorded["changed"], model.recorded["members"]) == (False, 0)
    assert "`changed`" not in caplog.text


@pytest.mark.parametrize("reporters", ["model_reporters", "agent_reporters"])
def test_collected_rows_are_copied_without_the_model(reporters: str) -> None:
    """Mesa copies what it collects, and `batch_run` pickles it. A copy of the model would hold all earlier copies."""

    class Uncopyable(sim.PactModel):
        def __reduce_ex__(self, protocol: Any) -> Any:
            raise AssertionError("the model was copied")

    model = Uncopyable(SCENARIO, world=0)
    collector = model.datacollector = mesa.DataCollector(**{reporters: {"row": "recorded"}})
    model.run_model()
    if reporters == "model_reporters":
        rows, column = collector.get_model_vars_dataframe()["row"], "pact_in_force"
    else:
        japan = next(agent for agent in model.agents if agent.name == "JPN")
        rows, column = collector.get_agent_vars_dataframe()["row"].xs(japan.unique_id, level="AgentID"), "signed"

    for copies in (deepcopy(list(rows)), pickle.loads(pickle.dumps(list(rows)))):
        assert [type(row) for row in copies] == [dict] * 3
        assert [row[column] for row in copies] == [False, True, True]  # the pact is imposed in 2028
