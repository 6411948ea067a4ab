"""An explanation words its points and its main change plainly."""

from __future__ import annotations

import pytest

from sim.common.utils.messages import format_points
from sim.extras.web.endpoint import answer_explorer_request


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
