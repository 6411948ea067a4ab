"""A structural alternative: a bilateral treaty lets the hub restrain a claimant, and other backing emboldens it.

This is Victor Cha's account of the hub and spokes. Countries do not foresee it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np

from sim.model.mechanisms.war import is_defended_by_pact
from sim.model.numerics import Floats, Ints, is_zero, weighted_sum

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch


def compute_emboldening_factor(batch: WorldBatch, posture: Ints) -> Floats:
    """Return the factor by which claimants' boldness multiplies the crises at each flashpoint; 1 in the base year."""
    emboldening = batch.coefficients.emboldening
    if is_zero(emboldening):
        return np.ones(1)
    evidence = batch.inputs.evidence
    in_base_year = batch.base_conditions.guarantee * ~np.array(evidence.treaty)[:, None]
    added_backing = (compute_unchecked_backing(batch, posture) - in_base_year) * ~batch.state.fallen
    return np.asarray((1 + emboldening) ** weighted_sum(batch.claim_weights, added_backing))


def compute_unchecked_backing(batch: WorldBatch, posture: Ints) -> Floats:
    """Return the backing that gives the hub no hold over a country, 0 to 1: a promise without a treaty, or a pact."""
    pact = batch.pact
    promised = batch.conditions.guarantee * (1 + batch.levers.guarantee[batch.t].clip(-1, 0)) * ~batch.state.treaty
    if pact is None:
        return np.asarray(promised)

    # The hub's command gives it the same hold as a treaty. A pact that it leads usually comes with one.
    hub_commands = pact.command == "us"
    if hub_commands or (pact.led and not pact.replaces):
        promised = promised * (posture != batch.inputs.evidence.member)
    by_pact = 0.0 if hub_commands else batch.pact_duty * is_defended_by_pact(batch, posture)
    return np.asarray(np.maximum(promised, by_pact))
