"""The invasion of a country that no flashpoint puts at stake has no value, although the model records 0."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from sim.common.schema.outcomes import YEAR_SEPARATOR
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.schema.outcomes.undefended import list_statistics

if TYPE_CHECKING:
    import pandas as pd

    from sim.common.schema.metadata import StudyReferenceData

RISK_TABLES = ("levels", "responses", "overview_baseline")
INVASION_RISKS = ("attack_risk.mean", "conquest_risk.mean", "expected_conquests.sum")
"""These are probabilities, so few runs cannot make them exactly 0."""


def blank_uninvaded(facts: StudyReferenceData, frame: pd.DataFrame, risks: Iterable[pd.DataFrame]) -> pd.DataFrame:
    """Return statistics by outcome and scope, with NaN for invasions of places without a risk in the `RISK_TABLES`."""
    if "outcome" not in frame or "scope" not in frame:
        return frame
    catalogue = build_outcome_catalogue((), facts)
    invasions = [name for name in catalogue.all_names if catalogue[name].needs_invasion]
    measured: set[str] = set()
    at_risk: set[str] = set()
    for table in risks:
        rows = table[_select_outcomes(table, set(INVASION_RISKS).intersection(invasions))]
        measured.update(rows["scope"])
        at_risk.update(rows.loc[rows.filter(["mean", "baseline"]).ne(0).any(axis=1), "scope"])
    is_blank = _select_outcomes(frame, invasions) & frame["scope"].isin(measured - at_risk)
    return frame.assign(**{name: frame[name].mask(is_blank) for name in list_statistics(frame)})


def _select_outcomes(frame: pd.DataFrame, names: Collection[str]) -> pd.Series[bool]:
    """Mark the rows of some outcomes, with or without a year."""
    return frame["outcome"].isin(
        [key for key in frame["outcome"].unique() if key.partition(YEAR_SEPARATOR)[0] in names]
    )
