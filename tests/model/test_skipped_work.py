"""Skipped work and shared arrays do not hide a user's changes. `tests/reference` checks the built-in rules."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest

from sim import Country, PactModel


def test_parameter_modified_in_place_takes_effect_in_a_single_run():
    model = PactModel("status_quo")
    model.step()
    model.step()
    productivity = model.state.productivity
    model.parameters.countries["growth_per_worker"][:] = 0
    model.step()
    np.testing.assert_array_equal(model.state.productivity, productivity)


def test_state_modified_in_place_changes_nothing_else_in_a_single_run():
    model = PactModel("status_quo", world=0)
    model.step()
    model.state.armed[:] = 1
    model.state.cut[:] = 0.5
    assert not model.base_parameters.countries["nuclear_armed"].all()
    assert not model.state.diverted_exports.any()


def test_mistrust_modified_in_place_takes_effect_in_a_single_run():
    model = PactModel("status_quo", world=0)
    model.step()
    assert model.conditions.partner_forces.any()
    model.inputs.evidence.mistrust[:] = 1
    model.step()
    assert not model.conditions.partner_forces.any()


class Watchful(Country):
    """Reads a state variable that changes between the evaluation of postures and the negotiation."""

    def see(self):
        conditions = super().see()
        return conditions.replace(hub_access=conditions.hub_access * (1 + self.alarm))


@pytest.mark.slow
def test_custom_utility_does_not_depend_on_who_joins_in_other_worlds(factory, read_scenario):
    scenario = read_scenario("asian_nato", "horizon.end=2030", "policies.pact.quorum=2")
    watchful = replace(factory(scenario), agent=Watchful)
    (together,) = watchful.build_models(range(12), probe=False)
    (alone,) = watchful.build_models([0], probe=False)
    np.testing.assert_array_equal(together.run().countries[..., :1], alone.run().countries)
