"""The strength of the ties between countries, which follow the hub's leadership or substitute for its protection."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sim.model.mechanisms.armament import compute_uncovered_threat_share
from sim.model.numerics import Floats, expit, relax_towards, sum_in_order

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch


def tie_strength_target(leadership: Floats, need: Floats, substitution: Floats) -> Floats:
    """Return the factor on all ties that the region moves towards. `leadership` and `need` are 1 in the base year."""
    return leadership + substitution * (need - leadership)


def update_tie_strength(batch: WorldBatch) -> None:
    """Move the strength of all ties towards a mix of the hub's leadership and the countries' need for each other."""
    state = batch.state
    coef = batch.coefficients
    country_count = len(state.trust)

    relative_trust = sum_in_order(expit(state.trust) / batch.base_parameters.countries["hub_trust"]) / country_count
    need = sum_in_order(compute_uncovered_threat_share(batch) / batch.base_uncovered_share) / country_count
    target = tie_strength_target(relative_trust * state.strength, need, coef.tie_substitution)
    state.lead = relax_towards(state.lead, target, coef.recovery, batch.dt)
