"""A country that a scenario conquers by script never counts as one that cannot be invaded."""

from __future__ import annotations

import json
import re
from dataclasses import replace

import pytest

import sim
from sim.cli.app import run_cli_app

pytestmark = pytest.mark.slow

CONQUEST = {"id": "fall", "type": "conquest", "start": 2027, "countries": ["VNM"]}
SMALL = {"replicates": 2, "until": 2028, "workers": 1}


def test_sweep_that_measures_the_risk_of_attack_keeps_the_conquest(tmp_path, capsys):
    scenario = {"extends": "status_quo", "policies": [CONQUEST]}
    levers = {"policies.fall.start": [2027, 2028], "tariff": [0, 10], "provocation": [0.5, 1]}
    sweep = {"base": "fall.yaml", "design": "grid", "levers": levers, "outcomes": ["attack_risk.VNM", "conquered.VNM"]}
    (tmp_path / "fall.yaml").write_text(json.dumps(scenario), encoding="utf-8")
    (tmp_path / "dates.yaml").write_text(json.dumps(sweep), encoding="utf-8")
    study = sim.sweep(tmp_path / "dates.yaml", results=tmp_path / "results", **SMALL)
    assert run_cli_app(["results", str(study.path), "--outcome", "conquered.VNM"]) == 0
    screen = capsys.readouterr().out
    assert "Not modelled" not in screen
    assert re.search(r"0 vs. 10 +100 +100 ", screen)


def test_study_from_before_expected_conquests_keeps_the_conquest():
    results = sim.compare("status_quo", {"extends": "status_quo", "policies": [CONQUEST]}, **SMALL).material
    tables = {
        name: results.frame(name).query("outcome != 'expected_conquests.sum'") for name in ("levels", "comparison")
    }
    rows = replace(results, tables=tables).effect_rows("conquered.end", results.scenarios[1], "country")
    assert rows["VNM"]["difference"] == 1
    assert "KOR" not in rows
