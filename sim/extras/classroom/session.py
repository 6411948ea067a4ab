"""A running game: its phases, the actions of players and teacher, and the data that their pages show."""

from __future__ import annotations

import secrets
import time
import traceback
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from threading import Condition, Lock
from typing import Any

from sim.common.utils.formatting import add_article_to_country_name, join_words
from sim.errors import PactsimError
from sim.extras.classroom.advice import compute_player_advice, compute_player_lead_over_model, select_acceptable_deal
from sim.extras.classroom.debrief import build_game_debrief_data
from sim.extras.classroom.deck import ActionCard
from sim.extras.classroom.game import CardChoices, ClassroomGameState
from sim.extras.classroom.save_file import (
    GAME_FORMAT_VERSION,
    RestoredClassroomGame,
    RoundSnapshot,
    generate_access_key,
    list_saved_game_replay_warnings,
    render_game_save_file,
    write_game_save_file,
)

SEAT_TIMEOUT_SECONDS = 120.0
"""Time without a request after which a phone counts as asleep. Only in the lobby can another then take its seat."""

CONNECTION_HINT_SECONDS = 60.0
"""Time without any phone after which the teacher is told what may block the network."""

COUNTDOWN_SAVE_SECONDS = 5
"""Time after which a running countdown is saved again, and so about the most that a crash adds to a round."""


class ActionRefusedError(Exception):
    """An action is not allowed. The message is shown to the player or teacher."""


class FairLock:
    """A lock that lets a waiting thread go ahead of the thread that has just released it."""

    def __init__(self) -> None:
        self._next = Lock()
        self._busy = Lock()

    def __enter__(self) -> None:
        with self._next:
            self._busy.acquire()

    def __exit__(self, *_: object) -> None:
        self._busy.release()


class ClassroomGameSession:
    """A running game, shared by the server's threads.

    Hold `changed` while calling an action or a view. Do not hold it while calling `advance`, `get_debrief`,
    `run_analyses` or `get_analysis`, which run the model.

    Args:
        path: Save file of the game.
        loaded: Game that was read from the file or newly started.
        minutes: Duration of a round, which replaces the one in the save file. A new one restarts the countdown.

    Attributes:
        snapshots: Snapshot at the start of the game and after each round played.
        notices: Sentences on how the replayed rounds may differ from those that the class played.
        changed: Condition that guards the session and is notified of every change.
        address: URL at which phones reach the server.
        address_choices: Description of each URL that the teacher can choose instead, by URL.
        has_phone_connected: Whether a phone has used a seat since the server started.
        deadline: Monotonic time at which the countdown ends.
        phones: Seat of each phone, by the phone's identifier.
        last_seen: Monotonic time of each seat's last request.
        model_lock: Lock held while the model runs.
    """

    def __init__(self, path: Path, loaded: RestoredClassroomGame, minutes: float | None = None) -> None:
        self.path = path
        self.game, self.deck, self.snapshots = loaded
        self._saved_content = render_game_save_file(path, self.game, self.snapshots[-1])
        self.notices = list_saved_game_replay_warnings(loaded)
        chosen = _select_playable_cards(self.game.chosen, self.snapshots[-1])
        minutes = minutes or self.game.minutes
        seconds_left = self.game.seconds_left
        if seconds_left is None or minutes != self.game.minutes:
            seconds_left = round(60 * minutes)
        changes = {"format_version": GAME_FORMAT_VERSION, "chosen": chosen, "minutes": minutes}
        self.game = self.game.model_copy(update=changes)
        self.changed = Condition()
        # Start from the clock, so that a page left open across a restart sees a new version.
        self.change_count = time.time_ns()
        self.address = ""
        self.address_choices: dict[str, str] = {}
        self.has_phone_connected = False
        self.phones: dict[str, str] = {}
        now = time.monotonic()
        self.started = now
        self.deadline = now + seconds_left
        self.last_seen = dict.fromkeys(self.game.taken, now)
        self.last_extended = 0.0
        self.model_lock = FairLock()
        self.ended = False

    @property
    def seconds_left(self) -> int:
        """Time that remains of the countdown."""
        return max(0, round(self.deadline - time.monotonic()))

    def update_game(self, snapshots: list[RoundSnapshot] | None = None, **changes: Any) -> None:
        """Save the countdown and any changes to the game record, then apply them. A failure changes nothing."""
        snapshots = snapshots or self.snapshots
        is_round_open = changes.get("phase", self.game.phase) == "decide"
        game = self.game.model_copy(update={"seconds_left": self.seconds_left if is_round_open else None, **changes})
        self._saved_content = write_game_save_file(self.path, game, snapshots[-1], self._saved_content)
        self.snapshots = snapshots
        self.game = game
        if seconds_left := changes.get("seconds_left"):
            self.deadline = time.monotonic() + seconds_left
        if changes:
            self.notify_pages()

    def save_countdown(self, tolerance: int = 0) -> None:
        """Save the game if its countdown has run for more than `tolerance` seconds since it was last saved."""
        if (self.game.seconds_left or 0) - self.seconds_left > tolerance:
            with suppress(PactsimError):  # The next action reports a file that cannot be written.
                self.update_game()

    def notify_pages(self) -> None:
        """Wake all requests that are waiting for a change."""
        with self.changed:
            self.change_count += 1
            self.changed.notify_all()

    def end(self) -> None:
        """End the session and wake all waiting threads."""
        self.ended = True
        self.notify_pages()

    # Player actions

    def find_seat(self, key: str) -> str:
        """Return the seat that a key belongs to."""
        for seat in self.deck.seats:
            if _access_keys_match(self.game.keys[seat], key.strip().lower()):
                return seat
        raise ActionRefusedError("This key is not valid for any seat. Ask your teacher.")

    def join(self, seat: str, key: str = "", phone: str = "") -> str:
        """Take an available seat, or join a seat with its key.

        Args:
            seat: Code of the seat. Ignored if a key is given.
            key: Key of the seat, if the group has one.
            phone: Identifier of the phone. If a response was lost, it can ask again for that seat or for another.

        Returns:
            The key of the seat.
        """
        previous_seat = self.phones.get(phone)
        if key:
            seat = self.find_seat(key)
        elif seat not in self.deck.seats:
            raise ActionRefusedError("There is no such seat.")
        elif seat != previous_seat:
            if not self.is_seat_available(seat):
                raise ActionRefusedError("Another phone has this seat. Type its key, or ask your teacher.")
            self.release_seat(seat)  # Lock out any absent phone.
        if seat not in self.game.taken:
            self.update_game(taken=(*self.game.taken, seat))
        if previous_seat and previous_seat != seat:
            self.leave(previous_seat, phone)
        self.record_phone_request(seat)
        if phone:
            self.phones[phone] = seat
        return self.game.keys[seat]

    def leave(self, seat: str, phone: str) -> None:
        """Take a phone from a seat, and free the seat unless another phone has it."""
        self.phones.pop(phone, None)
        if seat not in self.phones.values():
            self.release_seat(seat)

    def record_phone_request(self, seat: str) -> None:
        """Note that a seat's phone is connected, and update the pages if that is news."""
        is_news = not self.has_phone_connected or seat in self.list_sleeping_seats()
        self.last_seen[seat] = time.monotonic()
        self.has_phone_connected = True
        if is_news:
            self.notify_pages()

    def is_seat_available(self, seat: str) -> bool:
        """Return whether a phone can take a seat without its key. After the lobby, a sleeping phone keeps its seat."""
        if seat not in self.game.taken:
            return True
        return self.game.phase == "lobby" and seat in self.list_sleeping_seats()

    def decide(self, seat: str, round_index: int, card: str | None) -> None:
        """Set a seat's card for a round, or withdraw it if `card` is None. Repeating a request has no effect."""
        game = self.game
        if game.phase != "decide" or round_index != len(game.played):
            if 0 <= round_index < len(game.played) and game.played[round_index].get(seat) == card:
                return  # The card arrived in time and only the response was lost.
            raise ActionRefusedError("Your last card came too late: the round was closed.")
        if card is not None and card not in self.snapshots[-1].hands.get(seat, {}):
            raise ActionRefusedError("You do not have this card.")
        if game.chosen.get(seat) != card:
            chosen = {code: key for code, key in game.chosen.items() if code != seat}
            if card is not None:
                chosen[seat] = card
            self.update_game(chosen=chosen)

    def list_sleeping_seats(self) -> list[str]:
        """List the taken seats whose phone has stopped polling, as a locked phone does."""
        cutoff = time.monotonic() - SEAT_TIMEOUT_SECONDS
        return [seat for seat in self.game.taken if self.last_seen.get(seat, 0.0) < cutoff]

    # Teacher actions

    @property
    def step(self) -> list[Any]:
        """Current phase and number of rounds played.

        The teacher's page sends the step that it shows with each action. An action for another step, such as the
        second click of a double click, is ignored.
        """
        return [self.game.phase, len(self.game.played)]

    def advance(self, seen_step: Sequence[Any]) -> None:
        """Close the current round, or else open the next round or the debrief.

        Closing a round runs the model, so the caller must not hold `changed`.
        """
        while True:
            with self.changed:
                game = self.game
                snapshot = self.snapshots[-1]
                if seen_step != self.step:
                    return
                if game.phase != "decide":
                    if snapshot.is_final:
                        self.update_game(phase="debrief")
                    else:
                        self.update_game(phase="decide", seconds_left=round(60 * game.minutes))
                    return
            with self.model_lock:
                next_snapshot = RoundSnapshot(snapshot.state.play_round(game.chosen), self.deck)
            with self.changed:
                # If a card arrived while the model was running, simulate the round again with it.
                if self.step == seen_step and self.game.chosen == game.chosen:
                    played = (*game.played, game.chosen)
                    self.update_game([*self.snapshots, next_snapshot], phase="result", played=played, chosen={})
                    return

    def skip_to_debrief(self, seen_step: Sequence[Any]) -> None:
        """Open the debrief before the last round. `step_back` resumes the game."""
        if seen_step == self.step and self.game.phase == "result":
            self.update_game(phase="debrief")

    def step_back(self, seen_step: Sequence[Any]) -> None:
        """Undo the last step. Undoing a result reopens its round, with the cards still chosen."""
        game = self.game
        if seen_step != self.step:
            return
        if game.phase == "debrief":
            self.update_game(phase="result")
        elif game.phase == "result":
            chosen = _select_playable_cards(game.played[-1], self.snapshots[-2])
            played = game.played[:-1]
            self.update_game(self.snapshots[:-1], phase="decide", played=played, chosen=chosen, seconds_left=60)
        elif game.phase == "decide":
            self.update_game(phase="result" if game.played else "lobby")  # Chosen cards are kept.

    def add_minute(self) -> None:
        """Extend the countdown by a minute. Two requests within a second count as one."""
        now = time.monotonic()
        if now - self.last_extended > 1:
            self.update_game(seconds_left=self.seconds_left + 60)
            self.last_extended = now

    def release_seat(self, seat: str) -> None:
        """Free a seat and replace its key, which sends its phones back to the start page."""
        if seat not in self.deck.seats:
            raise ActionRefusedError("There is no such seat.")
        if seat in self.game.taken:
            taken = tuple(code for code in self.game.taken if code != seat)
            self.update_game(taken=taken, keys={**self.game.keys, seat: generate_access_key(5)})
        self.phones = {phone: code for phone, code in self.phones.items() if code != seat}

    def check_staff_key(self, role: str, key: str) -> None:
        """Raise `ActionRefusedError` unless the key belongs to the role, "teacher" or "projector"."""
        if not _access_keys_match(self.game.keys[role], key):
            raise ActionRefusedError(f"This page is for the {role}. Its address is shown in the game's terminal.")

    # Page views

    @property
    def version(self) -> str:
        """Token that changes whenever the pages need to be updated."""
        return "-".join([str(self.change_count), str(self.needs_connection_hint), *self.list_sleeping_seats()])

    @property
    def needs_connection_hint(self) -> bool:
        """Whether phones are overdue. A game that began without any is played on paper and expects none."""
        expects_phones = self.game.phase == "lobby" or bool(self.game.taken)
        is_overdue = time.monotonic() - self.started > CONNECTION_HINT_SECONDS
        return expects_phones and is_overdue and not self.has_phone_connected

    def public_view(self) -> dict[str, Any]:
        """Return the data that every page may show."""
        game = self.game
        snapshot = self.snapshots[-1]
        sleeping = self.list_sleeping_seats()
        if game.phase in ("result", "debrief"):
            round_index = len(game.played) - 1
            news = snapshot.public
        else:
            round_index = len(game.played)
            news = {"standing": snapshot.public["standing"]}
        current_round = self.deck.rounds[round_index]
        return {
            "version": self.version,
            "phase": game.phase,
            "round": round_index,
            "rounds": len(self.deck.rounds),
            "years": [current_round.first, current_round.last],
            "left": self.seconds_left if game.phase == "decide" else None,
            "event": {"title": current_round.title, "text": current_round.text},
            **news,
            "seats": [
                {
                    **self.describe_seat(seat),
                    "taken": seat in game.taken,
                    "asleep": seat in sleeping,
                    "available": self.is_seat_available(seat),
                    "decided": seat in game.chosen,
                    "stance": snapshot.stance[seat],
                }
                for seat in self.deck.seats
            ],
        }

    def describe_seat(self, seat: str) -> dict[str, Any]:
        """Return a seat's name, goal and bars for the pages."""
        seat_spec = self.deck.seats[seat]
        name = add_article_to_country_name(seat_spec.name)
        return {
            "seat": seat,
            "name": name,
            "goal": seat_spec.goal,
            "bars": list(seat_spec.bars),
            "double": seat_spec.double,
            "power": seat_spec.is_power,
        }

    def describe_card(self, card: ActionCard) -> dict[str, str]:
        """Return a card for a phone, with a warning if it needs a seat that nobody plays."""
        empty = [self.describe_seat(seat)["name"] for seat, _ in card.required_cards if seat not in self.game.taken]
        warning = f"No phone plays {join_words(empty)}, and the model accepts no deals." if empty else ""
        return {"card": card.key, "title": card.title, "text": card.text, "warning": warning}

    def phone_view(self, key: str) -> dict[str, Any]:
        """Return the data for a group's phone. Without a key, return the public view."""
        if not key:
            return self.public_view()
        seat = self.find_seat(key)
        snapshot = self.snapshots[-1]
        self.record_phone_request(seat)
        view = self.public_view()
        view["own"] = {**self.describe_seat(seat), "key": self.game.keys[seat]}
        if self.game.phase == "decide":
            hand = snapshot.hands[seat]
            view["cards"] = [self.describe_card(card) for card in hand.values()]
            view["chosen"] = self.game.chosen.get(seat)
            advice = snapshot.analyses.get("advice", {}).get(seat)
            view["advice"] = select_acceptable_deal(advice, self.game.taken) if advice else None
        elif self.game.played:
            view["lead"] = snapshot.analyses.get("lead", {}).get(seat)
        return view

    def projector_view(self, key: str) -> dict[str, Any]:
        """Return the data for the projector's page."""
        self.check_staff_key("projector", key)
        return {**self.public_view(), "map": self.snapshots[-1].map, "address": self.address}

    def teacher_view(self, key: str) -> dict[str, Any]:
        """Return the data for the teacher's page, including each seat's key and cards."""
        self.check_staff_key("teacher", key)
        view = self.public_view()
        for entry in view["seats"]:
            seat = entry["seat"]
            hand = self.snapshots[-1].hands[seat]
            entry["key"] = self.game.keys[seat]
            entry["chosen"] = self.game.chosen.get(seat)
            entry["cards"] = [{"card": name, "title": card.title} for name, card in hand.items()]
        view["notices"] = self.notices
        view["ready"] = self.next_pending_analysis() is None
        view["address"] = self.address
        view["addresses"] = self.address_choices
        view["unreached"] = self.needs_connection_hint
        view["projector"] = f"/projector#{self.game.keys['projector']}"
        return view

    def get_debrief(self) -> Any:
        """Return the debrief of a finished game, computing it if necessary. It needs no key."""
        with self.changed:
            phase = self.game.phase
            snapshot = self.snapshots[-1]
        if phase != "debrief":
            raise ActionRefusedError("The game has not ended yet. Your teacher opens this page.")
        return self.get_analysis(snapshot, "debrief")

    # Background analyses

    def next_pending_analysis(self) -> str | None:
        """Return the name of the next analysis that the pages will need, or None if all are computed."""
        snapshot = self.snapshots[-1]
        is_over = snapshot.is_final or self.game.phase == "debrief"
        needed = ("lead", "debrief" if is_over else "advice")
        return next((name for name in needed if name not in snapshot.analyses), None)

    def run_analyses(self) -> None:
        """Compute pending analyses until the session ends. Call this in a background thread."""
        while True:
            with self.changed:
                self.changed.wait_for(lambda: self.ended or self.next_pending_analysis())
                snapshot = self.snapshots[-1]
                name = self.next_pending_analysis()
            if self.ended or not name:
                return
            try:
                self.get_analysis(snapshot, name)
            except Exception:  # The game can continue without the analysis.
                traceback.print_exc()
                snapshot.analyses[name] = {}
            self.notify_pages()

    def get_analysis(self, snapshot: RoundSnapshot, name: str) -> Any:
        """Return one of `ANALYSES` for a snapshot, computing it on first use."""
        with self.model_lock:
            if not snapshot.analyses.get(name):
                snapshot.analyses[name] = ANALYSES[name](snapshot.state)
            return snapshot.analyses[name]


def _select_playable_cards(chosen: CardChoices, snapshot: RoundSnapshot) -> dict[str, str]:
    """Return the chosen cards that are in their seat's hand. A replayed game may record others."""
    return {seat: card for seat, card in chosen.items() if card in snapshot.hands[seat]}


def _compute_score_leads_over_model(state: ClassroomGameState) -> dict[str, float]:
    """Return the lead over the model of each seat that has played a card."""
    played = {seat for cards in state.played for seat in cards}
    return {seat: compute_player_lead_over_model(state, seat) for seat in played}


ANALYSES: dict[str, Callable[[ClassroomGameState], Any]] = {
    "lead": _compute_score_leads_over_model,
    "advice": lambda state: {seat: compute_player_advice(state, seat) for seat in state.deck.seats},
    "debrief": build_game_debrief_data,
}
"""Slow computations that run in the background, by name."""


def _access_keys_match(expected: str, given: str) -> bool:
    """Compare two keys in constant time."""
    return secrets.compare_digest(expected.encode(), given.encode())
