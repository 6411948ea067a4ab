"""The sensitivity of an outcome up to one year is drawn like that of any other."""

from __future__ import annotations

from pathlib import Path

import pytest

import sim
from sim.cli.app import run_cli_app


@pytest.mark.slow
@pytest.mark.sample(2)
@pytest.mark.parametrize("outcome", ["trust@2028", "alignment.allies@2028"])
def test_indices_of_a_dated_outcome_are_drawn(outcome: str, tmp_path: Path) -> None:
    vary = {"allies.trust_in_us": [0.2, 0.4, 0.6, 0.8]}
    sweep = sim.sweep("status_quo", vary=vary, outcome=outcome, replicates=4, until=2029, workers=1, results=tmp_path)
    assert run_cli_app(["sensitivity", str(sweep.path), "--outcome", outcome]) == 0
    assert "2028" in (sweep.path / "figures" / "indices.svg").read_text(encoding="utf-8")
