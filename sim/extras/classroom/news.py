"""Text that reports a round to the players: headlines with reasons, the status of the pact and each seat's action."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from itertools import product
from typing import Any

import numpy as np

from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import add_article_to_country_name, join_words
from sim.common.utils.messages import capitalize_first
from sim.evidence.loader import Evidence
from sim.extras.classroom.advice import quote_title
from sim.extras.classroom.game import ClassroomGameState
from sim.model.mechanisms.crises import WAR
from sim.model.numerics import Floats
from sim.model.utility import TERM_NAMES
from sim.scenario.loader import load_scenario

HEADLINES_PER_ROUND = 3
"""Maximum number of headlines shown after a round."""

MIN_REASON_SIZE = 0.03
"""Size that an effect must exceed to be given as a reason. For utility terms, in per cent of annual GDP."""

REASONS_TOWARDS_HUB = {
    "security": "it wants help against China",
    "yielding": "it wants to decide for itself",
    "trade": "it has less to lose in China",
    "market": "it sells more to America",
    "demands": "it costs less than before",
    "home": "its voters lean towards America",
}
"""Reason for a move towards the United States, by the utility term that favours the move most."""
REASONS_AWAY_FROM_HUB = {
    "security": "America's help is worth less to it",
    "yielding": "giving in costs it little",
    "trade": "it wants to sell to China",
    "market": "America buys less from it",
    "demands": "it wants no part in others' wars",
    "home": "its voters lean away from America",
}
REASONS_AGAINST_PACT = {
    "security": "a pact would not make it safer",
    "yielding": "it wants to decide for itself",
    "trade": "it fears for its trade with China",
    "market": "it gains nothing in America",
    "demands": "it does not want to fight for others",
    "home": "its voters are against a pact",
}
POSTURE_PHRASES = {
    "accommodate": "side{s} with China",
    "hedge": "take{s} neither side",
    "network": "work{s} with America without a treaty",
    "ally": "side{s} with America",
    "pact": "sign{s} the pact",
}

NewsItem = tuple[float, str, str]
"""Importance, headline and reason."""


def list_round_headlines(state: ClassroomGameState) -> list[dict[str, str]]:
    """List the top headlines of the last round with their reasons, most important first."""
    items = [
        *_iter_crisis_headlines(state),
        *_iter_pact_headlines(state),
        *_iter_country_headlines(state),
        *_iter_us_headlines(state),
    ]
    items.sort(key=lambda item: -item[0])
    return [
        {"text": capitalize_first(text), "why": f"{capitalize_first(reason)}."}
        for _, text, reason in items[:HEADLINES_PER_ROUND]
    ]


def country_name_with_article(state: ClassroomGameState, country: str) -> str:
    """Return the name of a country or power, with an article if it takes one."""
    evidence: Evidence = state.base.evidence
    return add_article_to_country_name({**evidence.powers, **evidence.countries}[country].name)


def _join_country_names(state: ClassroomGameState, codes: Collection[str]) -> str:
    """Join the names of countries for use in a sentence, starting with those that have a seat."""
    order = dict.fromkeys([*state.deck.seats, *state.rollout.evidence.countries])
    return join_words([country_name_with_article(state, code) for code in order if code in codes])


def _get_last_round_time_steps(state: ClassroomGameState) -> range:
    """Return the time steps of the last round."""
    last_round = state.deck.rounds[len(state.played) - 1]
    return range(last_round.first - state.base.start, last_round.last + 1 - state.base.start)


def _iter_crisis_headlines(state: ClassroomGameState) -> Iterator[NewsItem]:
    """Yield news of the worst crisis at each flashpoint, or of quiet years."""
    steps = _get_last_round_time_steps(state)
    severity = state.rollout.flashpoint_column("severity")[..., 0]
    names = [state.base.evidence.flashpoints[code].name for code in state.rollout.evidence.flashpoints]
    unreported = set(range(len(names)))
    levels = ((WAR, 100.0, "war"), (WAR - 1, 50.0, "shots are fired"), (1, 20.0, "small incidents"))
    for level, importance, text in levels:
        crises = [(step, index) for step, index in product(steps, sorted(unreported)) if severity[step, index] == level]
        if not crises:
            continue
        unreported = unreported - {index for _, index in crises}
        if level == 1 and len(crises) == 1:
            text = "a small incident"
        places = dict.fromkeys(f"the {names[index]}" for _, index in crises)
        yield importance, f"{text} around {join_words(list(places))}", _explain_crises(state, crises, names)
    if not severity[list(steps)].any():
        yield 30, "quiet years", "no ship was rammed, and no shot was fired"


def _explain_crises(state: ClassroomGameState, crises: Sequence[tuple[int, int]], names: Sequence[str]) -> str:
    """Give the cause of each crisis, identified by time step and flashpoint. Differing causes name their crises."""
    flashpoints = [flashpoint for _, flashpoint in crises]
    labels_by_cause: dict[str, list[str]] = {}
    for step, flashpoint in crises:
        year = f" in {state.base.start + step}" if flashpoints.count(flashpoint) > 1 else ""
        cause = _explain_crisis_cause(state, step, flashpoint)
        labels_by_cause.setdefault(cause, []).append(names[flashpoint] + year)
    if len(labels_by_cause) == 1:
        return next(iter(labels_by_cause))
    return ". ".join(f"{join_words(labels)}: {cause}" for cause, labels in labels_by_cause.items())


def _explain_crisis_cause(state: ClassroomGameState, step: int, flashpoint: int) -> str:
    """Name the factor that raised the risk of a crisis most since the base year, or else blame bad luck."""
    rollout = state.rollout
    evidence = state.base.evidence
    provocation = rollout.flashpoint_column("provocation")[:, flashpoint, 0]
    deterrence = rollout.flashpoint_column("deterrence")[:, flashpoint, 0]
    provocation_effect = evidence.law["provocation"].value * (provocation[step] - provocation[0])
    deterrence_effect = evidence.law["deterrence"].value * (deterrence[0] - deterrence[step])

    adversary = country_name_with_article(
        state, evidence.flashpoints[rollout.evidence.flashpoints[flashpoint]].adversary
    )
    effects = {
        f"{adversary} feels encircled by America's friends": provocation_effect,
        "the defenders had become weaker": deterrence_effect,
    }
    if rollout.evidence.by_challenger[flashpoint, 0]:
        assertiveness = rollout.theatre_column("assertiveness")[step, 0]
        effects["China presses harder than it used to"] = float(np.log(assertiveness))
    strongest = max(effects, key=lambda reason: effects[reason])
    if effects[strongest] > MIN_REASON_SIZE:
        return strongest
    return f"a random event, no more likely than in {rollout.first_year}"


def _find_members_and_signatories(state: ClassroomGameState, step: int = -1) -> tuple[set[str], set[str]]:
    """Return the members of the pact at a time step, and the signatories that are awaiting ratification."""
    rollout = state.rollout
    members = {code for code in rollout.evidence.countries if rollout.country_column(code, "member")[step, 0]}
    signed = {code for code in rollout.evidence.countries if rollout.country_column(code, "signed")[step, 0]}
    return members, signed - members


def _iter_pact_headlines(state: ClassroomGameState) -> Iterator[NewsItem]:
    """Yield news of changes in the pact's status and membership."""
    steps = _get_last_round_time_steps(state)
    before = steps[0] - 1
    after = steps[-1]
    in_force = state.rollout.theatre_column("pact_in_force")[:, 0]
    old_members, old_pending = _find_members_and_signatories(state, before)
    members, pending = _find_members_and_signatories(state, after)

    if in_force[after] and not in_force[before]:
        reason = f"the parliaments of {_join_country_names(state, members)} approve"
        if pending:
            reason += f", but not yet that of {_join_country_names(state, pending)}"
        yield 90, "the pact is in force", reason
    elif in_force[before] and not in_force[after]:
        yield 90, "the pact falls apart", "too few members are left"
    elif members:
        yield from _iter_pact_membership_headlines(state, old_members, members)
    elif pending:
        reason = f"the parliaments of {_join_country_names(state, pending)} have yet to approve it"
        yield 70, "the pact is signed, but not in force", reason
    elif old_pending:
        yield 70, "the pact comes to nothing", "too few have kept their word"
    elif len(state.played) == 1:
        yield 70, "there is no pact", describe_pact_status(state).removesuffix(".")


def _iter_pact_membership_headlines(
    state: ClassroomGameState, old_members: set[str], members: set[str]
) -> Iterator[NewsItem]:
    """Yield news of countries that joined or left the pact."""
    joined = members - old_members
    if len(joined) == 1:
        yield 60, f"{_join_country_names(state, joined)} joins the pact", "its parliament approves"
    elif joined:
        yield 60, f"{_join_country_names(state, joined)} join the pact", "their parliaments approve"

    left = {code for code in old_members - members if state.stance.get(code) != CONQUERED}
    if len(left) == 1:
        yield 85, f"{_join_country_names(state, left)} leaves the pact", "nobody will trust its signature for years"
    elif left:
        yield 85, f"{_join_country_names(state, left)} leave the pact", "nobody will trust their signature for years"


def _describe_chosen_cards(state: ClassroomGameState, countries: Collection[str]) -> str:
    """Name the cards that some countries played, as the reason for a headline."""
    titles = dict.fromkeys(quote_title(state.plays[code].card.title) for code in countries)
    subject = "its government" if len(countries) == 1 else "their governments"
    return f"{subject} chose {join_words(list(titles))}"


def _iter_country_headlines(state: ClassroomGameState) -> Iterator[NewsItem]:
    """Yield news of countries that built nuclear weapons, were conquered or changed posture."""
    rollout = state.rollout
    steps = _get_last_round_time_steps(state)
    old_postures = state.get_postures(rollout.first_year + steps[0] - 1)
    new_postures = state.get_postures(rollout.first_year + steps[-1])
    player_moves: dict[str, list[str]] = {}
    for country in rollout.evidence.countries:
        name = country_name_with_article(state, country)
        nuclear = rollout.country_column(country, "nuclear")[:, 0]
        if nuclear[steps[-1]] > nuclear[steps[0] - 1]:
            yield 95, f"{name} builds the bomb", "it does not want to count on others for its safety"

        old = old_postures[country]
        new = new_postures[country]
        is_pact_news = new == "pact" or (old == "pact" and new in ("ally", "network"))
        if new == old or is_pact_news:
            continue
        if new == CONQUERED:
            yield 99, f"China takes {name}", "too few came to its help in time"
        elif country in state.plays:
            player_moves.setdefault(new, []).append(country)
        else:
            importance = 65 if country in state.deck.seats else 40
            yield (
                importance,
                f"{name} {POSTURE_PHRASES[new].format(s='s')}",
                _explain_posture_change(state, country, old, new),
            )

    # Players that moved to the same posture share a headline.
    for posture, countries in player_moves.items():
        text = POSTURE_PHRASES[posture].format(s="s" if len(countries) == 1 else "")
        yield 88, f"{_join_country_names(state, countries)} {text}", _describe_chosen_cards(state, countries)


def _explain_posture_change(state: ClassroomGameState, country: str, old_posture: str, new_posture: str) -> str:
    """Explain a change of posture chosen by the model, using the utility term that gained most."""
    evidence = state.rollout.evidence
    terms = state.rollout.terms[-1, :, :, evidence.countries.index(country)]
    old_index = evidence.postures.index(old_posture)
    new_index = evidence.postures.index(new_posture)
    gains = terms[:, new_index] - terms[:, old_index]
    reasons = REASONS_TOWARDS_HUB if new_index > old_index else REASONS_AWAY_FROM_HUB
    return reasons[TERM_NAMES[int(gains.argmax())]] if gains.max() > MIN_REASON_SIZE else "for reasons of its own"


def _iter_us_headlines(state: ClassroomGameState) -> Iterator[NewsItem]:
    """Yield news of a change of US administration and of changes in the region's trust in the US."""
    steps = _get_last_round_time_steps(state)
    before_and_after = [steps[0] - 1, steps[-1]]
    old_administration, administration = state.rollout.theatre_column("administration")[before_and_after, 0]
    old_trust, trust = state.rollout.theatre_column("mean_trust")[before_and_after, 0]
    old_strength, strength = state.rollout.hub_strength[before_and_after, 0]

    is_new_president = old_administration != administration
    outlook = "believes in alliances" if administration else "puts America first"
    if is_new_president:
        amount = "more" if administration else "less"
        yield 55, f"America elects a president who {outlook}", f"its friends can count on {amount} help"

    trust_rose = trust > old_trust
    # A return to the base year's strength, as when a card expires, is no news of more or fewer ships.
    if trust_rose and strength > 1.1 * max(old_strength, 1):
        reason = "it has more ships there"
    elif not trust_rose and strength < 0.9 * min(old_strength, 1):
        reason = "it has fewer ships there"
    elif trust_rose == bool(administration):
        if is_new_president:
            return  # The headline on the election covers this change.
        reason = f"its president {outlook}"
    else:
        reason = "it has let nobody down lately" if trust_rose else "it has let others down"
    if abs(trust - old_trust) > 0.04:
        yield 45, f"{'more' if trust_rose else 'fewer'} people in Asia count on America", reason


def describe_pact_status(state: ClassroomGameState) -> str:
    """Describe the status of the pact in one or two sentences."""
    members, pending = _find_members_and_signatories(state)
    if members:
        pending_note = f" Waiting for parliament: {_join_country_names(state, pending)}." if pending else ""
        return f"In the pact: {_join_country_names(state, members)}.{pending_note}"
    if pending:
        return f"Signed: {_join_country_names(state, pending)}. Now their parliaments have to approve."
    ready = _find_willing_signers(state)
    progress = f"Willing to sign: {_join_country_names(state, ready)}." if ready else "Nobody has signed yet."
    return f"{progress} The pact needs {state.deck.quorum} of {len(state.deck.countries)}."


def _utility_gain_from_joining_pact(state: ClassroomGameState, country: str) -> Floats:
    """Return a country's gain in each utility term from joining a pact of all invited countries."""
    terms = state.rollout.terms[-1, :, :, state.rollout.evidence.countries.index(country)]
    posture = int(state.rollout.country_column(country, "posture")[-1, 0])
    posture = min(posture, terms.shape[1] - 1)  # The index of a conquered country lies beyond the last posture.
    gains = terms[:, -1] - terms[:, posture]
    return np.asarray(gains)


def _find_willing_signers(state: ClassroomGameState) -> set[str]:
    """Return the countries that will sign once enough others do.

    A country that played a card is willing if the card signs the pact. Any other is willing if it would gain.
    """
    if not state.played:
        return set()
    willing = set()
    for code in state.deck.countries:
        if code in state.plays:
            is_willing = state.plays[code].card.posture == "pact"
        else:
            is_willing = bool(_utility_gain_from_joining_pact(state, code).sum() > MIN_REASON_SIZE)
        if is_willing:
            willing.add(code)

    # Removing a country whose partner is unwilling can leave another country without its partner.
    partners = {code: state.deck.seats[code].partner for code, play in state.plays.items() if play.card.needs_partner}
    while without_partner := {code for code in willing if partners.get(code, code) not in willing}:
        willing -= without_partner
    return willing


def describe_round_actions(state: ClassroomGameState) -> list[dict[str, Any]]:
    """Describe each seat's action in the last round, with a reason if the model played the seat."""
    return [
        {
            "seat": seat,
            "played": seat in state.plays,
            "said": ": ".join(filter(None, describe_player_action_last_round(state, seat))),
        }
        for seat in state.deck.seats
    ]


def describe_player_action_last_round(state: ClassroomGameState, seat: str) -> tuple[str, str]:
    """Return a seat's action in the last round and the reason, which is empty unless the model chose the action."""
    stance = state.stance[seat]
    if stance != "pact" and seat in _find_willing_signers(state):
        return "is willing to sign, but too few others are", ""

    if play := state.plays.get(seat):
        if play.succeeds and (stance == "pact" or not play.card.needs_partner):
            return play.card.does, ""
        return play.card.fails or f"{play.card.does}, in vain", ""

    if state.deck.seats[seat].is_power:
        scenario = load_scenario(state.power_scenarios[seat])
        action = "stays the course" if scenario.name == "status_quo" else f"follows {quote_title(scenario.title)}"
        return action, ""

    old_stance = state.previous.stance[seat] if state.previous else stance
    if stance not in (old_stance, CONQUERED):
        action = "takes back its signature" if old_stance == "pact" else POSTURE_PHRASES[stance].format(s="s")
        return action, _explain_posture_change(state, seat, old_stance, stance)

    default_card = next(iter(state.get_hand(seat).values()))
    if stance in ("pact", CONQUERED):
        return default_card.does, ""
    worst_term = TERM_NAMES[int(_utility_gain_from_joining_pact(state, seat).argmin())]
    return default_card.does, REASONS_AGAINST_PACT[worst_term]
