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


def test_allies_among_themselves_are_not_counted_as_lost(run_cli: RunCli) -> None:
    mine = write_scenario("type: formal_pact, start: 2027, invited: [JPN, PHL], led: false, in_force: true")
    options = ("status_quo", mine, *OPTIONS, "--until", "2027")
    rows = json.loads(run_cli("compare", *options, "--json").out)["comparison"]
    (count,) = (row for row in rows if (row["outcome"], row["scope"]) == ("hub_countries.end", "all"))
    assert count["difference"] == pytest.approx(0, abs=0.1)
    assert "Countries with the US" in run_cli("compare", *options).out


def test_page_shows_the_count_beside_a_pact_without_the_us() -> None:
    pact = {"type": "formal_pact", "start": 2027, "invited": ["JPN", "PHL"], "led": False}
    answer = sim.answer({"scenario": {"extends": "status_quo", "horizon": 2028, "policies": [pact]}, "worlds": 2})
    labels = answer["overview"]["labels"]
    assert any(label.startswith("Countries with the US") and "not counting" not in label for label in labels)
    assert len(answer["say"]["cells"]) == len(labels)
