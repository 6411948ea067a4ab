"""Read and write the save file of a game.

The file is a scenario of the decisions made so far, with an extra `game` section from which the game is resumed.
"""

from __future__ import annotations

import os
import re
import secrets
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any, Literal, NamedTuple

import yaml
from pydantic import BaseModel, ConfigDict, Field

from sim.common.parsing.files import decode_text, display_path
from sim.common.parsing.validation import YamlMappingValidator
from sim.common.parsing.yaml_reader import parse_yaml, read_yaml
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.parsing.yaml_writer import QuotingDumper
from sim.common.schema.manifest import MODEL_VERSION
from sim.common.schema.migrations.scenarios import FORMAT_COMMENT, open_written_file
from sim.common.storage.output_files import convert_write_errors, write_atomically
from sim.common.utils.hashing import normalize_newlines
from sim.errors import (
    InputError,
    InputProblem,
    KeyPath,
    SourceLocation,
    format_key_path,
    log_warning,
    suggest_similar_name,
)
from sim.extras.classroom.deck import NO_CHANGE_CARD, ActionCard, ClassroomGameMaterials, load_game_deck
from sim.extras.classroom.game import ClassroomGameState, create_initial_game_state
from sim.extras.classroom.news import describe_pact_status, describe_round_actions, list_round_headlines
from sim.scenario.files.search import looks_like_file_path
from sim.scenario.files.written_files import format_entry_checksums
from sim.scenario.validation.error_messages import validate_yaml_node
from sim.version import program_version

FILE_HEADER = """\
# A saved classroom game, rewritten after every decision. To resume it: pactsim class {name}
# This file is also a scenario of the decisions so far: pactsim compare status_quo {name}
"""
VERSION_LINE = "# Saved by pactsim {version}\n"
GAME_FORMAT_VERSION = 3
"""Version of the `game` section. Increase it when an earlier release could not read a new file."""
STAFF = ("teacher", "projector")
KEY_LETTERS = "abcdefghjkmnpqrstuvwxyz"
"""Letters used in access keys. The easily confused i, l and o are left out."""


class SaveFileGameSection(BaseModel):
    """The `game` section of a save file. The rest of the file is derived from it.

    Attributes:
        format_version: Version of this section.
        model_version: Version of the model under which the first round was played. None if the file does not say.
        cards: Path of the deck file, relative to the save file's folder, or None for the built-in deck.
        cards_checksum: Checksum of the deck when the file was saved, which shows whether it has been edited since.
        minutes: Duration of a round.
        seconds_left: Time that remained of the open round when the file was saved. If None, the round starts afresh.
        seats: Codes of the playable seats. If empty, the deck's default seats are used.
        world: Number of the simulated world, starting at 1.
        washington: Scenario that the United States follows while nobody plays it.
        beijing: Scenario that China follows while nobody plays it.
        phase: Current phase of the game.
        played: Card keys by seat for each completed round. The model played the seats that are missing.
        chosen: Card keys by seat chosen so far in the current round.
        taken: Seats that a phone has joined.
        keys: Access keys of the seats, the teacher and the projector.
    """

    model_config = ConfigDict(extra="forbid", frozen=True)

    format_version: int = Field(default=GAME_FORMAT_VERSION, ge=1)
    model_version: int | None = Field(default=None, ge=1)
    cards: str | None = None
    cards_checksum: str | None = None
    minutes: float = Field(default=7, ge=0.1, le=1000)
    seconds_left: int | None = Field(default=None, ge=0)
    seats: tuple[str, ...] = ()
    world: int = Field(ge=1)
    washington: str = "status_quo"
    beijing: str = "status_quo"
    phase: Literal["lobby", "decide", "result", "debrief"] = "lobby"
    played: tuple[dict[str, str], ...] = ()
    chosen: dict[str, str] = {}
    taken: tuple[str, ...] = ()
    keys: dict[str, str] = {}


class RoundSnapshot:
    """Precomputed data on a game state, so that serving a page does not run the model.

    Attributes:
        state: State of the game.
        is_final: Whether all rounds have been played.
        hands: Cards that each seat can play next, by key.
        scenario: The decisions made so far, as scenario YAML.
        public: Status of the pact and, after a round, its headlines and the seats' actions.
        stance: Stance of each seat.
        map: Posture of each country in the region.
        analyses: Results of slow analyses such as advice, by name. The session fills them in.
    """

    def __init__(self, state: ClassroomGameState, deck: ClassroomGameMaterials) -> None:
        n_played = len(state.played)
        self.state = state
        self.is_final = n_played == len(deck.rounds)
        self.hands: Mapping[str, Mapping[str, ActionCard]] = {
            seat: {} if self.is_final else state.get_hand(seat) for seat in deck.seats
        }
        self.scenario = _dump_yaml(state.to_scenario_file())
        self.public: dict[str, Any] = {"standing": describe_pact_status(state)}
        if n_played:
            self.public |= {"headlines": list_round_headlines(state), "said": describe_round_actions(state)}
        self.stance = state.stance
        year = deck.rounds[n_played - 1].last if n_played else deck.rounds[0].first - 1
        self.map = state.get_postures(year)
        self.analyses: dict[str, Any] = {}


class RestoredClassroomGame(NamedTuple):
    """A game record with its deck, and a snapshot for the start of the game and for each round played."""

    game: SaveFileGameSection
    deck: ClassroomGameMaterials
    snapshots: list[RoundSnapshot]


def generate_access_key(length: int) -> str:
    """Generate a random access key for a seat or a page."""
    return "".join(secrets.choice(KEY_LETTERS) for _ in range(length))


def relative_path(folder: Path, file: Path) -> str:
    """Return the path of a file relative to a folder, or its absolute path if there is no relative one."""
    try:
        return Path(os.path.relpath(file, folder)).as_posix()
    except ValueError:  # The file is on another Windows drive.
        return str(file.resolve())


def initialize_classroom_game(path: Path, game: SaveFileGameSection) -> RestoredClassroomGame:
    """Load a game's deck and initial state, and generate missing keys. Rounds in the record are not replayed."""
    deck = load_game_deck(path.parent / game.cards if game.cards else None, game.seats)
    power_scenarios = {
        power: str(path.parent / name) if looks_like_file_path(name) else name
        for power, name in (("USA", game.washington), ("CHN", game.beijing))
    }
    keys = {role: generate_access_key(8) for role in STAFF}
    keys |= {seat: generate_access_key(5) for seat in deck.seats}
    keys |= game.keys
    game = game.model_copy(update={"seats": tuple(deck.seats), "keys": keys, "cards_checksum": deck.checksum})
    if not game.played:
        game = game.model_copy(update={"model_version": MODEL_VERSION})
    state = create_initial_game_state(deck, game.world, power_scenarios)
    return RestoredClassroomGame(game, deck, [RoundSnapshot(state, deck)])


def render_game_save_file(path: Path, game: SaveFileGameSection, snapshot: RoundSnapshot) -> bytes:
    """Return the content of a game's save file."""
    # The file moves between computers, and every shell reads double quotes.
    name = path.name if re.fullmatch(r"[\w.-]+", path.name) else f'"{path.name}"'
    text = (
        FILE_HEADER.format(name=name)
        + VERSION_LINE.format(version=program_version())
        + FORMAT_COMMENT
        + format_entry_checksums(snapshot.scenario)
        + snapshot.scenario
        + _dump_yaml({"game": game.model_dump(mode="json", exclude_none=True)})
    )
    return text.encode()


def write_game_save_file(
    path: Path, game: SaveFileGameSection, snapshot: RoundSnapshot, previous_content: bytes = b""
) -> bytes:
    """Write the save file of a game atomically, and return its content.

    An existing file that does not hold `previous_content` has been edited, and is kept under another name.
    """
    content = render_game_save_file(path, game, snapshot)
    with convert_write_errors(path, "the game"):
        is_edited = path.is_file() and normalize_newlines(path.read_bytes()) != previous_content
        write_atomically(path, content, keep_copy=is_edited)
    return content


def load_saved_game(path: Path) -> RestoredClassroomGame:
    """Read a save file and replay its rounds. Warn if the results may differ from those that the class saw.

    Raises:
        InputError: If the file is invalid or has a newer format, or if its scenario was edited and does not match the
            cards played.
    """
    problems: list[InputProblem] = []
    tree = read_yaml(path, problems)
    game_node = tree.child("game")
    if game_node is None:
        raise InputError.at(tree.value_location.file, "is not a saved game; use another file name for a new game")
    game_node = _migrate_game_section(game_node)
    game = validate_yaml_node(game_node, SaveFileGameSection, ("game",), {}, problems)
    if game is None or problems:
        raise InputError(problems)
    try:
        loaded = initialize_classroom_game(path, game)
    except InputError as error:
        raise InputError(_add_location_to_problem(problem, game_node) for problem in error.problems) from None

    root = YamlMappingValidator(tree, (), problems)
    _validate_saved_seats(root, game, loaded.deck)
    snapshots = loaded.snapshots
    for index, cards in enumerate(game.played):
        if snapshots[-1].is_final:
            root.report(f"too many rounds; {display_path(loaded.deck.path)} has only {index}", "game", "played", index)
        _validate_played_cards(root, cards, snapshots[-1], "game", "played", index)
        if problems:
            raise InputError(problems)  # Later rounds cannot be checked without this one.
        snapshots.append(RoundSnapshot(snapshots[-1].state.play_round(cards), loaded.deck))
    _validate_played_cards(root, game.chosen, snapshots[-1], "game", "chosen")
    _validate_saved_game_phase(root, game, snapshots[-1])

    # A file may contain only the `game` section. Its scenario is written when the game is next saved.
    if len(tree.children or ()) > 1:
        problems += _check_saved_scenario_unedited(path, tree, game, snapshots[-1])
    if problems:
        raise InputError(problems)
    for notice in list_saved_game_replay_warnings(loaded):
        log_warning(f"{tree.value_location.file}: {notice}")
    return loaded


def list_saved_game_replay_warnings(loaded: RestoredClassroomGame) -> list[str]:
    """Return sentences for the teacher on how a replayed game may differ from the one that the class played."""
    game, deck, snapshots = loaded
    notices = []
    if game.model_version != MODEL_VERSION:
        is_newer = game.model_version is None or game.model_version < MODEL_VERSION
        notices.append(
            f"This game began under another version of the model. Its results were recomputed under "
            f"{'a newer' if is_newer else 'an older'} one (version {MODEL_VERSION}) from the same cards, and may "
            "differ from those that the class saw."
        )
    for index, (cards, snapshot) in enumerate(zip((*game.played, game.chosen), snapshots, strict=True)):
        consequence = "The seat changes nothing in that round." if index < len(game.played) else "It must choose again."
        for seat, card in cards.items():
            if card not in snapshot.hands[seat]:
                name = deck.seats[seat].name
                notices.append(f"Round {index + 1}: the card '{card}' of {name} is no longer available. {consequence}")
    return notices


def _migrate_game_section(game_node: YamlNode) -> YamlNode:
    """Return the `game` section with the entries of the current format. Raise `InputError` if it has a newer one."""
    node = game_node.child("format_version")
    if node is not None and isinstance(node.data, int) and node.data > GAME_FORMAT_VERSION:
        message = (
            f"the game was saved in format {node.data}, but pactsim {program_version()} reads only up to format "
            f"{GAME_FORMAT_VERSION}; upgrade pactsim to open it"
        )
        raise InputError([InputProblem(node.value_location, "game.format_version", message)])
    if node is not None and node.data == 2:  # Its clock time does not say how much of a round was left.
        return game_node.without_keys("deadline")
    return game_node


def _validate_saved_seats(root: YamlMappingValidator, game: SaveFileGameSection, deck: ClassroomGameMaterials) -> None:
    """Report unknown seats under `keys` and `taken`."""
    for name in game.keys:
        if name not in (*STAFF, *deck.seats):
            suggestion = suggest_similar_name(name, deck.seats)
            root.report("is not a seat in this game", "game", "keys", name, suggestion=suggestion, at_key=True)
    for index, seat in enumerate(game.taken):
        if seat not in deck.seats:
            suggestion = suggest_similar_name(seat, deck.seats)
            root.report(f"'{seat}' is not a seat in this game", "game", "taken", index, suggestion=suggestion)


def _validate_saved_game_phase(root: YamlMappingValidator, game: SaveFileGameSection, snapshot: RoundSnapshot) -> None:
    """Report a phase that is impossible after the number of rounds played."""
    if game.phase == "decide" and snapshot.is_final:
        root.report("cannot be 'decide' after the last round has been played", "game", "phase")
    elif game.phase in ("result", "debrief") and not game.played:
        root.report(f"cannot be '{game.phase}' before a round has been played", "game", "phase")


def _check_saved_scenario_unedited(
    path: Path, tree: YamlNode, saved: SaveFileGameSection, snapshot: RoundSnapshot
) -> list[InputProblem]:
    """Return the first edit to the file's scenario, if any. If the deck or the program has changed, only warn."""
    expected = parse_yaml(snapshot.scenario, "")
    text = decode_text(path.read_bytes(), str(path))
    difference = next(_find_scenario_edits(open_written_file(tree.without_keys("game"), text), expected), None)
    if difference is None:
        return []
    deck = snapshot.state.deck
    save_name = tree.value_location.file
    deck_name = display_path(deck.path)
    if saved.cards_checksum not in (None, deck.checksum):
        cause = f"{deck_name} has changed since {save_name} was saved, and its cards"
    elif _is_saved_by_this_version(text):
        return [difference]
    else:
        cause = f"{save_name} was saved by another version of pactsim, and the cards in {deck_name}"
    log_warning(
        f"{cause} now give another scenario ({difference.path} differs). The cards played are kept and their results "
        "are recomputed; the scenario is rewritten when the game is next saved."
    )
    return []


def _is_saved_by_this_version(text: str) -> bool:
    """Return whether this version wrote the file. Only then does a difference from the cards show an edit."""
    return {VERSION_LINE.format(version=program_version()).strip(), FORMAT_COMMENT.strip()} <= set(text.splitlines())


def _add_location_to_problem(problem: InputProblem, game_node: YamlNode) -> InputProblem:
    """Attach a problem that has no line number to the entry of the `game` section that caused it."""
    for key, node in game_node.get_mapping().items():
        if not problem.address.line and problem.address.file in (f"--{key}", node.value):
            return replace(problem, address=node.value_location, path=f"game.{key}")
    return problem


def _validate_played_cards(
    root: YamlMappingValidator, cards: Mapping[str, str], snapshot: RoundSnapshot, *path: str | int
) -> None:
    """Report unknown seats, and cards that their seat can never play.

    A card that is merely missing from the hand is accepted, because a replay can put a country in another posture.
    """
    deck = snapshot.state.deck
    for seat, card in cards.items():
        hand = snapshot.hands.get(seat)
        if hand is None:
            suggestion = suggest_similar_name(seat, snapshot.hands)
            root.report("is not a seat in this game", *path, seat, suggestion=suggestion, at_key=True)
        elif not _is_card_of_seat(deck, card, seat):
            available = ", ".join(hand) or "none"
            message = f"{seat} cannot play '{card}' in this round (available in {display_path(deck.path)}: {available})"
            root.report(message, *path, seat, suggestion=suggest_similar_name(card, hand))


def _is_card_of_seat(deck: ClassroomGameMaterials, key: str, seat: str) -> bool:
    """Return whether a seat can hold a card in some round and posture."""
    if key not in deck.cards:
        return key == NO_CHANGE_CARD.key
    owner = deck.cards[key].seat
    return owner == seat if deck.seats[seat].is_power else not owner


def _find_scenario_edits(actual: YamlNode, expected: YamlNode, path: KeyPath = ()) -> Iterator[InputProblem]:
    """Yield a problem for each difference between the file's scenario and the one that the cards produce."""
    if actual.children is not None and expected.children is not None:
        for key in dict.fromkeys([*actual.children, *expected.children]):
            actual_child = actual.child(key)
            expected_child = expected.child(key)
            if actual_child and expected_child:
                yield from _find_scenario_edits(actual_child, expected_child, (*path, key))
            else:
                yield _make_edited_scenario_error((actual_child or actual).key_location, (*path, key))
    elif actual.data != expected.data:
        yield _make_edited_scenario_error(actual.value_location, path)


def _make_edited_scenario_error(location: SourceLocation, path: KeyPath) -> InputProblem:
    """Build the problem reported for an edited entry of the scenario."""
    advice = "delete everything except 'game' to regenerate the scenario, or keep your changes in another file"
    return InputProblem(location, format_key_path(path), f"does not match the cards played; {advice}")


def _dump_yaml(data: Any) -> str:
    return yaml.dump(data, Dumper=_NoAliasDumper, sort_keys=False, allow_unicode=True, width=120)


class _NoAliasDumper(QuotingDumper):
    """YAML dumper that repeats values instead of writing anchors and aliases."""

    def ignore_aliases(self, data: Any) -> bool:
        return True
