"""An explanation keeps the subject and the rows that it had in earlier releases."""

from __future__ import annotations

import json
from collections.abc import Callable


def test_sweep_without_a_clear_effect_is_explained_for_every_outcome(pactsim: Callable[..., str]) -> None:
    options = ("--no-figures", "--workers=1")
    pactsim("sweep", "asian_nato", "--vary", "tariff=0,50", "--runs=2", "--until=2028", *options)

    parts = json.loads(pactsim("explain", "latest", "--json", *options))["effect_parts"]

    explained = {(row["outcome"], row["scope"]) for row in parts}
    assert {("alignment.end", "JPN"), ("alignment.end", "all"), ("crises.sum", "all")} <= explained
    assert "Pact" in pactsim("results", "latest").split("\n\n")[0]
