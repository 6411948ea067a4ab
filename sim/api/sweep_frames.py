"""Build the DataFrame of a sweep's results at each point."""

from __future__ import annotations

import math
import re
from typing import TYPE_CHECKING

lazy import pandas as pd

from sim.api.lookup import resolve_outcome_argument
from sim.common.schema.outcomes import ALL
from sim.common.schema.parameter_names import to_display_path
from sim.common.utils.formatting import strip_setting_path_section
from sim.errors import InputError, log_warning
from sim.output.sweep.outcomes import find_overview_outcome, find_swept_outcome
from sim.studies.analysis.caveats import list_study_caveats
from sim.studies.sweeps.overview import OVERVIEW_TABLES

if TYPE_CHECKING:
    from sim.common.schema.outcomes.resolver import ScopedOutcome
    from sim.common.storage.studies import StoredStudy
    from sim.studies.analysis.results import StudyResults

_STATISTICS = ("mean", "ci_low", "ci_high", "low", "high")


def build_point_frame(store: StoredStudy, results: StudyResults, outcome_name: str | None) -> pd.DataFrame:
    """Return a row for each scenario and point, with all outcomes' means or with the statistics of one outcome."""
    if outcome_name is None:
        summary = store.table("summary").astype({"scenario": str, "outcome": str, "scope": str})
        measured = set(zip(summary["outcome"], summary["scope"], strict=True))
        order = sorted(measured, key=lambda key: (key[1] != ALL, results.outcomes.sort_key(key[0]), key[1]))
        outcomes = [find_swept_outcome(results, f"{name}.{scope}") for name, scope in order]
        means = summary.pivot(index=["scenario", "point"], columns=["outcome", "scope"], values="mean")
        values = means[order].set_axis([outcome.key for outcome in outcomes], axis="columns").reset_index()
        omitted = [outcome.key for outcome in outcomes if not results.is_modelled(outcome)]
        attrs: dict[str, object] = {
            "labels": {outcome.key: outcome.label for outcome in outcomes},
            "units": {outcome.key: outcome.outcome.unit for outcome in outcomes},
        }
    else:
        outcome = find_swept_outcome(results, outcome_name)
        for caveat in list_study_caveats(results.manifest, [outcome]):
            log_warning(caveat)
        rows = read_outcome_rows(store, "summary", outcome).astype({"scenario": str})
        values = rows.reindex(columns=["scenario", "point", *_STATISTICS])
        omitted = [] if results.is_modelled(outcome) else list(_STATISTICS)
        attrs = {"outcome": outcome.key, "label": outcome.label, "unit": outcome.outcome.unit}

    values = values.assign(**dict.fromkeys(omitted, math.nan))
    points = store.table("points").rename(columns=_shorten_path)
    keys = pd.DataFrame({"scenario": results.scenarios}).merge(points, how="cross")
    frame = keys.merge(values, on=["scenario", "point"], how="left").drop(columns="point")
    frame.attrs.update(attrs.items())
    return frame


def read_outcome_rows(store: StoredStudy, table: str, selected: ScopedOutcome) -> pd.DataFrame:
    """Return an outcome's rows in `summary` or `effects`, or else in the overview's version of that table."""

    def select(name: str) -> pd.DataFrame:
        frame = store.table(name)
        return frame[(frame["outcome"] == selected.outcome.name) & (frame["scope"] == selected.scope)]

    rows = select(table)
    return select(OVERVIEW_TABLES[table]) if rows.empty and store.has_table(OVERVIEW_TABLES[table]) else rows


def resolve_swept_outcome(results: StudyResults, name: str, of: str | None) -> ScopedOutcome:
    """Return the listed outcome, or else that of the overview, that the arguments `outcome` and `of` name."""
    try:
        return resolve_outcome_argument(results, name, of)
    except InputError:
        if selected := find_overview_outcome(results, f"{name}.{of}" if of else str(name)):
            return selected
        raise


def _shorten_path(path: str) -> str:
    """Return a path as users write it, such as `tariff`, `pact.quorum` or `JPN.trust_in_us`."""
    if match := re.fullmatch(r"policies\.tariff(?:_([A-Z]{3})|_all)?\.rate", path):
        return f"{match[1]}.tariff" if match[1] else "tariff"
    return strip_setting_path_section(to_display_path(path))
