"""Tests of structural balance against worked examples and a brute-force search."""

from __future__ import annotations

from itertools import combinations, product

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.extras.analyses.networks import energy_landscape
from sim.extras.analyses.networks.balance import build_triad_table
from sim.extras.analyses.networks.structural_balance import (
    StructuralBalanceResult,
    find_balanced_clusters,
    measure_structural_balance,
)

NAMES = "ABCDEFGH"


def make_signs(*ties: str, count: int) -> np.ndarray:
    """Build a matrix of signs from ties such as `AB+`."""
    signs = np.zeros((count, count), dtype=np.intp)
    for a, b, sign in ties:
        i, j = NAMES.index(a), NAMES.index(b)
        signs[i, j] = signs[j, i] = 1 if sign == "+" else -1
    return signs


def measure(signs: np.ndarray, samples: int = 10) -> StructuralBalanceResult:
    return measure_structural_balance(NAMES[: len(signs)], signs, samples)


@st.composite
def signed_networks(draw: st.DrawFn) -> np.ndarray:
    n = draw(st.integers(2, 7))
    half = np.triu([[draw(st.sampled_from((-1, 0, 1))) for _ in range(n)] for _ in range(n)], 1)
    return half + half.T


def count_frustrated(signs: np.ndarray, camps: tuple[int, ...]) -> int:
    """Count the frustrated ties of a division, pair by pair."""
    pairs = combinations(range(len(signs)), 2)
    return sum(signs[i, j] == (-1 if camps[i] == camps[j] else 1) for i, j in pairs)


@pytest.mark.parametrize(
    ("ties", "balanced"),
    [
        (("AB+", "AC+", "BC+"), True),
        (("AB+", "AC-", "BC-"), True),
        (("AB+", "AC+", "BC-"), False),
        (("AB-", "AC-", "BC-"), False),
    ],
)
def test_classifies_heiders_four_triads(ties: tuple[str, ...], balanced: bool) -> None:
    balance = measure(make_signs(*ties, count=3))
    (triad,) = build_triad_table("ABC", balance).to_pylist()
    signs = "".join(tie[2] for tie in ties)
    assert [*triad.values()] == ["A", "B", "C", signs, signs.count("-"), balanced]
    assert (balance.frustration_index, balance.division_count) == ((0, 1) if balanced else (1, 3))


def test_disconnected_network_with_isolated_actor() -> None:
    balance = measure(make_signs("AF-", "BC+", "BD-", "CD+", "EG+", count=8))
    assert balance.components.tolist() == [1, 2, 2, 2, 3, 1, 3, 0]
    assert (balance.frustration_index, balance.exact) == (1, True)
    assert balance.division_count == 3  # Only the triad has several best divisions.
    assert balance.in_camp_2[[0, 5]].tolist() == [False, True]


def test_complete_network_of_rivals() -> None:
    balance = measure(make_signs(*(f"{a}{b}-" for a, b in combinations("ABCDE", 2)), count=5))
    assert (balance.frustration_index, balance.division_count, len(balance.triads)) == (
        4,
        10,
        10,
    )  # Camps of two and three contain 1 + 3 rivalries.


@pytest.mark.slow
@given(signed_networks())
def test_frustration_index_matches_brute_force(signs: np.ndarray) -> None:
    balance = measure(signs)
    counts = [count_frustrated(signs, camps) for camps in product((0, 1), repeat=len(signs))]
    assert (
        balance.frustration_index
        == min(counts)
        == balance.frustrated_ties.sum()
        == count_frustrated(signs, tuple(balance.in_camp_2.tolist()))
    )
    isolated = int((balance.components == 0).sum())
    assert counts.count(min(counts)) == balance.division_count * 2 ** (
        balance.components.max() + isolated
    )  # Each component can swap camps.
    if (signs != 0).sum() == len(signs) * (len(signs) - 1):  # Cartwright and Harary 1956
        assert (balance.frustration_index == 0) == (balance.triad_signs.prod(axis=1) > 0).all()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(energy_landscape, "MAX_EXACT_ACTORS", 0)
        sampled = measure(signs, samples=3)
    assert sampled.frustration_index == sampled.frustrated_ties.sum() >= balance.frustration_index
    assert sampled.exact == (not signs.any())


def test_finds_more_than_two_clusters() -> None:
    signs = np.full((6, 6), -1) + np.kron(np.eye(3, dtype=int), np.full((2, 2), 2)) - np.eye(6, dtype=int)
    assert find_balanced_clusters(signs) == [[0, 1], [2, 3], [4, 5]]
    signs[0, 2] = signs[2, 0] = 1  # A chain of friends then connects two rivals.
    assert find_balanced_clusters(signs) == []
    assert find_balanced_clusters(np.array([[0, -1, -1], [-1, 0, -1], [-1, -1, 0]])) == [[0], [1], [2]]
