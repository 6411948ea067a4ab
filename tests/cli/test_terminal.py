"""Output does not depend on the kind of console more than it has to."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from sim.cli.terminal import stdout_console


@pytest.mark.slow
def test_results_are_not_rewrapped_in_a_narrow_console(inside: Callable[..., Any]) -> None:
    arguments = ("compare", "status_quo", "asian_nato", "--runs", "12", "--until", "2030", "--no-figures")
    live = inside(*arguments, COLUMNS="60").out.splitlines()
    narrow, normal = (inside("results", "latest", COLUMNS=width).out.splitlines() for width in ("60", "80"))
    long_lines = [line for line in normal[:20] if len(line) > 60]
    assert long_lines
    assert narrow == normal
    assert set(long_lines) <= set(live)


def test_pipe_on_windows_has_the_full_width(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("rich.console.detect_legacy_windows", lambda: True)
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setenv("LINES", "25")
    line = " ".join(["word"] * 16) + "s"
    stdout_console().print(line)
    assert capsys.readouterr().out == f"{line}\n"
