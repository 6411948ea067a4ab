"""A flashpoint that no simulated country defends has no chance of winning, instead of one of 0%."""

import json
import re
from pathlib import Path

import numpy as np
import pytest

import sim

pytestmark = pytest.mark.slow

SMALL = ("--runs", "4", "--until", "2028", "--no-figures")
CHANCE = "flashpoint_deterrence.mean"


def read_rows(result, start):
    assert result.code == 0, result.err
    return [line for line in result.out.splitlines() if line.startswith(start)]


def test_strait_has_no_value_without_taiwan(run_cli):
    Path("mine.yaml").write_text("extends: status_quo\ndrop: [TWN]", encoding="utf-8")
    run_cli("compare", "mine.yaml", "--set", "tariff=30", *SMALL)
    for option in ("--details", "--outcome=defenders_prevail"):
        (row,) = read_rows(run_cli("results", "latest", option), "Taiwan Strait")
        assert not re.search(r"\d", row)

    study = sim.open_study("latest")
    assert np.isnan(study.difference(CHANCE, of="taiwan_strait").value)
    refusal = run_cli("explain", "latest", "--outcome", f"{CHANCE}.taiwan_strait")
    assert (refusal.code, "no simulated country is a defender" in refusal.err) == (2, True)


def test_timeline_weighs_flashpoints_as_the_table_does():
    study = sim.run({"extends": "status_quo", "drop": ["TWN"]}, runs=4, until=2028)
    (panel,) = [axes for axes in study.figure("timeline").axes if "Defenders" in axes.get_title("left")]
    level = study.table("levels").set_index(["outcome", "scope"])["mean"][CHANCE, "all"]
    assert np.mean(panel.lines[0].get_ydata()) == pytest.approx(100 * level)


def test_region_without_defenders_has_no_value(run_cli):
    Path("mine.yaml").write_text("extends: status_quo\ninclude: [IND, NZL, THA]", encoding="utf-8")
    for command in ("run mine.yaml", "compare mine.yaml --set tariff=30", "sweep mine.yaml --vary tariff=0,30"):
        result = run_cli(*command.split(), *SMALL, "--details")
        assert "India" in result.out
        assert not read_rows(result, ("Defenders win", "Defenders prevail ("))

    mine = Path("mine.yaml").read_text(encoding="utf-8")
    answer = sim.answer({"scenario": mine, "against": mine, "worlds": 2})
    assert answer["levels"][CHANCE] == "\N{EM DASH}"
    json.dumps(answer, allow_nan=False)


def test_sweep_has_no_level_and_suggests_no_explanation(run_cli):
    command = "sweep status_quo --set include=[AUS,JPN,PHL] --vary tariff=0,30 --outcome defenders_prevail.taiwan"
    result = run_cli(*command.split(), "--runs", "30", "--until", "2028", "--workers", "1", "--no-figures")
    assert "conquest" not in result.out
    (row,) = read_rows(result, "Defenders prevail (Taiwan Strait)")
    assert not re.search(r"\d", row)
    assert not read_rows(result, "Why:")
