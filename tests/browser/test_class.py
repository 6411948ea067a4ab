"""A whole classroom game with six phones, a projector and a teacher, including network and server failures."""

from __future__ import annotations

import socket
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from long_run import interrupt_process, kill_process_group, start_pactsim

pytestmark = pytest.mark.browser
SEATS = ("USA", "CHN", "JPN", "KOR", "PHL", "AUS")
LOCAL_PREFIXES = "http://127.0.0.1:", "data:"
"""Prefixes of the URLs that a page may request."""
TIMEOUT_MS = 60_000
"""Timeout of each step, generous enough for a busy machine."""


class ClassroomProcess:
    """`pactsim class`, which can be killed and started again at the same address."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = str(free.getsockname()[1])
        self.start()

    def start(self) -> None:
        arguments = ("class", "game", "--world", "7", "--no-browser", "--host", "127.0.0.1", "--port", self.port)
        self.process: subprocess.Popen[bytes] = start_pactsim(*arguments, cwd=self.folder)
        assert self.process.stdout
        output = iter(self.process.stdout.readline, b"")
        self.phones, self.projector, self.teacher = (next(output).decode().split()[-1] for _ in range(3))

    @property
    def game(self) -> Any:
        """The state of the game in its save file."""
        return yaml.safe_load((self.folder / "game.yaml").read_text(encoding="utf-8"))["game"]


@pytest.fixture
def server(tmp_path: Path) -> Iterator[ClassroomProcess]:
    process = ClassroomProcess(tmp_path)
    yield process
    code, _, err = interrupt_process(process.process)
    assert (code, err) == (0, "")


@pytest.fixture
def device(chromium: Any) -> Iterator[Callable[..., Any]]:
    """Return a function that opens a page on a new device. Script errors and external requests fail the test."""
    problems: list[str] = []
    contexts: list[Any] = []

    def open_page(address: str, width: int = 360, height: int = 740) -> Any:
        contexts.append(chromium.new_context(viewport={"width": width, "height": height}))
        page = contexts[-1].new_page()
        page.set_default_timeout(TIMEOUT_MS)
        page.on("pageerror", lambda error: problems.append(str(error)))
        page.on(
            "request", lambda request: None if request.url.startswith(LOCAL_PREFIXES) else problems.append(request.url)
        )
        page.goto(address)
        return page

    yield open_page
    for context in contexts:
        context.close()
    assert problems == []


def play_card(phone: Any, number: int) -> str:
    """Play the card at a position in the hand, and return its identifier."""
    card = phone.locator(".card input").nth(number)
    card.check()
    phone.locator("#play").click()
    return str(card.get_attribute("id")).removeprefix("card-")


def wait_until_played(phone: Any) -> None:
    """Wait until the server has the card."""
    phone.locator("footer", has_text="You play").wait_for()


def read_clock(page: Any) -> int:
    """Return the seconds that a page's countdown shows."""
    minutes, seconds = page.locator("#clock").inner_text().split(":")
    return 60 * int(minutes) + int(seconds)


@pytest.mark.release
def test_restart_keeps_shared_seats_and_the_time_left_but_no_message(
    server: ClassroomProcess, device: Callable[..., Any]
) -> None:
    teacher, first, second = device(server.teacher, 1000, 800), device(server.phones), device(server.phones)
    first.locator("#seat-JPN").click()
    second.locator("#key").fill(first.locator("code").inner_text())
    second.locator("#key").press("Enter")
    second.locator("#leave").wait_for()

    kill_process_group(server.process)
    teacher.locator("#next").click()
    teacher.locator("#note:not(:empty)").wait_for()
    first.locator("#lost:not(:empty)").wait_for()
    server.start()
    teacher.locator("#note:empty").wait_for(state="attached")
    first.locator("#lost:empty").wait_for(state="attached")

    with second.expect_response("**/leave"):
        second.locator("#leave").click()
    second.locator("#seat-JPN:disabled").wait_for()
    assert server.game["taken"] == ["JPN"]

    # Nobody acts in the round, so only the countdown itself saves the game before the crash.
    teacher.locator("#next").click()
    first.locator("#clock", has_text="6:4").wait_for()
    kill_process_group(server.process)
    at_crash = read_clock(first)
    assert at_crash - 2 <= server.game["seconds_left"] <= at_crash + 7

    server.start()
    first.reload()
    first.wait_for_timeout(2000)
    at_stop = read_clock(first)
    interrupt_process(server.process)
    assert server.game["seconds_left"] == pytest.approx(at_stop, abs=1)
    server.start()


@pytest.mark.smoke
def test_five_round_game_survives_network_and_server_failures(
    server: ClassroomProcess, device: Callable[..., Any]
) -> None:
    projector, teacher = device(server.projector, 1280, 720), device(server.teacher, 1000, 800)
    phones = {seat: device(server.phones) for seat in SEATS}

    # Two phones ask for the same seat, and only the first gets it.
    for seat in ("JPN", "KOR"):
        phones[seat].locator("#seat-JPN").wait_for()
    for seat in ("JPN", "KOR"):
        phones[seat].evaluate("document.getElementById('seat-JPN').click()")
    phones["KOR"].locator("#seat-JPN:disabled").wait_for()
    for seat, phone in phones.items():
        if seat != "JPN":
            phone.locator(f"#seat-{seat}").click()
        phone.locator(".goal").wait_for()
    projector.locator("#seats .done").nth(5).wait_for()

    expected: list[dict[str, str]] = []
    for number in range(5):
        teacher.locator("#next").dblclick()  # A double click counts once.
        for phone in phones.values():
            phone.locator(".card").first.wait_for()
        cards: dict[str, str] = {}
        expected.append(cards)
        if number == 1:  # A phone plays while it is offline.
            phones["KOR"].context.set_offline(True)
            cards["KOR"] = play_card(phones["KOR"], 1)
            phones["KOR"].locator("#lost", has_text="waits on this phone").wait_for()
            phones["KOR"].context.set_offline(False)
        if number == 3:  # the teacher frees a seat, and the group takes it again
            teacher.locator("#free-AUS").click()
            phones["AUS"].locator("#seat-AUS").click()
            phones["AUS"].locator(".card").first.wait_for()
        for seat, phone in phones.items():
            if seat not in cards and (seat, number) != ("PHL", 2):
                cards[seat] = play_card(phone, (number + SEATS.index(seat)) % 3)
            if seat in cards:
                wait_until_played(phone)
        if number == 0:  # A phone reloads, and its group changes its card.
            phones["JPN"].locator(".advice b").first.wait_for()
            phones["JPN"].reload()
            wait_until_played(phones["JPN"])
            cards["JPN"] = play_card(phones["JPN"], 0)
            wait_until_played(phones["JPN"])
            projector.reload()  # there is room for large letters
            projector.wait_for_function("document.getElementById('room').style.fontSize === '1rem'")
        if number == 2:  # The server crashes during a round, and a group plays before it restarts.
            kill_process_group(server.process)
            cards["PHL"] = play_card(phones["PHL"], 1)
            phones["PHL"].locator("#lost", has_text="waits on this phone").wait_for()
            server.start()
            wait_until_played(phones["PHL"])
        teacher.locator("h1 + .headline", has_text="All groups have decided").wait_for()
        teacher.locator("#next").click()
        projector.locator("#year", has_text=str(2029 + 3 * number)).wait_for()
        assert 1 <= projector.locator(".headline, .news b").count() <= 3
        assert projector.locator("#seats .done").count() == 6
        phones["USA"].locator("h2", has_text="What you did").wait_for()
    assert [*server.game["played"]] == expected

    teacher.locator("#next").click()
    with phones["JPN"].expect_download() as download:
        phones["JPN"].locator("a[download]").click()
    assert download.value.suggested_filename == "our-world-2041.html"
    phones["JPN"].locator("a.play").click()
    phones["JPN"].locator("article").nth(5).wait_for()
    assert phones["JPN"].locator("tbody tr").count() == 30
    assert phones["JPN"].evaluate("document.documentElement.scrollWidth") == 360
