"""Find the levels of the hub's commitment at which a membership is stable."""

from __future__ import annotations

import math
from copy import copy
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

_WORLDS_PER_CHUNK = 8
"""To limit memory, the grid is split into one chunk for this many worlds."""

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
    """Return the ranges of commitment in which a membership holds together, for each world of a batch."""
    if membership.bit_count() < context.min_members:
        return [{"internal": (), "stable": ()}] * model.worlds

    # Row 0 is the membership itself, and row 1 + k is the membership with candidate k added.
    n_candidates = len(context.candidates)
    enlarged = [membership | (1 << candidate) for candidate in range(n_candidates)]
    signatories = make_signatory_mask(context, np.array([membership, *enlarged]))

    # The grid is relative to the base year, so find the chance that the hub's help succeeds at a commitment of 1.
    at_base = copy(model)
    at_base.state = copy(model.state)
    at_base.levers = replace(model.levers, commitment=np.ones_like(model.levers.commitment))
    update_output_and_forces(at_base)
    base_help_success = compute_country_conditions(at_base).help_success

    is_member = unpack_membership_bitmask(membership, n_candidates)
    chunks = []
    for levels in np.array_split(COMMITMENT_GRID, math.ceil(model.worlds / _WORLDS_PER_CHUNK)):
        help_success = help_success_probability(base_help_success, levels[:, None, None, None])
        conditions = model.conditions.replace(help_success=help_success)
        utility = total_utility(compute_signing_utility_terms(context, model, signatories, conditions))
        utility = np.broadcast_to(utility, (len(levels), len(signatories), *base_help_success.shape))
        chunks.append(_test_stability(utility[:, :, context.country_indices], is_member, accession))

    ranges = []
    for internal, stable in np.concatenate(chunks).T:
        ranges.append({"internal": mask_to_intervals(internal), "stable": mask_to_intervals(stable)})
    return ranges


def _test_stability(utilities: Floats, is_member: Flags, accession: PactAdmissionRule) -> Flags:
    """Return whether no member leaves, and whether no outsider joins either; shape (levels, 2, worlds).

    Args:
        utilities: The utility of signing in the membership itself, and then after each candidate has joined;
            shape (levels, 1 + candidates, candidates, worlds).
        is_member: The members, shape (candidates,).
        accession: The rule for admitting a newcomer.
    """
    utility = utilities[:, 0]
    leaves = (utility < -GAIN_TOLERANCE) & is_member[:, None]
    rejected = is_newcomer_rejected(utilities[:, :1], utilities[:, 1:], is_member, accession)
    joins = (utility > GAIN_TOLERANCE) & ~is_member[:, None] & ~rejected
    internal = ~leaves.any(axis=1)
    return np.stack([internal, internal & ~joins.any(axis=1)], axis=1)


def mask_to_intervals(mask: Flags) -> Intervals:
    """Convert a mask over `COMMITMENT_GRID` to the ranges of commitment in which it is true."""
    padded = np.concatenate([[False], mask, [False]])
    edges = np.flatnonzero(np.diff(padded)).reshape(-1, 2)
    return tuple((float(COMMITMENT_GRID[start]), float(COMMITMENT_GRID[stop - 1])) for start, stop in edges)
