"""Tests of the game session and its save file."""

from __future__ import annotations

import re
import threading
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from sim.common.schema.manifest import MODEL_VERSION
from sim.errors import InputError, RunFailed
from sim.extras.classroom import save_file
from sim.extras.classroom.save_file import (
    SaveFileGameSection,
    initialize_classroom_game,
    load_saved_game,
    write_game_save_file,
)
from sim.extras.classroom.session import ActionRefusedError, ClassroomGameSession
from sim.scenario.files.search import find_scenario_files

START = ["decide", 0]
CARDS = {"JPN": "sign", "PHL": "sign_if", "USA": "usa_ships"}


def close_round(game: ClassroomGameSession) -> None:
    for seat, card in CARDS.items():
        game.decide(seat, 0, card)
    game.advance(START)


@pytest.mark.slow
def test_game_resumes_from_save_file(
    game: ClassroomGameSession, restart_session: Callable[[], ClassroomGameSession]
) -> None:
    game.join("JPN")
    close_round(game)
    game.advance(["result", 1])
    game.decide("AUS", 1, "arm")
    other = restart_session()
    assert other.game == game.game
    assert other.game.played == (CARDS,)
    assert other.phone_view(game.game.keys["AUS"])["chosen"] == "arm"
    assert [scene.scenario for scene in other.snapshots] == [scene.scenario for scene in game.snapshots]


@pytest.mark.slow
def test_save_file_is_copied_only_if_it_was_edited(
    game: ClassroomGameSession, file: Path, restart_session: Callable[[], ClassroomGameSession]
) -> None:
    close_round(game)
    restart_session().update_game()
    assert not list(file.parent.glob("*_old*"))

    edited = file.read_bytes() + b"# Japan argued well.\n"
    file.write_bytes(edited)
    restart_session().advance(["result", 1])
    assert [path.read_bytes() for path in file.parent.glob("*_old*")] == [edited]


def test_cards_are_saved_before_responding(
    game: ClassroomGameSession, file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    game.decide("JPN", 0, "sign")
    assert load_saved_game(file).game.chosen == {"JPN": "sign"}
    before = file.read_bytes()

    def full(*_: object, **__: object) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(save_file, "write_atomically", full)
    with pytest.raises(RunFailed, match=r"class\.yaml.*No space"):
        game.decide("JPN", 0, "stay_ally")
    assert game.game.chosen == {"JPN": "sign"}
    assert file.read_bytes() == before


def test_repeated_card_is_accepted_and_late_card_refused(game: ClassroomGameSession) -> None:
    game.decide("JPN", 0, "sign")
    game.decide("JPN", 0, "sign")
    game.advance(START)
    game.decide("JPN", 0, "sign")  # A retry after a lost response.
    with pytest.raises(ActionRefusedError, match="closed"):
        game.decide("KOR", 0, "sign")
    with pytest.raises(ActionRefusedError, match="closed"):
        game.decide("JPN", 1, "arm")
    assert game.game.played == ({"JPN": "sign"},)


@pytest.mark.parametrize(("seat", "card"), [("JPN", "usa_ships"), ("JPN", "nonsense"), ("VNM", "sign")])
def test_card_not_in_hand_is_refused(game: ClassroomGameSession, seat: str, card: str) -> None:
    with pytest.raises(ActionRefusedError, match="card"):
        game.decide(seat, 0, card)
    assert game.game.chosen == {}


def test_double_click_counts_once(game: ClassroomGameSession) -> None:
    game.advance(START)
    game.advance(START)
    assert game.step == ["result", 1]
    game.step_back(["result", 1])
    game.step_back(["result", 1])
    assert game.step == START
    left = game.public_view()["left"]
    game.add_minute()
    game.add_minute()
    assert game.public_view()["left"] == pytest.approx(left + 60, abs=1)


def test_concurrent_advances_close_one_round(game: ClassroomGameSession) -> None:
    threads = [threading.Thread(target=game.advance, args=(START,)) for _ in range(2)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(60)
    assert game.step == ["result", 1]


def test_card_received_during_simulation_counts(game: ClassroomGameSession) -> None:
    game.decide("JPN", 0, "sign")
    with game.model_lock:  # the model is busy
        closing = threading.Thread(target=game.advance, args=(START,))
        closing.start()
        threading.Event().wait(0.05)
        game.decide("JPN", 0, "stay_ally")
        assert game.step == START
    closing.join(60)
    assert game.game.played == ({"JPN": "stay_ally"},)


@pytest.mark.slow
def test_game_can_end_early_and_resume(
    game: ClassroomGameSession, restart_session: Callable[[], ClassroomGameSession]
) -> None:
    game.skip_to_debrief(START)
    assert game.step == START  # a round is open
    with pytest.raises(ActionRefusedError, match="not ended"):
        game.get_debrief()
    close_round(game)
    game.skip_to_debrief(["result", 1])
    assert game.step == restart_session().step == ["debrief", 1]
    assert len(game.get_debrief()["years"]) == 1
    game.step_back(["debrief", 1])
    game.advance(["result", 1])
    assert game.step == ["decide", 1]


def test_step_back_restores_chosen_cards(
    game: ClassroomGameSession, restart_session: Callable[[], ClassroomGameSession]
) -> None:
    close_round(game)
    game.step_back(["result", 1])
    assert (game.step, game.game.chosen) == (START, CARDS)
    assert restart_session().game == game.game
    assert "type: decision" not in game.path.read_text().partition("game:")[0]


def test_second_phone_needs_the_seat_key(game: ClassroomGameSession) -> None:
    key = game.join("JPN", phone="first")
    with pytest.raises(ActionRefusedError, match="Another phone"):
        game.join("JPN", phone="second")
    assert game.join("JPN", phone="first") == key  # A retry after a lost response.
    assert game.join("", key.upper()) == key
    with pytest.raises(ActionRefusedError, match="not valid for any seat"):
        game.join("", "wrong")


def test_phone_holds_one_seat(game: ClassroomGameSession) -> None:
    """A phone that missed the answer to its first request asks for another seat."""
    game.join("AUS", phone="other")
    game.join("JPN", phone="first")
    game.join("KOR", phone="first")
    assert game.game.taken == ("AUS", "KOR")


@pytest.mark.parametrize("leaving", [("first", "second"), ("second", "first")])
def test_seat_is_free_once_its_last_phone_has_left(game: ClassroomGameSession, leaving: tuple[str, str]) -> None:
    key = game.join("JPN", phone="first")
    game.join("", key, phone="second")
    game.leave("JPN", leaving[0])
    assert game.phone_view(key)["own"]["seat"] == "JPN"
    assert not game.is_seat_available("JPN")
    game.join("KOR", phone=leaving[1])  # Its request to leave was lost.
    assert game.game.taken == ("KOR",)


def test_freed_seat_is_not_given_back_to_its_phone(game: ClassroomGameSession) -> None:
    game.join("JPN", phone="first")
    game.release_seat("JPN")
    game.join("JPN", phone="second")
    with pytest.raises(ActionRefusedError, match="Another phone"):
        game.join("JPN", phone="first")


@pytest.mark.parametrize(("seconds_played", "seconds_left"), [(300, 120), (500, 0)])
def test_countdown_stands_still_until_the_game_is_resumed(
    game: ClassroomGameSession,
    restart_session: Callable[[], ClassroomGameSession],
    monkeypatch: pytest.MonkeyPatch,
    seconds_played: int,
    seconds_left: int,
) -> None:
    """The round has 420 seconds."""

    def wait(seconds: float) -> None:
        for name in ("time", "monotonic"):
            now = getattr(time, name)() + seconds
            monkeypatch.setattr(time, name, lambda now=now: now)

    wait(seconds_played)
    version = game.version
    game.save_countdown()
    assert game.version == version  # No page is disturbed.
    wait(7 * 24 * 3600)
    resumed = restart_session()
    assert resumed.public_view()["left"] == pytest.approx(seconds_left, abs=2)
    resumed.add_minute()
    assert restart_session().public_view()["left"] == pytest.approx(seconds_left + 60, abs=2)


def test_locked_phone_keeps_its_seat(game: ClassroomGameSession) -> None:
    key = game.join("JPN", phone="first")
    game.last_seen["JPN"] -= 600
    (seat,) = (entry for entry in game.public_view()["seats"] if entry["taken"])
    assert (seat["asleep"], seat["available"]) == (True, False)
    with pytest.raises(ActionRefusedError, match="Another phone"):
        game.join("JPN", phone="second")
    assert game.phone_view(key)["own"]["seat"] == "JPN"
    assert game.list_sleeping_seats() == []


def test_abandoned_seat_can_be_taken_in_the_lobby(game: ClassroomGameSession) -> None:
    game.update_game(phase="lobby")
    key = game.join("JPN", phone="first")
    game.last_seen["JPN"] -= 600
    assert game.join("JPN", phone="second") != key
    with pytest.raises(ActionRefusedError, match="not valid for any seat"):
        game.phone_view(key)


def test_teacher_gets_a_hint_when_no_phone_joins_for_a_minute(game: ClassroomGameSession) -> None:
    teacher = game.game.keys["teacher"]
    game.update_game(phase="lobby")
    early = game.teacher_view(teacher)
    game.started -= 61
    late = game.teacher_view(teacher)
    assert (early["unreached"], late["unreached"]) == (False, True)
    assert late["version"] != early["version"]
    game.join("JPN")
    assert not game.teacher_view(teacher)["unreached"]


@pytest.mark.slow
def test_deal_is_advised_only_while_a_group_can_accept_it(game: ClassroomGameSession) -> None:
    game.get_analysis(game.snapshots[-1], "advice")
    key = game.join("JPN")
    alone = game.phone_view(key)
    assert alone["advice"]["deal"] is None
    assert [card["card"] for card in alone["cards"] if card["warning"]] == ["ask_america", "ask_china"]

    game.join("USA")
    together = game.phone_view(key)
    assert together["advice"]["deal"].startswith("Offer the United States a deal")
    assert [card["card"] for card in together["cards"] if card["warning"]] == ["ask_china"]


@pytest.mark.slow
def test_save_file_keeps_the_minutes_until_they_are_given_again(file: Path, game: ClassroomGameSession) -> None:
    for minutes in (3, 5):
        ClassroomGameSession(file, load_saved_game(file), minutes).update_game()
        resumed = ClassroomGameSession(file, load_saved_game(file))
        assert resumed.public_view()["left"] == pytest.approx(60 * minutes, abs=5)


@pytest.mark.slow
def test_edit_of_a_played_card_names_the_cards_file(file: Path, caplog: pytest.LogCaptureFixture) -> None:
    cards = file.with_name("mine.yaml")
    text = find_scenario_files("class")["asia"].read_text()
    cards.write_text(text)
    new = SaveFileGameSection(world=7, cards="mine.yaml", phase="decide")
    close_round(ClassroomGameSession(file, initialize_classroom_game(file, new)))

    cards.write_text(text.replace("commitment, change: 0.33", "commitment, change: 0.5"))
    assert "change: 0.5" in load_saved_game(file).snapshots[-1].scenario
    assert re.search(r"mine\.yaml has changed since .*class\.yaml was saved", caplog.text)

    cards.write_text(text.replace("usa_ships:", "usa_fleet:"))
    with pytest.raises(InputError, match=r"cannot play 'usa_ships'.*mine\.yaml"):
        load_saved_game(file)


def test_teacher_can_release_a_seat(game: ClassroomGameSession) -> None:
    key = game.join("JPN")
    game.release_seat("JPN")
    with pytest.raises(ActionRefusedError, match="not valid for any seat"):
        game.phone_view(key)
    assert game.join("JPN") != key


def test_staff_pages_require_their_own_keys(game: ClassroomGameSession) -> None:
    keys = game.game.keys
    assert game.teacher_view(keys["teacher"])["seats"][2]["key"] == keys["JPN"]
    for show, key in ((game.teacher_view, keys["projector"]), (game.projector_view, keys["JPN"])):
        with pytest.raises(ActionRefusedError, match="page"):
            show(key)


def test_phone_view_hides_other_seats_cards_and_keys(game: ClassroomGameSession) -> None:
    game.decide("KOR", 0, "sign")
    shown = game.phone_view(game.join("JPN"))
    assert [card["card"] for card in shown["cards"]][:2] == ["stay_ally", "sign"]
    assert not {"key", "chosen", "cards"} & {name for seat in shown["seats"] for name in seat}
    assert game.game.keys["KOR"] not in str(shown)


def read_edited_file(file: Path, old: str, new: str) -> str:
    """Edit the save file and return the error from reading it, checking that reading does not modify it."""
    text = file.read_text()
    assert old in text
    file.write_text(text.replace(old, new))
    with pytest.raises(InputError) as error:
        load_saved_game(file)
    assert file.read_text() == text.replace(old, new)
    return str(error.value)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("JPN: sign", "JPN: sing", r"game\.played\[0\]\.JPN: .*did you mean 'sign'"),
        ("JPN: sign", "JNP: sign", r"game\.played\[0\]\.JNP: .*did you mean 'JPN'"),
        ("JPN: sign", "JPN: usa_trade", r"game\.played\[0\]\.JPN: JPN cannot play 'usa_trade'"),
        ("format_version: 3", "format_version: 4\n  teams: 3", r"game\.format_version: .*format 4.*upgrade pactsim"),
        ("phase: result", "phase: resullt", r"game\.phase: .*"),
        ("phase: result", "phases: result", r"game\.phases: .*did you mean 'phase'"),
        ("world: 7", "world: x", r"game\.world: .*whole number"),
        ("extends: status_quo", "extends: us_retreat", r"extends: "),
        ("game:", "play:", r"class\.yaml: is not a saved game"),
        ("  - JPN", "  - JPM", r"game\.seats: .*did you mean 'JPN'"),
        ("beijing: status_quo", "beijing: status_qo", r"game\.beijing: .*did you mean 'status_quo'"),
    ],
)
def test_invalid_save_file_reports_located_error(
    game: ClassroomGameSession, file: Path, old: str, new: str, message: str
) -> None:
    close_round(game)
    place = r"class\.yaml:\d+:\d+: " if "not a saved game" not in message else ""
    assert re.search(place + message, read_edited_file(file, old, new))


@pytest.mark.slow
def test_save_file_records_its_format_and_model(
    game: ClassroomGameSession, file: Path, restart_session: Callable[[], ClassroomGameSession]
) -> None:
    close_round(game)
    assert f"format_version: 3\n  model_version: {MODEL_VERSION}\n" in file.read_text()
    assert restart_session().notices == []


@pytest.mark.slow
def test_card_that_is_unavailable_on_replay_is_kept_and_reported(
    file: Path, restart_session: Callable[[], ClassroomGameSession]
) -> None:
    """Only a member can stay in the pact or leave it, and Japan never signs."""
    file.write_text("game: {world: 7, phase: decide, played: [{JPN: stay_member}], chosen: {JPN: leave, KOR: arm}}")
    session = restart_session()
    _, played, chosen = session.notices
    assert played.startswith("Round 1: the card 'stay_member' of Japan is no longer available")
    assert chosen.endswith("It must choose again.")
    assert session.snapshots[1].state.plays["JPN"].card.key == "stay_ally"
    assert session.game.chosen == {"KOR": "arm"}

    session.step_back(session.step)
    session = restart_session()
    assert session.game.played == ({"JPN": "stay_member"},)
    session.step_back(session.step)
    assert (session.game.played, session.game.chosen) == ((), {})


def test_custom_deck_path_is_relative_to_save_file(file: Path) -> None:
    mine = file.with_name("mine.yaml")
    mine.write_text(find_scenario_files("class")["asia"].read_text().replace("Who signs?", "Who dares?"))
    game = initialize_classroom_game(file, SaveFileGameSection(world=7, cards="mine.yaml"))
    write_game_save_file(file, game.game, game.snapshots[0])
    assert load_saved_game(file).deck.rounds[0].title == "Who dares?"
    mine.write_text(mine.read_text().replace("title: Who dares?", "titel: Who dares?"))
    with pytest.raises(InputError, match=r"mine\.yaml:\d+:\d+: .*titel"):
        load_saved_game(file)


@pytest.mark.slow
def test_save_file_needs_only_the_game_section(
    game: ClassroomGameSession, file: Path, restart_session: Callable[[], ClassroomGameSession]
) -> None:
    close_round(game)
    file.write_text("game:" + file.read_text().partition("\ngame:")[2])
    other = restart_session()
    other.update_game()
    assert other.game == game.game
    assert file.read_text().startswith("#")


@pytest.mark.parametrize("checksum", ["12345e678901", "012345678901"])
def test_game_resumes_if_the_checksum_of_its_cards_looks_like_a_number(
    file: Path, game: ClassroomGameSession, checksum: str
) -> None:
    write_game_save_file(file, game.game.model_copy(update={"cards_checksum": checksum}), game.snapshots[0])
    assert load_saved_game(file).game.keys == game.game.keys
