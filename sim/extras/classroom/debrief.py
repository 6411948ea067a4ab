"""The debrief after a game, which separates luck from judgement by replaying the decisions in many other worlds."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import Any

import numpy as np

from sim.extras.classroom.advice import (
    average_domestic_card_points,
    quote_title,
    replay_with_model_in_seats,
    sum_goal_weighted_points,
)
from sim.extras.classroom.claims import GameReplays, evaluate_claim_in_game
from sim.extras.classroom.game import CardChoices, ClassroomGameState
from sim.extras.classroom.news import country_name_with_article, describe_player_action_last_round, list_round_headlines
from sim.extras.classroom.rollout import ScoredClassroomSimulation, simulate_classroom_game_points
from sim.model.mechanisms.crises import WAR
from sim.model.numerics import Flags

N_OTHER_WORLDS = 200
"""Number of worlds in which the decisions are replayed, besides the game's own."""
OTHER_WORLD_IDS = range(5000, 5000 + N_OTHER_WORLDS)
"""IDs of the worlds in which the decisions are replayed."""

MODEL_OMISSIONS = (
    "People: who leads a country, and what leaders think of each other.",
    "How the United States and China make up their minds at home.",
    "Europe, Russia, and what North Korea wants.",
    "How a war is fought, and how it ends.",
)


@lru_cache(maxsize=2)
def build_game_debrief_data(state: ClassroomGameState) -> dict[str, Any]:
    """Compute the data for the debrief page.

    Returns:
        A dictionary with these keys:

        - `world`: Number of the game's world.
        - `years`: First and last year of each round.
        - `story`: Headlines of each round.
        - `war`: Whether there was a war.
        - `class`: Number of other worlds, and how many of them have a war under the class's decisions.
        - `model`: The same counts under the model's decisions.
        - `averting`: Year of the first war and the cards that would have averted it, or None.
        - `claims`: Claims of the essays, each with a verdict.
        - `leaves_out`: What the model omits.
        - `seats`: A report on each seat that was played (see `_compare_player_with_model`).
    """
    history = _list_game_state_history(state)
    played_seats = [seat for seat in state.deck.seats if _has_seat_played_card(state, seat)]
    seat_replays = [replay_with_model_in_seats(state, [seat]) for seat in played_seats]
    model_replay = replay_with_model_in_seats(state, list(state.deck.seats))

    scenarios = [game.build_scenario(game.policies) for game in (state, model_replay, *seat_replays)]
    no_pact_scenario = state.build_scenario(state.policies, pact=False)
    worlds = [state.world - 1, *OTHER_WORLD_IDS]
    no_pact_rollout, class_rollout, model_rollout, *seat_rollouts = simulate_classroom_game_points(
        [no_pact_scenario, *scenarios], worlds, state.year
    )
    replays = GameReplays(state, worlds, class_rollout, no_pact_rollout)
    return {
        "world": state.world,
        "years": [[game_round.first, game_round.last] for game_round in state.deck.rounds[: len(state.played)]],
        "story": [list_round_headlines(after_round) for after_round in history[1:]],
        "war": bool(_compute_war_mask(state.rollout).any()),
        "class": {"worlds": N_OTHER_WORLDS, "war": _count_worlds_with_war(class_rollout)},
        "model": {"worlds": N_OTHER_WORLDS, "war": _count_worlds_with_war(model_rollout)},
        "averting": _find_cards_averting_war(state, history),
        "claims": [evaluate_claim_in_game(replays, claim_id) for claim_id in state.deck.claims],
        "leaves_out": list(MODEL_OMISSIONS),
        "seats": [
            _compare_player_with_model(history, replay, seat, class_rollout, rollout)
            for seat, replay, rollout in zip(played_seats, seat_replays, seat_rollouts, strict=True)
        ],
    }


def _list_game_state_history(state: ClassroomGameState) -> list[ClassroomGameState]:
    """List the states of a game from its start up to and including `state`."""
    states = [state]
    while previous := states[0].previous:
        states.insert(0, previous)
    return states


def _has_seat_played_card(state: ClassroomGameState, seat: str) -> bool:
    """Return whether a seat chose a card in any round."""
    return any(seat in chosen for chosen in state.played)


def _compute_war_mask(rollout: ScoredClassroomSimulation) -> Flags:
    """Return where there is war, shape (years, flashpoints, worlds)."""
    return np.asarray(rollout.flashpoint_column("severity") == WAR)


def _count_worlds_with_war(rollout: ScoredClassroomSimulation) -> int:
    """Count the worlds with at least one war, excluding the game's own world."""
    return int(_compute_war_mask(rollout)[..., 1:].any((0, 1)).sum())


def _compare_player_with_model(
    history: Sequence[ClassroomGameState],
    replay: ClassroomGameState,
    seat: str,
    class_rollout: ScoredClassroomSimulation,
    replay_rollout: ScoredClassroomSimulation,
) -> dict[str, Any]:
    """Compare a seat's decisions with a replay in which the model plays that seat.

    Returns:
        The seat's description and these keys:

        - `did`: What the seat did in each round, or None where it chose no card.
        - `model`: What the model would have done in each round, and why.
        - `here`: Lead over the model in the game's own world, in points per year.
        - `mean`: Mean lead in the other worlds.
        - `spread`: Lead in each of the other worlds.
    """
    state = history[-1]
    seat_spec = state.deck.seats[seat]
    first_step = state.deck.rounds[0].first - state.base.start
    yearly_lead = class_rollout.get_points(seat_spec) - replay_rollout.get_points(seat_spec)
    domestic_lead = average_domestic_card_points(state, seat) - average_domestic_card_points(replay, seat)
    lead_by_bar = yearly_lead[first_step:].mean(0) + domestic_lead[:, None]
    leads = [round(sum_goal_weighted_points(seat_spec, bars), 1) for bars in lead_by_bar.T]
    return {
        "seat": seat,
        "name": country_name_with_article(state, seat),
        "goal": seat_spec.goal,
        "power": seat_spec.is_power,
        "did": [
            describe_player_action_last_round(after, seat)[0] if seat in after.plays else None for after in history[1:]
        ],
        "model": [describe_player_action_last_round(after, seat) for after in _list_game_state_history(replay)[1:]],
        "here": leads[0],
        "mean": round(float(np.mean(leads[1:])), 1),
        "spread": leads[1:],
    }


def _find_cards_averting_war(state: ClassroomGameState, history: Sequence[ClassroomGameState]) -> dict[str, Any] | None:
    """Find the cards that would have averted all wars, if played in the round of the first war.

    Each alternative changes one seat's card, along with the cards that it requires. Returns None if there was no war.
    """
    war_steps = np.flatnonzero(_compute_war_mask(state.rollout).any((1, 2)))
    if not len(war_steps):
        return None
    year = state.base.start + int(war_steps[0])
    rounds = state.deck.rounds
    round_index = next(index for index, candidate in enumerate(rounds) if year <= candidate.last)
    war_round = rounds[round_index]
    before = history[round_index]

    alternatives = _list_alternative_card_choices(before, state.played[round_index])
    later_policies = state.policies[len(history[round_index + 1].policies) :]
    scenarios = []
    for chosen in alternatives.values():
        policies, _, _ = before.resolve_cards(chosen, war_round.first, war_round.last)
        scenarios.append(state.build_scenario([*before.policies, *policies, *later_policies]))
    rollouts = simulate_classroom_game_points(scenarios, [state.world - 1], state.year)
    averting = [
        label for label, rollout in zip(alternatives, rollouts, strict=True) if not _compute_war_mask(rollout).any()
    ]
    return {"year": year, "found": averting}


def _list_alternative_card_choices(state: ClassroomGameState, chosen: CardChoices) -> dict[str, CardChoices]:
    """Return the variants of `chosen` in which one seat plays another card, by a label that names the changes."""
    hands = {seat: state.get_hand(seat) for seat in state.deck.seats}
    alternatives: dict[str, CardChoices] = {}
    for seat, hand in hands.items():
        for key, card in hand.items():
            if key == chosen.get(seat):
                continue
            changes = {**dict(card.required_cards), seat: key}
            if any(required not in hands[code] for code, required in changes.items()):
                continue
            label = " and ".join(
                f"{country_name_with_article(state, code)} {quote_title(hands[code][changes[code]].title)}"
                for code in hands
                if code in changes
            )
            alternatives[label] = {**chosen, **changes}
    return alternatives
