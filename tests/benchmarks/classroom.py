"""Count how often each card of `pactsim class` is the best choice, in games between partly random scripted players.

In each round, every seat's cards are evaluated while the other seats keep the cards that they chose.
"""

from __future__ import annotations

import argparse
import random
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from pathlib import Path

from sim.extras.classroom.advice import CardPayoffEvaluator, sum_goal_weighted_points
from sim.extras.classroom.deck import ActionCard, load_game_deck
from sim.extras.classroom.game import create_initial_game_state

STYLES = (
    ("sign", "arm", "usa_command", "usa_ships", "chn_press", "chn_punish"),
    ("sign", "ask_america", "ask_china", "usa_trade", "chn_trade"),
    ("ask_china", "step_back", "usa_talk", "chn_talk"),
    ("sign_if", "stay_member", "arm", "return", "usa_arms", "usa_open", "chn_ease"),
)
"""The cards that each kind of scripted player prefers, in order. Half of all choices are random."""


def choose_scripted_card(hand: Mapping[str, ActionCard], style: Sequence[str], rng: random.Random) -> str:
    """Choose the player's preferred card or, half of the time, a random card."""
    preferred = [key for key in style if key in hand]
    return preferred[0] if preferred and rng.random() < 0.5 else rng.choice(list(hand))


def main() -> None:
    """Print for each seat how often each card is best, of the situations in which it could be played."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--games", type=int, default=60, help="games of five rounds")
    parser.add_argument("--cards", type=Path, help="a custom deck")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    deck, rng = load_game_deck(options.cards), random.Random(options.seed)
    best, playable, shortfall = (defaultdict[str, Counter[str]](Counter) for _ in range(3))
    for _ in range(options.games):
        state, styles = (
            create_initial_game_state(deck, rng.randrange(1, 1000)),
            {seat: rng.choice(STYLES) for seat in deck.seats},
        )
        for _ in deck.rounds:
            hands = {seat: state.get_hand(seat) for seat in deck.seats}
            chosen = {seat: choose_scripted_card(hand, styles[seat], rng) for seat, hand in hands.items()}
            evaluator = CardPayoffEvaluator(
                state, [{**chosen, seat: key} for seat, hand in hands.items() for key in hand]
            )
            for seat, seat_definition in deck.seats.items():
                points = {
                    key: sum_goal_weighted_points(
                        seat_definition, evaluator.point_change(seat, {**chosen, seat: key}, chosen)
                    )
                    for key in hands[seat]
                }
                top = max(points.values())
                best[seat][max(points, key=lambda key: points[key])] += 1
                for key, value in points.items():
                    playable[seat][key] += 1
                    shortfall[seat][key] += value - top
            state = state.play_round(chosen)
    for seat, cards in playable.items():
        print(f"\n{deck.seats[seat].name}")
        for key, count in cards.items():
            share, lost = best[seat][key] / count, -shortfall[seat][key] / count
            print(f"  {key:16} best in {share:4.0%} of {count:3} situations, {lost:5.1f} points a year below the best")


if __name__ == "__main__":
    main()
