"""A sweep with a prefix simulates, and reports, what a comparison with the same `--set` does."""

from __future__ import annotations

from typing import Any

import pytest

import sim

PAIR = ("status_quo", "asian_nato")


@pytest.mark.release
@pytest.mark.parametrize(
    ("path", "value"),
    [("B:tariff", 30), ("asian_nato:Japan.trust_in_us", 0.2), ("A:allies.trust_in_us", 0.2), ("B:provocation", 1.5)],
)
def test_a_point_equals_the_comparison_with_that_set(path: str, value: float) -> None:
    shared: dict[str, Any] = {"replicates": 8, "until": 2029, "workers": 1}
    runs = sim.sweep(*PAIR, vary={path: [value / 2, value]}, **shared).table("tidy").query("point == 1")
    expected = sim.compare(*PAIR, sets={path: value}, **shared).table("tidy")
    inputs = [] if "allies" in path else ["countries.JPN.hub_trust"]
    for column in ("side.end", "trust.mean", "hazard.mean", "parameters.provocation", *inputs):
        for scenario in PAIR:
            values = runs.loc[runs["scenario"] == scenario, column].tolist()
            assert values == pytest.approx(expected.loc[expected["scenario"] == scenario, column].tolist()), column
