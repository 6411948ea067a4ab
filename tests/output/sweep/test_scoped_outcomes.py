"""A sweep and its sensitivity analysis show the outcome of the country that the file names, not the region's."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

import sim
from sim.cli import main

pytestmark = pytest.mark.slow

SWEEP = """
base: {extends: status_quo, horizon: 2028}
levers: {Vietnam.defence_effort: {low: 1, high: 4, levels: 2}, Japan.import_dependence: [2, 8]}
replicates: 2
"""


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "200")

    def run_command(*arguments):
        assert main([*arguments, "--no-figures"]) == 0
        return capsys.readouterr().out

    return run_command


@pytest.mark.parametrize("key", ["outcomes: [effort.mean of Vietnam]", "outcomes: [crises]\nshow: [effort.mean.VNM]"])
def test_both_screens_lead_with_the_named_country(run, key):
    Path("mine.yaml").write_text(f"{SWEEP}design: {{type: morris, trajectories: 4}}\n{key}", encoding="utf-8")
    screen = run("sweep", "mine.yaml", "--workers", "1")
    assert re.findall("Main effects: (.*)", screen)[0] == "Defence spending (Vietnam), % of GDP"

    screen = run("sensitivity", "latest")
    assert "Vietnam, defence spending, % of GDP: matters most for “Defence spending, Vietnam”" in screen
    assert "Japan, imports from China, % of GDP: no influence on the outcomes analysed" in screen
    assert set(sim.open_study("latest").table("indices").scope) >= {"VNM"}


def test_grid_shows_the_listed_scopes_and_saves_them(run):
    Path("mine.yaml").write_text(f"{SWEEP}outcomes: [effort.mean of ASEAN, trust.mean of Korea]", encoding="utf-8")
    screen = run("sweep", "mine.yaml", "--workers", "1")
    assert "(mean of ASEAN)" in screen
    assert "(South Korea)" in screen
    saved = yaml.safe_load(next(Path("results").glob("*/sweep.yaml")).read_text(encoding="utf-8"))
    assert saved["outcomes"] == ["effort.mean.asean", "trust.mean.KOR"]


SMALL_TABLE = """
base: status_quo
levers: {Japan.trust_in_us: {low: 0, high: 1}, Korea.trust_in_us: {low: 0, high: 1}}
design: {type: table, file: points.csv}
"""


def test_export_keeps_the_columns_of_intervals_that_a_small_table_lacks(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("points.csv").write_text("Japan.trust_in_us,Korea.trust_in_us\n0.2,0.3\n0.7,0.6\n", encoding="utf-8")
    Path("mine.yaml").write_text(SMALL_TABLE, encoding="utf-8")
    assert main(["sweep", "mine.yaml", "--runs", "2", "--until", "2027", "--no-figures"]) == 0
    assert main(["export", "latest", "--table", "main", "--format", "csv", "-o", "out"]) == 0
    (file,) = Path("out").glob("*ffects.csv")
    assert '"90% interval, low"' in file.read_text(encoding="utf-8").splitlines()[0]
