"""Computing only some countries and worlds gives the results of the full calculation."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest
from model_runs import run_until

from sim import Country, PactModel
from sim.model.conditions import compute_conditions_inside_pact, fill_partner_dependent_conditions
from sim.model.mechanisms.offers import negotiate_pact
from sim.model.subset import Subset
from sim.model.utility import total_utility

PACT_FIELDS = ("member_defence", "member_mistrust", "members_wars_cost")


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


def test_custom_utility_does_not_depend_on_who_joins_in_other_worlds(factory, read_scenario):
    scenario = read_scenario("asian_nato", "horizon.end=2030", "policies.pact.quorum=2")
    watchful = replace(factory(scenario), agent=Watchful)
    (together,) = watchful.build_models(range(12), probe=False)
    (alone,) = watchful.build_models([0], probe=False)
    np.testing.assert_array_equal(together.run().countries[..., :1], alone.run().countries)


@pytest.fixture(params=["asian_nato", "spokes_ally_among_themselves", "pact_after_deepening"])
def negotiating(request, factory, read_scenario):
    """Worlds just before the negotiation, two years after a pact was first offered."""
    (model,) = factory(read_scenario(request.param)).build_models(range(100))
    return run_until(model, model.inputs.grid.starts[model.pact.first_step + 2], negotiate_pact)


def test_change_of_members_updates_only_its_own_worlds(negotiating):
    model = negotiating
    members = model.is_member
    utility = model.utility
    negotiate_pact(model)
    changed = (model.is_member != members).any(0)
    assert 0 < changed.mean() < 1

    conditions = fill_partner_dependent_conditions(model, model.conditions, model.is_member)
    terms = model.compute_terms(conditions, model.posture_table)
    np.testing.assert_array_equal(model.utility, np.where(changed, total_utility(terms), utility))
    np.testing.assert_array_equal(total_utility(model.terms), model.utility)


def test_conditions_inside_a_pact_can_be_updated_for_some_countries(negotiating):
    model = negotiating
    invited = model.pact.invited[model.t]
    group = np.broadcast_to(invited, model.is_member.shape)
    full = compute_conditions_inside_pact(model, model.conditions, group)
    partial = compute_conditions_inside_pact(model, model.conditions, group, Subset.of_countries(invited))
    for name in PACT_FIELDS:
        expected = np.where(invited, getattr(full, name), getattr(model.conditions, name))
        np.testing.assert_array_equal(getattr(partial, name), expected)
