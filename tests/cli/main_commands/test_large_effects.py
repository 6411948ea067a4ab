"""A country's screen has its largest effect, and no table takes allies in a pact of their own for lost."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from cli_results import RunCli

import sim

pytestmark = pytest.mark.slow

OPTIONS = ("--runs", "40", "--workers", "1", "--no-figures")


def write_scenario(policy: str) -> str:
    Path("mine.yaml").write_text(f"extends: status_quo\npolicies: [{{{policy}}}]\n", encoding="utf-8")
    return "mine.yaml"


@pytest.mark.parametrize("selection", [("--country", "Philippines"), ("--outcome", "alignment")])
def test_selection_gives_the_peak_of_a_fading_effect(run_cli: RunCli, selection: tuple[str, str]) -> None:
    mine = write_scenario("type: government, countries: [PHL], orientation: -1, start: 2028, end: 2034")
    screen = run_cli("compare", "status_quo", mine, *selection, *OPTIONS, "--quick").out
    assert re.search(r"(Earlier effects fade: Philippines|Alignment .*) \N{MINUS SIGN}0\.[12]\d in 2034", screen)


def test_smaller_workforce_shows_in_gdp(run_cli: RunCli) -> None:
    change = ("--set", "Korea.working_age_change=-44")
    screen = run_cli("compare", "status_quo", *change, "--outcome", "gdp.Korea", *OPTIONS, "--quick").out
    before, after = re.search(r"^South Korea +([\d.]+) +([\d.]+)", screen.replace(",", ""), re.MULTILINE).groups()
    # The workforce shrinks to 0.56 instead of 0.797 in 15 years, and there are 19.
    assert 100 * float(after) / float(before) == pytest.approx(100 * (0.56 / 0.797) ** (19 / 15), abs=3)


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


@pytest.mark.parametrize(
    "command",
    [
        ("compare", "status_quo", "mine.yaml"),
        ("sweep", "mine.yaml", "--vary", "tariff=0,30"),
        ("sweep", "asian_nato", "--vary", "pact.led=true,false"),
    ],
)
def test_exports_keep_the_count_that_screens_leave_out(run_cli: RunCli, command: tuple[str, ...]) -> None:
    write_scenario("id: pact, type: formal_pact, start: 2027, invited: [JPN, PHL], led: false, in_force: true")
    data = json.loads(run_cli(*command, *OPTIONS, "--until", "2028", "--json").out)
    rows = data["comparison" if command[0] == "compare" else "baseline_effects"]
    assert "hub_countries.end" in {row["outcome"] for row in rows}

    run_cli("export", "--table", "main", "-o", "sheets")
    texts = [file.read_text(encoding="utf-8-sig") for file in Path("sheets").glob("*.csv")]
    assert any(re.search(r'(^|,)"?Countries with the US', text, re.MULTILINE) for text in texts)


def test_answer_keeps_the_count_and_says_whom_it_leaves_out() -> None:
    pact = {"type": "formal_pact", "start": 2027, "invited": ["JPN", "PHL"], "led": False}
    answer = sim.answer({"scenario": {"extends": "status_quo", "horizon": 2028, "policies": [pact]}, "worlds": 2})
    labels = answer["overview"]["labels"]
    assert any("Countries with the US" in label and "not counting members" in label for label in labels)
    assert len(answer["say"]["cells"]) == len(labels)
