"""Local HTTP servers: the base classes that the classroom also uses, and the server of `pactsim dashboard`."""

from __future__ import annotations

import json
import os
import secrets
import socket
import sys
import threading
import traceback
import webbrowser
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from ipaddress import ip_address
from socketserver import ThreadingTCPServer
from typing import Any
from urllib.parse import urlsplit

from sim.errors import InputError

DEFAULT_PORT = 8765
PORTS_TO_TRY = 20
"""Number of consecutive ports that are tried if the user names none."""

MAX_REQUEST_BYTES = 1 << 20

ANSWER_ROUTE = "answer"
"""URL to which the dashboard posts its requests, relative to the page."""

_UNKNOWN_ADDRESS = (
    "This is not the dashboard's current address. It gets a new secret address each time it starts.\n\n"
    "Your link still holds your settings. Copy its end, from the # on (or from the ? on, if it has one), and append "
    "that to the address that `pactsim dashboard` or `pactsim play` printed in the terminal."
)

AnswerFunction = Callable[[Mapping[str, Any]], Mapping[str, Any]]


class LocalHttpServer(ThreadingTCPServer):
    """A threaded HTTP server that listens on an IPv4 or IPv6 address of this machine.

    Attributes:
        port: The port that is bound, which the system chooses if 0 is requested.
    """

    daemon_threads = True
    allow_reuse_address = os.name == "posix"  # On Windows, this would let two programs share a port.
    request_queue_size = 64  # All phones of a class may connect at once.

    def __init__(self, host: str, port: int, handler_class: type[GuardedHttpHandler]) -> None:
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        super().__init__((host, port), handler_class)
        self.port = int(self.server_address[1])

    def url_for_host(self, host: str) -> str:
        """Return the server's root URL for a host name or IP address."""
        if ":" in host:
            host = f"[{host}]"
        return f"http://{host}:{self.port}/"

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Print a handler's traceback, unless the browser has disconnected or the server is shutting down."""
        if request.fileno() >= 0 and not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, client_address)


class GuardedHttpHandler(BaseHTTPRequestHandler):
    """Base class of the request handlers, with checks of the host, the origin and the size of the body."""

    server: LocalHttpServer
    timeout = 60  # Seconds for which an idle connection keeps its thread.
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True  # Otherwise a short reply waits up to 40 ms for the acknowledgement of its headers.
    max_request_bytes = MAX_REQUEST_BYTES

    def parse_request(self) -> bool:
        """Parse the request, and refuse one that was forwarded from another port number with an explanation."""
        if not super().parse_request():
            return False
        port = self._get_requested_port()
        if port is None or port == self.server.port:
            return True
        self.send_refusal(
            HTTPStatus.FORBIDDEN,
            f"This address has port {port}, but pactsim listens on port {self.server.port}. A forwarded port must keep "
            f"its number: forward {self.server.port} to {self.server.port}, or start pactsim with --port {port}.",
        )
        return False

    def is_trusted_request(self) -> bool:
        """Return whether the Host and Origin headers name this server, which rules out DNS rebinding and CSRF."""
        return self._get_requested_port() == self.server.port

    def _get_requested_port(self) -> int | None:
        """Return the port in the Host header, or None if the request names another site or comes from one."""
        host = self.headers.get("Host", "")
        if self.headers.get("Origin", f"http://{host}") != f"http://{host}":
            return None
        try:
            url = urlsplit(f"//{host}")
            if url.hostname not in ("localhost", socket.gethostname().lower()):
                ip_address(url.hostname or "")  # Raises ValueError for any other domain name.
            return url.port or 80
        except ValueError:
            return None

    def read_json_body(self) -> Mapping[str, Any] | None:
        """Return the JSON object in the request's body. If there is none, send an error response and return None."""
        length = self.headers.get("Content-Length", "")
        if self.headers.get_content_type() != "application/json" or not length.isdecimal():
            self.send_refusal(HTTPStatus.UNSUPPORTED_MEDIA_TYPE, "The request must be JSON with a Content-Length.")
            return None
        if int(length) > self.max_request_bytes:
            reason = f"The request must not exceed {self.max_request_bytes} bytes."
            self.send_refusal(HTTPStatus.REQUEST_ENTITY_TOO_LARGE, reason)
            return None

        with suppress(ValueError, RecursionError):
            body = json.loads(self.rfile.read(int(length)))
            if isinstance(body, Mapping):
                return body
        self.send_refusal(HTTPStatus.BAD_REQUEST, "The request must be a JSON object.")
        return None

    def send_refusal(self, status: HTTPStatus, reason: str) -> None:
        """Send an error as plain text and close the connection, since the request's body may not have been read."""
        self.close_connection = True
        self.send_text(reason, "text/plain", status)

    def send_text(self, content: str, content_type: str = "text/html", status: HTTPStatus = HTTPStatus.OK) -> None:
        """Send a complete response in UTF-8."""
        body = content.encode()
        with suppress(ConnectionError):  # The user has closed the page.
            self.send_response(status)
            self.send_header("Content-Type", f"{content_type}; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Cache-Control", "no-store")
            self.send_header("Referrer-Policy", "same-origin")  # The URL may contain a secret key.
            self.send_header("X-Content-Type-Options", "nosniff")
            if self.close_connection:
                self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, format: str, *values: Any) -> None:  # noqa: A002
        """Suppress the access log, so that the terminal shows only errors."""


@dataclass(eq=False)
class _Ticket:
    """A request's place in the queue for the model, with the `client` that the request names, if any."""

    client: object


class DashboardServer(LocalHttpServer):
    """Serves the dashboard page and runs the model for it, under a secret key in the URL.

    Args:
        host: Address to listen on.
        port: Port to listen on, or 0 for any free port.
        answer: Function that computes the response to a request from the page.

    Attributes:
        key: The secret first segment of every path.
        address: URL of the page.
        start_fragment: URL fragment with which the browser is opened, such as "#seat=JPN".
        page: HTML of the page. Set it before calling `serve_forever`.
        waiting: One ticket for each request that waits for the model, oldest first.
    """

    def __init__(self, host: str, port: int, answer: AnswerFunction) -> None:
        super().__init__(host, port, _DashboardHandler)
        self.answer = answer
        self.key = secrets.token_urlsafe(12)
        self.address = f"{self.url_for_host(host)}{self.key}/"
        self.start_fragment = ""
        self.page = ""
        self.waiting: list[_Ticket] = []
        self._model_is_busy = False
        self._turn_changed = threading.Condition()

    def answer_in_turn(self, request: Mapping[str, Any]) -> Mapping[str, Any]:
        """Answer a request once the model is free. A pending one continues until it has progress or another waits."""
        if not self._wait_for_turn(_Ticket(request.get("client"))):
            return {"pending": True}
        try:
            response = self.answer(request)
            while response.get("pending") and "progress" not in response and not self.waiting:
                response = self.answer(request)
            return response
        finally:
            with self._turn_changed:
                self._model_is_busy = False
                self._turn_changed.notify_all()

    def _wait_for_turn(self, ticket: _Ticket) -> bool:
        """Reserve the model, or return False if a later request of the same client has replaced this one.

        The newest request goes first, as older ones may be obsolete.
        """
        with self._turn_changed:
            if ticket.client is not None:
                self.waiting = [other for other in self.waiting if other.client != ticket.client]
                self._turn_changed.notify_all()
            self.waiting.append(ticket)
            while ticket in self.waiting:
                if ticket is self.waiting[-1] and not self._model_is_busy:
                    self.waiting.pop()
                    self._model_is_busy = True
                    return True
                self._turn_changed.wait()
            return False


class _DashboardHandler(GuardedHttpHandler):
    """Handles the dashboard's two routes: the page, and requests to run the model."""

    server: DashboardServer

    def do_GET(self) -> None:
        path = self.path.partition("?")[0]
        if self.is_trusted_request() and path == f"/{self.server.key}/":
            self.send_text(self.server.page)
        else:
            self.send_refusal(HTTPStatus.NOT_FOUND, _UNKNOWN_ADDRESS)

    def do_POST(self) -> None:
        if not self.is_trusted_request() or self.path != f"/{self.server.key}/{ANSWER_ROUTE}":
            self.send_refusal(HTTPStatus.FORBIDDEN, _UNKNOWN_ADDRESS)
            return
        request = self.read_json_body()
        if request is None:
            return
        try:
            response = json.dumps(self.server.answer_in_turn(request))
        except Exception:
            traceback.print_exc()
            self.send_refusal(HTTPStatus.INTERNAL_SERVER_ERROR, "The model failed; see the terminal for details.")
        else:
            self.send_text(response, "application/json")


def bind_server_to_port[ServerT: "LocalHttpServer"](
    host: str, port: int | None, create_server: Callable[[str, int], ServerT]
) -> ServerT:
    """Create a server on the given port or, if that is None, on the first free port from `DEFAULT_PORT`.

    Raises:
        InputError: If no port can be bound.
    """
    ports = range(DEFAULT_PORT, DEFAULT_PORT + PORTS_TO_TRY) if port is None else [port]
    reason = ""
    for candidate in ports:
        try:
            return create_server(host, candidate)
        except OSError as error:
            reason = error.strerror or str(error)
    raise InputError.at("--host" if port is None else "--port", f"{host}: {reason}")


def open_in_browser(url: str) -> None:
    """Open a URL in the user's browser. This uses a thread, because a text-mode browser blocks until it is closed."""
    threading.Thread(target=webbrowser.open, args=(url,), daemon=True).start()


def serve_dashboard(server: DashboardServer, render_page: Callable[[], str], *, browser: bool) -> None:
    """Serve the dashboard until Ctrl-C.

    Args:
        server: A server that is bound to its port.
        render_page: Function that returns the page's HTML. It runs while the browser starts.
        browser: Whether to open the page in the user's browser.
    """
    if browser:
        open_in_browser(server.address + server.start_fragment)
    with server, suppress(KeyboardInterrupt):
        server.page = render_page()
        server.serve_forever()
