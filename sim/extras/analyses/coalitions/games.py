"""Game theory of joining a pact: stability of memberships, Shapley values and pivotal players.

A membership is an integer bit mask in which bit k is set if candidate k is a member. With n candidates there are 2^n
memberships, and arrays are indexed by the mask: row 0 is the empty membership and row -1 has every candidate.
This module does not depend on the simulation; `payoffs.build_pact_payoff_game` computes the payoffs.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property
from typing import NamedTuple

import numpy as np

from sim.common.utils.shapley import shapley_values
from sim.model.numerics import Flags, Floats, Ints

GAIN_TOLERANCE = 1e-9
"""Gains up to this size, in % of GDP a year, count as ties."""

STABILITY_CONCEPTS = ("internal", "external", "stable", "joint", "strong", "core")
"""The properties of a membership that `evaluate_coalition_stability` tests. They are also column names."""


class PactAdmissionRule(StrEnum):
    """Which members must agree to admit a newcomer. A member agrees unless it would lose."""

    open = "open"
    majority = "majority"
    unanimous = "unanimous"


def unpack_membership_bitmask(membership: int | Ints, n_candidates: int) -> Flags:
    """Return whether each candidate is a member, shape (..., candidates), for one membership or an array of them."""
    bits = (np.asarray(membership)[..., None] >> np.arange(n_candidates)) & 1
    return np.asarray(bits == 1)


def enumerate_all_memberships(n_candidates: int) -> Flags:
    """Return whether each candidate belongs to each possible membership, shape (memberships, candidates)."""
    return unpack_membership_bitmask(np.arange(1 << n_candidates), n_candidates)


@dataclass(frozen=True)
class PactPayoffGame:
    """The payoffs of every membership of a pact, in several worlds.

    Attributes:
        signing_utility: What each candidate would gain by being in a pact with the other members, whether or not it is
            a member itself. In % of GDP a year relative to no pact, shape (memberships, candidates, worlds).
        min_members: Number of members that a pact needs.
    """

    signing_utility: Floats
    min_members: int

    @cached_property
    def is_member(self) -> Flags:
        """Whether each candidate belongs to each membership, shape (memberships, candidates)."""
        return enumerate_all_memberships(self.signing_utility.shape[1])

    @cached_property
    def in_force(self) -> Flags:
        """Whether each membership is large enough to be a pact, shape (memberships,)."""
        return np.asarray(self.is_member.sum(axis=1) >= self.min_members)

    @cached_property
    def deviation_signs(self) -> Floats:
        """The factor that turns `signing_utility` into the gain from switching sides, shape (memberships, candidates).

        It is -1 for a member, who would leave, and 1 for an outsider, who would join. It is 0 if there would be no pact
        even with the candidate.
        """
        size_with_candidate = self.is_member.sum(axis=1)[:, None] + ~self.is_member
        signs = np.where(self.is_member, -1.0, 1.0)
        return np.where(size_with_candidate >= self.min_members, signs, 0.0)

    @cached_property
    def payoffs(self) -> Floats:
        """Each candidate's gain relative to no pact, in % of GDP a year, shape (memberships, candidates, worlds)."""
        in_pact = self.is_member & self.in_force[:, None]
        return np.where(in_pact[..., None], self.signing_utility, 0.0)

    @cached_property
    def deviation_gains(self) -> Floats:
        """Each candidate's gain from leaving or joining alone, in the unit and shape of `payoffs`."""
        return self.deviation_signs[..., None] * self.signing_utility


# --- Stability ---


def evaluate_coalition_stability(
    game: PactPayoffGame, accession: PactAdmissionRule = PactAdmissionRule.open
) -> dict[str, Flags]:
    """Test every membership in every world against the `STABILITY_CONCEPTS`.

    Only pacts in force and the empty membership can pass a test.

    Returns:
        Arrays of shape (memberships, worlds), except for the last:

        - internal: No member gains by leaving alone.
        - external: No outsider gains by joining alone, unless the members would reject it.
        - stable: Both, so the pact is self-enforcing. With open accession these are the Nash equilibria of signing,
          except those in which too few sign for any one signature to matter.
        - joint: No group gains by leaving together. This equals `internal`, because an outsider's payoff is zero
          whoever else leaves.
        - strong: Stable, and no group can make all of its members better off by signing or leaving together.
        - core: Stable, and no group would prefer a pact of its own, or none.
        - grand_core: The membership of all candidates is in the core, whether stable or not. Shape (worlds,).
    """
    is_member = game.is_member
    is_feasible = (game.in_force | ~is_member.any(axis=1))[:, None]
    wants_to_leave = (game.deviation_gains > GAIN_TOLERANCE) & is_member[..., None]
    internal = is_feasible & ~wants_to_leave.any(axis=1)
    external = is_feasible & _is_externally_stable(game, accession)
    stable = internal & external

    strong = np.zeros_like(stable)
    core = np.zeros_like(stable)
    grand_core = internal[-1].copy()
    for world in range(stable.shape[1]):
        payoffs = game.payoffs[..., world]
        # Only a pact that benefits all of its members can block another. [1:] drops the empty membership.
        benefits_all = ((payoffs > GAIN_TOLERANCE) | ~is_member).all(axis=1)
        alternatives = np.flatnonzero(benefits_all)[1:]
        for membership in np.flatnonzero(stable[:, world]).tolist():
            strong[membership, world] = _is_strong_equilibrium(payoffs, is_member, membership)
            core[membership, world] = _has_no_blocking_coalition(payoffs, is_member, alternatives, membership)
        grand_core[world] &= _has_no_blocking_coalition(payoffs, is_member, alternatives, -1)

    return {
        "internal": internal,
        "external": external,
        "stable": stable,
        "joint": internal,
        "strong": strong,
        "core": core,
        "grand_core": grand_core,
    }


def _is_externally_stable(game: PactPayoffGame, accession: PactAdmissionRule) -> Flags:
    """Return whether no outsider both wants to join and would be admitted, shape (memberships, worlds)."""
    would_join = (game.deviation_gains > GAIN_TOLERANCE) & ~game.is_member[..., None]
    if accession != PactAdmissionRule.open:
        memberships = np.arange(len(game.is_member))
        for candidate in range(would_join.shape[1]):
            payoffs_after = game.payoffs[memberships | (1 << candidate)]
            rejected = is_newcomer_rejected(game.payoffs, payoffs_after, game.is_member, accession)
            would_join[:, candidate] &= ~(rejected & game.in_force[:, None])
    return np.asarray(~would_join.any(axis=1))


def _is_strong_equilibrium(payoffs: Floats, is_member: Flags, membership: int) -> bool:
    """Return whether no group gains by switching sides together, given one world's payoffs."""
    switches = is_member != is_member[membership]
    gains = payoffs > payoffs[membership] + GAIN_TOLERANCE
    all_switchers_gain = (gains | ~switches).all(axis=1)
    # The membership itself always qualifies, because nobody switches.
    return bool(all_switchers_gain.sum() == 1)


def _has_no_blocking_coalition(payoffs: Floats, is_member: Flags, alternatives: Ints, membership: int) -> bool:
    """Return whether no alternative pact is better than `membership` for all its members, given one world's payoffs."""
    gains = payoffs[alternatives] > payoffs[membership] + GAIN_TOLERANCE
    blocks = (gains | ~is_member[alternatives]).all(axis=1)
    return not blocks.any()


def is_newcomer_rejected(
    payoffs_before: Floats, payoffs_after: Floats, is_member: Flags, accession: PactAdmissionRule
) -> Flags:
    """Return whether the members of a pact would vote against a newcomer, shape (..., worlds).

    Args:
        payoffs_before: Payoffs without the newcomer, shape (..., candidates, worlds).
        payoffs_after: Payoffs with the newcomer, of the same shape.
        is_member: The members before the newcomer joins, shape (..., candidates).
        accession: The voting rule. Members who would lose vote against.
    """
    loses = payoffs_after < payoffs_before - GAIN_TOLERANCE
    votes_against = (loses & is_member[..., None]).sum(axis=-2)
    if accession == PactAdmissionRule.unanimous:
        return np.asarray(votes_against > 0)
    if accession == PactAdmissionRule.majority:
        n_members = is_member.sum(axis=-1)[..., None]
        return np.asarray(votes_against > n_members // 2)
    return np.zeros(votes_against.shape, dtype=np.bool_)


class PactDeparture(NamedTuple):
    """A member leaving a pact.

    Attributes:
        candidate: Index of the candidate that leaves.
        membership: The membership before it leaves.
        gain: Its gain, in % of GDP a year.
    """

    candidate: int
    membership: int
    gain: float

    @property
    def remaining(self) -> int:
        """The membership after the candidate has left."""
        return self.membership ^ (1 << self.candidate)


def trace_successive_pact_exits(game: PactPayoffGame, membership: int, world: int = 0) -> list[PactDeparture]:
    """Let the member that gains most by leaving do so, until nobody gains or too few remain for a pact.

    The model decides who signs in the same way (`sim.model.equations.find_willing_group`).
    """
    departures = []
    while game.in_force[membership]:
        gains = np.where(game.is_member[membership], game.deviation_gains[membership, :, world], -np.inf)
        candidate = int(gains.argmax())
        if gains[candidate] <= GAIN_TOLERANCE:
            break
        departure = PactDeparture(candidate, membership, float(gains[candidate]))
        departures.append(departure)
        membership = departure.remaining
    return departures


# --- Contributions ---


def shapley_shubik_power_indices(values: Floats, threshold: float = 0.5) -> Floats:
    """Return the share of arrival orders in which each player is pivotal (Shapley and Shubik 1954).

    A player is pivotal if, with its arrival, some subset of those present first reaches `threshold` times the largest
    value of any set. The shares add up to 1, or are all 0 if no set has a positive value.

    Args:
        values: The value of each set of players, shape (2^players, worlds).
        threshold: Fraction of the largest value that wins.

    Returns:
        An array of shape (players, worlds).
    """
    n_players = len(values).bit_length() - 1
    memberships = np.arange(len(values))

    # Find the largest value of any subset of each set, considering the removal of one player at a time.
    best_subset = values.copy()
    for player in range(n_players):
        bit = 1 << player
        with_player = memberships[(memberships & bit) != 0]
        best_subset[with_player] = np.maximum(best_subset[with_player], best_subset[with_player ^ bit])

    best_overall = best_subset[-1]
    wins = (best_subset >= threshold * best_overall) & (best_overall > 0)
    return shapley_values(wins.astype(np.float64))
