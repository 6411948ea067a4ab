"""Tests of the game's HTTP interface against a running server."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Iterator, Mapping
from http.client import HTTPConnection
from typing import Any

import ifaddr
import pytest

from sim.extras.classroom import session
from sim.extras.classroom.network import list_network_addresses
from sim.extras.classroom.server import ALL_INTERFACES, ClassroomGameServer, render_qr_code
from sim.extras.classroom.session import ClassroomGameSession

JSON = {"Content-Type": "application/json"}


class Browser:
    """HTTP client that keeps its connection open, like a phone."""

    def __init__(self, port: int) -> None:
        self.connection = HTTPConnection("127.0.0.1", port, timeout=30)

    def request(self, path: str, payload: object = None, **headers: str) -> tuple[int, Any]:
        """Send a request, with an optional JSON payload, and return the status and body."""
        body = None if payload is None else payload if isinstance(payload, str) else json.dumps(payload)
        kind = {} if body is None else JSON
        self.connection.request("GET" if body is None else "POST", path, body, {**kind, **headers})
        answer = self.connection.getresponse()
        text = answer.read().decode()
        return answer.status, json.loads(text) if answer.headers.get_content_type() == "application/json" else text

    def join(self, seat: str) -> str:
        """Take a seat."""
        status, body = self.request("/join", {"seat": seat})
        assert status == 200, body
        return str(body["key"])


@pytest.fixture
def server(game: ClassroomGameSession) -> Iterator[ClassroomGameServer]:
    """A server on the loopback interface, without background analyses."""
    server = ClassroomGameServer("127.0.0.1", 0, game)
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()
    game.end()


@pytest.fixture
def browser(server: ClassroomGameServer) -> Iterator[Callable[[], Browser]]:
    """A function that opens a new browser."""
    opened: list[Browser] = []

    def make() -> Browser:
        opened.append(Browser(server.port))
        return opened[-1]

    yield make
    for client in opened:
        client.connection.close()


@pytest.mark.slow
def test_round_played_on_phones_appears_on_projector(
    server: ClassroomGameServer, browser: Callable[[], Browser]
) -> None:
    phone, teacher, keys = browser(), browser(), server.session.game.keys
    key = phone.join("JPN")
    assert phone.request("/decide", {"key": key, "round": 0, "card": "sign"}) == (200, {})
    press = {"key": keys["teacher"], "do": "next", "seen": ["decide", 0]}
    assert teacher.request("/teacher", press) == (200, {})
    status, shown = browser().request(f"/projector.json?key={keys['projector']}")
    assert (status, shown["phase"], shown["round"]) == (200, "result", 0)
    assert [entry["seat"] for entry in shown["said"] if entry["played"]] == ["JPN"]
    assert shown["address"] == f"http://127.0.0.1:{server.port}/"
    assert shown["qr"].startswith('<svg xmlns="http://www.w3.org/2000/svg"')  # Valid as a standalone image.
    assert len(shown["headlines"]) > 0


@pytest.mark.slow
def test_long_poll_waits_for_a_change(server: ClassroomGameServer, browser: Callable[[], Browser]) -> None:
    phone, other = browser(), browser()
    seen = phone.request("/phone.json")[1]["version"]
    answers: list[Any] = []
    waiting = threading.Thread(target=lambda: answers.append(phone.request(f"/phone.json?seen={seen}")[1]))
    waiting.start()
    waiting.join(0.2)
    assert waiting.is_alive()
    other.join("KOR")
    waiting.join(5)
    assert [seat["seat"] for seat in answers[0]["seats"] if seat["taken"]] == ["KOR"]


def test_only_one_concurrent_join_gets_the_seat(browser: Callable[[], Browser]) -> None:
    answers: list[int] = []
    threads = [
        threading.Thread(
            target=lambda phone: answers.append(phone.request("/join", {"seat": "JPN"})[0]), args=(browser(),)
        )
        for _ in range(5)
    ]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(30)
    assert sorted(answers) == [200, 403, 403, 403, 403]


@pytest.mark.parametrize(
    ("path", "payload", "status"),
    [
        ("/teacher", {"key": "wrong", "do": "next", "seen": ["decide", 0]}, 403),
        ("/decide", {"key": "wrong", "round": 0, "card": "sign"}, 403),
        ("/teacher.json?key=wrong", None, 403),
        ("/projector.json", None, 403),
        ("/debrief", None, 403),
        ("/join", {"seat": ["JPN"]}, 400),
        ("/join", "[]", 400),
        ("/join", "{", 400),
        ("/join", {"seat": "x" * 10_000}, 413),
        ("/class.yaml", None, 404),
        ("/../class.yaml", None, 404),
        ("/next", {}, 403),
    ],
)
def test_invalid_requests_are_refused(
    browser: Callable[[], Browser], server: ClassroomGameServer, path: str, payload: object, status: int
) -> None:
    before = server.session.game
    assert browser().request(path, payload)[0] == status
    assert server.session.game == before
    assert browser().request("/phone.json")[0] == 200


@pytest.mark.parametrize("headers", [{"Host": "elsewhere.example"}, {"Origin": "http://elsewhere.example"}])
def test_cross_site_requests_are_refused(browser: Callable[[], Browser], headers: Mapping[str, str]) -> None:
    assert browser().request("/join", {"seat": "JPN"}, **headers)[0] == 403
    assert browser().request("/phone.json", **headers)[0] == 403


def test_game_and_card_survive_a_server_error(
    server: ClassroomGameServer,
    browser: Callable[[], Browser],
    monkeypatch: pytest.MonkeyPatch,
    capfd: pytest.CaptureFixture[str],
) -> None:
    key = browser().join("JPN")
    with monkeypatch.context() as broken:
        broken.setattr(server.session, "decide", lambda *_: 1 / 0)
        status, body = browser().request("/decide", {"key": key, "round": 0, "card": "sign"})
    assert (status, type(body)) == (500, str)  # Not JSON, so the phone retries.
    assert "ZeroDivisionError" in capfd.readouterr().err
    assert browser().request("/decide", {"key": key, "round": 0, "card": "sign"}) == (200, {})


def test_requests_are_served_while_advice_is_computed(
    server: ClassroomGameServer, browser: Callable[[], Browser], monkeypatch: pytest.MonkeyPatch
) -> None:
    asked, go = threading.Event(), threading.Event()

    def slow(_: object) -> dict[str, Any]:
        asked.set()
        assert go.wait(30)
        return {"JPN": {"best": "sign", "deals": []}}

    monkeypatch.setitem(session.ANALYSES, "advice", slow)
    server.session.snapshots[-1].analyses.clear()
    phone = browser()
    key = phone.join("JPN")
    working = threading.Thread(target=server.session.run_analyses)
    working.start()
    try:
        assert asked.wait(30)
        assert phone.request(f"/phone.json?key={key}")[1]["advice"] is None
        assert phone.request("/decide", {"key": key, "round": 0, "card": "sign"}) == (200, {})
    finally:
        go.set()
    with server.session.changed:
        assert server.session.changed.wait_for(lambda: server.session.next_pending_analysis() is None, 30)
    assert phone.request(f"/phone.json?key={key}")[1]["advice"]["best"] == "sign"
    server.session.snapshots[-1].analyses.clear()


def make_adapter(name: str, description: str, *hosts: str) -> ifaddr.Adapter:
    return ifaddr.Adapter(name, description, [ifaddr.IP(host, 24, description) for host in hosts])


ADAPTERS = [
    make_adapter("lo", "lo", "127.0.0.1"),
    make_adapter("docker0", "docker0", "172.17.0.1"),
    make_adapter("{4D36E972}", "VirtualBox Host-Only Ethernet Adapter", "192.168.56.1"),
    make_adapter("bridge101", "bridge101", "192.168.64.1"),  # a virtual machine on macOS
    make_adapter("{4D36E974}", "Microsoft Wi-Fi Direct Virtual Adapter", "169.254.7.7"),  # a hotspot that is off
    make_adapter("eth0", "eth0", "10.0.0.4", "169.254.3.3"),
    make_adapter("{4D36E973}", "Intel(R) Wi-Fi 6 AX201 160MHz", "192.168.1.23"),
]


def test_network_addresses_are_ordered_by_reachability(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ifaddr, "get_adapters", lambda: ADAPTERS)
    hosts = [address.host for address in list_network_addresses()]
    assert hosts == ["192.168.1.23", "10.0.0.4", "172.17.0.1", "192.168.56.1", "192.168.64.1"]


@pytest.mark.parametrize(
    ("name", "description", "host"),
    [
        ("{4D36E975}", "Microsoft Wi-Fi Direct Virtual Adapter #2", "192.168.137.1"),
        ("bridge100", "bridge100", "192.168.2.1"),
        ("wlp3s0", "wlp3s0", "10.42.0.1"),
    ],
)
def test_active_hotspot_ranks_first(monkeypatch: pytest.MonkeyPatch, name: str, description: str, host: str) -> None:
    monkeypatch.setattr(ifaddr, "get_adapters", lambda: [*ADAPTERS, make_adapter(name, description, host)])
    assert list_network_addresses()[0] == (host, "hotspot", description)


def test_projector_shows_the_address_that_the_teacher_chose(
    server: ClassroomGameServer, browser: Callable[[], Browser], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ifaddr, "get_adapters", lambda: ADAPTERS)
    server.host = ALL_INTERFACES  # The socket stays on the loopback interface.
    client = browser()
    keys = server.session.game.keys
    wireless, wired, *_ = client.request(f"/teacher.json?key={keys['teacher']}")[1]["addresses"]
    projector = f"/projector.json?key={keys['projector']}"
    assert client.request(projector)[1]["address"] == wireless

    action = {"key": keys["teacher"], "do": "address"}
    assert client.request("/teacher", {**action, "address": wired}) == (200, {})
    assert client.request("/teacher", {**action, "address": "not listed"})[0] == 403
    view = client.request(projector)[1]
    assert (view["address"], view["qr"]) == (f"http://10.0.0.4:{server.port}/", render_qr_code(wired))

    monkeypatch.setattr(ifaddr, "get_adapters", lambda: ADAPTERS[-1:])  # The cable is unplugged.
    assert client.request(projector)[1]["address"] == wireless
