"""Tests of start-up errors in `pactsim dashboard`. The page itself is covered by the browser tests."""

from __future__ import annotations

import socket
import sys
from collections.abc import Callable
from typing import Any


def test_unknown_scenario_is_reported_before_the_server_starts(inside: Callable[..., Any]) -> None:
    said = inside("dashboard", "asian_nat")
    assert (said.code, said.out) == (2, "")
    assert said.err == "asian_nat: no scenario has this name; did you mean 'asian_nato'?\n"


def test_scenarios_of_other_years_cannot_be_paired(inside: Callable[..., Any]) -> None:
    said = inside("dashboard", "history_1970")
    assert said.code == 2
    assert said.err.count("same years") == 1


def test_port_in_use_is_reported(inside: Callable[..., Any]) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        said = inside("dashboard", "--port", str(port))
    assert (said.code, said.out) == (2, "")
    if sys.platform == "win32":  # the reason is in the system's language
        assert said.err.startswith("--port: 127.0.0.1: ")
        assert "Unknown error" not in said.err
    else:
        assert said.err == "--port: 127.0.0.1: Address already in use\n"


def test_non_local_address_is_reported(inside: Callable[..., Any]) -> None:
    said = inside("dashboard", "--host", "192.0.2.1")
    assert (said.code, said.out) == (2, "")
    assert said.err.startswith("--host: 192.0.2.1: ")
