"""Tests of parameter ranges in custom countries."""

from __future__ import annotations

from pathlib import Path

import pandas as pd
import pytest
from cli_results import RunCli

import sim

GULF = """\
title: The Gulf
horizon: {start: 2026, end: 2028}
powers:
  IRN: {name: Iran, role: challenger, latitude: 35.7, longitude: 51.4, gdp: 430, gdp_ppp: 1700, growth_per_worker: 1,
        working_age_change: 8, defence_effort: 2.5, regime: 0.15}
countries:
  SAU: {name: Saudi Arabia, latitude: 24.7, longitude: 46.7, posture: network, gdp: 1100, gdp_ppp: 2100,
        growth_per_worker: 1, working_age_change: 20, median_age: 30, defence_effort: 7, exports_gdp: 30,
        export_share_challenger: 1, export_share_hub: 5, hub_troops: 2.7, distance_challenger: 700, dispute: 0.1,
        other_threat: 0.3, hub_trust: 0.4, guarantee: 0.3, regime: 0.02, challenger_unfavourable: 75,
        nonalignment: 0.2, duty_ceiling: 0.3, government_orientation: 0.1, government_spread: 0.1,
        government_turnover: 0.03, nuclear_latency: 0.15, nuclear_support: 0.4, nuclear_armed: 0, ratification_rate: 1}
  OMN: {name: Oman, like: SAU, latitude: 23.6, longitude: 58.4, posture: hedge, hub_trust: 0.3}
flashpoints:
  hormuz: {adversary: IRN, latitude: 26.5, longitude: 56.2, hazard: 0.4, serious_share: 0.3, war_share: 0.05,
           distance_adversary: 100, claims: {SAU: 1}}
"""
RANGE = "hub_trust: {value: 40 %, low: 0.2, high: 0.6}"


def summary(run_cli: RunCli, text: str, *words: str) -> str:
    """Run a scenario and return its summary."""
    Path("gulf.yaml").write_text(text, encoding="utf-8")
    result = run_cli("run", "gulf.yaml", "--replicates", "40", "--no-figures", "--results", "made", *words)
    assert result.code == 0, result.err
    folder = max(Path("made").iterdir(), key=lambda path: path.stat().st_mtime_ns)
    return (folder / "summary.md").read_text(encoding="utf-8")


@pytest.mark.slow
def test_custom_range_is_sampled_and_reported(run_cli: RunCli) -> None:
    page = summary(run_cli, GULF.replace("hub_trust: 0.4", RANGE))
    assert "No country parameter varies" not in page
    assert "each run draws Saudi Arabia's hub_trust (0.2 to 0.6) from the given range" in " ".join(
        run_cli("check", "gulf.yaml").out.split()
    )
    (folder,) = Path("made").iterdir()
    assert run_cli("export", str(folder), "--table", "tidy", "-o", "out").code == 0
    trust = pd.read_csv("out/tidy.csv").filter(like="SAU.hub_trust")
    assert trust.columns.to_list() == ["countries.SAU.hub_trust"]
    values = trust.iloc[:, 0]
    assert 0.2 < values.min() < 0.3 < values.median() < 0.5 < values.max() < 0.6
    book = pd.read_csv("out/codebook.csv").set_index("variable").loc["countries.SAU.hub_trust"]
    assert "honour its promise" in book["label"]
    assert book["unit"] == "probability, 0 to 1"


@pytest.mark.slow
def test_summary_notes_a_country_without_uncertainty(run_cli: RunCli) -> None:
    assert "No country parameter varies" in summary(run_cli, GULF)
    assert "No parameter varies" in summary(run_cli, GULF, "--set", "draws=central")


@pytest.mark.slow
@pytest.mark.parametrize("given", ["hub_trust: 0.4", RANGE])
def test_sweep_varies_a_parameter_defined_by_the_scenario(tmp_path: Path, given: str) -> None:
    (tmp_path / "gulf.yaml").write_text(GULF.replace("hub_trust: 0.4", given), encoding="utf-8")
    design = {
        "base": str(tmp_path / "gulf.yaml"),
        "uncertainties": {"countries.SAU.hub_trust": {"low": 0.2, "high": 0.6, "levels": 2}},
        "design": {"type": "grid"},
        "outcomes": ["trust.mean of SAU"],
    }
    low, high = sim.run_sweep(design, replicates=4).table("summary").query("scope == 'SAU'")["mean"]
    assert low < 0.3 < 0.5 < high
