"""Fixtures that share one initial game state between sessions."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from sim.extras.classroom.save_file import (
    RestoredClassroomGame,
    SaveFileGameSection,
    initialize_classroom_game,
    load_saved_game,
)
from sim.extras.classroom.session import ClassroomGameSession


@pytest.fixture(scope="session")
def new_game() -> RestoredClassroomGame:
    """A new game that nobody has joined."""
    return initialize_classroom_game(Path("class.yaml"), SaveFileGameSection(world=7))


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Path of the save file."""
    return tmp_path / "class.yaml"


@pytest.fixture
def game(new_game: RestoredClassroomGame, file: Path) -> ClassroomGameSession:
    """A game in its first round, before anybody has chosen a card."""
    session = ClassroomGameSession(file, new_game._replace(snapshots=[*new_game.snapshots]), minutes=7)
    session.update_game(phase="decide")
    return session


@pytest.fixture
def restart_session(file: Path) -> Callable[[], ClassroomGameSession]:
    """A function that starts a new session from the save file, as after a crash."""
    return lambda: ClassroomGameSession(file, load_saved_game(file), minutes=7)
