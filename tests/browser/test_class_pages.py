"""What the phone, the projector and the teacher's page say when a class does not go as planned."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from itertools import combinations
from pathlib import Path
from typing import Any

import pytest

from sim.extras.classroom.save_file import SaveFileGameSection, initialize_classroom_game
from sim.extras.classroom.server import LOOPBACK, ClassroomGameServer
from sim.extras.classroom.session import ClassroomGameSession

pytestmark = pytest.mark.browser
SEATS = ("USA", "CHN", "JPN", "KOR", "PHL", "AUS", "TWN", "THA", "VNM", "IND", "MYS", "SGP")


@pytest.fixture
def server(tmp_path: Path) -> Iterator[ClassroomGameServer]:
    """A game of twelve seats in its lobby."""
    path = tmp_path / "class.yaml"
    session = ClassroomGameSession(path, initialize_classroom_game(path, SaveFileGameSection(world=7, seats=SEATS)))
    server = ClassroomGameServer(LOOPBACK, 0, session)
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()
    session.end()


@pytest.fixture
def phone(chromium: Any, server: ClassroomGameServer) -> Iterator[Any]:
    """A narrow phone that shows the choice of seats."""
    with chromium.new_context(viewport={"width": 360, "height": 740}) as context:
        page = context.new_page()
        page.goto(server.session.address)
        page.locator("#seat-JPN").wait_for()
        yield page


def advance(server: ClassroomGameServer) -> None:
    server.session.advance(server.session.step)


def assert_fits(phone: Any) -> None:
    assert phone.evaluate("document.documentElement.scrollWidth") == 360


@pytest.mark.smoke
def test_late_card_is_reported_until_the_next_is_selected(server: ClassroomGameServer, phone: Any) -> None:
    assert_fits(phone)
    phone.locator("#seat-JPN").click()
    advance(server)
    phone.locator("#card-sign").check()
    assert_fits(phone)
    phone.context.set_offline(True)
    phone.locator("#play").click()
    phone.locator("#lost", has_text="before the round closes").wait_for()
    advance(server)
    phone.context.set_offline(False)
    phone.get_by_text("Your last card came too late").wait_for()
    phone.get_by_text("No card arrived in time").wait_for()
    assert_fits(phone)

    advance(server)
    phone.locator("#card-arm").wait_for()
    assert "came too late" in phone.locator("#note").inner_text()
    phone.locator("#card-arm").check()
    assert phone.locator("#note").inner_text() == ""


@pytest.mark.release
def test_messages_go_when_their_round_is_reopened(server: ClassroomGameServer, phone: Any) -> None:
    phone.locator("#seat-JPN").click()
    advance(server)
    phone.locator("#card-sign").check()
    phone.context.set_offline(True)
    phone.locator("#play").click()
    advance(server)
    phone.context.set_offline(False)
    phone.locator("#note:not(:empty)").wait_for()
    phone.locator("#card-sign").wait_for(state="detached")

    with server.session.changed:
        server.session.step_back(server.session.step)
    phone.locator("#card-sign").wait_for()
    assert phone.locator("#note").inner_text() == ""


@pytest.mark.release
def test_two_taps_take_one_seat_which_can_be_given_back(server: ClassroomGameServer, phone: Any) -> None:
    phone.evaluate("for (const seat of ['JPN', 'KOR']) document.getElementById(`seat-${seat}`).click()")
    phone.locator("h1", has_text="Japan").wait_for()
    assert server.session.game.taken == ("JPN",)
    assert_fits(phone)

    phone.get_by_role("button", name="Choose another seat").click()
    phone.locator("#seat-JPN:enabled").wait_for()
    assert server.session.game.taken == ()
    assert phone.locator("#note").inner_text() == ""


@pytest.mark.release
def test_teacher_without_phones_is_told_who_has_decided(chromium: Any, server: ClassroomGameServer) -> None:
    advance(server)
    with chromium.new_context() as context:
        teacher = context.new_page()
        teacher.goto(server.staff_url("teacher"))
        teacher.get_by_text("Nobody has decided").wait_for()
        teacher.get_by_label("Card of Japan").select_option("sign")
        teacher.get_by_text("Enter any other cards").wait_for()


@pytest.mark.release
def test_projector_keeps_the_address_and_twelve_labels_apart(chromium: Any, server: ClassroomGameServer) -> None:
    with chromium.new_context(viewport={"width": 1280, "height": 720}) as context:
        projector = context.new_page()
        projector.goto(server.staff_url("projector"))
        for phase in ("decide", "result"):
            advance(server)
            projector.locator(f"#room.{phase} .address", has_text=f"127.0.0.1:{server.server_address[1]}").wait_for()
            projector.evaluate("document.fonts.ready")
            boxes = [label.bounding_box() for label in projector.locator("#names text:visible").all()]
            assert len(boxes) == 11  # The US is not on the map.
            for first, second in combinations(boxes, 2):
                left, right = sorted((first, second), key=lambda box: box["x"])
                is_beside = left["x"] + left["width"] <= right["x"]
                assert is_beside or abs(first["y"] - second["y"]) > 0.6 * first["height"], phase
