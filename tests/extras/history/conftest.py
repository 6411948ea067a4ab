"""The built-in history, and a copy of it for tests to edit."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from sim.evidence.history_loader import load_alignment_history
from sim.evidence.history_records import AlignmentHistory
from sim.evidence.loader import load_evidence

SEEDS = Path(__file__).parents[3] / "seeds"


@pytest.fixture(scope="session")
def record() -> AlignmentHistory:
    return load_alignment_history(load_evidence(SEEDS))


@pytest.fixture
def edit_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str, str, str], Path]:
    """Return a function that replaces the first occurrence of a text in a copied file and returns the copy's folder."""
    monkeypatch.chdir(tmp_path)
    copy = tmp_path / "seeds"
    shutil.copytree(SEEDS, copy)

    def replace(file: str, old: str, new: str) -> Path:
        path = copy / "history" / file
        text = path.read_text(encoding="utf-8")
        assert old in text, f"{old!r} does not occur in {file}"
        path.write_text(text.replace(old, new, 1), encoding="utf-8")
        return copy

    return replace
