"""The tutorial's file is the one that `new` writes, and what it says about results that it does not show is true."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import manual
import pytest

import sim
from sim.cli import main

SIZE: dict[str, Any] = {"replicates": 100, "workers": 1}


def read_tutorial_file(name: str) -> str:
    """Return the text of a file that the tutorial shows."""
    examples = manual.extract_examples(manual.read_page("sim/docs/tutorial.md"))
    (text,) = (example.text for example in examples if example.file_name == name)
    return text


def test_the_shown_lines_are_those_of_a_new_file_after_the_two_edits(tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    assert main(["new", str(path)]) == 0
    text = path.read_text(encoding="utf-8")
    text = text.replace("Japan,              0.48", "Japan,              0.30")
    text = text.replace("#  - {type: tariff", "  - {type: tariff")
    edited = [line.partition("#")[0].rstrip() for line in text.splitlines()]

    shown = read_tutorial_file("mine.yaml").splitlines()[1:]

    assert [line for line in shown if line not in edited] == []


@pytest.mark.slow
@pytest.mark.release
def test_less_trade_with_china_undoes_less_than_half_of_the_move(tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    path.write_text(read_tutorial_file("mine.yaml"), encoding="utf-8")

    move = sim.compare("status_quo", path, **SIZE).difference("alignment")
    tweak = sim.compare(path, sets=["all.trade_dependence*=0.5"], **SIZE).difference("alignment")

    assert tweak.low > 0
    assert tweak.high < -0.5 * move.value
