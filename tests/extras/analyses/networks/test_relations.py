"""Tests of the network derived from a simulated world."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest

from sim.evidence.loader import Evidence
from sim.extras.analyses.networks.relations import SimulatedCountryRelations, simulate_country_relations
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario

ReadScenario = Callable[..., Scenario]


@pytest.fixture(scope="module")
def status_quo(evidence: Evidence, read_scenario: ReadScenario) -> SimulatedCountryRelations:
    return simulate_country_relations(evidence, read_scenario("status_quo"), 2026)


def test_powers_come_first_and_matrices_are_symmetric(status_quo: SimulatedCountryRelations) -> None:
    actors = status_quo.actors
    assert actors.codes[:2] == ("USA", "CHN")
    assert actors.names[actors.codes.index("JPN")] == "Japan"
    assert actors.sides[:2].tolist() == [1.0, -1.0]
    for matrix in (status_quo.propensities, status_quo.signs, status_quo.allied):
        assert matrix.shape == (len(actors.codes),) * 2
        assert np.array_equal(matrix, matrix.T)
        assert not matrix.diagonal().any()


def test_propensities_follow_leanings_and_mistrust(status_quo: SimulatedCountryRelations, evidence: Evidence) -> None:
    us, china, korea, vietnam = (status_quo.actors.codes.index(code) for code in ("USA", "CHN", "KOR", "VNM"))
    parameters = {name: parameter.value for name, parameter in evidence.countries["KOR"].parameters.items()}
    regimes = parameters["regime"] * evidence.hub.parameters["regime"].value
    leaning = parameters["government_orientation"] + parameters["challenger_unfavourable"] / 100 - 0.5 + regimes
    assert status_quo.propensities[us, korea] == pytest.approx(leaning) == -status_quo.propensities[china, korea]
    mistrust = evidence.dyads.mistrust[("KOR", "VNM")].value
    assert status_quo.propensities[korea, vietnam] == pytest.approx(
        leaning * status_quo.propensities[us, vietnam] - mistrust
    )


def test_signs_follow_sides_depth_and_mistrust(status_quo: SimulatedCountryRelations) -> None:
    index = {code: k for k, code in enumerate(status_quo.actors.codes)}
    assert status_quo.signs[0, 1] == -1
    assert (
        status_quo.signs[0, 2:].tolist()
        == np.sign(status_quo.actors.sides[2:]).tolist()
        == (-status_quo.signs[1, 2:]).tolist()
    )
    assert status_quo.signs[index["AUS"], index["JPN"]] == 1
    assert status_quo.signs[index["JPN"], index["KOR"]] == -1  # Their mistrust exceeds the depth of their tie.


def test_alliances_follow_treaties_and_defence_bodies(
    status_quo: SimulatedCountryRelations, evidence: Evidence
) -> None:
    codes = status_quo.actors.codes
    allies = {code for k, code in enumerate(codes) if status_quo.allied[0, k]}
    assert allies == {code for code in codes[2:] if evidence.countries[code].posture.value == "ally"}
    binding = [set(body.members) for body in evidence.institutions.values() if body.duty and body.ended is None]
    pairs = [{codes[i], codes[j]} for i, j in np.argwhere(status_quo.allied) if min(i, j) > 1]
    assert pairs
    assert all(any(pair <= body for body in binding) for pair in pairs)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "led"), [("asian_nato", True), ("spokes_ally_among_themselves", False)])
def test_pact_members_are_allies_and_friends(
    name: str, led: bool, evidence: Evidence, read_scenario: ReadScenario
) -> None:
    relations = simulate_country_relations(
        evidence, read_scenario(name, *(["policies.pact.in_force=true"] if led else [])), 2045
    )
    members = [relations.actors.codes.index(code) for code in ("AUS", "JPN", "PHL")]
    assert (relations.actors.sides[members] == (1 if led else 0)).all()
    assert (relations.allied[0, members] == led).all()
    among = np.ix_(members, members)
    assert (relations.allied[among] == ~np.eye(len(members), dtype=bool)).all()
    assert (relations.signs[among] == relations.allied[among]).all()


@pytest.mark.slow
def test_same_world_is_reproducible_and_worlds_differ(evidence: Evidence, read_scenario: ReadScenario) -> None:
    scenario = read_scenario("asian_nato")
    first, again, other = (
        simulate_country_relations(evidence, scenario, 2032, world).actors.strengths for world in (0, 0, 5)
    )
    assert np.array_equal(first, again)
    assert not np.array_equal(first, other)


@pytest.mark.parametrize(("other", "sign"), [("IND", 1), ("IDN", 0)], ids=["accepted", "refused"])
def test_hedger_gains_a_friend_only_if_it_accepts_the_offered_tie(evidence: Evidence, other: str, sign: int) -> None:
    """The threshold lies between the existing depth of both ties and the depth on offer."""
    offer = {"type": "minilateral", "start": 2026, "members": ["VNM", other], "depth": 0.6}
    scenario = load_scenario({"extends": "status_quo", "policies": [offer]}, (), evidence)
    relations = simulate_country_relations(evidence, scenario, 2030, threshold=0.3)
    vietnam, partner = map(relations.actors.codes.index, offer["members"])
    assert relations.signs[vietnam, partner] == sign
    assert not relations.allied[vietnam].any()
    assert relations.signs[vietnam, :2].tolist() == [0, 0]  # It still hedges between the powers.
