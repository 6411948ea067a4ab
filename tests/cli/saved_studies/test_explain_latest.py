"""Which saved study `explain latest` explains, and when it refuses."""

from __future__ import annotations

import json

import pytest
from cli_results import RunCli

from sim.policy.builtin import Government

pytestmark = pytest.mark.slow

OPTIONS = ("--no-figures", "--workers=1")


def test_sweep_without_a_clear_effect_is_explained_for_every_outcome(run_cli: RunCli) -> None:
    run_cli("sweep", "asian_nato", "--vary", "tariff=0,50", "--runs=2", "--until=2028", *OPTIONS)

    parts = json.loads(run_cli("explain", "latest", "--json", *OPTIONS).out)["effect_parts"]

    explained = {(row["outcome"], row["scope"]) for row in parts}
    assert {("alignment.end", "JPN"), ("alignment.end", "all"), ("crises.sum", "all")} <= explained
    assert "Pact" in run_cli("results", "latest").out.split("\n\n")[0]


def test_study_is_refused_if_a_policy_has_changed(run_cli: RunCli, monkeypatch: pytest.MonkeyPatch) -> None:
    """The model's fingerprint does not cover the policies."""
    comparison = run_cli("compare", "status_quo", "philippines_turns", "--runs=4", "--until=2031", "--json", *OPTIONS)
    command = ["explain", json.loads(comparison.out)["path"], *OPTIONS]
    assert run_cli(*command).code == 0

    apply = Government.apply

    def apply_half(policy, levers, grid):
        apply(policy.model_copy(update={"orientation": policy.orientation / 2}), levers, grid)

    monkeypatch.setattr(Government, "apply", apply_half)
    result = run_cli(*command)
    assert result.code == 2
    assert "now give other results; repeat it first: pactsim" in " ".join(result.err.split())
