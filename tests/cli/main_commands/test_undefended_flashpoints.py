"""A flashpoint that no simulated country defends has no chance of winning, instead of one of 0%."""

import json
import re
from pathlib import Path

import numpy as np
import pandas as pd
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


@pytest.mark.release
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


STRAIT = f"{CHANCE}.taiwan_strait"
REFUSAL = "no simulated country is a defender"
ALLIES = "extends: status_quo\ninclude: [AUS, JPN, PHL]\nhorizon: 2028"


def assert_refused(result):
    assert (result.code, REFUSAL in " ".join(result.err.split())) == (2, True), result.err


@pytest.mark.parametrize(
    "command",
    [
        ["tipping", "--until", "MEAN(defenders_prevail.taiwan_strait) < 0.3", "--vary", "commitment.change=-0.5:0.5"],
        ["advise", "--goal", "higher defenders_prevail.taiwan_strait", "--levers", "us"],
        ["advise", "--goal", "higher defenders_prevail of east_china_sea, taiwan_strait", "--levers", "us"],
    ],
)
def test_searches_refuse_it(run_cli, command):
    Path("mine.yaml").write_text(ALLIES, encoding="utf-8")
    assert_refused(run_cli(command[0], "mine.yaml", *command[1:], "--runs", "20"))


@pytest.mark.release
def test_readers_of_a_sweep_have_no_value(run_cli):
    Path("mine.yaml").write_text(ALLIES, encoding="utf-8")
    run_cli("sweep", "mine.yaml", "--vary", "tariff=0:40:5", "--outcome", STRAIT, *SMALL, "--workers", "1")
    sweep = sim.open_study("latest")
    assert sweep.effects(STRAIT)["difference"].isna().all()
    for frame in (sweep.to_frame(), sweep.table("worlds"), sweep.table("tidy")):
        assert frame[STRAIT].isna().all()
        assert frame[CHANCE].gt(0).all()

    assert_refused(run_cli("discover", "latest", "--where", f"{STRAIT} < 0.3"))
    screen = run_cli("sensitivity", "latest", "--outcome", STRAIT, "--outcome", CHANCE, "--no-figures")
    assert (screen.code, " ".join(screen.out.split()).count("unknown no value")) == (0, 1)

    analysed = json.loads(run_cli("sensitivity", "latest", "--json").out)
    (strait,) = [row for row in analysed["outcomes"] if row["scope"] == "taiwan_strait"]
    assert (strait["centre"], REFUSAL in strait["sentence"]) == (None, True)
    centres = sim.open_study("latest").table("sufficiency").query("outcome == @CHANCE").set_index("scope")["centre"]
    assert np.isnan(centres["taiwan_strait"])
    assert centres["all"] > 0


def test_readers_of_a_comparison_have_no_value(run_cli, caplog):
    Path("mine.yaml").write_text(ALLIES, encoding="utf-8")
    run_cli("compare", "mine.yaml", "--set", "tariff=30", *SMALL)
    study = sim.open_study("latest")
    paths = study.paths("defenders_prevail").set_index("scope")["mean"]
    assert "no simulated country defends has no chance" in caplog.text
    assert np.isnan(study.difference(f"{CHANCE}@2027", of="taiwan_strait").level_a)

    study.export("exported", tables=["levels", "flashpoints"])
    exported = {name: pd.read_csv(next(Path("exported").rglob(f"{name}.csv"))) for name in ("levels", "flashpoints")}
    levels = exported["levels"].query("outcome == @CHANCE").set_index("scope")["mean"]
    for values in (paths, levels, exported["flashpoints"].set_index("flashpoint")["deterrence"]):
        assert values["taiwan_strait"].isna().all()
        assert values["east_china_sea"].gt(0).all()
    assert exported["flashpoints"]["hazard"].notna().all()

    assert_refused(run_cli("plot", "latest", "--outcome", "defenders_prevail.taiwan_strait"))
    for name in (STRAIT, "deterrence.taiwan_strait"):
        assert_refused(run_cli("story", "latest", "--where", f"{name} < 0.3"))


def test_plot_says_why_a_region_without_defenders_has_no_figure(run_cli):
    run_cli("run", "status_quo", "--set", "include=[IND,NZL,THA]", *SMALL)
    assert_refused(run_cli("plot", "latest", "--outcome", "defenders_prevail"))
