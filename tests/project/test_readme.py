"""The README's pictures, numbers and overrides agree with the commands beside them.

`test_manual_examples.py` runs its commands, and compares their output with its `text` blocks.
"""

from __future__ import annotations

import re
from pathlib import Path

import manual
import pytest

from sim.extras.gallery import GALLERY_PARTS
from sim.scenario.loader import load_scenario

README = manual.read_page("README.md")
FIRST_SCREEN, _, _ = README.partition("\n## ")


def find_gallery_command(picture: str) -> str:
    """Return the command from whose study the gallery copies a picture."""
    folder = f"{Path(picture).parent.name}/"
    (command,) = (command for command, files in GALLERY_PARTS.values() if folder in files.values())
    return command


def test_first_screen_has_the_overview_and_both_set_up_commands() -> None:
    assert "results/example/overview.png" in FIRST_SCREEN
    assert len(manual.list_shell_lines(FIRST_SCREEN)) == 2
    assert len(FIRST_SCREEN.splitlines()) <= 20


@pytest.mark.parametrize("picture", re.findall(r"results/\w+/\w+\.png", README))
def test_picture_comes_from_the_command_in_its_section(picture: str) -> None:
    (section,) = (section for section in README.split("\n## ") if picture in section)
    assert f"pactsim {find_gallery_command(picture)}" in section


def test_shares_of_runs_stand_only_in_checked_output() -> None:
    assert "% of runs" in README
    assert not re.findall(r"\d+% of (?:[\d,]+ )?runs", manual.strip_fenced_blocks(README))


def test_overrides_in_the_table_are_valid() -> None:
    table = README.partition("| To change | `--set` |")[2].partition("\n\n")[0]
    overrides = re.findall(r"`([^`]+)`", table)
    assert len(overrides) > 10
    for override in overrides:
        assert load_scenario("asian_nato", [override]).resolved() != load_scenario("asian_nato").resolved()


def test_readme_stays_short() -> None:
    assert len(README.splitlines()) < 178
    assert len(README.split()) < 1400
