"""The README's pictures and findings agree with what the model prints.

`test_manual_examples.py` runs the commands of the README and the tutorial, and compares their output with the `text`
blocks. Most findings are therefore checked against those blocks, without another simulation.
"""

from __future__ import annotations

import re
from pathlib import Path

import manual
import pytest

import sim
from sim.evidence.loader import Evidence
from sim.extras.gallery import GALLERY_PARTS

README = manual.read_page("README.md").replace("\N{MINUS SIGN}", "-")
FIRST_SCREEN, _, _ = README.partition("\n## ")
PROSE = " ".join(manual.strip_fenced_blocks(README).split())
MAIN_COMPARISON = " ".join(manual.read_page("sim/docs/tutorial.md").split("```text")[1].partition("```")[0].split())


def read_matrix_row(scenario: str) -> dict[str, int]:
    """Return each country's change in a row of the README's matrix that has no blank."""
    header, row = (re.search(rf"^{name} (.*)", README, re.MULTILINE)[1] for name in ("Scenario", scenario))
    return dict(zip(header.split(), map(int, row.split()), strict=True))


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


def test_the_model_is_described_with_all_its_countries() -> None:
    listed = re.search(r"The countries are (.*?)\.", PROSE)[1].replace("the ", "")
    assert sorted(re.split(", | and ", listed)) == sorted(sim.countries()["name"])


def test_chance_of_the_pact_is_as_printed() -> None:
    chance = re.search(r"it (forms by 2035 in \d+% of runs)", PROSE)[1]
    highest, lowest = re.search(r"(\d+%) where that `readiness` is low, and (\d+%) where it is high", PROSE).groups()
    assert f"The pact {chance}" in MAIN_COMPARISON
    assert f"readiness without joint planning” alone makes the chance {lowest} to {highest}" in MAIN_COMPARISON
    assert re.search(r"Australia \d+% trade with China Japan \d+% article 9", MAIN_COMPARISON)


def test_effects_of_the_imposed_pact_are_as_printed(evidence: Evidence) -> None:
    for outcome in ("Defenders win a clash, %", "Crises by 2045"):
        assert re.search(rf"{outcome} \S+ \S+ \+[\d.]+ ", MAIN_COMPARISON), "the imposed pact must clearly raise it"
    provocation = evidence.law["provocation"]
    assert f"from {provocation.low:g} to {provocation.high:g}, around {provocation.value:g}." in PROSE


@pytest.mark.slow
@pytest.mark.parametrize("sign", [-1, 1])
def test_effect_on_crises_turns_at_the_stated_provocation(sign: int) -> None:
    threshold = float(re.search(r"Below about ([\d.]+), the pact brings fewer crises", PROSE)[1])
    pact = {"name": "pact", "extends": "asian_nato", "policies": [{"id": "pact", "in_force": True}]}
    study = sim.compare("status_quo", pact, sets={"provocation": threshold + 0.1 * sign}, replicates=600, workers=1)
    effect = study.difference("crises")
    assert min(sign * effect.low, sign * effect.high) > 0


def test_tariffs_push_every_country_away_in_the_matrix() -> None:
    changes = read_matrix_row("tariffs_rise")
    assert max(changes.values()) < 0
    assert f"Japan's {changes['JPN']} becomes" in PROSE


@pytest.mark.slow
def test_tariffs_that_leave_trust_intact_hardly_move_allies() -> None:
    study = sim.compare("status_quo", "tariffs_rise", sets={"tariff_trust": 0}, replicates=300, workers=1)
    with_distrust = read_matrix_row("tariffs_rise")
    changes = {code: 100 * study.difference("alignment.end", of=code).value for code in with_distrust}
    assert f"becomes {changes['JPN']:.0f}, but Malaysia, Thailand and Vietnam still move by over 10" in PROSE
    assert max(changes[code] for code in ("MYS", "THA", "VNM")) < -10
    assert all(changes[code] > with_distrust[code] / 2 for code in ("AUS", "JPN", "KOR", "PHL"))


def test_readme_stays_short() -> None:
    assert len(README.splitlines()) < 178
    assert len(README.split()) < 1300
