"""The `pactsim class` command."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from sim.cli.terminal import print_warnings
from sim.common.parsing.files import display_path, to_absolute_path
from sim.errors import EXIT_OK, InputError
from sim.extras.web.dashboard_command import NoBrowserOption, PortOption
from sim.pipeline.options import make_cli_value_option
lazy from sim.common.storage.output_files import write_output_file
lazy from sim.common.utils.locks import file_lock
lazy from sim.evidence.loader import load_evidence
lazy from sim.extras.classroom.network import list_network_addresses
lazy from sim.extras.classroom.pages import render_printable_role_cards
lazy from sim.extras.classroom.save_file import (
    SaveFileGameSection,
    initialize_classroom_game,
    load_saved_game,
    relative_path,
)
lazy from sim.extras.classroom.server import ALL_INTERFACES, LOOPBACK, ClassroomGameServer
lazy from sim.extras.classroom.session import ClassroomGameSession
lazy from sim.extras.web.server import bind_server_to_port, open_in_browser
lazy from sim.scenario.files.search import YAML_SUFFIXES, looks_like_file_path
lazy from sim.scenario.names.country_resolvers import build_evidence_resolver

if TYPE_CHECKING:
    from sim.extras.classroom.save_file import RestoredClassroomGame

EXAMPLES = {
    "class": (
        "pactsim class",
        "pactsim class monday.yaml --seats Japan,Vietnam,USA,China --minutes 5",
        "pactsim class monday.yaml --beijing china_presses",
        "pactsim class --print cards.html",
    ),
}
MAX_RANDOM_WORLD = 1000
"""A new game without `--world` uses a random world from 1 to this number."""


def host_classroom_game(
    file: Annotated[Path, typer.Argument(metavar="[FILE]", help="The game's save file.")] = Path("class.yaml"),
    seats: Annotated[
        str | None, make_cli_value_option("--seats", "NAMES", "Comma-separated countries to play.")
    ] = None,
    cards: Annotated[
        Path | None, make_cli_value_option("--cards", "FILE", "File with custom cards and rounds.")
    ] = None,
    washington: Annotated[
        str | None, make_cli_value_option("--washington", "SCENARIO", "What the United States does if nobody plays it.")
    ] = None,
    beijing: Annotated[
        str | None, make_cli_value_option("--beijing", "SCENARIO", "What China does if nobody plays it.")
    ] = None,
    world: Annotated[
        int | None, make_cli_value_option("--world", "N", "Run whose random draws are used. [default: random]", 1)
    ] = None,
    minutes: Annotated[
        float | None, make_cli_value_option("--minutes", "N", "Minutes to decide in a round. [default: 7]", 0.1, 1000)
    ] = None,
    printed: Annotated[
        Path | None, make_cli_value_option("--print", "FILE", "Only write printable role cards and ballots.")
    ] = None,
    host: Annotated[
        str | None, make_cli_value_option("--host", "ADDRESS", "Address to listen on. [default: all networks]")
    ] = None,
    port: PortOption = None,
    no_browser: NoBrowserOption = False,
) -> int:
    """Host a classroom game that students play on their phones.

    Each group plays one government. Groups read what their cards would do,
    negotiate in the room and choose; the projector then shows the result. The
    model plays all other governments. Phones must be on the same network as this
    computer, but need no internet access and no account.

    The game is saved in FILE. Run the same command to continue it, on this or
    another computer. All other commands accept the file as a scenario.
    """
    path = _check_save_file_path(file)
    settings: dict[str, Any] = {
        "seats": _expand_seats(seats) if seats else None,
        "cards": _path_relative_to_save_file(cards, path) if cards else None,
        "world": world,
        "washington": _normalise_scenario_option(washington, path),
        "beijing": _normalise_scenario_option(beijing, path),
    }
    settings = {name: value for name, value in settings.items() if value is not None}

    if printed:
        _write_printable_cards(printed, _load_or_create_game(path, settings))
        return EXIT_OK
    with file_lock(path.with_name(f".{path.name}.playing.pactsim-lock")) as acquired:
        if acquired is False:
            raise InputError.at(path, "is already being played by another `pactsim class`")
        session = ClassroomGameSession(path, _load_or_create_game(path, settings), minutes)
        _serve_game(session, host, port, open_browser=not no_browser)
    return EXIT_OK


def _check_save_file_path(file: Path) -> Path:
    """Return the save file's path, adding a missing suffix. It must be a valid path for a scenario file."""
    path = file if file.suffix else file.with_suffix(YAML_SUFFIXES[0])
    if path.suffix not in YAML_SUFFIXES:
        raise InputError.at(path, f"a game file must end in {' or '.join(YAML_SUFFIXES)}")
    if not path.parent.is_dir():
        raise InputError.at(path, f"folder '{display_path(path.parent)}' does not exist")
    return path


def _path_relative_to_save_file(path: Path, save_file: Path) -> str:
    """Return a path in the form in which the save file refers to it."""
    return relative_path(save_file.parent, path)


def _normalise_scenario_option(scenario: str | None, save_file: Path) -> str | None:
    """Return a scenario's name unchanged, or its path relative to the save file."""
    if scenario and looks_like_file_path(scenario):
        return _path_relative_to_save_file(to_absolute_path(scenario), save_file)
    return scenario


def _expand_seats(text: str) -> tuple[str, ...]:
    """Return the codes for `--seats`. The deck reports unknown names."""
    resolver = build_evidence_resolver(load_evidence())
    return tuple(code for name in resolver.split_list(text) for code in resolver.expand(name))


def _load_or_create_game(path: Path, settings: Mapping[str, Any]) -> RestoredClassroomGame:
    """Create a game with the given settings, or load an existing one and check that its settings are the same."""
    if not path.exists():
        defaults = {"world": 1 + secrets.randbelow(MAX_RANDOM_WORLD)}
        return initialize_classroom_game(path, SaveFileGameSection(**{**defaults, **settings}))
    saved = load_saved_game(path)
    for name, value in settings.items():
        if getattr(saved.game, name) != value:
            problem = f"the game in {display_path(path)} was started with a different value"
            raise InputError.at(f"--{name}", f"{problem}; omit this option or use another file")
    return saved


def _write_printable_cards(file: Path, saved: RestoredClassroomGame) -> None:
    """Write the role cards and ballots to an HTML file."""
    write_output_file(file, render_printable_role_cards(saved.deck, saved.snapshots[0].hands).encode())
    print(f"Wrote {display_path(file)}. Open it in a browser and print it.")


def _serve_game(session: ClassroomGameSession, host: str | None, port: int | None, *, open_browser: bool) -> None:
    """Print the game's addresses and serve it until Ctrl-C."""
    network_addresses = list_network_addresses()
    if not host:
        host = ALL_INTERFACES if network_addresses else LOOPBACK
    server = bind_server_to_port(host, port, lambda host, port: ClassroomGameServer(host, port, session))
    session.update_game()  # detect an unwritable folder before the class starts

    teacher_url = server.staff_url("teacher")
    listens_everywhere = server.host == ALL_INTERFACES
    print(f"Phones     {session.address}")
    print(f"Projector  {server.staff_url('projector')}")
    print(f"Teacher    {teacher_url}")
    if listens_everywhere and len(network_addresses) > 1:
        alternatives = ", ".join(server.url_for_host(address.host) for address in network_addresses[1:])
        print(f"If phones cannot connect, choose another address on the teacher's page: {alternatives}")
    if not network_addresses:
        print_warnings(["this computer is not on a network, so no phone can join; connect it and start again"])
    audience = "Anyone on this network can connect" if listens_everywhere else "Only the addresses above are served"
    print(f"{audience}. Press Ctrl-C to stop; the game is saved in {display_path(session.path)}.", flush=True)

    if open_browser:
        open_in_browser(teacher_url)
    server.run()
