"""The cost of a war that is not one of conquest. It is only recorded, and changes no choice."""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np

from sim.model.equations import Coefficients
from sim.model.mechanisms.war import find_existential_disputes
from sim.model.numerics import Flags, Floats, is_zero, positive_part

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch


def loss_after_limited_wars(coef: Coefficients, other_loss: Floats, wars: Floats, on_own_soil: Flags) -> Floats:
    """Return a country's loss in a year, in % of GDP, given that from any invasion and the number of its other wars."""
    loss = other_loss + coef.war_cost * wars
    return loss + coef.war_damage * positive_part(100 - loss) * on_own_soil


def charge_limited_wars(batch: WorldBatch, is_war: Flags, was_fallen: Flags) -> None:
    """Add to `war_loss` the cost of the wars in which nobody is invaded. Their main claimants bear it.

    Args:
        batch: the worlds.
        is_war: whether there is a war at each flashpoint; shape (flashpoints, worlds).
        was_fallen: the countries that were conquered before this step; shape (countries, worlds).
    """
    if is_zero(is_war):
        return
    disputes = find_existential_disputes(batch)
    is_invasion = (disputes.is_conquerable & ~disputes.subset.take(was_fallen)).any(1)

    # Both have shape (flashpoints, countries, worlds).
    fights = batch.inputs.evidence.main_claimants & (is_war & ~is_invasion)[:, None] & ~was_fallen
    on_own_soil = fights & (batch.inputs.evidence.exposure[..., None] >= 1)
    batch.state.war_loss = loss_after_limited_wars(
        batch.coefficients, batch.state.war_loss, fights.sum(0, dtype=np.float64), np.asarray(on_own_soil.any(0))
    )
