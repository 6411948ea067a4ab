"""Advice that a seat's ministry gives before a round.

Each card is held for several years in simulated futures that start from the current state of the game.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import combinations
from typing import Any, NamedTuple

import numpy as np

from sim.common.utils.formatting import add_article_to_country_name, format_count, join_words
from sim.extras.classroom.deck import ActionCard, PlayableGovernment
from sim.extras.classroom.game import LOOKAHEAD_YEARS, CardChoices, ClassroomGameState, PlayedCard
from sim.extras.classroom.rollout import ScoredClassroomSimulation, simulate_classroom_game_points
from sim.model.numerics import Floats

N_FUTURES = 32
"""Number of simulated futures in which each card is evaluated."""

MIN_DEAL_GAIN = 1.0
"""Points per year that a deal must add to a seat's best card before it is suggested."""


FrozenChoices = tuple[tuple[str, str], ...]
"""Sorted pairs of seat and card key."""


class SuggestedDeal(NamedTuple):
    """A deal, with its gain in points per year, the advice to offer it, and the seats that must accept it."""

    gain: float
    text: str
    partners: frozenset[str]


class CardPayoffEvaluator:
    """Expected points of the cards that the seats can play in the next round.

    While a card is evaluated, other countries change nothing and the powers repeat their last card. There are two
    exceptions. A card that requires another card is evaluated together with it. A signature is evaluated with enough
    cosigners for a quorum, chosen to suit the seat best among those that gain by signing.

    Args:
        state: State of the game before the round.
        choices: Combinations of cards to simulate. Defaults to each card together with the cards that it needs.
    """

    def __init__(self, state: ClassroomGameState, choices: Sequence[CardChoices] = ()) -> None:
        self.state = state
        self.deck = state.deck
        self.first = self.deck.rounds[len(state.played)].first
        self.last = min(self.first + LOOKAHEAD_YEARS - 1, state.base.end)
        self.hands = {seat: state.get_hand(seat) for seat in self.deck.seats}

        last_cards = state.played[-1] if state.played else {}
        self.default_cards: dict[str, str] = {}
        for seat, hand in self.hands.items():
            repeats_card = self.deck.seats[seat].is_power and last_cards.get(seat) in hand
            self.default_cards[seat] = last_cards[seat] if repeats_card else next(iter(hand))

        if not choices:
            choices = list(self._iter_single_card_choices())
        unique_choices = dict.fromkeys(_make_card_choices_hashable(chosen) for chosen in choices)
        self.points = self._simulate_choices([dict(chosen) for chosen in unique_choices])

    def _iter_single_card_choices(self) -> Iterator[CardChoices]:
        """Yield the default cards, then each card together with the cards that it needs."""
        yield self.default_cards
        for seat, hand in self.hands.items():
            for card in hand.values():
                yield from self._list_supporting_choices(seat, card)

    def _list_supporting_choices(self, seat: str, card: ActionCard) -> list[dict[str, str]]:
        """List the combinations in which a card is evaluated. A signature has one for each group of cosigners."""
        chosen = {
            **self.default_cards,
            **self.find_dependent_cards(seat, card),
            **dict(card.required_cards),
            seat: card.key,
        }
        if not self._is_new_signature(seat, card):
            return [chosen]

        signatories = [code for code in self.deck.countries if self.state.stance[code] == "pact"]
        signature_cards = {}
        for code in self.deck.countries:
            keys = [key for key, candidate in self.hands[code].items() if candidate.posture == "pact"]
            if keys and code != seat and code not in signatories:
                signature_cards[code] = keys[0]

        partner = self.deck.seats[seat].partner if card.needs_partner else ""
        n_needed = max(self.deck.quorum - len(signatories) - 1, 1 if partner else 0)
        groups = combinations(signature_cards.items(), min(n_needed, len(signature_cards)))
        cosigner_cards = [dict(group) for group in groups]
        if partner:
            cosigner_cards = [cards for cards in cosigner_cards if partner in cards]
        return [chosen | cards for cards in cosigner_cards] or [chosen]

    def _is_new_signature(self, seat: str, card: ActionCard) -> bool:
        """Return whether a card signs the pact for a seat that has not signed yet."""
        return card.posture == "pact" and self.state.stance[seat] != "pact"

    def _compute_gain(self, seat: str, chosen: CardChoices) -> float:
        """Return a seat's total points per year from a combination of cards, relative to the default cards."""
        return sum_goal_weighted_points(self.deck.seats[seat], self.point_change(seat, chosen))

    def best_supporting_choice(self, seat: str, card: ActionCard) -> dict[str, str]:
        """Return the best combination for a seat's card, preferring those in which no participant loses points."""

        def rank(chosen: CardChoices) -> tuple[bool, float]:
            participants = [code for code in chosen if chosen[code] != self.default_cards[code]]
            nobody_loses = all(self._compute_gain(code, chosen) >= 0 for code in participants)
            return nobody_loses, self._compute_gain(seat, chosen)

        return max(self._list_supporting_choices(seat, card), key=rank)

    def describe_cosigners(self, seat: str, card: ActionCard) -> str:
        """Return a sentence that names the cosigners a card needs, or an empty string if it needs none."""
        chosen = self.best_supporting_choice(seat, card)
        signing = [code for code, key in chosen.items() if self._is_new_signature(code, self.hands[code][key])]
        if seat not in signing or len(signing) == 1:
            return ""
        names = join_words(
            [add_article_to_country_name(self.deck.seats[code].name) for code in signing if code != seat]
        )
        if len(self._list_supporting_choices(seat, card)) == 1:
            return f" It takes {names}, too."
        return f" It takes {format_count(len(signing) - 1, 'other', 'others')}, best {names}."

    def find_dependent_cards(self, power: str, card: ActionCard) -> dict[str, str]:
        """Return the keys of the cards that require a power's card, by country."""
        dependent = {}
        for code in self.deck.countries:
            for key, candidate in self.hands[code].items():
                if (power, card.key) in candidate.required_cards:
                    dependent[code] = key
        return dependent

    def _simulate_choices(self, choices: Sequence[CardChoices]) -> dict[FrozenChoices, dict[str, Floats]]:
        """Return the mean points per year by bar, for each combination of cards and each seat."""
        resolved = [self.state.resolve_cards(chosen, self.first, self.last) for chosen in choices]
        scenarios = [self.state.build_scenario([*self.state.policies, *policies]) for policies, _, _ in resolved]
        worlds = [self.state.world - 1, *range(1000, 1000 + N_FUTURES)]
        rollouts = simulate_classroom_game_points(scenarios, worlds, self.last, diverge_from=self.first)

        points = {}
        for chosen, rollout, (_, plays, _) in zip(choices, rollouts, resolved, strict=True):
            points[_make_card_choices_hashable(chosen)] = {
                code: _mean_future_points(rollout, seat, self.first) + score_played_card_at_home(seat, plays.get(code))
                for code, seat in self.deck.seats.items()
            }
        return points

    def point_change(self, seat: str, chosen: CardChoices, baseline: CardChoices | None = None) -> Floats:
        """Return a seat's points per year by bar, relative to `baseline` or else to the default cards."""
        points = self.points[_make_card_choices_hashable(chosen)][seat]
        baseline_points = self.points[_make_card_choices_hashable(baseline or self.default_cards)][seat]
        return np.asarray(points - baseline_points)

    def list_deals(self, seat: str, gain_alone: float) -> list[SuggestedDeal]:
        """List a seat's deals that beat `gain_alone` and cost the other side nothing, best first."""
        deals = []
        for owner, hand in self.hands.items():
            for card in hand.values():
                deal = {owner: card.key, **dict(card.required_cards)}
                is_playable = all(key in self.hands[code] for code, key in deal.items())
                if seat not in deal or len(deal) < 2 or not is_playable:
                    continue
                chosen = self.best_supporting_choice(owner, card)
                other = next(code for code in deal if code != seat)
                gain = self._compute_gain(seat, chosen)
                if gain >= max(gain_alone, 0) + MIN_DEAL_GAIN and self._compute_gain(other, chosen) >= 0:
                    offered = quote_title(self.hands[seat][deal[seat]].title)
                    requested = quote_title(self.hands[other][deal[other]].title)
                    name = add_article_to_country_name(self.deck.seats[other].name)
                    text = f"Offer {name} a deal: you play {offered} if it plays {requested}."
                    deals.append(SuggestedDeal(gain, text, frozenset(deal) - {seat}))
        return sorted(deals, reverse=True)


def _make_card_choices_hashable(chosen: CardChoices) -> FrozenChoices:
    """Return a hashable form of a combination of cards that does not depend on the order of the seats."""
    return tuple(sorted(chosen.items()))


def quote_title(title: str) -> str:
    """Put a title in quotation marks."""
    return f"\N{LEFT DOUBLE QUOTATION MARK}{title}\N{RIGHT DOUBLE QUOTATION MARK}"


def weight_game_score_by_player_goal(seat: PlayableGovernment, bars: Floats) -> Floats:
    """Weight points by a seat's goal, which makes one bar count twice."""
    return bars * [2 if bar == seat.double else 1 for bar in seat.bars]


def sum_goal_weighted_points(seat: PlayableGovernment, bars: Floats) -> float:
    """Return the sum of a seat's bars, weighted by its goal."""
    return float(weight_game_score_by_player_goal(seat, bars).sum())


def score_played_card_at_home(seat: PlayableGovernment, play: PlayedCard | None) -> Floats:
    """Return the domestic points of a power's card, by bar. They are zero for countries and for failed cards."""
    points = play.card.home if play and play.succeeds else 0.0
    metrics = seat.bar_metrics or seat.bars
    return np.array([points if metric == "home" else 0.0 for metric in metrics])


def _mean_future_points(rollout: ScoredClassroomSimulation, seat: PlayableGovernment, first_year: int) -> Floats:
    """Return a seat's mean points per year by bar, from `first_year` on.

    The first world is the game's own. It is left out so that advice does not reveal its future.
    """
    return np.asarray(rollout.get_points(seat)[first_year - rollout.first_year :, :, 1:].mean((0, 2)))


get_card_evaluator = lru_cache(maxsize=8)(CardPayoffEvaluator)
"""Return the cached `CardPayoffEvaluator` of a game state."""


def compute_player_advice(state: ClassroomGameState, seat: str) -> dict[str, Any]:
    """Compute the advice for a seat's next round.

    Returns:
        A dictionary with these keys:

        - `cards`: Points per year by bar for each card, relative to the first card in the hand.
        - `best`: Key of the recommended card.
        - `because`: Reason for the recommendation.
        - `deals`: The deals worth proposing, best first. `select_acceptable_deal` chooses the one to show.
        - `others`: Cards of the powers that affect the seat, with their points per year.
    """
    evaluator = get_card_evaluator(state)
    seat_spec = state.deck.seats[seat]
    hand = evaluator.hands[seat]
    baseline = {**evaluator.default_cards, seat: next(iter(hand))}
    changes = {
        key: evaluator.point_change(seat, evaluator.best_supporting_choice(seat, card), baseline)
        for key, card in hand.items()
    }

    # Recommend only cards that need no deal with another seat.
    totals = {
        key: sum_goal_weighted_points(seat_spec, changes[key])
        for key, card in hand.items()
        if not card.required_cards and not card.only_if_unsigned and not evaluator.find_dependent_cards(seat, card)
    }
    best, *rest = sorted(totals, key=lambda key: -round(totals[key], 1))
    alternatives = [key for key in rest if not hand[best].posture or hand[key].posture != hand[best].posture]
    runner_up = next((key for key in alternatives if totals[key] < totals[best] - MIN_DEAL_GAIN / 10), best)
    reason = explain_why_card_is_best(seat_spec, changes[best] - changes[runner_up], hand[runner_up].title)

    cards = {}
    for key, bars in changes.items():
        cards[key] = [round(float(value), 1) for value in bars]
    return {
        "cards": cards,
        "best": best,
        "because": reason + evaluator.describe_cosigners(seat, hand[best]),
        "deals": evaluator.list_deals(seat, totals[best]),
        "others": _list_power_card_effects(evaluator, seat),
    }


def select_acceptable_deal(advice: Mapping[str, Any], taken_seats: Collection[str]) -> dict[str, Any]:
    """Replace the `deals` of some advice by the best `deal` among seats that groups play. The model accepts none."""
    acceptable = (deal.text for deal in advice["deals"] if deal.partners.issubset(taken_seats))
    shown = {key: value for key, value in advice.items() if key != "deals"}
    return {**shown, "deal": next(acceptable, None)}


def _list_power_card_effects(evaluator: CardPayoffEvaluator, seat: str) -> list[dict[str, Any]]:
    """List the cards of other powers that change a seat's points and are not part of a deal."""
    seats = evaluator.deck.seats
    powers = [code for code in seats if seats[code].is_power and code != seat]
    effects = []
    for power in powers:
        for key, card in evaluator.hands[power].items():
            if card.required_cards or evaluator.find_dependent_cards(power, card):
                continue
            change = evaluator.point_change(seat, {**evaluator.default_cards, power: key})
            points = round(sum_goal_weighted_points(seats[seat], change))
            if points:
                effects.append({"seat": power, "title": card.title, "points": points})
    return effects


def explain_why_card_is_best(seat: PlayableGovernment, difference: Floats, runner_up_title: str) -> str:
    """Explain in which bar a card beats the runner-up, and in which it is worse, given their difference by bar."""
    if sum_goal_weighted_points(seat, difference) < MIN_DEAL_GAIN / 10:
        return "Nothing else is better for you without a deal."
    points = weight_game_score_by_player_goal(seat, difference)
    drawback = f", though worse for {seat.bars[int(points.argmin())]}" if points.min() < -MIN_DEAL_GAIN / 2 else ""
    return f"That is better for {seat.bars[int(points.argmax())]} than {quote_title(runner_up_title)}{drawback}."


def compute_player_lead_over_model(state: ClassroomGameState, seat: str) -> float:
    """Return a seat's lead in points per year over the model playing in its place, in the game's own world."""
    seat_spec = state.deck.seats[seat]
    first_step = state.deck.rounds[0].first - state.base.start

    def mean_points(game: ClassroomGameState) -> Floats:
        return np.asarray(
            game.rollout.get_points(seat_spec)[first_step:, :, 0].mean(0) + average_domestic_card_points(game, seat)
        )

    model_state = replay_with_model_in_seats(state, [seat])
    return round(sum_goal_weighted_points(seat_spec, mean_points(state) - mean_points(model_state)), 1)


def average_domestic_card_points(state: ClassroomGameState, seat: str) -> Floats:
    """Return the domestic points of a power's cards by bar, averaged over the rounds played."""
    points = []
    while state.previous:
        points.append(score_played_card_at_home(state.deck.seats[seat], state.plays.get(seat)))
        state = state.previous
    return np.asarray(np.mean(points, 0)) if points else np.zeros(4)


def replay_with_model_in_seats(state: ClassroomGameState, seats: Sequence[str]) -> ClassroomGameState:
    """Replay a game with the same decisions, except that the model plays the given seats."""
    replayed = state
    while replayed.previous:
        replayed = replayed.previous
    for chosen in state.played:
        replayed = replayed.play_round({seat: card for seat, card in chosen.items() if seat not in seats})
    return replayed
