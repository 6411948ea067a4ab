"""Find the levels of the hub's commitment at which a membership is stable."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

import numpy as np

from sim.extras.analyses.coalitions import MAX_COMMITMENT
from sim.extras.analyses.coalitions.context import PactNegotiationContext
from sim.extras.analyses.coalitions.games import (
    GAIN_TOLERANCE,
    PactAdmissionRule,
    is_newcomer_rejected,
    unpack_membership_bitmask,
)
from sim.extras.analyses.coalitions.payoffs import compute_signing_utility_terms, make_signatory_mask
from sim.model.conditions import compute_country_conditions
from sim.model.equations import help_success_probability
from sim.model.mechanisms.economy import update_output_and_forces
from sim.model.numerics import Flags, Floats
from sim.model.utility import total_utility

if TYPE_CHECKING:
    from sim.model.batch_model import BatchModel

COMMITMENT_GRID: Floats = np.linspace(0.0, MAX_COMMITMENT, 801)
"""The levels of commitment that are tested, relative to the base year."""

Intervals = tuple[tuple[float, float], ...]
"""Disjoint `(low, high)` ranges of commitment, in ascending order."""

CommitmentRanges = dict[str, Intervals]
"""For one world, where no member gains by leaving ("internal"), and where no outsider joins either ("stable")."""


def find_commitment_ranges_sustaining_pact(
    context: PactNegotiationContext,
    model: BatchModel,
    membership: int,
    accession: PactAdmissionRule = PactAdmissionRule.open,
) -> list[CommitmentRanges]:
    """Return the ranges of commitment in which a membership holds together, for each world of a batch.

    This changes the commitment lever and the state of `model`, so it must be the last use of the model.
    """
    if membership.bit_count() < context.min_members:
        return [{"internal": (), "stable": ()}] * model.worlds

    # Row 0 is the membership itself, and row 1 + k is the membership with candidate k added.
    n_candidates = len(context.candidates)
    enlarged = [membership | (1 << candidate) for candidate in range(n_candidates)]
    signatories = make_signatory_mask(context, np.array([membership, *enlarged]))

    # Utility is linear in the probability that the hub's help succeeds, so two evaluations determine it.
    intercept = _signing_utility_at_help_success(context, model, signatories, 0.0)
    slope = _signing_utility_at_help_success(context, model, signatories, 1.0) - intercept

    # The grid is relative to the base year, so find that probability at a commitment of 1.
    model.levers = replace(model.levers, commitment=np.ones_like(model.levers.commitment))
    update_output_and_forces(model)
    base_help_success = compute_country_conditions(model).help_success[context.country_indices]

    is_member = unpack_membership_bitmask(membership, n_candidates)
    ranges = []
    for world in range(model.worlds):
        help_success = help_success_probability(base_help_success[:, world, None], COMMITMENT_GRID)
        utility = intercept[..., world, None] + slope[..., world, None] * help_success
        ranges.append(_scan_commitment_for_stability(utility[0], utility[1:], is_member, accession))
    return ranges


def _signing_utility_at_help_success(
    context: PactNegotiationContext, model: BatchModel, signatories: Flags, help_success: float
) -> Floats:
    """Return the signing utility at a fixed `help_success`, shape (memberships, candidates, worlds)."""
    conditions = model.conditions.replace(help_success=np.array(help_success))
    utility = total_utility(compute_signing_utility_terms(context, model, signatories, conditions))
    return utility[:, context.country_indices]


def _scan_commitment_for_stability(
    utility: Floats, utility_with_newcomer: Floats, is_member: Flags, accession: PactAdmissionRule
) -> CommitmentRanges:
    """Test a membership at every level of commitment in one world.

    Args:
        utility: The utility of signing, shape (candidates, grid).
        utility_with_newcomer: The same after each candidate has joined, shape (newcomers, candidates, grid).
        is_member: The members, shape (candidates,).
        accession: The rule for admitting a newcomer.
    """
    leaves = (utility < -GAIN_TOLERANCE) & is_member[:, None]
    rejected = np.array([is_newcomer_rejected(utility, after, is_member, accession) for after in utility_with_newcomer])
    joins = (utility > GAIN_TOLERANCE) & ~is_member[:, None] & ~rejected
    internal = np.asarray(~leaves.any(axis=0))
    stable = internal & ~joins.any(axis=0)
    return {"internal": mask_to_intervals(internal), "stable": mask_to_intervals(stable)}


def mask_to_intervals(mask: Flags) -> Intervals:
    """Convert a mask over `COMMITMENT_GRID` to the ranges of commitment in which it is true."""
    padded = np.concatenate([[False], mask, [False]])
    edges = np.flatnonzero(np.diff(padded)).reshape(-1, 2)
    return tuple((float(COMMITMENT_GRID[start]), float(COMMITMENT_GRID[stop - 1])) for start, stop in edges)
