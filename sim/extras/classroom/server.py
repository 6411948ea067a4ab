"""HTTP server that serves a game to the phones, the projector and the teacher on the local network."""

from __future__ import annotations

import json
import traceback
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import lru_cache
from http import HTTPStatus
from io import BytesIO
from threading import Thread
from typing import Any, Literal
from urllib.parse import parse_qs, urlsplit

from pydantic import BaseModel, ValidationError
lazy import segno

from sim.errors import PactsimError, log_warning
from sim.extras.classroom import pages
from sim.extras.classroom.network import list_network_addresses
from sim.extras.classroom.session import COUNTDOWN_SAVE_SECONDS, ActionRefusedError, ClassroomGameSession
from sim.extras.web.server import GuardedHttpHandler, LocalHttpServer

ALL_INTERFACES = "0.0.0.0"
LOOPBACK = "127.0.0.1"
LONG_POLL_SECONDS = 10.0
"""Maximum time for which a page's request waits for a change."""

PAGES = ("phone", "projector", "teacher")
WRONG_ADDRESS_MESSAGE = "Open the address that the projector shows."


@lru_cache(4)
def render_qr_code(address: str) -> str:
    """Render an address as a QR code in SVG format."""
    buffer = BytesIO()
    segno.make(address, micro=False).save(buffer, kind="svg", xmldecl=False, omitsize=True)
    return buffer.getvalue().decode()


class ClassroomGameServer(LocalHttpServer):
    """HTTP server for one game session.

    Args:
        host: Address to listen on.
        port: Port to listen on, or 0 for any free port.
        session: Game to serve.

    Attributes:
        chosen_address: URL that the teacher chose for the phones. It is used while its network is connected.
    """

    def __init__(self, host: str, port: int, session: ClassroomGameSession) -> None:
        super().__init__(host, port, ClassroomHttpHandler)
        self.host = host
        self.session = session
        self.chosen_address = ""
        self.refresh_address()

    def refresh_address(self) -> None:
        """Update the address shown to players, which changes when the machine joins another network."""
        listens_everywhere = self.host == ALL_INTERFACES
        networks = list_network_addresses() if listens_everywhere else []
        choices = {self.url_for_host(host): f"{host} ({kind}, {adapter})" for host, kind, adapter in networks}
        fallback = self.url_for_host(LOOPBACK if listens_everywhere else self.host)
        session = self.session
        with session.changed:
            address = self.chosen_address if self.chosen_address in choices else next(iter(choices), fallback)
            if (address, choices) != (session.address, session.address_choices):
                session.address = address
                session.address_choices = choices
                session.notify_pages()

    def choose_address(self, address: str) -> None:
        """Show another of this machine's addresses on the projector and in its QR code."""
        if address not in self.session.address_choices:
            raise ActionRefusedError("This computer no longer has that address. Choose another one.")
        self.chosen_address = address
        self.refresh_address()

    def staff_url(self, role: Literal["teacher", "projector"]) -> str:
        """Return the URL, including the key, that opens the teacher's or the projector's page on this machine."""
        host = LOOPBACK if self.host == ALL_INTERFACES else self.host
        return f"{self.url_for_host(host)}{role}#{self.session.game.keys[role]}"

    def service_actions(self) -> None:
        """Keep the saved countdown current. `serve_forever` calls this at least twice a second."""
        with self.session.changed:
            self.session.save_countdown(COUNTDOWN_SAVE_SECONDS)

    def run(self) -> None:
        """Serve the game until Ctrl-C."""
        Thread(target=self.session.run_analyses, daemon=True).start()
        with self, suppress(KeyboardInterrupt):
            self.serve_forever()
        with self.session.changed:
            self.session.save_countdown()
        self.session.end()


class ClassroomRequestBody(BaseModel):
    """JSON body of a request from a player's or teacher's page.

    Attributes:
        key: Key of a seat or of the teacher.
        seat: Seat to join, release or play for.
        phone: Identifier that the phone chose for itself.
        round: Zero-based index of the round that the card is meant for.
        card: Key of the chosen card, or None to withdraw the choice.
        address: URL that the teacher chose for the phones.
        do: The teacher's action.
        seen: Value of `ClassroomGameSession.step` that the teacher's page showed.
    """

    key: str = ""
    seat: str = ""
    phone: str = ""
    round: int = -1
    card: str | None = None
    address: str = ""
    do: Literal["next", "end", "back", "minute", "free", "card", "address", ""] = ""
    seen: list[str | int] = []


class ClassroomHttpHandler(GuardedHttpHandler):
    """Request handler for the pages, views and actions of a game."""

    server: ClassroomGameServer
    max_request_bytes = 10_000

    def do_GET(self) -> None:  # noqa: N802 - name required by http.server
        """Serve a page, or the JSON view that a page polls."""
        url = urlsplit(self.path)
        query = {name: values[0] for name, values in parse_qs(url.query).items()}
        name = url.path.strip("/") or "phone"
        page = name.removesuffix(".json")
        if not self.is_trusted_request():
            self.send_refusal(HTTPStatus.FORBIDDEN, WRONG_ADDRESS_MESSAGE)
        elif name in PAGES:
            countries = tuple(self.server.session.snapshots[0].map) if name == "projector" else ()
            self.respond(lambda: pages.render_live_game_page(name, countries), "text/html")
        elif page in PAGES:
            self.respond(lambda: json.dumps(self.wait_for_view(page, query)))
        elif name == "debrief":
            self.respond(lambda: pages.render_debrief_page(self.server.session.get_debrief()), "text/html")
        else:
            self.send_refusal(HTTPStatus.NOT_FOUND, "Page not found.")

    def do_POST(self) -> None:  # noqa: N802
        """Handle an action of a player or the teacher."""
        if not self.is_trusted_request() or self.path not in ("/join", "/leave", "/decide", "/teacher"):
            self.send_refusal(HTTPStatus.FORBIDDEN, WRONG_ADDRESS_MESSAGE)
        elif (body := self.read_json_body()) is not None:
            self.respond(lambda: json.dumps(self.perform_action(ClassroomRequestBody.model_validate(body))))

    def wait_for_view(self, page: str, query: Mapping[str, str]) -> Mapping[str, Any]:
        """Return a page's view once its version differs from the one last `seen`, or when the long poll times out."""
        session = self.server.session
        key = query.get("key", "")
        if page != "phone":
            self.server.refresh_address()
        with session.changed:
            if key and "phone" in query:  # After a restart, this is how the session learns which phones share a seat.
                session.phones[query["phone"]] = session.find_seat(key)
            session.changed.wait_for(lambda: session.version != query.get("seen"), LONG_POLL_SECONDS)
            view: Mapping[str, Any] = getattr(session, f"{page}_view")(key)
        return {**view, "qr": render_qr_code(session.address)} if page == "projector" else view

    def perform_action(self, request: ClassroomRequestBody) -> Mapping[str, Any]:
        """Apply a request to the session and return the body of the response."""
        session = self.server.session
        if self.path == "/teacher":
            session.check_staff_key("teacher", request.key)
            if request.do == "next":
                session.advance(request.seen)  # Runs without the lock, so other requests are served meanwhile.
                return {}
        with session.changed:
            if self.path == "/join":
                return {"key": session.join(request.seat, request.key, request.phone)}
            if self.path == "/decide":
                session.decide(session.find_seat(request.key), request.round, request.card)
            elif self.path == "/leave":
                session.leave(session.find_seat(request.key), request.phone)
            elif request.do == "end":
                session.skip_to_debrief(request.seen)
            elif request.do == "back":
                session.step_back(request.seen)
            elif request.do == "minute":
                session.add_minute()
            elif request.do == "free":
                session.release_seat(request.seat)
            elif request.do == "address":
                self.server.choose_address(request.address)
            elif request.do == "card":
                session.decide(request.seat, len(session.game.played), request.card)
        return {}

    def respond(self, build_body: Callable[[], str], content_type: str = "application/json") -> None:
        """Send the result of `build_body`, or an error response if it raises. No exception stops the game."""
        try:
            return self.send_text(build_body(), content_type)
        except ActionRefusedError as error:
            status = HTTPStatus.FORBIDDEN
            message = str(error)
        except ValidationError:
            status = HTTPStatus.BAD_REQUEST
            message = "Invalid request."
        except Exception as error:
            if isinstance(error, PactsimError):
                log_warning(str(error))
            else:
                traceback.print_exc()
            # The response is not JSON, so a phone treats it as a lost connection and sends its card again.
            return self.send_refusal(HTTPStatus.INTERNAL_SERVER_ERROR, "Internal error; see the terminal for details.")
        body = json.dumps({"refused": message}) if content_type == "application/json" else message
        return self.send_text(body, content_type, status)
