"""Output does not depend on the kind of console more than it has to."""

from __future__ import annotations

import io
import sys

import pytest
from cli_results import RunCli

from sim.cli.terminal import run_tolerating_broken_pipe, stdout_console


@pytest.mark.slow
def test_results_are_not_rewrapped_in_a_narrow_console(run_cli: RunCli) -> None:
    arguments = ("compare", "status_quo", "asian_nato", "--runs", "12", "--until", "2030", "--no-figures")
    live = run_cli(*arguments, COLUMNS="60").out.splitlines()
    narrow, normal = (run_cli("results", "latest", COLUMNS=width).out.splitlines() for width in ("60", "80"))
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


@pytest.mark.parametrize(
    ("encoding", "expected"),
    [("cp932", "-20 pt . -"), ("cp949", "-20 pt . -"), ("gbk", "-20 pt . -"), ("cp1252", "-20\xa0pt \xb7 -")],
)
def test_symbols_take_one_column_in_every_code_page(
    monkeypatch: pytest.MonkeyPatch, encoding: str, expected: str
) -> None:
    written = io.BytesIO()
    monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(written, encoding=encoding))
    text = "\N{MINUS SIGN}20\N{NO-BREAK SPACE}pt \N{MIDDLE DOT} \N{BOX DRAWINGS LIGHT HORIZONTAL}"
    run_tolerating_broken_pipe(lambda: sys.stdout.write(text))
    assert written.getvalue().decode(encoding) == expected


@pytest.mark.parametrize("command", ["scenarios", "levers"])
def test_console_without_a_width_has_80_columns(run_cli: RunCli, command: str) -> None:
    assert run_cli(command, COLUMNS="0").out == run_cli(command, COLUMNS="80").out != ""


@pytest.mark.parametrize(
    ("command", "name", "description"),
    [("scenarios", "  status_quo", "    What if nothing"), ("levers", "formal_pact", "  A")],
)
def test_narrow_console_has_descriptions_below_names(
    run_cli: RunCli, command: str, name: str, description: str
) -> None:
    lines = run_cli(command, COLUMNS="20").out.splitlines()
    assert lines[lines.index(name) + 1].startswith(description)
    assert max(map(len, lines)) <= 20


@pytest.mark.parametrize("columns", ["1", "26"])
def test_claims_of_a_lever_are_listed_in_a_very_narrow_console(run_cli: RunCli, columns: str) -> None:
    result = run_cli("levers", "formal_pact", COLUMNS=columns)
    assert result.code == 0
    assert "Relatedclaims" in "".join(result.out.split())
