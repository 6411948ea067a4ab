"""Tests of the game theory: small worked examples, and properties of random games."""

from __future__ import annotations

from itertools import chain, combinations, permutations
from typing import Any

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.common.utils.shapley import shapley_values
from sim.extras.analyses.coalitions.games import (
    GAIN_TOLERANCE,
    STABILITY_CONCEPTS,
    PactAdmissionRule,
    PactPayoffGame,
    evaluate_coalition_stability,
    shapley_shubik_power_indices,
    trace_successive_pact_exits,
)

NOBODY, A, B, AB, C, AC, BC, ABC = range(8)


def make_game(payoffs: Any, min_members: int = 2) -> PactPayoffGame:
    """Build a one-world game from payoffs of shape (memberships, candidates). Those of outsiders are ignored."""
    values = np.array(payoffs, dtype=np.float64)
    memberships = np.arange(len(values))
    signing = np.stack([values[memberships | 1 << k, k] for k in range(values.shape[1])], axis=1)
    return PactPayoffGame(signing[..., None], min_members)


def make_club_game(a: float, b: float, c: float, per_partner: float = 0.0) -> PactPayoffGame:
    """Build a game of three candidates, each with a fixed payoff plus `per_partner` for every other member."""
    sizes = np.bitwise_count(np.arange(8))[:, None].astype(float)
    return make_game(np.array([a, b, c]) + per_partner * (sizes - 1))


def find_passing(game: PactPayoffGame, accession: PactAdmissionRule = PactAdmissionRule.open) -> dict[str, list[int]]:
    """Return the memberships that satisfy each stability concept."""
    stability = evaluate_coalition_stability(game, accession)
    return {name: np.flatnonzero(stability[name][:, 0]).tolist() for name in STABILITY_CONCEPTS}


def test_stable_pact_consists_of_those_who_gain() -> None:
    passing = find_passing(make_club_game(1.0, 2.0, -1.0))
    assert passing["stable"] == passing["internal"] == [NOBODY, AB]
    assert passing["strong"] == passing["core"] == [AB]  # A and B would sign together, though neither alone


def test_pact_with_increasing_returns_is_all_or_nothing() -> None:
    # Each partner is worth 1 and membership costs 1.5, so only a pact of three pays.
    passing = find_passing(make_club_game(-1.5, -1.5, -1.5, per_partner=1.0))
    assert (passing["stable"], passing["strong"]) == ([NOBODY, ABC], [ABC])


def test_accession_rule_lets_members_exclude_a_costly_newcomer() -> None:
    # A and B get 2 each in a pact of their own, 1 each with C, who gets 3
    payoffs = np.zeros((8, 3))
    payoffs[AB], payoffs[ABC] = [2.0, 2.0, 0.0], [1.0, 1.0, 3.0]
    for accession, joins in ((PactAdmissionRule.open, True), (PactAdmissionRule.unanimous, False)):
        passing = find_passing(make_game(payoffs), accession)
        assert (AB in passing["stable"]) == (AB in passing["core"]) == (not joins)
        assert ABC not in passing["core"]


def test_majority_rule_rejects_only_if_more_than_half_lose() -> None:
    # D gains by joining ABC, which costs A something, or A and B
    payoffs = np.zeros((16, 4))
    payoffs[0b0111] = [1.0, 1.0, 1.0, 0.0]
    for third, closed in ((1.0, ["unanimous"]), (0.0, ["majority", "unanimous"])):
        payoffs[0b1111] = [0.0, third, 1.0, 1.0]
        assert [
            rule.value for rule in PactAdmissionRule if 0b0111 in find_passing(make_game(payoffs), rule)["external"]
        ] == closed


def test_member_that_gains_most_leaves_first() -> None:
    departures = trace_successive_pact_exits(make_club_game(-1.0, -2.0, 3.0), ABC)
    assert departures == [(1, ABC, 2.0), (0, AC, 1.0)]
    assert trace_successive_pact_exits(make_club_game(1.0, 1.0, 1.0), ABC) == []
    assert trace_successive_pact_exits(make_club_game(-1.0, -2.0, 3.0), A) == []  # no pact, nothing to leave


def test_ties_do_not_break_stability() -> None:
    assert set(map(tuple, find_passing(make_club_game(0.0, 0.0, 0.0)).values())) == {(NOBODY, AB, AC, BC, ABC)}


@st.composite
def random_games(draw: st.DrawFn) -> PactPayoffGame:
    """Generate small games with integer payoffs, so that ties are common."""
    n = draw(st.integers(2, 4))
    cells = st.lists(st.integers(-3, 3).map(float), min_size=n, max_size=n)
    return make_game(draw(st.lists(cells, min_size=1 << n, max_size=1 << n)), draw(st.integers(1, n)))


@pytest.mark.slow
@given(random_games())
def test_stability_matches_brute_force_over_all_groups(game: PactPayoffGame) -> None:
    stability = evaluate_coalition_stability(game)
    payoffs = game.payoffs[..., 0]
    n = payoffs.shape[1]
    groups = list(chain.from_iterable(combinations(range(n), size) for size in range(1, n + 1)))

    def gains(group: tuple[int, ...], membership: int, other: int) -> bool:
        return all(payoffs[other, k] - payoffs[membership, k] > GAIN_TOLERANCE for k in group)

    for membership in range(1 << n):
        moving = [group for group in groups if gains(group, membership, membership ^ sum(1 << k for k in group))]
        prefers_own_pact = any(gains(group, membership, sum(1 << k for k in group)) for group in groups)
        blocked = prefers_own_pact or bool((payoffs[membership] < -GAIN_TOLERANCE).any())  # or prefers no pact
        is_feasible = membership == 0 or membership.bit_count() >= game.min_members
        stable = is_feasible and not any(len(group) == 1 for group in moving)
        leaving = any(membership & sum(1 << k for k in group) == sum(1 << k for k in group) for group in moving)
        assert stability["stable"][membership, 0] == stable
        assert stability["joint"][membership, 0] == (is_feasible and not leaving)
        assert stability["strong"][membership, 0] == (stable and not moving)
        assert stability["core"][membership, 0] == (stable and not blocked)
    assert stability["grand_core"][0] == (not blocked)


@pytest.mark.slow
@given(random_games())
def test_stricter_accession_excludes_more_outsiders(game: PactPayoffGame) -> None:
    free, majority, unanimous = (
        evaluate_coalition_stability(game, accession)["external"] for accession in PactAdmissionRule
    )
    assert (unanimous >= majority).all()
    assert (majority >= free).all()


def test_glove_game() -> None:
    # A has a left glove, B and C a right one each; a pair is worth 1: the scarce glove gets two thirds
    values = np.array([0.0, 0, 0, 1, 0, 1, 0, 1])[:, None]
    assert shapley_values(values)[:, 0] == pytest.approx([2 / 3, 1 / 6, 1 / 6])
    assert shapley_shubik_power_indices(values)[:, 0] == pytest.approx([2 / 3, 1 / 6, 1 / 6])


def test_purely_costly_member_is_never_pivotal() -> None:
    values = (np.arange(8)[:, None] >> np.arange(3) & 1) @ np.array([4.0, 4.0, -6.0])
    assert shapley_shubik_power_indices(values[:, None])[:, 0].tolist() == [
        0.5,
        0.5,
        0.0,
    ]  # The first of A and B brings 4 of 8.


@given(
    st.integers(1, 4).flatmap(lambda n: st.lists(st.integers(-20, 20), min_size=(1 << n) - 1, max_size=(1 << n) - 1))
)
def test_shapley_values_match_the_mean_over_all_orders(cells: list[int]) -> None:
    values = np.array([0.0, *cells])
    n = len(values).bit_length() - 1
    added = []
    for order in permutations(range(n)):
        arrived = np.concatenate([[0], np.cumsum([1 << k for k in order])])
        added.append([values[arrived[order.index(k) + 1]] - values[arrived[order.index(k)]] for k in range(n)])
    assert shapley_values(values[:, None])[:, 0] == pytest.approx(np.mean(added, axis=0), abs=1e-9)
    assert shapley_shubik_power_indices(values[:, None]).sum() == pytest.approx(
        1.0 if values.max() > 0.0 else 0.0, abs=1e-9
    )
