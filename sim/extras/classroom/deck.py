"""The seats, rounds and cards of the classroom game, loaded from a file that teachers can edit."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise
from pathlib import Path
from string import Formatter
from typing import Any

from sim.common.parsing.field_types import NameList
from sim.common.parsing.validation import YamlMappingValidator, read_yaml_mapping
from sim.common.parsing.validation_errors import describe_invalid_choice
from sim.common.parsing.yaml_tree import YamlNode, yaml_node_from_data
from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import add_article_to_country_name
from sim.errors import (
    InputError,
    InputProblem,
    KeyPath,
    SourceLocation,
    format_key_path,
    log_warning,
    suggest_similar_name,
)
from sim.evidence.loader import Evidence, load_evidence
from sim.extras.classroom.deck_schema import (
    COUNTRY_BARS,
    ActionCardSchema,
    BarMetric,
    DeckFileSchema,
    GameRoundSchema,
    PlayerGoalSchema,
)
from sim.policy.base import TIMING_FIELDS, get_condition
from sim.policy.builtin import registry
from sim.scenario.files.search import find_scenario_files
from sim.scenario.loader import load_inline_scenario
from sim.scenario.names.country_resolvers import build_evidence_resolver

DEFAULT_DECK = "asia"
"""The name of the built-in deck."""

MIN_COUNTRIES = 2
"""The number of countries that a pact needs."""

MAX_SEATS = 12

ROUNDS_SET_DATES = "the rounds of a class game decide when its policies apply"

_FIRST_CHECK_YEAR = 2027

_CARD_TEXTS = ("title", "text", "does", "fails")
"""The fields of a card in which `{partner}` is replaced."""


@dataclass(frozen=True, slots=True)
class PlayableGovernment:
    """A government that a group of students can play.

    Attributes:
        code: The code of the country or power.
        name: Its English name.
        goal: A sentence on what it wants.
        bars: The labels of the four things that it cares about.
        double: The label of the bar that counts twice.
        bar_metrics: For a power, which of `POWER_BAR_METRICS` each bar measures; empty for a country.
        partner: The country with which it can agree to sign together; empty for a power.
    """

    code: str
    name: str
    goal: str
    bars: tuple[str, ...]
    double: str
    bar_metrics: tuple[str, ...] = ()
    partner: str = ""

    @property
    def is_power(self) -> bool:
        """Whether the seat is the United States or China."""
        return bool(self.bar_metrics)


@dataclass(frozen=True, slots=True)
class ActionCard:
    """An action that a seat can take in a round.

    Attributes:
        key: Its name in the file.
        title: The title that players read.
        text: The description that players read.
        does: The news about the seat that played it.
        fails: The news if other seats did not do their part.
        seat: The power that holds the card; empty for a card of countries.
        from_postures: The postures in which a country can play it.
        rounds: The rounds in which it can be played, counted from 1; empty for all rounds.
        posture: The posture that the country takes; empty to keep the current one.
        needs_partner: Whether the country signs only if its partner does.
        effort: Additional defence spending, in per cent of GDP.
        quarrel: The fraction of the country's dispute with China that remains.
        required_cards: The seats and cards that must be played in the same round.
        only_if_unsigned: Whether it works only if no team plays a card that signs the pact in that round.
        opens: The countries that may join the pact from then on.
        policies: Its policies, without start and end.
        home: The points that it brings a power at home.
    """

    key: str
    title: str
    text: str
    does: str
    fails: str = ""
    seat: str = ""
    from_postures: tuple[str, ...] = ()
    rounds: tuple[int, ...] = ()
    posture: str = ""
    needs_partner: bool = False
    effort: float = 0.0
    quarrel: float = 1.0
    required_cards: tuple[tuple[str, str], ...] = ()
    only_if_unsigned: bool = False
    opens: tuple[str, ...] = ()
    policies: tuple[Mapping[str, Any], ...] = ()
    home: float = 0.0

    def is_held_by(self, seat: PlayableGovernment, posture: str) -> bool:
        """Return whether the card belongs to a power, or to a country with the given posture."""
        if seat.is_power:
            return self.seat == seat.code
        return not self.seat and posture in self.from_postures

    def is_obsolete(self, waiting: Collection[str]) -> bool:
        """Return whether a power's card would only open the pact, and to none of the countries that are waiting."""
        only_opens = bool(self.seat and self.opens) and not (self.policies or self.home)
        return only_opens and set(self.opens).isdisjoint(waiting)

    def fill_partner(self, partner: str) -> ActionCard:
        """Return the card with `{partner}` in its texts replaced by a name."""
        return replace(self, **{field: getattr(self, field).format(partner=partner) for field in _CARD_TEXTS})


NO_CHANGE_CARD = ActionCard("no_change", "Change nothing", "You have no other card this round.", "changes nothing")
"""The hand of a seat for which the deck has no card."""


@dataclass(frozen=True, slots=True)
class GameRound:
    """The years `first` to `last`, which are decided together. Its policies apply whichever cards are played."""

    first: int
    last: int
    title: str
    text: str
    policies: tuple[Mapping[str, Any], ...] = ()


@dataclass(frozen=True, eq=False)
class ClassroomGameMaterials:
    """Everything that a game is played with.

    Attributes:
        path: The deck's file.
        title: Its name.
        extends: The scenario that applies whichever cards are played.
        pact: The terms of the pact on offer.
        outside: The countries that are not invited to join at first.
        seats: The seats, by code.
        rounds: The rounds, in order.
        cards: The cards, by key.
        claims: The IDs of the essays' claims that the debrief discusses.
        checksum: A digest of the file's values, which ignores its comments and layout.
    """

    path: Path
    title: str
    extends: str
    pact: Mapping[str, Any]
    outside: tuple[str, ...]
    seats: Mapping[str, PlayableGovernment]
    rounds: tuple[GameRound, ...]
    cards: Mapping[str, ActionCard]
    claims: tuple[str, ...]
    checksum: str

    @cached_property
    def countries(self) -> tuple[str, ...]:
        """The codes of the seats that are not powers."""
        return tuple(code for code, seat in self.seats.items() if not seat.is_power)

    @property
    def quorum(self) -> int:
        """The number of countries that must sign: all of them, unless the pact sets a lower quorum."""
        country_count = len(self.countries)
        return min(int(self.pact.get("quorum", country_count)), country_count)

    def get_playable_cards(
        self, seat: str, posture: str, round_index: int, waiting: Collection[str] | None = None
    ) -> dict[str, ActionCard]:
        """Return the cards that a seat can play, by key.

        Args:
            seat: The code of the seat.
            posture: Its current posture; ignored for a power.
            round_index: The round, counted from 0.
            waiting: The countries that wait for a card to open the pact to them; by default all that are `outside`.
        """
        player = self.seats[seat]
        partner = add_article_to_country_name(self.seats[player.partner].name) if player.partner else ""
        waiting = self.outside if waiting is None else waiting
        cards = {}
        for key, card in self.cards.items():
            fits_round = not card.rounds or round_index + 1 in card.rounds
            has_required_seats = all(other in self.seats for other, _ in card.required_cards)
            if card.is_held_by(player, posture) and fits_round and has_required_seats and not card.is_obsolete(waiting):
                cards[key] = card.fill_partner(partner)
        return cards or {NO_CHANGE_CARD.key: NO_CHANGE_CARD}


def policy_has_countries_field(policy: Mapping[str, Any]) -> bool:
    """Return whether a policy has a `countries` field. On a country's card, it then applies to the player."""
    policy_class = registry().get(str(policy.get("type")))
    return policy_class is not None and "countries" in policy_class.model_fields


def load_game_deck(
    path: Path | None = None, seats: Sequence[str] = (), evidence: Evidence | None = None
) -> ClassroomGameMaterials:
    """Load and validate a deck.

    Args:
        path: The deck's file; by default the built-in deck.
        seats: The names or codes of the countries and powers to play; by default those that the deck lists.
        evidence: The evidence that names are checked against; by default the one in use.

    Raises:
        InputError: The deck or the seats are invalid. The error lists all problems.
    """
    evidence = evidence or load_evidence()
    path = path or find_scenario_files("class")[DEFAULT_DECK]
    problems: list[InputProblem] = []
    file = read_yaml_mapping(path, problems)
    if file is None:
        raise InputError(problems)

    fields = file.validate(DeckFileSchema)
    codes = _resolve_playable_countries(file, seats, evidence)
    rounds = _parse_deck_rounds(file)
    cards = _parse_deck_cards(file, evidence, len(rounds))
    outside = _resolve_country_list(file, "outside", fields.outside, evidence)
    deck = ClassroomGameMaterials(
        path=path,
        title=fields.title,
        extends=fields.extends,
        pact=fields.pact,
        outside=tuple(code for code in outside if code not in codes),
        seats=_parse_deck_seats(file, codes, evidence),
        rounds=rounds,
        cards=cards,
        claims=_parse_deck_claims(file, evidence),
        checksum=hashlib.sha256(repr(file.node.data).encode()).hexdigest()[:12],
    )
    _validate_deck_scenario(file, deck, evidence)
    if problems:
        raise InputError(problems)
    return deck


def _warn_about_entry(entry: YamlMappingValidator, key: str, message: str) -> None:
    """Warn about a value that is accepted but does not do what its author expects."""
    location = (entry.node.child(key) or entry.node).key_location
    log_warning(str(InputProblem(location, format_key_path((*entry.path, key)), message)))


def _resolve_country_list(
    entry: YamlMappingValidator, key: str, names: Sequence[str], evidence: Evidence
) -> tuple[str, ...]:
    """Return the codes of the countries that are named under a key, and report unknown ones."""
    resolver = build_evidence_resolver(evidence)
    codes: list[str] = []
    for index, name in enumerate(names):
        if members := resolver.find_members(name):
            codes += members
        else:
            message, suggestion = resolver.explain(name)
            entry.report(message, key, index, suggestion=suggestion)
    return tuple(dict.fromkeys(codes))


def _resolve_playable_countries(file: YamlMappingValidator, requested: Sequence[str], evidence: Evidence) -> list[str]:
    """Return the codes of the seats requested with `--seats` or, if there are none, of those in the deck."""

    def report(message: str, *subpath: int, suggestion: str | None = None) -> None:
        if requested:
            file.problems.append(InputProblem(SourceLocation("--seats"), "", message, suggestion))
        else:
            file.report(message, "seats", *subpath, suggestion=suggestion)

    names = requested or file.validate_value(NameList, "seats")
    if names is None:
        return []
    resolver = build_evidence_resolver(evidence)
    resolver = replace(resolver, countries={**resolver.countries, **resolver.powers})
    codes: list[str] = []
    n_problems = len(file.problems)
    for index, name in enumerate(names):
        members = resolver.find_members(name)
        if members is None:
            message, suggestion = resolver.explain(name)
            report(message, index, suggestion=suggestion)
        elif any(code in codes for code in members):
            report(f"{name} is listed more than once", index)
        else:
            codes += members

    if len(file.problems) > n_problems:
        return codes  # the count may be right once the names are
    if sum(code in evidence.countries for code in codes) < MIN_COUNTRIES:
        report(f"a pact needs at least {MIN_COUNTRIES} countries besides the powers")
    elif len(codes) > MAX_SEATS:
        report(f"a game can have at most {MAX_SEATS} seats")
    return codes


def _parse_deck_seats(
    file: YamlMappingValidator, codes: Sequence[str], evidence: Evidence
) -> dict[str, PlayableGovernment]:
    """Read the goal and bars of each seat. A seat that has an entry under `bars` is a power."""
    goals = file.get_entry("goals")
    bars = file.get_entry("bars")
    if goals is None or bars is None:
        return {}
    names = {actor.iso3: actor.name for actor in evidence.actors}
    countries = [code for code in codes if code not in bars]
    seats = {}
    for code in codes:
        goal_entry = goals.get_entry(code if code in goals else "others")
        if goal_entry is None:
            file.report(f"needs a mapping for {code} or for 'others'", "goals")
            continue
        if code in bars:
            labels = tuple(bars.node.get_mapping(code))
            metrics = bars.validate_value(dict[str, BarMetric], code) or {}
            partner = ""
        else:
            labels = COUNTRY_BARS
            metrics = {}
            partner = next((other for other in countries if other != code), "")
        goal = goal_entry.validate(PlayerGoalSchema, bars=labels)
        seats[code] = PlayableGovernment(
            code, names[code], goal.text, labels, goal.double, tuple(metrics.values()), partner
        )
    return seats


def _parse_deck_claims(file: YamlMappingValidator, evidence: Evidence) -> tuple[str, ...]:
    """Read the IDs of the claims, from a list or from the keys of the mapping that version 0.2 used."""
    claim_ids: dict[str | int, str]
    if file.get_entry("claims"):
        claim_ids = {name: name for name in file.node.get_mapping("claims")}
        if claim_ids:
            message = "'bar' and 'change' have no effect, because each claim has its own test"
            _warn_about_entry(file, "claims", f"{message}; write claims: [{', '.join(claim_ids.values())}]")
    else:
        claim_ids = dict(enumerate(file.validate_value(NameList, "claims") or ()))
    for position, claim_id in claim_ids.items():
        if claim_id not in evidence.claims:
            suggestion = suggest_similar_name(claim_id, evidence.claims)
            file.report(f"unknown claim '{claim_id}'", "claims", position, suggestion=suggestion, at_key=True)
    return tuple(claim_ids.values())


def _parse_deck_rounds(file: YamlMappingValidator) -> tuple[GameRound, ...]:
    if file.node.data.get("rounds") == []:
        file.report("needs at least one round", "rounds")
    rounds = []
    for entry in file.get_list_entries("rounds"):
        fields = entry.validate(GameRoundSchema)
        first, last = fields.years or (0, 0)
        rounds.append(GameRound(first, last, fields.title, fields.text, tuple(fields.policies)))
    for previous, current in pairwise(rounds):
        if current.first and current.first <= previous.last:
            file.report(
                f"the round starting in {current.first} overlaps the one starting in {previous.first}", "rounds"
            )
    return tuple(rounds)


def _parse_deck_cards(file: YamlMappingValidator, evidence: Evidence, round_count: int) -> dict[str, ActionCard]:
    entries = file.get_named_entries("cards")
    cards = {entry.name: _parse_deck_card(entry, evidence, round_count) for entry in entries}
    all_rounds = range(1, round_count + 1)
    for entry in entries:
        card = cards[entry.name]
        for seat, key in card.required_cards:
            if key not in cards or cards[key].seat != seat:
                entry.report(f"'{key}' is not a card of {seat}", "with", suggestion=suggest_similar_name(key, cards))
            elif missing := set(card.rounds or all_rounds) - set(cards[key].rounds or all_rounds):
                message = f"always fails in round {min(missing)}, in which {seat} cannot play '{key}'; check 'rounds'"
                _warn_about_entry(entry, "with", message)
    return cards


def _validate_card_text(entry: YamlMappingValidator, field: str, text: str) -> None:
    """Report the placeholders in a card's text that `ActionCard.fill_partner` cannot fill."""
    advice = "the only placeholder is {partner}, and a literal brace is written twice"
    try:
        names = dict.fromkeys(name for _, name, _, _ in Formatter().parse(text) if name is not None)
        unknown = [name for name in names if name != "partner"]
        if not unknown:
            text.format(partner="")
    except ValueError, LookupError:
        entry.report(f"has an unmatched brace or a malformed placeholder; {advice}", field)
        return
    for name in unknown:
        suggestion = "{partner}" if suggest_similar_name(name, ["partner"]) else None
        entry.report(f"unknown placeholder {{{name}}}; {advice}", field, suggestion=suggestion)
    if "partner" in names and "seat" in entry:
        _warn_about_entry(entry, field, "{partner} stays empty, because only countries have a partner")


def _parse_deck_card(entry: YamlMappingValidator, evidence: Evidence, round_count: int) -> ActionCard:
    fields = entry.validate(
        ActionCardSchema,
        postures=evidence.postures,
        powers=evidence.powers,
        round_count=round_count,
        unit=evidence.units["share"],
    )
    if ("seat" in entry) == ("stands" in entry):
        message = "needs either 'seat', the power that holds it, or 'stands', the postures in which countries hold it"
        entry.report(message, at_key=True)
    for field in _CARD_TEXTS:
        _validate_card_text(entry, field, getattr(fields, field))
    postures = (*evidence.postures, CONQUERED)
    for index, posture in enumerate(fields.stands):
        if posture not in postures:
            diagnosis = describe_invalid_choice(posture, postures)
            entry.report(diagnosis.message, "stands", index, suggestion=diagnosis.suggestion)
    return ActionCard(
        key=entry.name,
        title=fields.title,
        text=fields.text,
        does=fields.does,
        fails=fields.fails,
        seat=fields.seat,
        from_postures=fields.stands,
        rounds=tuple(fields.rounds),
        posture=fields.posture,
        needs_partner=bool(fields.only_if),
        effort=fields.effort,
        quarrel=fields.quarrel,
        required_cards=tuple(fields.with_cards.items()),
        only_if_unsigned=bool(fields.unless),
        opens=_resolve_country_list(entry, "opens", fields.opens, evidence),
        policies=tuple(fields.policies),
        home=fields.home,
    )


def _collect_deck_policies(file: YamlMappingValidator, evidence: Evidence) -> dict[KeyPath, YamlNode]:
    """Return the policies of all cards and rounds, by path. Those on a country's card get an arbitrary player."""
    any_country = next(iter(evidence.countries))
    policies = {}
    for owner in (*file.get_named_entries("cards"), *file.get_list_entries("rounds")):
        for entry in owner.get_list_entries("policies"):
            policy = entry.node
            if "stands" in owner and "countries" not in entry and policy_has_countries_field(policy.data):
                policy = policy.with_child("countries", yaml_node_from_data([any_country], owner.node.value_location))
            policies[entry.path] = policy
    return policies


def _build_pact_node(file: YamlMappingValidator, deck: ClassroomGameMaterials) -> YamlNode:
    """Return the policy that offers the deck's pact, with the locations of the terms that the file sets."""
    defaults = {"id": "pact", "type": "formal_pact", "start": _FIRST_CHECK_YEAR, "invited": list(deck.countries)}
    node = yaml_node_from_data(defaults, (file.get_entry("pact") or file).location)
    for key, term in file.node.get_mapping("pact").items():
        if key == "quorum" and type(term.data) is int:
            node = node.with_child(key, yaml_node_from_data(deck.quorum, term.value_location))
        else:
            node = node.with_child(key, term)
    return node


def _replace_policy_index_by_deck_path(problem: InputProblem, policies: Mapping[KeyPath, YamlNode]) -> InputProblem:
    """Name a problem's policy by its path in the deck, such as `cards.arm.policies[0]`, instead of by its index."""
    position = (problem.address.line, problem.address.column)
    paths_by_start = {
        (node.value_location.line, node.value_location.column): path
        for path, node in policies.items()
        if node.value_location.file == problem.address.file
    }
    start = max((start for start in paths_by_start if start <= position), default=None)
    index, dot, field = problem.path.partition(".")
    if start is None or not index.startswith("policies["):
        return problem
    return replace(problem, path=format_key_path(paths_by_start[start]) + dot + field)


def _reject_timing_fields(file: YamlMappingValidator, path: KeyPath, policy: YamlNode) -> YamlNode:
    """Report a policy's condition or duration, and return the policy without them."""
    names = [name for name in TIMING_FIELDS if policy.child(name)]
    for name in names:
        file.report(f"cannot be used, because {ROUNDS_SET_DATES}; remove it", *path, name, at_key=True)
    return policy.without_keys(*names)


def _validate_deck_scenario(file: YamlMappingValidator, deck: ClassroomGameMaterials, evidence: Evidence) -> None:
    """Validate the pact and all policies as one scenario. Each policy gets its own year, so that none conflict."""
    policies: dict[KeyPath, YamlNode] = {}
    for year, (path, entry) in enumerate(_collect_deck_policies(file, evidence).items(), start=_FIRST_CHECK_YEAR):
        policy = _reject_timing_fields(file, path, entry)
        year_node = yaml_node_from_data(year, policy.value_location)
        policies[path] = policy.with_child("start", year_node).with_child("end", year_node)
    last_year = max([_FIRST_CHECK_YEAR + len(policies), *(game_round.last for game_round in deck.rounds)])
    if len(deck.countries) >= MIN_COUNTRIES:
        policies[("pact",)] = _reject_timing_fields(file, ("pact",), _build_pact_node(file, deck))

    location = (file.node.child("extends") or file.node).value_location
    settings = {"extends": deck.extends, "horizon": {"end": last_year}, "add": list(deck.countries)}
    tree = yaml_node_from_data(settings, location)
    tree = tree.with_child("policies", tree.with_items(list(policies.values())))
    try:
        scenario = load_inline_scenario(tree, deck.path, "cards", evidence)
    except InputError as error:
        file.problems.extend(_replace_policy_index_by_deck_path(problem, policies) for problem in error.problems)
        return
    if any(map(get_condition, scenario.policies)):
        file.report(f"has a policy with a condition, but {ROUNDS_SET_DATES}", "extends")
    if deck.rounds and 0 < deck.rounds[0].first < scenario.start:
        file.report(f"must not begin before {scenario.start}, the first year of {deck.extends}", "rounds", 0, "years")
