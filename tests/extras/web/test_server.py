"""The dashboard server responds to its own page and refuses all other requests."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from typing import Any

import pytest

from sim.extras.web.server import MAX_REQUEST_BYTES, DashboardServer


@pytest.fixture
def start_server() -> Iterator[Callable[..., DashboardServer]]:
    """Return a function that starts a server on this machine."""
    servers = []

    def start(answer: Callable[[Mapping[str, Any]], Mapping[str, Any]] = dict) -> DashboardServer:
        server = DashboardServer("127.0.0.1", 0, answer)
        server.page = "<!DOCTYPE html>the page"
        servers.append(server)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        return server

    yield start
    for server in servers:
        server.shutdown()
        server.server_close()


def send_request(server: DashboardServer, method: str, path: str, body: str = "", **headers: str) -> tuple[int, str]:
    """Send a request, and return the status and body of the response."""
    connection = HTTPConnection("127.0.0.1", server.port, timeout=30)
    try:
        connection.request(method, path, body, {name.replace("_", "-"): value for name, value in headers.items()})
        response = connection.getresponse()
        return response.status, response.read().decode()
    finally:
        connection.close()


def post_json(server: DashboardServer, request: object, **headers: str) -> tuple[int, str]:
    return send_request(
        server, "POST", f"/{server.key}/answer", json.dumps(request), Content_Type="application/json", **headers
    )


def test_server_sends_the_page_and_responses(start_server: Callable[..., DashboardServer]) -> None:
    server = start_server()
    assert send_request(server, "GET", f"/{server.key}/") == (200, "<!DOCTYPE html>the page")
    status, text = post_json(server, {"worlds": 5}, Origin=f"http://127.0.0.1:{server.port}")
    assert (status, json.loads(text)) == (200, {"worlds": 5})


@pytest.mark.parametrize("path", ["/", "/answer", "/seeds/units.yaml", "/../pyproject.toml"])
def test_requests_without_the_key_are_refused(start_server: Callable[..., DashboardServer], path: str) -> None:
    server = start_server()
    assert send_request(server, "GET", path)[0] == 404
    assert send_request(server, "POST", path, "{}", Content_Type="application/json")[0] == 403


def test_address_from_before_a_restart_is_refused_with_instructions(
    start_server: Callable[..., DashboardServer],
) -> None:
    earlier = start_server()
    server = start_server()
    status, text = send_request(server, "GET", f"/{earlier.key}/")
    assert status == 404
    assert "from the # on" in text
    assert server.key not in text


@pytest.mark.parametrize(
    "headers", [{"Host": "elsewhere.example:{port}"}, {"Host": "127.0.0.1:1"}, {"Origin": "http://elsewhere.example"}]
)
def test_requests_from_other_sites_are_refused(
    start_server: Callable[..., DashboardServer], headers: Mapping[str, str]
) -> None:
    server = start_server()
    formatted = {name: value.format(port=server.port) for name, value in headers.items()}
    assert post_json(server, {}, **formatted)[0] == 403


def test_malformed_and_oversized_bodies_are_refused(start_server: Callable[..., DashboardServer]) -> None:
    server = start_server()
    path = f"/{server.key}/answer"
    assert send_request(server, "POST", path, "{}", Content_Type="text/plain")[0] == 415
    for body in ("", "{", "[]", "[" * 100_000):
        assert send_request(server, "POST", path, body, Content_Type="application/json")[0] == 400
    headers = {"Content_Type": "application/json", "Content_Length": str(MAX_REQUEST_BYTES + 1)}
    assert send_request(server, "POST", path, **headers)[0] == 413
    assert post_json(server, {"worlds": 5})[0] == 200


def test_newest_waiting_request_is_served_first(start_server: Callable[..., DashboardServer]) -> None:
    order: list[int] = []
    begun = threading.Event()
    release = threading.Event()

    def answer(request: Mapping[str, Any]) -> Mapping[str, Any]:
        order.append(request["number"])
        begun.set()
        assert release.wait(30)
        return request

    server = start_server(answer)
    threads = []
    for number in range(4):
        threads.append(threading.Thread(target=post_json, args=(server, {"number": number})))
        threads[-1].start()
        assert begun.wait(30)
        while len(server.waiting) < number:
            threading.Event().wait(0.01)
    release.set()
    for thread in threads:
        thread.join(30)
    assert order == [0, 3, 2, 1]


def test_pending_answer_is_continued_until_it_is_complete(start_server: Callable[..., DashboardServer]) -> None:
    replies = iter([{"pending": True}, {"pending": True}, {"worlds": 5}])
    server = start_server(lambda request: next(replies))
    assert post_json(server, {"client": "tab"}) == (200, '{"worlds": 5}')


def test_later_request_interrupts_a_pending_answer_and_replaces_those_of_its_client(
    start_server: Callable[..., DashboardServer],
) -> None:
    started: list[str] = []
    begun = threading.Event()
    release = threading.Event()

    def answer(request: Mapping[str, Any]) -> Mapping[str, Any]:
        started.append(request["name"])
        begun.set()
        assert release.wait(30)
        return {"pending": True} if request["name"] == "endless" else {"name": request["name"]}

    server = start_server(answer)
    with ThreadPoolExecutor(4) as pool:
        endless = pool.submit(post_json, server, {"client": "first", "name": "endless"})
        assert begun.wait(30)
        other = pool.submit(post_json, server, {"client": "second", "name": "other"})
        replaced = pool.submit(post_json, server, {"client": "first", "name": "replaced"})
        while len(server.waiting) < 2:
            threading.Event().wait(0.01)
        latest = pool.submit(post_json, server, {"client": "first", "name": "latest"})
        assert replaced.result() == (200, '{"pending": true}')
        release.set()
    assert endless.result() == (200, '{"pending": true}')
    assert latest.result() == (200, '{"name": "latest"}')
    assert other.result() == (200, '{"name": "other"}')
    assert started == ["endless", "latest", "other"]


def test_server_reports_a_model_failure_and_continues(
    start_server: Callable[..., DashboardServer], capfd: pytest.CaptureFixture[str]
) -> None:
    server = start_server(lambda request: {"half": 1 / request["by"]})
    assert post_json(server, {"by": 0})[0] == 500
    assert post_json(server, {"by": 2}) == (200, '{"half": 0.5}')
    assert "ZeroDivisionError" in capfd.readouterr().err


@pytest.mark.parametrize("method", ["GET", "POST"])
def test_forwarded_port_is_refused_with_the_reason(start_server: Callable[..., DashboardServer], method: str) -> None:
    server = start_server()
    status, text = send_request(server, method, f"/{server.key}/", Host="localhost:1")
    assert status == 403
    assert f"forward {server.port} to {server.port}, or start pactsim with --port 1" in text
