"""A posture equals its name, and remains an index."""

from __future__ import annotations

import copy
import json
import pickle
from collections import Counter
from collections.abc import Callable
from typing import Any

import numpy as np
import pandas as pd
import pytest
import yaml

import sim
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory

SHORT = {"horizon.end": 2029}


@pytest.fixture
def japan() -> Any:
    return sim.PactModel("status_quo", world=0, **SHORT).countries[3]


def test_posture_equals_its_name(japan: Any) -> None:
    for posture in (japan.posture, japan.declared):
        assert (posture == "ally", posture != "ally", posture == "pact", posture != "hedge") == (
            True,
            False,
            False,
            True,
        )
        assert posture in ("ally", "pact")
        assert posture not in ["hedge", "conquered"]
    assert japan.choose() == "ally"
    japan.posture = "hedge"
    assert japan.posture == japan.declared == "hedge"


def test_conquered_country_has_the_name_in_the_table(japan: Any) -> None:
    japan.fallen = True
    japan.model.step()
    assert (japan.posture == "conquered", japan.posture == "accommodate", japan.posture == 0) == (True, False, True)
    assert japan.barred != "conquered"
    assert japan.posture in {"conquered"}


def test_posture_is_still_the_integer(japan: Any) -> None:
    posture = japan.posture
    assert (posture, posture + 1, posture > 2, posture != 3, posture != None) == (3, 4, True, False, True)  # noqa: E711
    assert japan.postures[posture] == "ally"
    assert np.arange(5)[posture] == 3
    assert np.array([posture]).dtype == pd.Series([posture]).dtype == np.int64
    assert (str(posture), f"{posture}", json.dumps({posture: posture})) == ("3", "3", '{"3": 3}')
    assert repr(posture) == "<ally: 3>"
    assert pd.Series([posture], dtype=object).to_csv(index=False, header=False).strip() == "3"
    assert yaml.safe_dump([posture]) == yaml.dump([posture]) == "- 3\n"
    for clone in (copy.copy(posture), copy.deepcopy(posture), pickle.loads(pickle.dumps(posture))):
        assert clone == 3
        assert clone == "ally"


def test_postures_are_counted_by_name(japan: Any) -> None:
    agents = japan.model.agents
    assert Counter(agent.posture for agent in agents)["ally"] == 4  # Australia, Japan, Korea and the Philippines
    assert agents.groupby("declared").count()["ally"] == 4
    assert pickle.loads(pickle.dumps({japan.posture: "found"}))["ally"] == "found"


def test_misspelt_name_is_refused(japan: Any) -> None:
    with pytest.raises(ValueError, match="compared with 'aly', which it never equals; did you mean 'ally'"):
        assert japan.posture != "aly"


MISSPELT = {"aly", "pact"}


class InIndices(sim.Country):
    def choose(self) -> Any:
        return "hedge" if self.posture in {3, 4} else self.posture


class InMisspeltSet(sim.Country):
    def choose(self) -> Any:
        return "hedge" if self.declared in MISSPELT else self.posture


@pytest.mark.parametrize(("rule", "key"), [(InIndices, "3"), (InMisspeltSet, "'aly'")])
def test_set_that_cannot_find_a_posture_is_refused(rule: Any, key: str) -> None:
    with pytest.raises(ValueError, match=f"has {key} in a set or dict of postures.*accommodate, hedge"):
        sim.PactModel("status_quo", world=0, country=rule, **SHORT)


class ByIndex(sim.Country):
    def choose(self) -> Any:
        return np.where((self.declared == 3) & (super().choose() != 1), 2, self.declared)


class AllRuns(sim.Country):
    def choose(self) -> Any:
        return np.where((self.posture == "ally") & (super().choose() != "hedge"), 2, self.declared)


class RunByRun(sim.Country):
    def choose(self) -> Any:
        return "network" if self.posture in ("ally",) and super().choose() != "hedge" else self.declared


class InSet(sim.Country):
    def choose(self) -> Any:
        return "network" if self.posture in {"ally", "pact"} and super().choose() not in {"hedge"} else self.declared


class WithArrays(sim.Country):
    def choose(self) -> Any:
        self.previous = self.posture
        return np.where(~(self.previous != "ally") & ~(super().choose() == "hedge"), 2, self.declared)


@pytest.mark.slow
@pytest.mark.parametrize("rule", [AllRuns, RunByRun, InSet, WithArrays])
def test_names_work_in_every_form_of_rule(factory: Callable[..., ModelFactory], rule: type[sim.Country]) -> None:
    source = factory(sim.load_scenario({"extends": "status_quo", "horizon": {"end": 2029}}))
    by_name, by_index = (ModelFactory(source.evidence, source.scenarios, one) for one in (rule, ByIndex))
    expected = simulate_world_batch(by_index, np.arange(2))[0].countries[0]
    np.testing.assert_array_equal(simulate_world_batch(by_name, np.arange(2))[0].countries[0], expected)
    assert rule is not AllRuns or not by_name.fallbacks

    model = sim.PactModel("status_quo", world=0, country=rule, **SHORT)
    assert model.countries[3].choose() == "network"
    model.step()
    assert pickle.loads(pickle.dumps(model)).countries[3].posture == "network"


def test_array_keeps_its_names_when_pickled() -> None:
    model = sim.PactModel("status_quo", world=0, country=WithArrays, **SHORT)
    model.step()
    assert pickle.loads(pickle.dumps(model.countries[3].previous)) == "ally"
