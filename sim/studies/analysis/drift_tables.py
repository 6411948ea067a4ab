"""Summarise the drift of the countries in an `explain` study."""

from __future__ import annotations

import pandas as pd

from sim.common.schema.drift import DRIFT_INDICATORS, TOTAL_DRIFT
from sim.common.utils.statistics import percentiles_5_and_95

_KEY = ["scenario", "year", "country"]


def build_drift_causes_table(drift: pd.DataFrame) -> pd.DataFrame:
    """Return the mean and spread over worlds of each cause in the `drift` table, and of their total."""
    rows = []
    for key, group in drift.groupby(_KEY, observed=True, sort=False):
        by_cause = group.pivot(index="replicate", columns="cause", values="value")
        parts = {str(cause): by_cause[cause].to_numpy() for cause in by_cause}
        parts[TOTAL_DRIFT] = by_cause.sum(axis=1).to_numpy()
        for cause, values in parts.items():
            low, high = percentiles_5_and_95(values)
            statistics = {"mean": float(values.mean()), "low": float(low), "high": float(high)}
            rows.append({**dict(zip(_KEY, key, strict=True)), "cause": cause, **statistics})
    return pd.DataFrame(rows)


def build_drift_indicators_table(drift: pd.DataFrame, countries: pd.DataFrame) -> pd.DataFrame:
    """Return the means of `DRIFT_INDICATORS` in the base year and the explained year, for the explained countries."""
    years = [countries["year"].min(), drift["year"].iloc[0]]
    is_explained = countries["country"].isin(drift["country"].unique())
    at_both_ends = countries[is_explained & countries["year"].isin(years)]
    return at_both_ends.groupby(_KEY, observed=True, sort=False)[list(DRIFT_INDICATORS)].mean().reset_index()
