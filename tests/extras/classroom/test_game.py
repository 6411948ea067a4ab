"""Tests of rounds, cards, advice, headlines and the debrief."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest

import sim
from sim.errors import InputError
from sim.extras.classroom.advice import compute_player_advice, compute_player_lead_over_model, sum_goal_weighted_points
from sim.extras.classroom.claims import GAME_CLAIM_TESTS, NOT_TESTED, GameReplays, evaluate_claim_in_game
from sim.extras.classroom.debrief import build_game_debrief_data
from sim.extras.classroom.deck import load_game_deck
from sim.extras.classroom.game import ClassroomGameState, create_initial_game_state, make_decision_override_policy
from sim.extras.classroom.news import (
    _iter_us_headlines,
    describe_pact_status,
    describe_round_actions,
    list_round_headlines,
)
from sim.extras.classroom.pages import render_debrief_page
from sim.extras.classroom.rollout import simulate_classroom_game_points
from sim.scenario.files.claims import read_raw_claim_entry
from sim.scenario.ineffective import find_ineffective_settings

SIGNED = {"JPN": "sign", "KOR": "sign_if", "PHL": "sign", "USA": "usa_trade", "CHN": "chn_ease"}
LATER = {"JPN": "arm", "USA": "usa_arms", "AUS": "step_back", "CHN": "chn_peace"}


@pytest.fixture(scope="module")
def initial_state() -> ClassroomGameState:
    return create_initial_game_state(load_game_deck(), 7)


def test_hands_offer_a_choice_and_fit_on_a_phone(initial_state: ClassroomGameState) -> None:
    deck = initial_state.deck
    for number in range(len(deck.rounds)):
        for stands in ("pact", "ally", "network", "hedge"):
            hand = [*deck.get_playable_cards("JPN", stands, number).values()]
            assert 3 <= len(hand) <= 5, (number, stands)
            assert not hand[0].posture  # The first card changes nothing.
        assert all(4 <= len(deck.get_playable_cards(power, "", number)) <= 5 for power in ("USA", "CHN"))


@pytest.mark.slow
def test_later_rounds_do_not_change_earlier_years(initial_state: ClassroomGameState) -> None:
    first = initial_state.play_round(SIGNED)
    second = first.play_round(LATER)
    until = first.year + 1 - 2026
    for table in ("countries", "theatre", "flashpoints"):
        np.testing.assert_array_equal(getattr(first.rollout, table), getattr(second.rollout, table)[:until])
    assert initial_state.play_round(SIGNED) is first  # Replaying a round reuses its state.


@pytest.mark.slow
def test_exported_scenario_reproduces_the_game(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(SIGNED).play_round(LATER)
    study = sim.run(state.to_scenario_file(), replicates=7)
    rows = study.table("countries").query(f"replicate == 6 and year == {state.year}").set_index("country")
    assert dict(rows["posture"]) == state.get_postures(state.year)


def test_countries_follow_their_cards(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(SIGNED)
    assert [state.stance[code] for code in ("JPN", "KOR", "PHL")] == ["pact"] * 3
    assert "Japan" in describe_pact_status(state)
    assert state.play_round(LATER).stance["AUS"] == "hedge"


@pytest.mark.parametrize(
    ("chosen", "seat", "words"),
    [
        ({"JPN": "ask_america"}, "JPN", "in vain"),
        ({"JPN": "ask_america", "USA": "usa_trade"}, "JPN", "sells more to America"),
        ({"USA": "usa_talk"}, "USA", "does not answer"),
        ({"USA": "usa_talk", "CHN": "chn_talk"}, "USA", "is answered"),
        ({"JPN": "sign", "CHN": "chn_ease"}, "CHN", "does not ease off"),
        ({"JPN": "stay_ally", "CHN": "chn_ease"}, "CHN", "eases off"),
        ({"KOR": "sign_if", "JPN": "stay_ally"}, "KOR", "as Japan does not"),
        ({"KOR": "sign_if", "JPN": "sign_if", "PHL": "stay_ally", "AUS": "stay_ally"}, "KOR", "too few others"),
    ],
)
def test_conditional_card_depends_on_other_seats(
    initial_state: ClassroomGameState, chosen: dict[str, str], seat: str, words: str
) -> None:
    assert words in next(
        entry["said"] for entry in describe_round_actions(initial_state.play_round(chosen)) if entry["seat"] == seat
    )


@pytest.mark.parametrize("seats", [(), ("JPN", "KOR")])
def test_unplayed_seats_follow_the_model_or_a_scenario(seats: tuple[str, ...]) -> None:
    state = create_initial_game_state(load_game_deck(None, seats), 7, {"CHN": "china_presses"}).play_round(
        {"JPN": "stay_ally"}
    )
    assert [entry["seat"] for entry in describe_round_actions(state) if entry["played"]] == ["JPN"]
    assert ("assertiveness", 2027, 2029) in [(entry["type"], entry["start"], entry["end"]) for entry in state.policies]


def test_points_are_the_gains_that_a_comparison_reports(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(SIGNED | {"USA": "usa_ships"})
    rollout, seats = state.rollout, state.deck.seats
    _, *of_us = rollout.get_points(seats["USA"]).swapaxes(0, 1)  # the first bar counts its followers
    assert 0.1 * sum(of_us) == pytest.approx(rollout.theatre_column("hub_utility"))
    _, *of_japan = rollout.get_points(seats["JPN"]).swapaxes(0, 1)  # the first has the crises that occur
    terms = ("trade", "market", "home", "demands", "spending")
    assert 0.1 * sum(of_japan) == pytest.approx(sum(rollout.country_column("JPN", f"utility_{term}") for term in terms))


def test_goal_bar_counts_twice(initial_state: ClassroomGameState) -> None:
    japan = initial_state.deck.seats["JPN"]
    assert japan.double == "trade"
    assert sum_goal_weighted_points(japan, np.array([1.0, 10.0, 100.0, 1000.0])) == 1121


@pytest.mark.slow
def test_advice_suggests_mutually_beneficial_deal(initial_state: ClassroomGameState) -> None:
    result = compute_player_advice(initial_state, "JPN")
    assert [*result["cards"]] == [*initial_state.get_hand("JPN")]
    assert result["cards"]["stay_ally"] == [0, 0, 0, 0]
    assert result["best"] in result["cards"]
    assert "Ask America for trade" in result["deals"][0].text


@pytest.mark.slow
def test_every_seat_has_advice(initial_state: ClassroomGameState) -> None:
    assert all(compute_player_advice(initial_state, seat)["because"] for seat in initial_state.deck.seats)


@pytest.mark.slow
def test_advice_names_cosigners(initial_state: ClassroomGameState) -> None:
    result = compute_player_advice(initial_state, "KOR")  # voters would not forgive a pact with Japan
    assert (result["best"], result["because"][-54:]) == (
        "sign",
        "It takes 2 others, best the Philippines and Australia.",
    )


def test_no_lead_when_playing_like_the_model(initial_state: ClassroomGameState) -> None:
    assert compute_player_lead_over_model(initial_state.play_round({}), "JPN") == 0


@pytest.mark.slow
@pytest.mark.release
def test_debrief_separates_luck_from_judgement(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(SIGNED).play_round(LATER)
    result = build_game_debrief_data(state)
    japan = next(seat for seat in result["seats"] if seat["seat"] == "JPN")
    assert japan["did"][0] == "signs the pact"
    assert len(japan["spread"]) == result["class"]["worlds"] == 200
    assert japan["mean"] == pytest.approx(np.mean(japan["spread"]), abs=0.06)
    assert tuple(claim["id"] for claim in result["claims"]) == state.deck.claims
    assert result["story"] == [list_round_headlines(initial_state.play_round(SIGNED)), list_round_headlines(state)]


def judge_claims(state: ClassroomGameState, *claim_ids: str) -> list[dict[str, str]]:
    """Judge claims on a game and 30 replays."""
    worlds = [state.world - 1, *range(100, 130)]
    scenarios = [state.build_scenario(state.policies, pact=pact) for pact in (True, False)]
    replays = GameReplays(state, worlds, *simulate_classroom_game_points(scenarios, worlds, state.year))
    return [evaluate_claim_in_game(replays, claim_id) for claim_id in claim_ids]


def test_no_claim_is_tested_without_a_pact(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(dict.fromkeys(initial_state.deck.countries, "stay_ally"))
    claims = judge_claims(state, *state.deck.claims)
    assert {(claim["verdict"], claim["why"]) for claim in claims} == {(NOT_TESTED, "No pact came into force.")}
    assert (claims[0]["who"], claims[0]["text"][:12]) == ("Ratner", "Common plans")


@pytest.mark.slow
@pytest.mark.release
def test_claim_is_judged_only_if_the_game_has_its_cause(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(dict.fromkeys(initial_state.deck.countries, "sign"))
    for _ in range(3):
        state = state.play_round(dict.fromkeys(state.deck.countries, "stay_member"))
    tariffs, command, spending, coercion = judge_claims(state, "C002", "C048", "C026", "C009")
    assert tariffs["verdict"] == command["verdict"] == NOT_TESTED
    assert spending["verdict"] != NOT_TESTED
    assert "Your pact changes its members' spending by" in spending["why"]
    assert spending["general"].endswith("so it may differ: pactsim claims C026")
    assert coercion["verdict"] == "Seen in your game, but the model assumes it"

    (command,) = judge_claims(state.play_round({"USA": "usa_command"}), "C048")
    assert "Your joint command changes that chance by +" in command["why"]


def test_negligible_effect_decides_nothing(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round({**dict.fromkeys(initial_state.deck.countries, "sign"), "CHN": "chn_press"})
    (spending,) = judge_claims(state, "C026")
    assert spending["verdict"] == "Undecided in your game"


def test_spending_that_cards_set_is_no_evidence_on_the_pact(initial_state: ClassroomGameState) -> None:
    countries = initial_state.deck.countries
    policies = [make_decision_override_policy(code, 2027, 2029, sign=True, effort=3) for code in countries]
    state = initial_state.play_round({})
    (spending,) = judge_claims(replace(state, policies=(*state.policies, *policies)), "C026")
    assert spending["why"] == "Your cards, not the pact, set the members' defence spending."


@pytest.mark.parametrize("claim_id", GAME_CLAIM_TESTS)
def test_game_expects_what_the_general_experiment_does(initial_state: ClassroomGameState, claim_id: str) -> None:
    (expected,) = read_raw_claim_entry(initial_state.base.evidence.claims[claim_id])["expect"]
    assert (expected["outcome"].split(".")[0], expected["change"]) == (GAME_CLAIM_TESTS[claim_id].outcome, "higher")


def test_control_without_a_pact_keeps_the_other_policies_of_the_deck(initial_state: ClassroomGameState) -> None:
    state = create_initial_game_state(replace(initial_state.deck, extends="china_presses"), 7)
    policy_types = [policy.type for policy in state.build_scenario([], pact=False).policies]
    assert "assertiveness" in policy_types
    assert "formal_pact" not in policy_types


def test_each_crisis_has_its_own_cause(initial_state: ClassroomGameState) -> None:
    state = create_initial_game_state(initial_state.deck, 12).play_round({"CHN": "chn_press"})
    reasons = {headline["text"]: headline["why"] for headline in list_round_headlines(state)}
    assert reasons["Shots are fired around the Korean Peninsula and the South China Sea"] == (
        "Korean Peninsula: a random event, no more likely than in 2026. "
        "South China Sea: China presses harder than it used to."
    )


def test_growth_of_the_us_economy_is_no_news_of_more_ships(initial_state: ClassroomGameState) -> None:
    state = create_initial_game_state(initial_state.deck, 7).play_round({})
    rollout = state.rollout
    rollout.theatre_column("administration")[:] = 0
    rollout.theatre_column("mean_trust")[-1] += 0.3
    rollout.theatre_column("hub_capability")[-1] *= 1.5
    assert [reason for *_, reason in _iter_us_headlines(state)] == ["it has let nobody down lately"]
    rollout.hub_strength[-1] = 1.5
    assert [reason for *_, reason in _iter_us_headlines(state)] == ["it has more ships there"]


@pytest.mark.parametrize(("before", "after", "trust_change"), [(1.33, 1.0, -0.3), (0.67, 1.0, 0.3)])
def test_end_of_a_card_is_no_news_of_ships(
    initial_state: ClassroomGameState, before: float, after: float, trust_change: float
) -> None:
    state = create_initial_game_state(initial_state.deck, 7).play_round({})
    rollout = state.rollout
    rollout.theatre_column("administration")[:] = 0
    rollout.theatre_column("mean_trust")[-1] += trust_change
    rollout.hub_strength[[0, -1], 0] = before, after
    ((*_, reason),) = _iter_us_headlines(state)
    assert "ships" not in reason


def test_cards_with_a_passing_effect_say_so(initial_state: ClassroomGameState) -> None:
    passing = [card for card in initial_state.deck.cards.values() if card.policies or card.effort]
    assert passing
    assert [card.key for card in passing if "for one round" not in card.text] == []


def test_china_answers_a_team_that_signs_in_vain(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round({"PHL": "sign", "JPN": "stay_ally", "KOR": "stay_ally", "CHN": "chn_ease"})
    said = {entry["seat"]: entry["said"] for entry in describe_round_actions(state)}
    assert "There is no pact" in [headline["text"] for headline in list_round_headlines(state)]
    assert said["PHL"] == "is willing to sign, but too few others are"
    assert said["CHN"] == "does not ease off, as a team was willing to sign"


def test_pact_requires_ratification(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(dict.fromkeys(initial_state.deck.countries, "sign"))
    assert [state.rollout.country_column(code, "member")[-1, 0] for code in ("JPN", "KOR")] == [1, 0]  # in this world
    assert "not yet that of South Korea" in list_round_headlines(state)[0]["why"]
    assert (
        describe_pact_status(state)
        == "In the pact: Japan, the Philippines and Australia. Waiting for parliament: South Korea."
    )


def test_posture_changes_make_headlines(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round({}).play_round({**dict.fromkeys(("JPN", "PHL"), "step_back"), "CHN": "chn_peace"})
    first = list_round_headlines(state)[0]
    assert first["text"] == "Japan and the Philippines take neither side"
    assert "Make peace with China" in first["why"]


@pytest.mark.slow
def test_same_action_has_same_wording_for_player_and_model(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round(dict.fromkeys(initial_state.deck.countries, "stay_ally"))
    japan = next(seat for seat in build_game_debrief_data(state)["seats"] if seat["seat"] == "JPN")
    assert japan["model"] == [(japan["did"][0], "its voters are against a pact")]


@pytest.mark.slow
def test_debrief_explains_a_lead_from_the_same_actions() -> None:
    data = build_game_debrief_data(create_initial_game_state(load_game_deck(), 1).play_round({"AUS": "stay_ally"}))
    (seat,) = data["seats"]
    assert seat["did"] == [action for action, _ in seat["model"]]
    assert seat["here"] == 0  # A refusal diverts no sanctions to another country.
    assert "can score differently" not in render_debrief_page(data)
    assert "Not for commercial use" in render_debrief_page(data)
    with_lead = {**seat, "here": 1.0}
    assert "The same actions can score differently" in render_debrief_page({**data, "seats": [with_lead]})


@pytest.mark.slow
def test_cards_averting_war_are_listed_once() -> None:
    result = build_game_debrief_data(create_initial_game_state(load_game_deck(), 59).play_round({}))["averting"]
    assert result["found"] == ["the United States “Talk to China” and China “Talk to America”"]


@pytest.mark.slow
def test_lone_signer_keeps_its_posture(initial_state: ClassroomGameState) -> None:
    state = initial_state
    for _ in initial_state.deck.rounds:
        state = state.play_round({**dict.fromkeys(initial_state.deck.countries, "stay_ally"), "AUS": "sign"})
        assert state.stance["AUS"] == "ally"


def test_single_signature_does_not_form_a_pact(initial_state: ClassroomGameState) -> None:
    state = initial_state.play_round({"PHL": "sign", "JPN": "stay_ally", "KOR": "stay_ally", "AUS": "stay_ally"})
    assert "the Philippines" in describe_pact_status(state)
    assert "3 of 4" in describe_pact_status(state)
    assert "willing" in next(entry["said"] for entry in describe_round_actions(state) if entry["seat"] == "PHL")


@pytest.mark.slow
def test_other_seats_can_be_played() -> None:
    deck = load_game_deck(None, ["India", "viet nam", "Indonesia", "china"])
    assert [*deck.seats] == ["IND", "VNM", "IDN", "CHN"]
    state = create_initial_game_state(deck, 1)
    assert state.play_round({"IND": "ask_china"}).stance["IND"] == "network"
    assert "sign" not in state.get_hand("VNM")
    assert "sign" in state.play_round({"VNM": "return"}).get_hand("VNM")  # No treaty, so only a partner.
    assert "ask_america" not in state.get_hand("IND")  # Nobody plays the United States.


@pytest.mark.parametrize(("seat", "is_dealt"), [("PHL", True), ("TWN", False)])
def test_pact_is_opened_only_to_a_country_that_waits(seat: str, is_dealt: bool) -> None:
    state = create_initial_game_state(load_game_deck(None, ["USA", "JPN", seat]), 7)
    state = state.play_round({"JPN": "sign", seat: "sign"}).play_round({})
    assert ("usa_open" in state.get_hand("USA")) == is_dealt


def test_game_as_a_scenario_has_no_setting_without_effect(initial_state: ClassroomGameState) -> None:
    scenario = sim.load_scenario(initial_state.play_round(SIGNED).play_round(LATER).to_scenario_file())
    assert "credibility_shock" in [policy.type for policy in scenario.policies]
    assert find_ineffective_settings(scenario) == []


def test_country_cards_accept_any_policy(tmp_path: Path) -> None:
    path, old = tmp_path / "mine.yaml", "    text: Your treaty with the United States is enough.\n"
    text = load_game_deck().path.read_text(encoding="utf-8")
    path.write_text(text.replace(old, f"{old}    policies: [{{type: dialogue, strength: 0.1}}]\n"), "utf-8")
    state = create_initial_game_state(load_game_deck(path), 7).play_round({"JPN": "stay_ally"})
    assert {"type": "dialogue", "start": 2027, "end": 2029, "strength": 0.1} in state.policies


def test_deck_errors_include_their_location(tmp_path: Path) -> None:
    text = load_game_deck().path.read_text(encoding="utf-8")
    path = tmp_path / "mine.yaml"
    path.write_text(text.replace("posture: hedge", "posture: hegde").replace("strength: 3}", "strenght: 3}"), "utf-8")
    with pytest.raises(InputError) as caught:
        load_game_deck(path)
    lines = [line for line in str(caught.value).splitlines() if "did you mean" in line]
    assert [("'hedge'" in line, "'strength'" in line) for line in lines] == [(True, False), (False, True)]
    assert all(f"{path.name}:" in line for line in lines)
    with pytest.raises(InputError, match=r"--seats.*'Japann'.*did you mean 'Japan'"):
        load_game_deck(None, ["Japann", "USA"])
