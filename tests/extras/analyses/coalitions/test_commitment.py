"""Tests of the ranges of the hub's commitment in which a membership is stable."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import numpy as np
import pytest

from sim.extras.analyses.coalitions.commitment import (
    COMMITMENT_GRID,
    find_commitment_ranges_sustaining_pact,
    mask_to_intervals,
)
from sim.extras.analyses.coalitions.context import PactNegotiationContext
from sim.extras.analyses.coalitions.games import PactAdmissionRule, evaluate_coalition_stability
from sim.extras.analyses.coalitions.payoffs import build_pact_payoff_game

ContextFactory = Callable[..., PactNegotiationContext]


@pytest.mark.slow
@pytest.mark.parametrize("accession", [PactAdmissionRule.open, PactAdmissionRule.unanimous])
def test_commitment_ranges_match_a_full_evaluation(accession: PactAdmissionRule, make_context: ContextFactory) -> None:
    context = make_context(among=("JPN", "KOR", "PHL", "TWN"), stochastic=True)
    worlds = range(40)
    membership = context.encode_membership(("JPN", "PHL", "TWN"))
    result = find_commitment_ranges_sustaining_pact(
        context, context.run_until_negotiation(worlds), membership, accession
    )
    assert {bool(ranges["stable"]) for ranges in result} == {False, True}
    for commitment in (0.0, 0.5, 2.5):
        levers = replace(context.arrays.levers, commitment=context.arrays.levers.commitment.copy())
        levers.commitment[context.step] = commitment
        arrays = replace(context.arrays, levers=levers)
        other = replace(context, factory=replace(context.factory, prebuilt_arrays=(arrays,))).run_until_negotiation(
            worlds
        )
        model = context.run_until_negotiation(worlds)
        model.conditions = model.conditions.replace(help_success=other.conditions.help_success)  # Trust is unchanged.
        stability = evaluate_coalition_stability(build_pact_payoff_game(context, model)[0], accession)
        for world, ranges in enumerate(result):
            for concept, intervals in ranges.items():
                assert (
                    any(low <= commitment <= high for low, high in intervals) == stability[concept][membership, world]
                )


def test_mask_is_converted_to_intervals() -> None:
    assert mask_to_intervals(COMMITMENT_GRID >= 0.0) == ((0.0, COMMITMENT_GRID[-1]),)
    assert mask_to_intervals(COMMITMENT_GRID < 0.0) == ()
    (low, high), last = mask_to_intervals(
        ((COMMITMENT_GRID >= 0.7) & (COMMITMENT_GRID <= 1.1)) | (COMMITMENT_GRID >= 3.3)
    )
    assert (low, high, *last) == pytest.approx((0.7, 1.1, 3.3, 4.0), abs=0.01)


@pytest.mark.slow
def test_half_the_access_to_bases_doubles_the_commitment_needed(make_context):
    context = make_context(among=("JPN", "KOR", "PHL"), stochastic=True)
    thresholds = []
    for access in (1.0, 0.5):
        model = context.run_until_negotiation(range(60))
        model.conditions = model.conditions.replace(regional_access=np.array([access]))
        ranges = find_commitment_ranges_sustaining_pact(context, model, 0b111)
        thresholds.append([each["internal"][0][0] if each["internal"] else np.nan for each in ranges])
    full, half = np.array(thresholds)
    is_inside_grid = (full > 0.1) & (full < 1.9)
    assert is_inside_grid.any()
    assert half[is_inside_grid] == pytest.approx(2 * full[is_inside_grid], abs=0.01)
