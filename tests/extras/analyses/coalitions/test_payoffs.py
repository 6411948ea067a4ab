"""Tests that payoffs and crisis rates agree with the model."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from sim.evidence.loader import Evidence
from sim.extras.analyses.coalitions.context import PactNegotiationContext
from sim.extras.analyses.coalitions.games import trace_successive_pact_exits
from sim.extras.analyses.coalitions.payoffs import build_pact_payoff_game
from sim.studies.simulation.factory import ModelFactory

ContextFactory = Callable[..., PactNegotiationContext]
FOUR = ("AUS", "JPN", "KOR", "PHL")


def test_payoffs_match_the_signing_terms_of_the_model(make_context: ContextFactory, evidence: Evidence) -> None:
    context = make_context(stochastic=True)
    ids = range(30)
    (model,) = ModelFactory(evidence, context.factory.scenarios).build_models(ids)  # Here the pact is on offer.
    while model.signing_terms is None:
        model.step()
    game, _ = build_pact_payoff_game(context, context.run_until_negotiation(ids))
    assert game.payoffs[-1] == pytest.approx(model.signing_terms.sum(0)[context.country_indices])
    for world in ids:
        signed = model.state.signed[context.country_indices, world]
        assert signed.tolist() == [not trace_successive_pact_exits(game, 7, world)] * 3  # all three are needed


def test_crises_change_only_with_a_pact_in_force(make_context: ContextFactory) -> None:
    context = make_context(among=FOUR)
    game, crises = build_pact_payoff_game(context, context.run_until_negotiation([0]))
    assert (~game.in_force).sum() == 11
    assert ((crises != crises[0])[:, 0] == game.in_force).all()


def test_crises_without_a_pact_match_the_model(make_context: ContextFactory) -> None:
    context = make_context(among=FOUR, stochastic=True)  # This year's governments and sanctions affect the crises.
    (model,) = context.factory.build_models(range(20))
    while model.year < context.year:
        model.step()
    model.step()
    assert build_pact_payoff_game(context, context.run_until_negotiation(range(20)))[1][0] == pytest.approx(
        model.state.rate.sum(0)
    )


def test_leaving_a_pact_in_force_keeps_the_treaty(make_context: ContextFactory) -> None:
    contexts = (make_context(among=("JPN", "PHL", "TWN"), in_force=in_force) for in_force in (False, True))
    new, old = (
        build_pact_payoff_game(context, context.run_until_negotiation([0]))[0].signing_utility[7, :, 0]
        for context in contexts
    )
    assert old[:2] == pytest.approx(new[:2])  # Allies have a treaty in either case.
    assert old[2] != pytest.approx(new[2])
