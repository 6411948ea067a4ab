"""Tests of how the scorecard orders and counts comparisons."""

from __future__ import annotations

from dataclasses import replace

from sim.extras.analyses.validation.report import _format_table_with_notes, format_validation_summary
from sim.extras.analyses.validation.scoring import (
    LeadOverBenchmark,
    ValidationTestStatistic,
    judge_model_against_benchmarks,
)
from sim.extras.analyses.validation.tables import select_benchmark_comparisons


def test_lost_comparisons_come_first() -> None:
    won = judge_model_against_benchmarks("a test", "what is won", "", 0.9, {"rival": 0.8}, "higher")
    lost = judge_model_against_benchmarks("a test", "what is lost", "", 0.7, {"rival": 0.8}, "higher")
    findings = [won, ValidationTestStatistic("a test", "no comparison", "", 1.0, "shown"), lost]
    assert select_benchmark_comparisons(findings) == [lost, won]
    assert "better in 1 of 2 tests, unclear in 0 and worse in 1" in format_validation_summary(findings)[0]


def test_unclear_lead_is_not_counted_as_better() -> None:
    unclear = judge_model_against_benchmarks(
        "a test", "close", "", 0.9, {"rival": 0.8}, "higher", lead=LeadOverBenchmark(0.1, -0.1, 0.3)
    )
    assert "better in 0 of 1 tests, unclear in 1 and worse in 0" in format_validation_summary([unclear])[0]


def test_rows_refer_to_their_notes() -> None:
    won = judge_model_against_benchmarks("a test", "what is won", "", 0.9, {"rival": 0.8}, "higher")
    table, notes = _format_table_with_notes([replace(won, note=note) for note in ("one", "", "two", "one")])
    assert [row[-1] for row in table.rows] == ["1", "", "2", "1"]
    assert notes == ["Note 1. A test: one.", "Note 2. A test: two."]
