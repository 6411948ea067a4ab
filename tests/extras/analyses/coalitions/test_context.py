"""Tests of how the year, candidates and terms of the pact are chosen."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from sim.errors import InputError
from sim.extras.analyses.coalitions.context import PactNegotiationContext

ContextFactory = Callable[..., PactNegotiationContext]
FOUR = ("AUS", "JPN", "KOR", "PHL")


def test_offer_determines_candidates_year_and_quorum(make_context: ContextFactory) -> None:
    context = make_context()
    assert (context.candidates, context.year, context.min_members) == (("AUS", "JPN", "PHL"), 2027.0, 3)
    assert make_context(in_force=True).min_members == 2
    other = make_context(year=2030.6, among=("PHL", "JPN", "KOR", "JPN"))
    assert (other.candidates, other.year) == (("JPN", "KOR", "PHL"), 2030.0)
    assert (other.encode_membership(("JPN", "PHL")), other.decode_membership(0b110)) == (0b101, ["KOR", "PHL"])
    without_offer = make_context(name="status_quo", among=("JPN", "KOR"))
    assert (without_offer.year, without_offer.min_members, without_offer.pact.led) == (2026.0, 2, True)


def test_pact_is_not_hub_led_after_the_hub_has_left(make_context: ContextFactory) -> None:
    assert not make_context(name="hub_exit", year=2044, among=FOUR).pact.led


def test_too_few_or_too_many_candidates_are_rejected(
    make_context: ContextFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(InputError, match=r"--among: .*needs 3 members"):
        make_context(among=("JPN", "PHL"))
    monkeypatch.setattr("sim.extras.analyses.coalitions.context.MAX_CANDIDATES", 3)
    with pytest.raises(InputError, match=r"--among: .*at most 3"):
        make_context(among=FOUR)


@pytest.mark.slow
def test_nobody_signs_before_the_analysed_year(make_context: ContextFactory) -> None:
    model = make_context(year=2044, stochastic=True).run_until_negotiation(range(50))
    assert not model.state.signed.any()
    assert not (model.state.posture == model.inputs.evidence.member).any()
