"""The fixed forms of figures' titles, and the test of which differences they may state."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sim.common.utils.formatting import format_count, format_year, join_words
from sim.common.utils.statistics import CONFIDENCE_LEVEL, student_t_quantile
from sim.output.shared.changes import is_before_after
from sim.studies.analysis.results import Row, StudyResults

FALSE_FINDING_RATE = 0.05
"""Highest probability that a title states any of several differences if all of them are noise."""

_MAX_SERIES_LENGTH = 24


def is_finding(row: Row, n_candidates: int) -> bool:
    """Return whether a difference is significant after Bonferroni's correction for picking it from several."""
    freedom = int(row["worlds"]) - 1
    if freedom < 1:
        return False
    standard_error = (row["ci_high"] - row["ci_low"]) / 2 / student_t_quantile((1 + CONFIDENCE_LEVEL) / 2, freedom)
    critical_value = student_t_quantile(1 - FALSE_FINDING_RATE / (2 * n_candidates), freedom)
    return bool(abs(row["difference"]) > critical_value * standard_error)


def describe_compared_scenarios(results: StudyResults, scenarios: Sequence[str] = ()) -> str:
    """Name some scenarios, by default all, for the title of a figure, such as "Asian NATO vs. Status quo"."""
    baseline, *others = map(results.scenario_title, scenarios or results.scenarios)
    if not others:
        return baseline
    if results.is_comparison and is_before_after(results):
        return f"{baseline}, after vs. before the change"
    compared = join_words(others) if len(others) <= 2 else format_count(len(others), "scenario")
    return f"{compared} vs. {baseline}"


def format_study_period(results: StudyResults) -> str:
    """Return the first and the last year of a study, joined by a dash."""
    return f"{format_year(results.years[0])}\N{EN DASH}{results.last_year}"


def name_scenario(results: StudyResults, scenario: str, max_length: int = 36) -> str:
    """Return a scenario's name for a legend: its title, or `Before` and `After`."""
    if is_before_after(results):
        return "Before" if scenario == results.scenarios[0] else "After"
    return results.scenario_title(scenario, max_length)


def name_series(results: StudyResults, scenarios: Collection[str]) -> dict[str, str]:
    """Return a short label for each of the scenarios in a panel. A single one needs none."""
    if len(scenarios) == 1:
        return dict.fromkeys(scenarios, "")
    if results.is_comparison:
        return {scenario: name_scenario(results, scenario, _MAX_SERIES_LENGTH) for scenario in scenarios}
    return {scenario: results.scenario_title(scenario, _MAX_SERIES_LENGTH) for scenario in scenarios}
