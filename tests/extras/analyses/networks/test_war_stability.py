"""Tests of stability against war, using worked examples, brute force and the theorem of Jackson and Nei."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import chain, combinations

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from sim.extras.analyses.networks.war_stability import AllianceNetwork, check_network_war_stability


def make_alliances(n: int, *pairs: tuple[int, int]) -> np.ndarray:
    allied = np.zeros((n, n), dtype=np.bool_)
    for i, j in pairs:
        allied[i, j] = allied[j, i] = True
    return allied


def iter_all_alliances(n: int) -> Iterator[np.ndarray]:
    """Yield every alliance matrix of n countries."""
    pairs = list(combinations(range(n), 2))
    for bits in range(1 << len(pairs)):
        yield make_alliances(n, *(pair for k, pair in enumerate(pairs) if bits >> k & 1))


def is_vulnerable(network: AllianceNetwork, target: int) -> bool:
    """Test vulnerability by trying every leader and every coalition."""
    m = network.strengths
    worth = np.where(network.allied, network.worth, 0.0)
    for leader in set(range(len(m))) - {target}:
        allies = [k for k in np.flatnonzero(network.allied[leader]) if k != target]
        for others in chain.from_iterable(combinations(allies, size) for size in range(len(allies) + 1)):
            attackers = {leader, *others}
            defenders = {target, *np.flatnonzero(network.allied[target])} - attackers
            strong = sum(m[k] for k in attackers) > network.gamma * sum(m[k] for k in defenders)
            if strong and all(network.spoils[target] / len(attackers) > worth[k, target] for k in attackers):
                return True
    return False


@st.composite
def networks(draw: st.DrawFn) -> AllianceNetwork:
    """Draw a network of a few countries, with or without trade."""
    n = draw(st.integers(2, 5))
    allied = make_alliances(n, *(pair for pair in combinations(range(n), 2) if draw(st.booleans())))
    strengths = np.array(draw(st.lists(st.integers(0, 6), min_size=n, max_size=n)), dtype=float)
    gamma = draw(st.sampled_from((0.5, 1.0, 1.5, 2.0, 4.0)))
    if draw(st.booleans()):
        return AllianceNetwork.without_trade(strengths, allied, gamma)
    worth = np.array(draw(st.lists(st.integers(-2, 4), min_size=n * n, max_size=n * n)), dtype=float)
    spoils = np.array(draw(st.lists(st.integers(1, 9), min_size=n, max_size=n)), dtype=float)
    return AllianceNetwork(strengths, allied, gamma, worth.reshape(n, n), spoils)


@pytest.mark.slow
@given(networks())
def test_verdict_matches_definition(network: AllianceNetwork) -> None:
    verdict = check_network_war_stability(network)
    n = network.size
    assert verdict.vulnerable == [target for target in range(n) if is_vulnerable(network, target)]
    worth = network.worth
    holds = not verdict.vulnerable
    for j, k in combinations(range(n), 2):
        after = replace(network, allied=network.allied ^ make_alliances(n, (j, k)))
        if network.allied[j, k]:
            holds = holds and all(worth[a, b] >= 0 or is_vulnerable(after, a) for a, b in ((j, k), (k, j)))
        else:
            holds = (
                holds
                and not any(is_vulnerable(after, i) for i in range(n))
                and not (worth[j, k] > 0 and worth[k, j] > 0)
            )
    assert verdict.stable == holds


def test_worked_example_with_two_allies_and_an_outsider() -> None:
    # 0 (strength 2) and 1 (strength 3) are allied, 2 has 4: it beats each of them alone, not both
    verdict = check_network_war_stability(
        AllianceNetwork.without_trade(np.array([2.0, 3.0, 4.0]), make_alliances(3, (0, 1)))
    )
    ratios = {(attack.target, attack.leader): attack.ratio for attack in verdict.attacks}
    assert ratios == {
        (0, 1): 3 / 2,  # an ally that attacks does not defend
        (1, 0): 2 / 3,
        (0, 2): 4 / 5,
        (1, 2): 4 / 5,
        (2, 0): 5 / 4,
        (2, 1): 5 / 4,
    }
    assert (verdict.vulnerable, verdict.deletions) == ([0, 2], [])


def test_high_gamma_makes_alliances_unnecessary() -> None:
    strengths = np.array([2.0, 3.0, 4.0])
    assert check_network_war_stability(
        AllianceNetwork.without_trade(strengths, make_alliances(3), 3.5)
    ).stable  # 7 of two against 2
    assert not check_network_war_stability(AllianceNetwork.without_trade(strengths, make_alliances(3), 3.4)).stable
    verdict = check_network_war_stability(AllianceNetwork.without_trade(strengths, make_alliances(3, (0, 1)), 3.5))
    assert (verdict.vulnerable, verdict.additions) == ([], [])
    assert [change.gainers for change in verdict.deletions] == [[0, 1]]


def test_country_without_strength_is_vulnerable() -> None:
    verdict = check_network_war_stability(AllianceNetwork.without_trade(np.array([0.0, 1.0, 0.0]), make_alliances(3)))
    assert verdict.vulnerable == [0, 2]
    assert verdict.attacks[0].ratio == np.inf


@pytest.mark.slow
@settings(max_examples=15)
@given(st.lists(st.floats(0.01, 10), min_size=3, max_size=4), st.floats(0.05, 6))
def test_without_trade_no_network_with_an_alliance_is_stable(strengths: list[float], gamma: float) -> None:
    """Check the theorem of Jackson and Nei (2015) on all networks, and their condition for the empty one."""
    m = np.array(strengths)
    n = len(strengths)
    candidates = [AllianceNetwork.without_trade(m, allied, gamma) for allied in iter_all_alliances(n)]
    stable = [network.allied for network in candidates if check_network_war_stability(network).stable]
    assert not any(allied.any() for allied in stable)
    pairs = ((m[j] + m[k]) / m[i] for i in range(n) for j, k in combinations(set(range(n)) - {i}, 2))
    assert len(stable) == (gamma >= max(pairs))


def test_trade_makes_stable_networks_possible() -> None:
    # five equal countries in a ring, each with two partners whose trade is worth more than a share of the spoils
    ring = make_alliances(5, *((i, (i + 1) % 5) for i in range(5)))

    def stable(worth: np.ndarray) -> bool:
        return check_network_war_stability(AllianceNetwork(np.ones(5), ring, 3.0, worth, np.full(5, 3.0))).stable

    assert stable(np.where(ring, 2.0, -1.0))
    assert not stable(np.where(ring, -0.5, -1.0))  # An alliance with a negative worth is ended.
    assert not stable(np.full((5, 5), 2.0))  # two that would both gain by an alliance make it


def test_trade_keeps_allies_from_attacking() -> None:
    # 1 is stronger than its ally 0, and alone could take it; trade is worth more than the spoils
    strengths = np.array([1.0, 3.0, 0.5])
    allied = make_alliances(3, (0, 1))
    worth = np.where(allied, 5.0, -1.0)
    for spoils, vulnerable in ((np.inf, True), (4.0, False), (6.0, True)):
        assert (
            0
            in check_network_war_stability(
                AllianceNetwork(strengths, allied, 1.0, worth, np.full(3, spoils))
            ).vulnerable
        ) == vulnerable
