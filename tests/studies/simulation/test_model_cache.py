"""Models that share draws and a calibration give the same results as models that are built separately."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import numpy as np
import pytest

from sim.agents.country import Country
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.model_cache import MAX_CACHED_BATCHES, ModelCache

MakeFactory = Callable[..., ModelFactory]
SHORT = "horizon.end=2029"


@pytest.mark.slow
def test_shared_calibration_equals_that_of_a_mesa_model(
    factory: MakeFactory, read_scenario: Callable[..., Scenario]
) -> None:
    scenarios = [
        read_scenario("asian_nato", SHORT, "policies.pact.in_force=true"),
        read_scenario("treaty_for_taiwan", SHORT, "countries.JPN.hub_trust=0.2"),
        read_scenario("status_quo", SHORT, "parameters.distance_scale=2000"),
        read_scenario("asian_nato", SHORT, "postures.ally.promise=0.7"),
        read_scenario("status_quo", "horizon.end=2027", "step=0.5"),
        read_scenario("status_quo", SHORT),
    ]
    shared = replace(factory(*scenarios), cache=ModelCache())
    for scenario, model in zip(scenarios, list(shared.build_models(range(6))), strict=True):
        (separate,) = replace(factory(scenario), agent=Country).build_models(range(6), probe=False)
        expected = separate.run()
        np.testing.assert_array_equal(model.run().countries, expected.countries)
        np.testing.assert_array_equal(model.record.flashpoints, expected.flashpoints)


def test_cache_keeps_only_the_latest_batches(factory: MakeFactory) -> None:
    cached = replace(factory("status_quo"), cache=ModelCache())
    first_draws = [next(cached.build_models([world])).draws for world in range(MAX_CACHED_BATCHES + 1)]
    assert next(cached.build_models([1])).draws is first_draws[1]
    assert next(cached.build_models([0])).draws is not first_draws[0]


def test_cache_keeps_only_the_latest_evidence(
    read_scenario: Callable[..., Scenario], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sim.studies.simulation.model_cache.MAX_CACHED_EVIDENCE", 1)
    everyone = read_scenario("status_quo", SHORT)
    cache = ModelCache()
    first = cache.convert_scenario(everyone).evidence
    assert cache.convert_scenario(everyone).evidence is first
    cache.convert_scenario(read_scenario("status_quo", SHORT, "include=[JPN, KOR]"))
    assert cache.convert_scenario(everyone).evidence is not first


def test_interrupted_calibration_is_not_cached(factory: MakeFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupt(_: object) -> None:
        raise KeyboardInterrupt

    cached = replace(factory("status_quo"), cache=ModelCache())
    with monkeypatch.context() as patch:
        patch.setattr("sim.studies.simulation.model_cache.calibrate_base_year", interrupt)
        with pytest.raises(KeyboardInterrupt):
            next(cached.build_models([0]))
    (model,) = cached.build_models([0])
    (expected,) = factory("status_quo").build_models([0])
    np.testing.assert_array_equal(model.residual, expected.residual)


def test_given_parameters_stay_out_of_the_cache(factory: MakeFactory) -> None:
    cached = replace(factory("status_quo"), cache=ModelCache())
    (sampled,) = cached.build_models([0])
    (given,) = cached.build_models([0], parameters={"law.heed": 0.123})
    (again,) = cached.build_models([0])
    assert given.coefficients.heed == 0.123
    assert again.coefficients.heed == sampled.coefficients.heed != 0.123
