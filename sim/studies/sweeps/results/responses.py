"""Estimate the mean of each outcome at each level of a dimension, and the dimension's effect, with intervals.

The intervals cover two sources of sampling error. That of the worlds is estimated from the differences between groups
of replicates. In a sampled design, that of the points is estimated from the differences between groups of points.
A user's table is treated as a sample unless it is a complete grid. Its columns may also rise together, so the interval
of an effect is widened by as much as another column could have caused.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

from sim.common.utils.statistics import CONFIDENCE_LEVEL, bonferroni_confidence_level, student_t_quantile
from sim.studies.sweeps.design import Floats
from sim.studies.sweeps.results.levels import SweepDimensionLevels

MAX_REPLICATE_GROUPS = 200
MAX_POINT_GROUPS = 50

_ROUNDING_ERROR = 1e-12
"""Means of the same runs can differ by this share of their size, if they are summed in different ways."""

Row = dict[str, Any]


class OutcomeSumsByLevel:
    """Running sums of outcomes for one dimension, by level and by group of worlds.

    Attributes:
        total: Sum of each outcome column, shape (levels, groups, columns).
        worlds: Number of finished worlds, shape (levels, groups).
    """

    def __init__(self, n_levels: int, n_groups: int, n_columns: int) -> None:
        self.total = np.zeros((n_levels, n_groups, n_columns))
        self.worlds = np.zeros((n_levels, n_groups))

    def mean(self, levels: slice) -> Floats:
        """Return each group's mean over the pooled levels, shape (groups, columns); NaN for an empty group."""
        with np.errstate(invalid="ignore"):
            total = self.total[levels].sum(axis=0)
            worlds = self.worlds[levels].sum(axis=0)[:, None]
            return np.asarray(total / worlds)


class SweepResponseAccumulator:
    """Accumulates the outcomes of one scenario chunk by chunk, for the tables `responses` and `effects`.

    Args:
        levels: The levels of each dimension.
        replicates: Number of worlds at each point.
        names: Outcome and scope of each column.
        sample_group_size: Number of consecutive points that were sampled together; None if the design is not sampled.
        bounds: Smallest and largest possible value of each column. Intervals are clipped to these.
        is_unbalanced: Whether the dimensions may depend on each other.
    """

    def __init__(
        self,
        levels: Sequence[SweepDimensionLevels],
        replicates: int,
        names: Sequence[tuple[str, str]],
        sample_group_size: int | None,
        bounds: Sequence[tuple[float, float]],
        is_unbalanced: bool = False,
    ) -> None:
        self.levels = levels
        self.names = names
        self.sample_group_size = sample_group_size
        self.bounds = bounds
        self.is_unbalanced = is_unbalanced

        n_columns = len(names)
        n_replicate_groups = min(replicates, MAX_REPLICATE_GROUPS)
        self._by_replicate_group = [
            OutcomeSumsByLevel(len(dimension), n_replicate_groups, n_columns) for dimension in levels
        ]
        self._by_point_group = [OutcomeSumsByLevel(len(dimension), MAX_POINT_GROUPS, n_columns) for dimension in levels]
        self._sum = np.zeros(n_columns)
        self._sum_of_squares = np.zeros(n_columns)
        self._n_worlds = 0

    def add(self, first_point: int, values: Floats) -> None:
        """Add the worlds of consecutive points.

        Args:
            first_point: Index of the first point.
            values: Outcomes, shape (points, replicates, columns), with NaN for failed worlds.
        """
        finished = ~np.isnan(values[:, :, 0])
        values = np.where(finished[:, :, None], values, 0.0)
        self._n_worlds += int(finished.sum())
        self._sum += values.sum(axis=(0, 1))
        self._sum_of_squares += (values * values).sum(axis=(0, 1))

        group_sums = _sum_replicate_groups(values)
        group_counts = _sum_replicate_groups(finished.astype(np.float64))
        point_sums = group_sums.sum(axis=1)
        point_counts = group_counts.sum(axis=1)
        points = np.arange(first_point, first_point + len(values))
        point_groups = points // (self.sample_group_size or 1) % MAX_POINT_GROUPS

        for dimension, levels in enumerate(self.levels):
            by_replicate_group = self._by_replicate_group[dimension]
            by_point_group = self._by_point_group[dimension]
            point_levels = levels.level_of_point[points]
            for level in np.unique(point_levels[point_levels >= 0]):
                at_level = point_levels == level
                by_replicate_group.total[level] += group_sums[at_level].sum(axis=0)
                by_replicate_group.worlds[level] += group_counts[at_level].sum(axis=0)
                if self.sample_group_size is not None:
                    np.add.at(by_point_group.total[level], point_groups[at_level], point_sums[at_level])
                    np.add.at(by_point_group.worlds[level], point_groups[at_level], point_counts[at_level])

    def list_response_rows(self, scenario: str) -> list[Row]:
        """Return the rows of the `responses` table: the mean of each column at each level, with its interval."""
        rows = []
        for dimension, levels in enumerate(self.levels):
            point_counts = np.bincount(levels.level_of_point[levels.level_of_point >= 0], minlength=len(levels))
            for level in range(len(levels)):
                keys = {
                    "scenario": scenario,
                    "number": dimension + 1,
                    "level": level + 1,
                    "value": levels.labels[level],
                    "begin": float(levels.begin[level]),
                    "end": float(levels.end[level]),
                    "middle": float(levels.middle[level]),
                    "points": int(point_counts[level]),
                }
                means, half_widths = self._estimate_level_means(dimension, level)
                for column, (outcome, scope) in enumerate(self.names):
                    mean = means[column]
                    interval = (mean - half_widths[column], mean + half_widths[column])
                    ci_low, ci_high = np.clip(interval, *self.bounds[column]).tolist()
                    estimate = {"mean": mean, "ci_low": ci_low, "ci_high": ci_high}
                    rows.append({**keys, "outcome": outcome, "scope": scope, **estimate})
        return rows

    def _estimate_level_means(self, dimension: int, level: int) -> tuple[Floats, Floats]:
        """Return the mean of each column at one level, and the half-width of its interval."""
        selection = slice(level, level + 1)
        group_means = self._by_replicate_group[dimension].mean(selection)
        variances = [_variance_of_mean(group_means)]
        if self.sample_group_size is not None:
            variances.append(_variance_of_mean(self._by_point_group[dimension].mean(selection)))
        return _mean_over_groups(group_means), _interval_half_width(variances, CONFIDENCE_LEVEL)

    def list_effect_rows(self, scenario: str) -> list[Row]:
        """Return the rows of the `effects` table: the effect of each dimension on each column."""
        standard_deviations = np.full(len(self.names), np.nan)
        if self._n_worlds:
            mean = self._sum / self._n_worlds
            standard_deviations = np.sqrt(np.maximum(self._sum_of_squares / self._n_worlds - mean * mean, 0.0))

        rows = []
        for dimension, levels in enumerate(self.levels):
            if len(levels) < 2:
                continue
            for column, (outcome, scope) in enumerate(self.names):
                keys = {"scenario": scenario, "number": dimension + 1, "outcome": outcome, "scope": scope}
                spread = float(standard_deviations[column])
                rows.append({**keys, "spread": spread, **self._estimate_effect(dimension, column)})
        return rows

    def _estimate_effect(self, dimension: int, column: int) -> Row:
        """Estimate the difference in one column between the outer levels of a dimension."""
        levels = self.levels[dimension]
        low, high = levels.outer if levels.is_numeric else self._find_largest_contrast(dimension, column)

        by_replicate_group = self._by_replicate_group[dimension]
        low_means = by_replicate_group.mean(low)[:, [column]]
        high_means = by_replicate_group.mean(high)[:, [column]]
        difference = float(_mean_over_groups(high_means - low_means)[0])

        variances = [_variance_of_mean(high_means - low_means)]
        if self.sample_group_size is not None:
            by_point_group = self._by_point_group[dimension]
            variances.append(
                _variance_of_difference(by_point_group.mean(low)[:, [column]], by_point_group.mean(high)[:, [column]])
            )

        # The interval is corrected for choosing the largest contrast; the significance test also for the dimensions.
        n_contrasts = 1 if levels.is_numeric else len(levels) - 1
        bias = self._estimate_confounding(dimension, column, low, high) if self.is_unbalanced else 0.0
        half_width = bias + float(_interval_half_width(variances, bonferroni_confidence_level(n_contrasts))[0])
        threshold = bias + float(
            _interval_half_width(variances, bonferroni_confidence_level(n_contrasts * len(self.levels)))[0]
        )

        mean_from = float(_mean_over_groups(low_means)[0])
        mean_to = float(_mean_over_groups(high_means)[0])
        threshold += _ROUNDING_ERROR * (abs(mean_from) + abs(mean_to))

        minimum, maximum = self.bounds[column]
        limit = maximum - minimum
        ci_low, ci_high = np.clip((difference - half_width, difference + half_width), -limit, limit).tolist()
        return {
            "from": levels.format_span(low),
            "to": levels.format_span(high),
            "mean_from": mean_from,
            "mean_to": mean_to,
            "difference": difference,
            "ci_low": ci_low,
            "ci_high": ci_high,
            "clear": abs(difference) > threshold,
        }

    def _estimate_confounding(self, dimension: int, column: int, low: slice, high: slice) -> float:
        """Return the largest difference between two spans of levels that another dimension's response would give."""
        own = self.levels[dimension].level_of_point
        at_low, at_high = ((own >= span.start) & (own < span.stop) for span in (low, high))
        largest = 0.0
        for other, sums in enumerate(self._by_replicate_group):
            if other == dimension:
                continue
            totals = sums.total[:, :, column].sum(axis=1)
            worlds = sums.worlds.sum(axis=1)
            # The points without a level have the index -1, so their mean comes last.
            totals = np.append(totals, self._sum[column] - totals.sum())
            worlds = np.append(worlds, self._n_worlds - worlds.sum())
            expected = (totals / np.maximum(worlds, 1))[self.levels[other].level_of_point]
            largest = max(largest, abs(expected[at_high].mean() - expected[at_low].mean()))
        return float(largest)

    def _find_largest_contrast(self, dimension: int, column: int) -> tuple[slice, slice]:
        """Return the first level of a categorical dimension and the level whose mean differs most from it."""
        sums = self._by_replicate_group[dimension]
        n_levels = len(self.levels[dimension])
        means = np.array([_mean_over_groups(sums.mean(slice(level, level + 1)))[column] for level in range(n_levels)])
        distances = np.abs(means - means[0])[1:]
        farthest = 1 if np.isnan(distances).all() else 1 + int(np.nanargmax(distances))
        return slice(0, 1), slice(farthest, farthest + 1)


class SamplingVarianceOfMean(NamedTuple):
    """The sampling variance of each column's mean, with its degrees of freedom."""

    variance: Floats
    degrees_of_freedom: int


def _drop_empty_groups(means: Floats) -> Floats:
    """Remove the rows with missing values from group means of shape (groups, columns)."""
    return np.asarray(means[~np.isnan(means).any(axis=1)])


def _mean_over_groups(means: Floats) -> Floats:
    """Average group means of shape (groups, columns) over the non-empty groups."""
    complete = _drop_empty_groups(means)
    return complete.mean(axis=0) if len(complete) else np.full(means.shape[1], np.nan)


def _variance_of_mean(means: Floats) -> SamplingVarianceOfMean:
    """Estimate the variance of the average of group means of shape (groups, columns); NaN without two groups."""
    complete = _drop_empty_groups(means)
    if len(complete) < 2:
        return SamplingVarianceOfMean(np.full(means.shape[1], np.nan), 1)
    return SamplingVarianceOfMean(complete.var(axis=0, ddof=1) / len(complete), len(complete) - 1)


def _variance_of_difference(low: Floats, high: Floats) -> SamplingVarianceOfMean:
    """Estimate the variance of a difference of means: paired if most groups have both, and unpaired otherwise."""
    n_paired = len(_drop_empty_groups(high - low))
    n_groups = max(len(_drop_empty_groups(low)), len(_drop_empty_groups(high)))
    if 2 * n_paired >= n_groups:
        return _variance_of_mean(high - low)
    first = _variance_of_mean(low)
    second = _variance_of_mean(high)
    return SamplingVarianceOfMean(
        first.variance + second.variance, min(first.degrees_of_freedom, second.degrees_of_freedom)
    )


def _interval_half_width(components: Sequence[SamplingVarianceOfMean], confidence: float) -> Floats:
    """Return the half-width of a Student's t interval for a mean with independent sources of variance."""
    variance = np.sum([component.variance for component in components], axis=0)
    degrees_of_freedom = min(component.degrees_of_freedom for component in components)
    return np.asarray(student_t_quantile((1 + confidence) / 2, degrees_of_freedom) * np.sqrt(variance))


def _sum_replicate_groups(values: Floats) -> Floats:
    """Sum values of shape (points, replicates, ...) within groups of replicates, to shape (points, groups, ...)."""
    n_replicates = values.shape[1]
    if n_replicates <= MAX_REPLICATE_GROUPS:
        return values
    sums = np.zeros((len(values), MAX_REPLICATE_GROUPS, *values.shape[2:]))
    for start in range(0, n_replicates, MAX_REPLICATE_GROUPS):
        part = values[:, start : start + MAX_REPLICATE_GROUPS]
        sums[:, : part.shape[1]] += part
    return sums
