"""A posture equals its name, and remains an index."""

from __future__ import annotations

import copy
import json
import pickle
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


def test_posture_equals_its_name(japan: Any, caplog: pytest.LogCaptureFixture) -> None:
    for posture in (japan.posture, japan.declared):
        assert (posture == "ally", posture != "ally", posture == "pact", posture != "hedge") == (
            True,
            False,
            False,
            True,
        )
        assert posture in ("ally", "pact")
        assert posture not in ["hedge", "conquered"]
    assert not caplog.text
    assert japan.choose() == "ally"
    japan.posture = "hedge"
    assert japan.posture == japan.declared == "hedge"


def test_conquered_country_has_the_name_in_the_table(japan: Any) -> None:
    japan.fallen = True
    japan.model.step()
    assert (japan.posture == "conquered", japan.posture == "accommodate", japan.posture == 0) == (True, False, True)
    assert japan.barred != "conquered"


def test_posture_is_still_the_integer(japan: Any) -> None:
    posture = japan.posture
    assert (posture, posture + 1, posture > 2, posture != 3, posture != None) == (3, 4, True, False, True)  # noqa: E711
    assert japan.postures[posture] == "ally"
    assert {3: "found"}[posture] == "found"
    assert np.arange(5)[posture] == 3
    assert np.array([posture]).dtype == pd.Series([posture]).dtype == np.int64
    assert (str(posture), f"{posture}", json.dumps({posture: posture})) == ("3", "3", '{"3": 3}')
    assert repr(posture) == "<ally: 3>"
    assert pd.Series([posture], dtype=object).to_csv(index=False, header=False).strip() == "3"
    assert yaml.safe_dump([posture]) == yaml.dump([posture]) == "- 3\n"
    for clone in (copy.copy(posture), copy.deepcopy(posture), pickle.loads(pickle.dumps(posture))):
        assert clone == 3
        assert clone == "ally"


def test_misspelt_name_gets_a_warning(japan: Any, caplog: pytest.LogCaptureFixture) -> None:
    assert japan.posture != "aly"
    assert "compared with 'aly', which it never equals; did you mean 'ally'?" in caplog.text


ALLIED = {"ally", "pact"}


class InLiteralSet(sim.Country):
    def choose(self) -> Any:
        return "hedge" if self.posture in {"ally", "pact"} else self.posture


class InGlobalSet(sim.Country):
    def choose(self) -> Any:
        return "hedge" if self.declared in ALLIED else self.posture


class InWorkingSets(sim.Country):
    def choose(self) -> Any:
        return "hedge" if self.postures[self.posture] in ALLIED or self.posture in {3, 4} else self.posture


@pytest.mark.parametrize(("rule", "is_warned"), [(InLiteralSet, True), (InGlobalSet, True), (InWorkingSets, False)])
def test_set_of_names_gets_a_warning(rule: Any, is_warned: bool, caplog: pytest.LogCaptureFixture) -> None:
    sim.PactModel("status_quo", world=0, country=rule, **SHORT)
    assert ("use a tuple" in caplog.text) == is_warned


class ByIndex(sim.Country):
    def choose(self) -> Any:
        return np.where((self.declared == 3) & (super().choose() != 1), 2, self.declared)


class AllRuns(sim.Country):
    def choose(self) -> Any:
        return np.where((self.posture == "ally") & (super().choose() != "hedge"), 2, self.declared)


class RunByRun(sim.Country):
    def choose(self) -> Any:
        return "network" if self.posture in ("ally",) and super().choose() != "hedge" else self.declared


class WithArrays(sim.Country):
    def choose(self) -> Any:
        self.previous = self.posture
        return np.where(~(self.previous != "ally") & ~(super().choose() == "hedge"), 2, self.declared)


@pytest.mark.parametrize("rule", [AllRuns, RunByRun, WithArrays])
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
