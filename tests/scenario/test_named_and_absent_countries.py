"""Naming a country adds it, and a pact does not wait for one that is left out."""

from __future__ import annotations

from typing import Any

import pytest

import sim
from sim.errors import InputError
from sim.evidence.loader import load_evidence
from sim.extras.web.endpoint import answer_explorer_request
from sim.policy.builtin import FormalPact
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario

REACTS_TO_BRUNEI = {"extends": "status_quo", "policies": [{"type": "tariff", "rate": 30, "when": "alignment.Brunei<0"}]}


def read_terms(scenario: Scenario) -> tuple[tuple[str, ...], int, int]:
    (pact,) = scenario.policies
    assert isinstance(pact, FormalPact)
    return pact.invited, pact.needed, pact.minimum


@pytest.mark.parametrize(
    ("content", "sets"),
    [
        ({}, ["drop+=PHL"]),
        ({}, ["include-=PHL"]),
        ({}, ["drop+=PHL", "pact.invited-=PHL"]),
        ({"drop": ["Philippines"]}, []),
        ({"include": ["AUS", "JPN", "KOR"]}, []),
        ({"drop": ["PHL"], "policies": [{"id": "pact", "quorum": 3}]}, []),
    ],
)
def test_pact_that_needs_all_needs_those_who_remain(content: dict[str, Any], sets: list[str]) -> None:
    scenario = load_scenario({"extends": "asian_nato", **content}, sets)
    assert read_terms(scenario) == (("AUS", "JPN"), 2, 2)
    assert not [note for note in describe_scenario_warnings([scenario], load_evidence()) if "no effect" in note]


def test_loaded_scenario_can_drop_an_invitee() -> None:
    assert read_terms(load_scenario(load_scenario("asian_nato"), ["drop=[PHL, AUS]"])) == (("JPN",), 1, 1)


@pytest.mark.slow
def test_dropping_an_invitee_gives_the_runs_of_not_inviting_it() -> None:
    dropped, uninvited = (
        sim.run("asian_nato", sets=sets, replicates=4, until=2030).table("countries")
        for sets in (["drop+=PHL"], ["drop+=PHL", "pact.invited-=PHL"])
    )
    assert dropped["member"].any()
    assert dropped.equals(uninvited)


@pytest.mark.slow
def test_page_takes_a_dropped_invitee_and_a_full_duty() -> None:
    baseline = {"extends": "status_quo", "until": 2029, "drop": ["PHL"]}
    scenario = {**baseline, "extends": "asian_nato", "policies": [{"id": "pact", "duty": "full"}]}
    answer = answer_explorer_request({"scenario": scenario, "against": baseline, "worlds": 2})
    (pact,) = answer["file"]["policies"]
    assert (pact["invited"], pact["duty"]) == (["AUS", "JPN"], "full")
    assert "whose members owe each other a full duty to fight" in str(answer)


def test_quorum_that_cannot_be_met_is_refused() -> None:
    with pytest.raises(InputError, match="leaves 2 of the invited countries, but the pact's quorum is 3"):
        load_scenario("pact_with_korea", ["drop=[PHL, KOR]"])


@pytest.mark.slow
def test_stored_quorum_stays_and_is_described() -> None:
    stored = load_scenario("asian_nato", ["pact.quorum=3"]).resolved()
    stored["include"].remove("PHL")
    assert read_terms(load_scenario(stored)) == (("AUS", "JPN", "PHL"), 3, 2)
    assert "The pact cannot form" in " ".join(str(sim.run(stored, replicates=2, until=2028)).split())


@pytest.mark.slow
def test_claim_adds_its_country() -> None:
    assert "BRN" in load_scenario("status_quo", ["south_china_sea.claims.BRN=0.9"]).include
    assert "BRN" not in load_scenario("status_quo", ["south_china_sea.claims.BRN=0"]).include


def test_condition_adds_its_country() -> None:
    assert set(load_scenario(REACTS_TO_BRUNEI).include) - set(load_scenario("status_quo").include) == {"BRN"}


@pytest.mark.parametrize("selection", ["drop+=BRN", "include=[JPN, KOR]"])
def test_condition_on_a_country_that_was_left_out_is_refused(selection: str) -> None:
    with pytest.raises(InputError, match="BRN is not included"):
        load_scenario(REACTS_TO_BRUNEI, [selection])


@pytest.mark.parametrize(("sets", "is_added"), [([], True), (["drop+=BRN"], False), (["include=[JPN, KOR]"], False)])
def test_selected_country_is_added(sets: list[str], is_added: bool) -> None:
    scenarios = load_and_harmonise_scenarios(
        ["status_quo", "us_retreat"], sets, load_evidence(), selected=["Brunei,US"]
    )
    assert ["BRN" in scenario.include for scenario in scenarios] == [is_added, is_added]
