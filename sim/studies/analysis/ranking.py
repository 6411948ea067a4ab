"""Build the `ranking` table: a row for each scenario, with its differences from the baseline and its possible ranks.

Scenarios are ranked by one outcome. One is ahead of another only if their paired difference is significant, so a rank
is a range. This module does not import pandas, because the terminal's first lines must not wait for it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.manifest import Manifest
from sim.common.schema.outcomes import ALL, UNIT_COLUMNS, Array, Outcome
from sim.common.utils.statistics import bonferroni_confidence_level, mean_with_confidence_interval
from sim.studies.analysis.results import Row, StudyResults

DEFAULT_RANKING_OUTCOME = "flashpoint_deterrence.mean"

MAX_OVERVIEW_SCENARIOS = 6
"""A comparison of more scenarios is shown as a ranking."""

INTERVAL_COLUMNS = ("ci_low", "ci_high")


class RankingColumn(NamedTuple):
    """An outcome of the whole region, or of one country."""

    outcome: str
    scope: str = ALL

    @classmethod
    def parse(cls, key: str, outcomes: Mapping[str, Outcome]) -> RankingColumn:
        """Split a name such as `alignment.end.JPN` into its outcome and scope."""
        if key in outcomes:
            return cls(key)
        outcome, _, scope = key.rpartition(".")
        return cls(outcome, scope)

    @property
    def key(self) -> str:
        """The name of the column that holds the difference."""
        return self.outcome if self.scope == ALL else f"{self.outcome}.{self.scope}"

    def find_comparison(self, results: StudyResults, scenario: str) -> Row:
        """Return a scenario's row of the `comparison` table."""
        kind = ALL if self.scope == ALL else UNIT_COLUMNS[results.outcomes[self.outcome].table] or ALL
        return results.comparison_rows(self.outcome, scenario, kind)[self.scope]


def has_ranking(manifest: Manifest) -> bool:
    """Return whether a new study gets the table `ranking`."""
    return leads_with_ranking(manifest) or (manifest.kind == "compare" and len(manifest.names) > 2)


def leads_with_ranking(manifest: Manifest) -> bool:
    """Return whether a new study is shown as a ranking instead of an overview."""
    is_asked_for = "rank" in manifest.options or len(manifest.names) > MAX_OVERVIEW_SCENARIOS
    return manifest.kind == "ranking" or (manifest.kind == "compare" and is_asked_for)


def get_ranked_column(manifest: Manifest, outcomes: Mapping[str, Outcome]) -> RankingColumn:
    """Return the outcome by which a study's scenarios are ranked."""
    return RankingColumn.parse(manifest.options.get("rank", DEFAULT_RANKING_OUTCOME), outcomes)


def build_ranking_rows(
    results: StudyResults, columns: Sequence[RankingColumn], run_values: Mapping[str, Array]
) -> list[dict[str, Any]]:
    """Return the rows of the `ranking` table. The differences are those of the `comparison` table.

    Args:
        results: The study.
        columns: The outcomes to include, starting with the one to rank by.
        run_values: That outcome in each scenario, shape (worlds,). Unfinished worlds are NaN.
    """
    baseline, *scenarios = results.scenarios
    ranked = columns[0]
    sign = -1 if results.outcomes[ranked.outcome].better == "lower" else 1
    first_ranks, last_ranks = find_rank_ranges(sign * np.stack([run_values[name] for name in scenarios]))

    rows = []
    for scenario, first_rank, last_rank in zip(scenarios, first_ranks.tolist(), last_ranks.tolist(), strict=True):
        comparison = ranked.find_comparison(results, scenario)
        row = {
            "scenario": scenario,
            "title": results.manifest.title(scenario),
            "baseline": baseline,
            "ranked_by": ranked.key,
            "rank": first_rank,
            "rank_last": last_rank,
            "significant": bool(comparison["ci_low"] > 0 or comparison["ci_high"] < 0),
            "worlds": comparison["worlds"],
        }
        for column in columns:
            comparison = column.find_comparison(results, scenario)
            row[column.key] = comparison["difference"]
            row |= {f"{column.key}.{bound}": comparison[bound] for bound in INTERVAL_COLUMNS}
        rows.append(row)
    rows.sort(key=lambda row: (-sign * row[ranked.key], row["scenario"]))
    return [{"row": number, **row} for number, row in enumerate(rows, start=1)]


def find_rank_ranges(values: Array) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the first and the last rank that each scenario may have, if the highest mean comes first.

    Each scenario is compared with every other in paired runs. With Bonferroni's correction for these comparisons, its
    range is a 90% confidence interval for its rank.

    Args:
        values: Shape (scenarios, worlds). Worlds that are NaN in any scenario are left out.
    """
    count = len(values)
    values = values[:, ~np.isnan(values).any(axis=0)]
    level = bonferroni_confidence_level(count - 1)
    first = np.empty(count, np.int64)
    last = np.empty(count, np.int64)
    for index, own_values in enumerate(values):
        _, low, high = mean_with_confidence_interval(values - own_values, level)
        first[index] = 1 + np.count_nonzero(low > 0)
        last[index] = count - np.count_nonzero(high < 0)
    return first, last
