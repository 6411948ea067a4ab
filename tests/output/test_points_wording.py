"""Screens word their points and their main change plainly."""

from __future__ import annotations

from dataclasses import replace

import pytest

import sim
from sim.common.utils.messages import format_points
from sim.extras.web.endpoint import answer_explorer_request
from sim.output.sweep.page import render_sweep_summary
from sim.studies.sweeps.overview import CHANGES_TABLE


@pytest.mark.parametrize(
    "expected", ["1 point", "\N{MINUS SIGN}1 point", "+1? point", "+11 points", "+1.5 points", "0 points"]
)
def test_only_one_point_is_singular(expected: str) -> None:
    number, _ = expected.split()
    assert format_points(number) == expected


@pytest.mark.slow
def test_finding_names_the_main_change_after_a_colon() -> None:
    baseline = {"extends": "status_quo", "horizon": {"end": 2030}}
    pact = {"type": "formal_pact", "start": 2027, "invited": ["JPN", "PHL"]}
    scenario = {**baseline, "policies": [pact, {"type": "tariff", "start": 2029, "change": 1}]}
    answer = answer_explorer_request({"scenario": scenario, "against": baseline, "worlds": 40, "split": "pact"})
    finding = answer["split"]["finding"]
    assert "offered" in str(finding["args"]["change"])
    assert finding["template"] == "{finding}. Main reason: {change}."


@pytest.mark.slow
def test_sweep_writes_one_point_in_the_singular() -> None:
    size = {"replicates": 30, "until": 2028, "workers": 1}
    results = sim.sweep("status_quo", "asian_nato", vary={"tariff": [0, 50]}, outcome="pact", **size).material
    one_point = {"difference": 0.01, "ci_low": 0.009, "ci_high": 0.011}
    tables = {name: results.frame(name).assign(**one_point) for name in (CHANGES_TABLE, "effects")}
    text = render_sweep_summary(replace(results, tables={**results.tables, **tables}))
    assert "by +1 point at 0%" in text
    assert "1 points" not in text
