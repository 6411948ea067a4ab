"""The state of a game as a sequence of decisions.

Cards are translated into policies. Each round simulates the world again from the base year, with the policies of all
rounds played so far.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from pydantic import ValidationError

from sim.common.schema.migrations.levels import combine_equal_starts
from sim.common.schema.tables import CONQUERED
from sim.errors import InputError
from sim.extras.classroom.deck import ActionCard, ClassroomGameMaterials, policy_has_countries_field
from sim.extras.classroom.power_scenarios import PolicyEntry, cut_round, join_rounds, load_power_policies
from sim.extras.classroom.rollout import ScoredClassroomSimulation, simulate_classroom_game_points
from sim.extras.web.endpoint import drop_policy_defaults
from sim.model.mechanisms.consent import ALWAYS_CONSENTS
from sim.policy.builtin import registry, to_stored_policy
from sim.scenario.loader import load_scenario
from sim.scenario.models import Scenario
from sim.scenario.validation.file_schema import build_policy_pydantic_context

LOOKAHEAD_YEARS = 6
"""Number of years for which a card is assumed to stay in effect when advice is computed."""

CardChoices = Mapping[str, str]
"""Card keys by seat. The model plays a country that is missing, and a missing power follows its scenario."""

_CONSENT = "america_first_consent"


@dataclass(frozen=True)
class PlayedCard:
    """The card that a seat played in a round, and whether its conditions on other seats were met."""

    card: ActionCard
    succeeds: bool = True


@dataclass(frozen=True, eq=False)
class ClassroomGameState:
    """Immutable state of a game after some rounds.

    Attributes:
        deck: Seats, rounds and cards of the game.
        world: Number of the simulated world, starting at 1.
        power_scenarios: Name of the scenario that each power follows while nobody plays it.
        base: Scenario before any card is played. It includes the offer of a pact.
        played: Cards chosen in each round.
        policies: Policies produced by those cards and by the events of the rounds.
        barred: Countries that may not join the pact yet.
        plays: Card that each seat played in the last round.
        previous: State before the last round, or None at the start of the game.
    """

    deck: ClassroomGameMaterials
    world: int
    power_scenarios: Mapping[str, str]
    base: Scenario
    played: tuple[CardChoices, ...] = ()
    policies: tuple[PolicyEntry, ...] = ()
    barred: tuple[str, ...] = ()
    plays: Mapping[str, PlayedCard] = field(default_factory=dict)
    previous: ClassroomGameState | None = None
    _successors: dict[tuple[tuple[str, str], ...], ClassroomGameState] = field(default_factory=dict, repr=False)

    @property
    def year(self) -> int:
        """Last year of the rounds played."""
        return self.deck.rounds[len(self.played) - 1].last if self.played else self.base.start

    @cached_property
    def rollout(self) -> ScoredClassroomSimulation:
        """Simulation of the game's world up to the end of the rounds played."""
        scenario = self.build_scenario(self.policies)
        last_year = max(self.year, self.base.start)
        return simulate_classroom_game_points([scenario], [self.world - 1], last_year)[0]

    def build_scenario(self, policies: Sequence[PolicyEntry], *, pact: bool = True) -> Scenario:
        """Add policies to the base scenario. With `pact=False`, leave out the offer of a pact."""
        evidence = self.base.evidence
        policy_types = registry()
        context = build_policy_pydantic_context(evidence)
        inherited = [to_stored_policy(policy) for policy in self.base.policies if pact or policy.type != "formal_pact"]
        # The event and the cards of a round act together.
        together = [*inherited, *map(dict, join_rounds(policies))]
        entries = combine_equal_starts(together, self.base.include, self.base.end)
        validated = [policy_types[str(entry["type"])].model_validate(entry, context=context) for entry in entries]
        return self.base.model_copy(update={"policies": tuple(validated)}).on(evidence)

    @cached_property
    def stance(self) -> dict[str, str]:
        """Current stance of each seat (see `get_stance`). A power's stance is an empty string."""
        return {code: "" if seat.is_power else self.get_stance(code) for code, seat in self.deck.seats.items()}

    def get_stance(self, country: str) -> str:
        """Return "pact" if a country has signed the pact, and its current posture otherwise."""
        if self.rollout.country_column(country, "signed")[-1, 0]:
            return "pact"
        return self.get_postures(self.year)[country]

    def get_postures(self, year: int) -> dict[str, str]:
        """Return the posture of every country in the region at the end of a year."""
        rollout = self.rollout
        names = (*rollout.evidence.postures, CONQUERED)
        return {
            code: names[int(rollout.country_column(code, "posture")[year - rollout.first_year, 0])]
            for code in rollout.evidence.countries
        }

    def get_hand(self, seat: str) -> dict[str, ActionCard]:
        """Return the cards that a seat can play in the next round, by key. The first card changes nothing."""
        round_index = min(len(self.played), len(self.deck.rounds) - 1)
        waiting = [code for code in self.barred if self.get_postures(self.year).get(code) != CONQUERED]
        return self.deck.get_playable_cards(seat, self.stance[seat], round_index, waiting)

    def play_round(self, chosen: CardChoices) -> ClassroomGameState:
        """Return the state after the next round. Playing the same cards again returns the same object."""
        chosen = {seat: chosen[seat] for seat in self.deck.seats if seat in chosen}
        key = tuple(chosen.items())
        if key not in self._successors:
            next_round = self.deck.rounds[len(self.played)]
            policies, plays, barred = self.resolve_cards(chosen, next_round.first, next_round.last)
            self._successors[key] = replace(
                self,
                played=(*self.played, chosen),
                policies=(*self.policies, *policies),
                plays=plays,
                barred=barred,
                previous=self,
                _successors={},
            )
        return self._successors[key]

    def resolve_cards(
        self, chosen: CardChoices, first: int, last: int
    ) -> tuple[list[PolicyEntry], dict[str, PlayedCard], tuple[str, ...]]:
        """Translate the cards of the next round into policies.

        Args:
            chosen: Card keys by seat.
            first: First year in which the cards apply.
            last: Last year in which the cards apply.

        Returns:
            The policies, the card that each seat played, and the countries that are still barred from the pact.
        """
        next_round = self.deck.rounds[len(self.played)]
        policies: list[PolicyEntry] = [
            {"start": next_round.first, "end": next_round.last, **policy} for policy in next_round.policies
        ]

        cards = {}
        for seat, key in chosen.items():
            # When a game is replayed with other decisions or another model, the card may be missing from the hand.
            hand = self.get_hand(seat)
            cards[seat] = hand[key] if key in hand else next(iter(hand.values()))
        anyone_signs = any(card.posture == "pact" and self.stance[seat] != "pact" for seat, card in cards.items())

        plays: dict[str, PlayedCard] = {}
        for seat in self.deck.seats:
            if seat not in cards:
                continue
            card = cards[seat]
            requirements_met = all(other in cards and cards[other].key == key for other, key in card.required_cards)
            blocked = card.only_if_unsigned and anyone_signs
            plays[seat] = PlayedCard(card, succeeds=requirements_met and not blocked)
            policies += self._card_policies(seat, plays[seat], first, last)

        for power, scenario in self.power_scenarios.items():
            if power not in cards:
                policies += cut_round(load_power_policies(scenario), power, first, last)

        admitted: set[str] = set()
        for play in plays.values():
            if play.succeeds:
                admitted.update(play.card.opens)
        barred = tuple(code for code in self.barred if code not in admitted)
        policies += [make_decision_override_policy(code, first, last, sign=False) for code in barred]
        return policies, plays, barred

    def _card_policies(self, seat: str, play: PlayedCard, first: int, last: int) -> Iterator[PolicyEntry]:
        """Yield the policies that a seat's card puts into effect from year `first` to year `last`."""
        card = play.card
        years = {"start": first, "end": last}
        if self.deck.seats[seat].is_power:
            if play.succeeds:
                yield from ({**years, **policy} for policy in card.policies)
            return

        posture = card.posture if play.succeeds and card.posture else self.stance[seat]
        if posture == CONQUERED:
            return
        yield make_decision_override_policy(seat, first, last, **self._build_decision_settings(seat, card, posture))
        if not play.succeeds:
            return

        if card.quarrel < 1:
            dispute = self.base.evidence.countries[seat].parameters["dispute"]
            yield {
                "type": "set_parameter",
                **years,
                "parameter": f"countries.{seat}.dispute",
                "value": round(card.quarrel * dispute.value, 3),
            }
        for policy in card.policies:
            target = {"countries": [seat]} if policy_has_countries_field(policy) else {}
            yield {**years, **target, **policy}

    def _build_decision_settings(self, country: str, card: ActionCard, posture: str) -> dict[str, Any]:
        """Return the settings of the `decision` policy by which a country takes a posture and sets its effort."""
        evidence = self.rollout.evidence
        if posture == evidence.postures[evidence.ally]:
            has_had_treaty = (self.rollout.country_column(country, "posture") >= evidence.ally).any()
            if not has_had_treaty:
                posture = evidence.postures[evidence.partner]

        settings: dict[str, Any] = {"posture": posture}
        if posture == "pact":
            # The country keeps its current posture if too few others sign.
            settings = {"sign": True, "posture": self.get_postures(self.year)[country]}
            if card.needs_partner:
                settings["only_if"] = [self.deck.seats[country].partner]
        if card.effort:
            current_effort = float(self.rollout.country_column(country, "effort")[-1, 0])
            settings["effort"] = round(min(max(current_effort + card.effort, 0.1), 15), 2)
        return settings

    def to_scenario_file(self) -> dict[str, Any]:
        """Return the decisions made so far as the contents of a scenario file."""
        resolved = self.build_scenario(self.policies).resolved()
        for policy in resolved["policies"]:
            if registry()[policy["type"]].one_time:  # A single event does not last for its round.
                policy["end"] = None
        return {
            "title": self.base.title,
            "extends": self.deck.extends,
            "draws": self.base.draws,
            "horizon": resolved["horizon"],
            "add": list(self.deck.countries),
            "parameters": {_CONSENT: resolved["parameters"][_CONSENT]},
            "policies": [drop_policy_defaults(policy) for policy in resolved["policies"]],
        }


def create_initial_game_state(
    deck: ClassroomGameMaterials, world: int, power_scenarios: Mapping[str, str] | None = None
) -> ClassroomGameState:
    """Create the state of a game before its first round.

    Args:
        deck: Seats, rounds and cards of the game.
        world: Number of the simulated world, starting at 1.
        power_scenarios: Name of the scenario that each power follows while nobody plays it. Defaults to the status quo.

    Raises:
        InputError: If a power's scenario cannot be loaded.
    """
    first_round = deck.rounds[0]
    last_round = deck.rounds[-1]
    # Cover the horizon of the parent scenario too, so that the two can be compared.
    parent = load_scenario(deck.extends)
    end = max(parent.end, last_round.last, last_round.first + LOOKAHEAD_YEARS - 1)
    invited = list(deck.countries)
    pact = {
        "id": "pact",
        "type": "formal_pact",
        "start": first_round.first,
        "invited": invited,
        **deck.pact,
        "quorum": deck.quorum,
    }
    base = {
        "name": "class",
        "title": "A class plays Asia",
        "extends": deck.extends,
        "draws": "central",
        "horizon": {"end": end},
        "add": invited,
        "policies": [pact],
    }
    if _CONSENT not in parent.parameters:
        base["parameters"] = {_CONSENT: ALWAYS_CONSENTS}  # The game's premise is that the offer stands.

    scenario_names = {code: "status_quo" for code, seat in deck.seats.items() if seat.is_power}
    scenario_names.update(power_scenarios or {})
    state = ClassroomGameState(deck, world, scenario_names, load_scenario(base), barred=deck.outside)
    for name in scenario_names.values():
        try:
            state.build_scenario(load_power_policies(name))
        except ValidationError as error:
            raise InputError.at(name, "has a policy on a country or place that is not in the game") from error
    return state


def make_decision_override_policy(country: str, first: int, last: int, **settings: Any) -> PolicyEntry:
    """Return a policy that overrides a country's own decision from year `first` to year `last`."""
    return {"type": "decision", "start": first, "end": last, "country": country, **settings}
