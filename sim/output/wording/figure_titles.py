"""The fixed forms of figures' titles, and the test of which differences they may state."""

from __future__ import annotations

from sim.common.utils.formatting import format_count, format_fixed_decimals, join_words
from sim.common.utils.statistics import CONFIDENCE_LEVEL, student_t_quantile
from sim.output.wording.changes import describe_changes, is_before_after
from sim.output.wording.phrases import is_significant_row
from sim.studies.analysis.results import Row, StudyResults

FALSE_FINDING_RATE = 0.05
"""Highest probability that a title states any of several differences if all of them are noise."""


_MAX_CHANGE_LENGTH = 56


def is_finding(row: Row, n_candidates: int) -> bool:
    """Return whether a difference is significant after Bonferroni's correction for picking it from several."""
    freedom = int(row["worlds"]) - 1
    if freedom < 1:
        return False
    standard_error = (row["ci_high"] - row["ci_low"]) / 2 / student_t_quantile((1 + CONFIDENCE_LEVEL) / 2, freedom)
    critical_value = student_t_quantile(1 - FALSE_FINDING_RATE / (2 * n_candidates), freedom)
    return bool(abs(row["difference"]) > critical_value * standard_error)


def name_cause(results: StudyResults, scenario: str) -> str:
    """Return the start of a title: the changed value in a before-and-after comparison, or the scenario's title."""
    if not is_before_after(results):
        return results.scenario_title(scenario)
    changes = describe_changes(results, with_ranges=False)
    if len(changes) == 1 and len(changes[0]) <= _MAX_CHANGE_LENGTH:
        return changes[0].replace("->", "\N{RIGHTWARDS ARROW}")
    return f"{results.scenario_title(results.scenarios[0])}, after the change{'' if len(changes) == 1 else 's'}"


def describe_compared_scenarios(results: StudyResults) -> str:
    """Name a study's scenarios for the title of a figure, such as "Asian NATO vs. Status quo"."""
    baseline, *others = map(results.scenario_title, results.scenarios)
    if not others:
        return baseline
    compared = join_words(others) if len(others) <= 2 else format_count(len(others), "scenario")
    return f"{compared} vs. {baseline}"


def name_baseline(results: StudyResults) -> str:
    """Name the baseline so that it can follow "difference from"."""
    title = results.scenario_title(results.scenarios[0])
    return f"{title} before the change" if is_before_after(results) else title


def name_scenario(results: StudyResults, scenario: str, max_length: int = 36) -> str:
    """Return a scenario's name for a legend: its title, or `Before` and `After`."""
    if is_before_after(results):
        return "Before" if scenario == results.scenarios[0] else "After"
    return results.scenario_title(scenario, max_length)


def compare_with_baseline(row: Row) -> str:
    """Return the end of a title that has stated a scenario's count: the baseline's, and whether they clearly differ."""
    before, after = (format_fixed_decimals(row[level], 1) for level in ("level_a", "level_b"))
    if before == after and is_significant_row(row) and round(row["difference"], 1):
        return f"slightly {'more' if row['difference'] > 0 else 'fewer'} than in the baseline"
    if before == after:
        return "as in the baseline"
    return f"instead of {before}" if is_significant_row(row) else f"not clearly different from {before}"
