"""The scenarios that get an answer on a page, and what they are compared with."""

from __future__ import annotations

from collections.abc import Sequence

from sim.studies.analysis.results import StudyResults


def list_scenarios_needing_own_answer(results: StudyResults) -> Sequence[str]:
    """List the scenarios that get an answer of their own: all of them, except the baseline of a comparison."""
    return results.scenarios[1:] if results.is_comparison else results.scenarios


def format_compared_with_suffix(results: StudyResults) -> str:
    """Return ", compared with ..." to follow a scenario's name, or an empty string for the status quo."""
    baseline = results.scenarios[0]
    if baseline == "status_quo":
        return ""
    return f", compared with “{results.scenario_title(baseline)}”"
