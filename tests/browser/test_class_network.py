"""The teacher's choice of address and the hints on blocked networks, with made-up network adapters."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import ifaddr
import pytest

from sim.extras.classroom.save_file import SaveFileGameSection, initialize_classroom_game
from sim.extras.classroom.server import ALL_INTERFACES, LOOPBACK, ClassroomGameServer
from sim.extras.classroom.session import CONNECTION_HINT_SECONDS, ClassroomGameSession

pytestmark = pytest.mark.browser


@pytest.fixture
def server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[ClassroomGameServer]:
    """A game that has waited for phones for a minute, on a machine with Wi-Fi and a hotspot."""
    hosts = {"en0": "192.168.1.23", "bridge100": "192.168.2.1"}
    adapters = [ifaddr.Adapter(name, name, [ifaddr.IP(host, 24, name)]) for name, host in hosts.items()]
    monkeypatch.setattr(ifaddr, "get_adapters", lambda: adapters)
    path = tmp_path / "class.yaml"
    session = ClassroomGameSession(path, initialize_classroom_game(path, SaveFileGameSection(world=7)))
    session.started -= CONNECTION_HINT_SECONDS
    server = ClassroomGameServer(LOOPBACK, 0, session)
    server.host = ALL_INTERFACES  # The socket stays on the loopback interface.
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()
    session.end()


@pytest.mark.smoke
def test_teacher_changes_the_address_and_the_hint_goes_when_a_phone_joins(
    chromium: Any, server: ClassroomGameServer
) -> None:
    with chromium.new_context() as context:
        teacher = context.new_page()
        teacher.goto(server.staff_url("teacher"))
        projector = context.new_page()
        projector.goto(server.staff_url("projector"))
        projector.locator(".address", has_text="192.168.2.1:").wait_for()
        teacher.locator("#hint", has_text="firewall").wait_for()

        teacher.get_by_label("Address for phones").select_option(index=1)
        projector.locator(".address", has_text="192.168.1.23:").wait_for()

        with server.session.changed:
            server.session.join("JPN")
        teacher.locator("#hint").wait_for(state="hidden")
        assert teacher.get_by_label("Address for phones").input_value() == server.url_for_host("192.168.1.23")
