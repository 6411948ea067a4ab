"""The manual's commands mean the same when they are pasted into bash, zsh or PowerShell."""

from __future__ import annotations

import re

import manual
import pytest

QUOTED = re.compile(r""""[^"]*"|'[^']*'""")
HAZARDS = {
    r"(^|\s)#": "zsh and cmd.exe pass a comment to the program",
    r"[*?\[]": "zsh refuses a pattern that matches no file",
    r"\s=\S": "zsh replaces =word with the path of a program",
}
PACTSIM_HAZARDS = {
    r"[{}()]|\s@": "PowerShell evaluates brackets and @name",
    r"&&": "Windows PowerShell has no &&",
    r"\\$": "PowerShell does not continue a line after a backslash",
}


def list_hazards(line: str) -> list[str]:
    """Return the reasons why some shell would misread a line."""
    hazards = HAZARDS | PACTSIM_HAZARDS if line.startswith("pactsim ") else HAZARDS
    unquoted = QUOTED.sub("text", line)
    return [reason for pattern, reason in hazards.items() if re.search(pattern, unquoted)]


@pytest.mark.parametrize("name", manual.PAGES)
def test_commands_can_be_pasted(name: str) -> None:
    page = manual.read_page(name)
    commands = [example.text for example in manual.extract_examples(page) if example.kind == "command"]
    lines = manual.list_shell_lines(page) + commands
    assert {line: hazards for line in lines if (hazards := list_hazards(line))} == {}


@pytest.mark.parametrize(
    "line",
    [
        "pip install .  # install",
        "# install",
        "pip install .[test]",
        "pactsim compare asian_nato --set KOR.gdp*=2",
        "pactsim compare asian_nato --set KOR.gdp =2",
        "pactsim run asian_nato --set policies+={type:tariff}",
    ],
)
@pytest.mark.parametrize("language", ["sh", "bash", "powershell", ""])
def test_hazard_is_found(language: str, line: str) -> None:
    (found,) = manual.list_shell_lines(f"```{language}\n{line}\n```\n")
    assert list_hazards(found)
