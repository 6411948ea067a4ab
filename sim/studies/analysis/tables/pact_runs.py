"""Build the `pact_runs` table, which compares two scenarios in the worlds that end with the second one's pact.

This module runs in the browser, so it must not import pandas.
"""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from sim.common.schema.outcomes import ALL
from sim.studies.analysis.results import Row, StudyResults

_FORMS = "pact_in_force.end"

_REGIONAL_OUTCOMES = (
    "flashpoint_deterrence.mean",
    "crises.sum",
    "wars.sum",
    "expected_wars.sum",
    "effort.mean",
    "trust.mean",
    "trade_loss.mean",
    "nuclear.end",
)
_COUNTRY_OUTCOMES = ("alignment.end", "side.end", "attack_risk.mean")


def compare_runs_with_pact(results: StudyResults) -> Sequence[Row]:
    """Return the rows of `pact_runs`, computed from the results' `source` if they have one.

    There are rows only for two scenarios, and only if the second can end with a pact and the first never does.
    The baseline is measured in the same worlds, so the differences are still paired.
    """
    source = results.source
    if source is None:
        return results.rows("pact_runs")
    if len(results.scenarios) != 2 or _FORMS not in source.outcomes:
        return []
    baseline, scenario = results.scenarios
    (measured,) = source.read([_FORMS])
    forms_in_baseline, forms = measured.total
    if np.any(forms_in_baseline > 0):
        return []
    with_pact = results.select_worlds((forms > 0) & (forms_in_baseline == 0))  # unfinished worlds are NaN
    if not with_pact.world_count:
        return []

    custom = results.custom_outcomes
    series = [(name, ALL) for name in dict.fromkeys((*custom, *_REGIONAL_OUTCOMES))]
    series += [(name, "country") for name in _COUNTRY_OUTCOMES if name not in custom]
    return [
        {"a": baseline, "b": scenario, **row}
        for name, kind in series
        for row in with_pact.comparison_rows(name, scenario, kind).values()
    ]
