"""A country's screen has its largest effect, and no table takes allies in a pact of their own for lost."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from cli_results import RunCli

pytestmark = pytest.mark.slow

OPTIONS = ("--runs", "40", "--workers", "1", "--no-figures")


def write_scenario(policy: str) -> str:
    Path("mine.yaml").write_text(f"extends: status_quo\npolicies: [{{{policy}}}]\n", encoding="utf-8")
    return "mine.yaml"


@pytest.mark.parametrize("selection", [("--country", "Philippines"), ("--outcome", "alignment")])
def test_selection_gives_the_peak_of_a_fading_effect(run_cli: RunCli, selection: tuple[str, str]) -> None:
    mine = write_scenario("type: government, countries: [PHL], orientation: -1, start: 2028, end: 2034")
    screen = run_cli("compare", "status_quo", mine, *selection, *OPTIONS, "--quick").out
    assert re.search(r"Earlier effects fade: Philippines \N{MINUS SIGN}0\.[12]\d in 2034", screen)


def test_smaller_workforce_shows_in_gdp(run_cli: RunCli) -> None:
    screen = run_cli("compare", "status_quo", "--set", "Korea.working_age_change=-44", *OPTIONS, "--quick").out
    (after,) = re.findall(r"GDP before losses, baseline = 100 +100 +(\d+)", screen)
    # The workforce shrinks to 0.56 instead of 0.797 in 15 years, and there are 19.
    assert int(after) == pytest.approx(100 * (0.56 / 0.797) ** (19 / 15), abs=3)


@pytest.mark.parametrize(
    "commands",
    [
        [("compare", "status_quo", "mine.yaml", "--details"), ("explain", "latest")],
        [("sweep", "mine.yaml", "--vary", "pact.led=true,false")],
        [("sweep", "mine.yaml", "--set", "pact.led=true", "--vary", "pact.led=true,false")],
    ],
)
def test_allies_among_themselves_are_not_counted_as_lost(run_cli: RunCli, commands: list[tuple[str, ...]]) -> None:
    write_scenario("id: pact, type: formal_pact, start: 2027, invited: [JPN, PHL], led: false, in_force: true")
    for command in commands:
        result = run_cli(*command, *(() if command[0] == "explain" else (*OPTIONS, "--until", "2028")))
        assert "Crises" in result.out
        assert not re.search(r"(Countries|Capability)\s+with\s+(the US|neither)|With the US", result.out)


def test_export_of_a_sweep_of_the_leader_keeps_its_count(run_cli: RunCli) -> None:
    run_cli("sweep", "asian_nato", "--vary", "pact.led=true,false", *OPTIONS, "--until", "2028")
    run_cli("export", "--table", "main", "-o", "sheets")
    texts = [file.read_text(encoding="utf-8-sig") for file in Path("sheets").glob("*.csv")]
    assert any("Countries with the US in 2028,Countries with China in 2028" in text for text in texts)
