"""Commands are quoted for the shell of the system."""

from __future__ import annotations

from pathlib import Path

import pytest

from sim.common.utils.quoting import format_shell_command


@pytest.mark.parametrize(
    ("argument", "posix", "windows"),
    [
        ("B:policies.tariffs.change=25", "B:policies.tariffs.change=25", "B:policies.tariffs.change=25"),
        ("members.end>=1", "'members.end>=1'", '"members.end>=1"'),
        ("add=[BRN, KHM]", "'add=[BRN, KHM]'", '"add=[BRN, KHM]"'),
        (r"results\run-1", r"'results\run-1'", r"results\run-1"),
        ("C:\\My results\\", "'C:\\My results\\'", '"C:\\My results\\\\"'),
        ('title="A & B"', "'title=\"A & B\"'", '"title=""A & B"""'),
        ("", "''", '""'),
        (Path("my results"), "'my results'", '"my results"'),
    ],
)
def test_argument_is_quoted(argument: str | Path, posix: str, windows: str) -> None:
    for platform, expected in (("linux", posix), ("win32", windows)):
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("sys.platform", platform)
            command = format_shell_command(["pactsim", argument])
        assert command == f"pactsim {expected}"
