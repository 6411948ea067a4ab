"""Describe where on a sweep's grid each scenario does better or worse than the first, which is the baseline."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import format_axis_value, format_count, format_outcome_difference, join_words
from sim.output.sweep.labels import relabel_outcome
from sim.output.sweep.outcomes import select_shown_outcomes
from sim.studies.analysis.results import Row, StudyResults, dataframe_to_dicts

PointVerdict = Literal["better", "worse", "unclear"]

MAX_DESCRIBED_OUTCOMES = 4


@dataclass(frozen=True)
class BaselineDifferenceGrid:
    """The paired differences in one outcome between a scenario and the baseline, over a grid.

    Attributes:
        scenario: Name of the scenario.
        outcome: The outcome, for which either higher or lower values are better.
        rows: The row of the `differences` table for each point, joined with the point's values by path.
    """

    scenario: str
    outcome: Outcome
    rows: Sequence[Row]

    def judge_point(self, row: Row) -> PointVerdict:
        """Return how the scenario does at a point; `unclear` unless the interval excludes zero."""
        if row["ci_low"] > 0:
            return "better" if self.outcome.better == "higher" else "worse"
        if row["ci_high"] < 0:
            return "better" if self.outcome.better == "lower" else "worse"
        return "unclear"

    def select_points(self, verdict: PointVerdict) -> list[Row]:
        """Return the rows of the points with the given verdict."""
        return [row for row in self.rows if self.judge_point(row) == verdict]

    def format_difference(self, value: float) -> str:
        """Format a difference, with an extra decimal if the outcome's own precision would leave a single digit."""
        factor = 100 if self.outcome.display == "percent" else 1
        largest = factor * max(abs(row["difference"]) for row in self.rows)
        is_small = largest < 10 ** (1 - self.outcome.decimals)
        return format_outcome_difference(self.outcome, value, int(is_small))


def list_sweep_grid_comparisons(results: StudyResults) -> list[BaselineDifferenceGrid]:
    """Return the comparisons of a sweep's main regional outcomes. Only a grid with several scenarios has any."""
    if "differences" not in results.tables or "points" not in results.tables:
        return []
    table = results.frame("differences")
    table = table[table["scope"] == ALL].merge(results.frame("points"), on="point")
    directed = {name for name in table["outcome"] if results.outcomes[name].better in ("higher", "lower")}
    shown = [selected.key for selected in select_shown_outcomes(results)[0]]
    names = [name for name in shown if name in directed] or results.select_headline_outcomes(directed)

    comparisons = []
    for scenario in results.scenarios[1:]:
        for name in names[:MAX_DESCRIBED_OUTCOMES]:
            rows = dataframe_to_dicts(table[(table["scenario"] == scenario) & (table["outcome"] == name)])
            if rows and results.has_meaning(name, scenario):
                outcome = relabel_outcome(results.manifest, results.outcomes[name])
                comparisons.append(BaselineDifferenceGrid(scenario, outcome, rows))
    return comparisons


def describe_where_scenarios_beat_baseline(results: StudyResults) -> list[str]:
    """Return sentences on how often and where each scenario beats the baseline."""
    sentences = []
    for comparison in list_sweep_grid_comparisons(results):
        paths = list(results.frame("dimensions")["path"])
        title = results.manifest.title(comparison.scenario)
        baseline = results.manifest.title(results.scenarios[0])
        better = comparison.select_points("better")
        worse = comparison.select_points("worse")
        n_points = len(comparison.rows)

        counts = [f"better than “{baseline}” at {len(better)} of {format_count(n_points, 'point')}"]
        if worse:
            counts.append(f"worse at {len(worse)}")
        if unclear := comparison.select_points("unclear"):
            counts.append(f"not significantly different at {len(unclear)}")
        differences = [row["difference"] for row in comparison.rows]
        low, high = (comparison.format_difference(value) for value in (min(differences), max(differences)))
        unit = " points" if comparison.outcome.display == "percent" else ""
        sentence = f"{comparison.outcome.label}: “{title}” is {join_words(counts)} (difference {low} to {high}{unit})."
        if limits := _describe_limits(better, comparison.rows, paths):
            sentence += f" It is better only where {join_words(limits)}."
        sentences.append(sentence)
    return sentences


def _describe_limits(selected: Sequence[Row], rows: Sequence[Row], paths: Sequence[str]) -> list[str]:
    """Return a clause for each dimension of which the selected points cover only some values."""
    clauses = []
    for path in paths:
        values = list(dict.fromkeys(row[path] for row in selected))
        if values and len(values) < len({row[path] for row in rows}):
            clauses.append(f"{to_display_path(path)} is {' or '.join(map(format_axis_value, values))}")
    return clauses
