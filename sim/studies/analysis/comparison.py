"""Build the `levels`, `comparison` and `contributions` tables.

Scenarios are passed by index: `a` is the baseline and `b` is compared with it. A world has the same random draws in
every scenario, so differences are paired.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from sim.common.schema.outcomes import ALL, Array, Outcome
from sim.common.utils.formatting import MINUS, format_outcome_difference
from sim.common.utils.statistics import paired_difference, percentiles_5_and_95, share_of_positive_differences
from sim.studies.analysis.samples import (
    OutcomeSamples,
    OutcomeSeriesKey,
    make_comparison_frame,
    mask_worlds_finished_in_both,
)

MAX_DRIVERS = 3
"""Number of countries or flashpoints that are named as the main drivers of a difference."""


def build_outcome_levels_table(samples: OutcomeSamples) -> pd.DataFrame:
    """Return the mean and spread of every series in each scenario."""
    keys = pd.DataFrame(samples.series, columns=list(OutcomeSeriesKey._fields))
    frames = []
    for scenario, all_values in zip(samples.scenarios, samples.values, strict=True):
        finished = ~np.isnan(all_values).any(axis=0)
        values = _select_worlds(all_values, finished)
        low, high = percentiles_5_and_95(values)
        mean = values.mean(axis=1)
        frames.append(keys.assign(scenario=scenario, mean=mean, low=low, high=high, worlds=values.shape[1]))
    return pd.concat(frames, ignore_index=True)


def build_comparison_table(
    samples: OutcomeSamples,
    a: int,
    b: int,
    contributions: pd.DataFrame | None = None,
    levels: Sequence[pd.DataFrame] = (),
) -> pd.DataFrame:
    """Return the levels of every series in two scenarios, and their paired difference.

    Pass the table of `contributions`, and each of the two scenarios' table of `levels`, if they have been built.
    """
    if contributions is None:
        contributions = build_country_contributions_table(samples, a, b)
    paired = mask_worlds_finished_in_both(samples, a, b)
    values_a = _select_worlds(samples.values[a], paired)
    values_b = _select_worlds(samples.values[b], paired)
    estimate = paired_difference(values_a, values_b)

    differences = values_b - values_a
    if levels and paired.all():  # otherwise they may cover other worlds
        (low_a, high_a), (low_b, high_b) = ((rows["low"].to_numpy(), rows["high"].to_numpy()) for rows in levels)
    else:
        (low_a, high_a), (low_b, high_b) = map(percentiles_5_and_95, (values_a, values_b))
    spread_low, spread_high = percentiles_5_and_95(differences)
    p_higher = share_of_positive_differences(differences)
    lower_is_better = np.array([samples.outcomes[key.outcome].better == "lower" for key in samples.series])
    drivers = _format_top_contributors(contributions, samples.outcomes)

    return make_comparison_frame(
        samples,
        a,
        b,
        samples.series,
        level_a=estimate.level_a,
        low_a=low_a,
        high_a=high_a,
        level_b=estimate.level_b,
        low_b=low_b,
        high_b=high_b,
        difference=estimate.difference,
        ci_low=estimate.ci_low,
        ci_high=estimate.ci_high,
        spread_low=spread_low,
        spread_high=spread_high,
        worlds=int(paired.sum()),
        p_better=np.where(lower_is_better, 1 - p_higher, p_higher),
        drivers=[drivers.get(key.outcome, "") if key.kind == ALL else "" for key in samples.series],
    )


def build_country_contributions_table(samples: OutcomeSamples, a: int, b: int) -> pd.DataFrame:
    """Return how much each country or flashpoint contributes to a regional difference, ranked by size."""
    paired = mask_worlds_finished_in_both(samples, a, b)
    parts_a = _select_worlds(samples.parts[a], paired)
    parts_b = _select_worlds(samples.parts[b], paired)
    estimate = paired_difference(parts_a, parts_b)
    frame = make_comparison_frame(
        samples,
        a,
        b,
        samples.part_series,
        difference=estimate.difference,
        ci_low=estimate.ci_low,
        ci_high=estimate.ci_high,
    )
    rank = (-frame["difference"].abs()).groupby(frame["outcome"]).rank(method="first")
    return frame.assign(rank=rank.astype("int32"))


def _select_worlds(values: Array, selected: NDArray[np.bool_]) -> Array:
    """Return some columns of an array of shape (series, worlds), with contiguous rows. All of them need no copy."""
    return np.ascontiguousarray(values) if selected.all() else np.compress(selected, values, axis=1)


def _format_top_contributors(contributions: pd.DataFrame, outcomes: Mapping[str, Outcome]) -> dict[str, str]:
    """Return the largest contributions to each outcome as text, omitting those that round to zero."""
    largest = contributions[contributions["rank"] <= MAX_DRIVERS].sort_values(["outcome", "rank"])
    phrases: dict[str, list[str]] = {}
    for outcome, scope, difference in zip(largest["outcome"], largest["scope"], largest["difference"], strict=True):
        size = format_outcome_difference(outcomes[outcome], difference, finer=1)
        rounds_to_zero = not size.strip(f"+{MINUS}0.")
        if not rounds_to_zero:
            phrases.setdefault(str(outcome), []).append(f"{scope} {size}")
    return {outcome: ", ".join(parts) for outcome, parts in phrases.items()}
