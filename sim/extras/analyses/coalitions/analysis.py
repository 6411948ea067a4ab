"""Evaluate the pact game in many worlds and average the results."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.metadata import StudyReferenceData
from sim.common.utils.shapley import shapley_values
from sim.errors import RunFailed
from sim.extras.analyses.coalitions.commitment import CommitmentRanges, find_commitment_ranges_sustaining_pact
from sim.extras.analyses.coalitions.context import PactNegotiationContext
from sim.extras.analyses.coalitions.games import (
    GAIN_TOLERANCE,
    PactAdmissionRule,
    PactDeparture,
    PactPayoffGame,
    evaluate_coalition_stability,
    shapley_shubik_power_indices,
    trace_successive_pact_exits,
)
from sim.extras.analyses.coalitions.payoffs import (
    CHUNK_SIZE,
    build_pact_payoff_game,
    compute_signing_utility_terms,
    make_signatory_mask,
    posture_without_pact,
)
from sim.model.numerics import Flags, Floats, Ints
from sim.studies.simulation.provenance import extract_evidence_for_analysis

if TYPE_CHECKING:
    from sim.model.batch_model import BatchModel


@dataclass(frozen=True)
class MeanCoalitionStatistics:
    """Means over worlds. Gains are relative to no pact.

    Attributes:
        total_gain: Gain of all members together, in bn USD a year, shape (memberships,).
        crises: Crises per year, shape (memberships,).
        payoffs: Gain of each candidate, in % of GDP a year, shape (memberships, candidates).
        deviation_gains: Gain from leaving or joining alone, in % of GDP a year, shape (memberships, candidates).
        stable_deviation_gains: The same, but counted as 0 in worlds in which the membership is not stable.
        gdp: GDP in bn USD, shape (candidates,).
        posture_shares: Share of worlds in which each posture is held without a pact, shape (candidates, postures).
        leaves_first: Share of worlds in which each candidate is the first to leave the focus, shape (candidates,).
        deviation_terms: Gain from leaving or joining the focus by utility term, in % of GDP a year, shape
            (candidates, terms).
    """

    total_gain: Floats
    crises: Floats
    payoffs: Floats
    deviation_gains: Floats
    stable_deviation_gains: Floats
    gdp: Floats
    posture_shares: Floats
    leaves_first: Floats
    deviation_terms: Floats


@dataclass(frozen=True)
class CoalitionResult:
    """The analysis of every membership of a pact.

    Attributes:
        context: The scenario, year and candidates.
        focus: The membership that is examined in detail (`--membership`).
        world_ids: The worlds that the results cover.
        conquered_ids: Worlds that are excluded because a candidate has been conquered by that year.
        failed_ids: Worlds that are excluded because a payoff is not finite.
        departures: The members that leave the focus one after another, in the first world.
        shapley: Shapley values in bn USD a year, shape (candidates, worlds).
        pivotal: Share of arrival orders in which each candidate is pivotal, shape (candidates, worlds).
        commitment_ranges: For each world, the hub's commitments at which the focus holds together.
        stability: Share of worlds that pass each test of `evaluate_coalition_stability`, by the name of the test.
        means: The other means over worlds.
    """

    context: PactNegotiationContext
    focus: int
    world_ids: list[int]
    conquered_ids: list[int]
    failed_ids: list[int]
    departures: list[PactDeparture]
    shapley: Floats
    pivotal: Floats
    commitment_ranges: list[CommitmentRanges]
    stability: Mapping[str, Floats]
    means: MeanCoalitionStatistics

    @cached_property
    def candidate_names(self) -> list[str]:
        """The full names of the candidates."""
        countries = self.context.factory.evidence.countries
        return [countries[code].name for code in self.context.candidates]

    @cached_property
    def metadata(self) -> StudyReferenceData:
        """The metadata that labels need, such as the names of the two powers."""
        return extract_evidence_for_analysis(self.context.factory.evidence, self.context.arrays.evidence.countries)

    @property
    def usual_postures(self) -> list[str]:
        """The posture that each candidate holds most often without a pact."""
        postures = self.context.arrays.evidence.postures
        return [postures[index] for index in self.means.posture_shares.argmax(axis=1)]

    @property
    def has_multiple_worlds(self) -> bool:
        """Whether the results cover more than one world."""
        return len(self.world_ids) > 1

    @cached_property
    def stable_memberships(self) -> list[int]:
        """The memberships that are stable in at least one world, largest first. May include the empty membership."""
        memberships = np.flatnonzero(self.stability["stable"]).tolist()
        return sorted(memberships, key=lambda membership: (-membership.bit_count(), membership))

    @cached_property
    def stable_pacts(self) -> list[int]:
        """The non-empty memberships that are stable in at least one world, most often stable first."""
        pacts = [membership for membership in self.stable_memberships if membership != 0]
        return sorted(pacts, key=lambda membership: -self.stability["stable"][membership])


class _RunningSumsOverWorlds:
    """Running sums over worlds of named arrays, so that the arrays of all worlds need not be in memory at once."""

    def __init__(self) -> None:
        self._sums: dict[str, Floats] = {}

    def add(self, arrays: Mapping[str, NDArray[Any]]) -> None:
        """Add a batch of arrays whose last axis is the worlds."""
        for name, values in arrays.items():
            self._sums[name] = self._sums.get(name, 0.0) + values.sum(axis=-1, dtype=np.float64)

    def means(self, n_worlds: int) -> dict[str, Floats]:
        """Return the sums divided by the number of worlds."""
        return {name: total / n_worlds for name, total in self._sums.items()}


def analyse_coalitions(
    context: PactNegotiationContext,
    world_ids: Sequence[int],
    focus: int,
    accession: PactAdmissionRule = PactAdmissionRule.open,
    progress: Callable[[int], object] | None = None,
) -> CoalitionResult:
    """Evaluate every membership in the given worlds, and examine the membership `focus` in detail.

    Raises:
        RunFailed: If every world has to be excluded.
    """
    valid_ids: list[int] = []
    conquered_ids: list[int] = []
    failed_ids: list[int] = []
    departures: list[PactDeparture] = []
    commitment_ranges: list[CommitmentRanges] = []
    shapley: list[Floats] = []
    pivotal: list[Floats] = []
    stability_sums = _RunningSumsOverWorlds()
    statistic_sums = _RunningSumsOverWorlds()

    n_memberships = 1 << len(context.candidates)
    batch_size = max(CHUNK_SIZE // n_memberships, 1)
    for start in range(0, len(world_ids), batch_size):
        batch_ids = np.array(world_ids[start : start + batch_size])
        model = context.run_until_negotiation(batch_ids)
        game, crises = build_pact_payoff_game(context, model, progress)

        is_conquered = model.state.fallen[context.country_indices].any(axis=0)
        is_finite = np.isfinite(game.signing_utility).all(axis=(0, 1))
        conquered_ids += batch_ids[is_conquered].tolist()
        failed_ids += batch_ids[~is_conquered & ~is_finite].tolist()
        valid = np.flatnonzero(is_finite & ~is_conquered)

        if len(valid):
            game = PactPayoffGame(game.signing_utility[..., valid], game.min_members)
            stability = evaluate_coalition_stability(game, accession)
            stability_sums.add(stability)
            statistics = _compute_coalition_statistics(context, model, valid, game, stability["stable"], focus)
            statistic_sums.add({**statistics, "crises": crises[:, valid]})
            shapley.append(shapley_values(statistics["total_gain"]))
            pivotal.append(shapley_shubik_power_indices(statistics["total_gain"]))
            if not valid_ids:
                departures = trace_successive_pact_exits(game, focus)
            valid_ids += batch_ids[valid].tolist()

            # This changes the model, so it comes last.
            batch_ranges = find_commitment_ranges_sustaining_pact(context, model, focus, accession)
            commitment_ranges += [batch_ranges[world] for world in valid]
        model.release()

    if not valid_ids:
        reason = "a candidate has been conquered by that year" if conquered_ids else "a payoff is not a finite number"
        raise RunFailed(f"no run could be analysed: {reason}")
    return CoalitionResult(
        context=context,
        focus=focus,
        world_ids=valid_ids,
        conquered_ids=conquered_ids,
        failed_ids=failed_ids,
        departures=departures,
        shapley=np.concatenate(shapley, axis=1),
        pivotal=np.concatenate(pivotal, axis=1),
        commitment_ranges=commitment_ranges,
        stability=stability_sums.means(len(valid_ids)),
        means=MeanCoalitionStatistics(**statistic_sums.means(len(valid_ids))),
    )


def _compute_coalition_statistics(
    context: PactNegotiationContext, model: BatchModel, valid: Ints, game: PactPayoffGame, stable: Flags, focus: int
) -> dict[str, NDArray[Any]]:
    """Return the fields of `MeanCoalitionStatistics`, except `crises`, for one batch and with worlds as the last axis.

    Args:
        context: The pact and its candidates.
        model: The batch of worlds.
        valid: Indices of the worlds of `model` to include.
        game: The game in those worlds.
        stable: Whether each membership is stable, shape (memberships, valid worlds).
        focus: The membership that is examined in detail.
    """
    countries = context.country_indices
    gdp = model.state.gdp[countries][:, valid]
    posture = posture_without_pact(context, model)[countries][:, None, valid]
    all_postures = np.arange(len(model.inputs.evidence.postures))

    leaving_gains = np.where(game.is_member[focus, :, None], game.deviation_gains[focus], -np.inf)
    gains_most = np.arange(len(countries))[:, None] == leaving_gains.argmax(axis=0)
    anybody_leaves = leaving_gains.max(axis=0) > GAIN_TOLERANCE

    (signatories,) = make_signatory_mask(context, np.array([focus]))
    signing_terms = np.stack(compute_signing_utility_terms(context, model, signatories), axis=1)[countries]

    return {
        "total_gain": (game.payoffs * gdp / 100).sum(axis=1),
        "payoffs": game.payoffs,
        "deviation_gains": game.deviation_gains,
        # einsum already sums over worlds, which avoids a large temporary array.
        "stable_deviation_gains": np.einsum("mcw,mw->mc", game.deviation_gains, stable)[..., None],
        "gdp": gdp,
        "posture_shares": posture == all_postures[:, None],
        "leaves_first": gains_most & anybody_leaves,
        "deviation_terms": signing_terms[..., valid] * game.deviation_signs[focus][:, None, None],
    }
