"""Tests of `pactsim class`."""

from __future__ import annotations

import json
import re
import socket
import subprocess
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

import pytest
from cli_results import RunCli
from long_run import interrupt_process, kill_process_group, start_pactsim
from portable import with_slashes

from sim.common.utils.locks import file_lock

ABROAD = ("--no-browser", "--host", "192.0.2.1")
"""No address of this machine, so that a command that finds no mistake ends, too."""


def began(process: subprocess.Popen[bytes]) -> dict[str, str]:
    """Read the server's start-up output and return the URL of each page, without fragment, and the teacher's key."""
    assert process.stdout
    lines = iter(process.stdout.readline, b"")
    addresses = dict(next(lines).decode().split() for _ in range(3))
    assert re.search(r"Press Ctrl-C to stop; the game is saved in .*monday\.yaml", next(lines).decode())
    return {
        **{name.lower(): address.partition("#")[0] for name, address in addresses.items()},
        "key": addresses["Teacher"][-8:],
    }


def asked(address: str, sent: object = None) -> Any:
    """Send a request to the server and return its response."""
    body = None if sent is None else json.dumps(sent).encode()
    with urlopen(Request(address, body, {"Content-Type": "application/json"}), timeout=30) as answer:
        return json.load(answer)


@pytest.mark.end_to_end
def test_game_survives_a_killed_server_and_loads_as_a_scenario(tmp_path: Path, run_cli: RunCli) -> None:
    words = ("class", "monday", "--no-browser", "--host", "127.0.0.1")
    first = start_pactsim(*words, "--seats", "Japan, Korea", "--world", "7", cwd=tmp_path)
    at = began(first)
    key = asked(f"{at['phones']}join", {"seat": "JPN"})["key"]
    asked(at["teacher"], {"key": at["key"], "do": "next", "seen": ["lobby", 0]})
    asked(f"{at['phones']}decide", {"key": key, "round": 0, "card": "sign"})
    kill_process_group(first)

    second = start_pactsim(*words, cwd=tmp_path)
    at = began(second)
    shown = asked(f"{at['phones']}phone.json?key={key}")
    assert (shown["phase"], shown["chosen"]) == ("decide", "sign")
    assert [seat["seat"] for seat in shown["seats"]] == ["JPN", "KOR"]
    asked(at["teacher"], {"key": at["key"], "do": "next", "seen": ["decide", 0]})
    assert interrupt_process(second) == (0, "", "")

    result = run_cli("compare", "status_quo", "monday.yaml", "--replicates", "2", "--no-figures")
    assert result.code == 0, result.err
    assert "country: JPN" in (tmp_path / "monday.yaml").read_text()


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("--seats Japan,Korra", "--seats: unknown country 'Korra'; did you mean 'KOR'"),
        ("--seats Japan,USA,China", "--seats: .*2 countries"),
        ("--beijing china_pressess", "china_pressess: .*did you mean 'china_presses'"),
        ("--cards gone.yaml", "gone.yaml: there is no such file"),
        ("monday.txt", "monday.txt: .*yaml"),
        ("gone/monday.yaml", "gone/monday.yaml: folder 'gone' does not exist"),
        ("", "--host: 192.0.2.1: "),
    ],
)
def test_invalid_input_is_reported_and_writes_no_files(
    run_cli: RunCli, tmp_path: Path, words: str, message: str
) -> None:
    answer = run_cli("class", *ABROAD, *words.split())
    assert (answer.code, answer.out) == (2, "")
    assert re.match(message, with_slashes(answer.err))
    assert list(tmp_path.iterdir()) == []


def test_print_option_writes_role_cards(run_cli: RunCli, tmp_path: Path) -> None:
    result = run_cli("class", "--print", "cards.html")
    assert (result.code, result.err) == (0, "")
    assert "Sign the pact" in (tmp_path / "cards.html").read_text()
    assert [path.name for path in tmp_path.iterdir()] == ["cards.html"]


def test_existing_game_is_not_overwritten_or_served_twice(run_cli: RunCli, tmp_path: Path) -> None:
    file = tmp_path / "class.yaml"
    file.write_text("extends: status_quo\n")
    result = run_cli("class", *ABROAD)
    assert result.code == 2
    assert result.err.startswith("class.yaml: is not a saved game")
    assert file.read_text() == "extends: status_quo\n"
    file.write_text("game: {world: 7, seats: [JPN, KOR]}\n")
    assert run_cli("class", *ABROAD, "--world", "8").err.startswith(
        "--world: the game in class.yaml was started with a different"
    )
    with file_lock(tmp_path / ".class.yaml.playing.pactsim-lock"):
        assert "is already being played" in run_cli("class", *ABROAD).err


def test_port_in_use_is_reported(run_cli: RunCli) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = str(taken.getsockname()[1])
        result = run_cli("class", "--no-browser", "--host", "127.0.0.1", "--port", port)
    assert (result.code, result.out) == (2, "")
    assert result.err.startswith("--port: 127.0.0.1: ")
