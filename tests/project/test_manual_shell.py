"""The manual's commands mean the same when they are pasted into bash, zsh or PowerShell."""

from __future__ import annotations

import manual
import pytest


@pytest.mark.parametrize("name", manual.PAGES)
def test_commands_can_be_pasted(name: str) -> None:
    page = manual.read_page(name)
    commands = [example.text for example in manual.extract_examples(page) if example.kind == "command"]
    lines = manual.list_shell_lines(page) + commands
    assert {line: hazards for line in lines if (hazards := manual.list_shell_hazards(line))} == {}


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
    assert manual.list_shell_hazards(found)
