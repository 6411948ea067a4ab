"""A command builds a study's answer once, and passes it to all that show it."""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest
from cli_results import RunCli

import sim
from sim.output.compare.answer.build import build_summary
from sim.output.compare.answer.context import build_context
from sim.output.compare.answer.study import StudyAnswer
from sim.studies.analysis.changes import list_changes

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("with_other_terms")]


@contextmanager
def count_builds() -> Iterator[Counter[str]]:
    """Count the calls of the three builders, under whatever name a module has imported them."""
    monitoring, tool = sys.monitoring, 4
    calls: Counter[str] = Counter()
    monitoring.use_tool_id(tool, "builds")
    monitoring.register_callback(tool, monitoring.events.PY_START, lambda code, _: calls.update([code.co_name]))
    for builder in (build_summary, build_context, list_changes):
        monitoring.set_local_events(tool, builder.__code__, monitoring.events.PY_START)
    try:
        yield calls
    finally:
        monitoring.free_tool_id(tool)


@pytest.mark.release
def test_comparison_builds_its_answer_for_the_preview_and_for_the_saved_study(run_cli: RunCli, tmp_path: Path) -> None:
    size = ["--runs", "4", "--until", "2028", "--workers", "1"]
    with count_builds() as calls:
        run_cli("compare", "status_quo", "asian_nato", *size, "--details", "--results", str(tmp_path / "studies"))
    assert list(tmp_path.glob("studies/*/figures/overview.png"))
    assert calls == {"build_summary": 2, "build_context": 2, "list_changes": 2}


@pytest.mark.release
def test_summary_is_kept_only_if_it_does_not_read_the_added_table() -> None:
    study = sim.compare("status_quo", "asian_nato", replicates=4, until=2028, quick=False)
    results = study.material
    kept = set()
    for name in ("flips", "pact_changes", "pact_chances", "pact_effects"):
        assert name in results.tables
        earlier = StudyAnswer(
            replace(results, tables={key: rows for key, rows in results.tables.items() if key != name})
        )
        before = earlier.summary
        after = earlier.with_added_tables(results).summary
        assert repr(after) == repr(build_summary(results))  # a NaN is not equal to itself
        if after is before:
            kept.add(name)
    assert kept == {"flips", "pact_changes", "pact_chances"}
