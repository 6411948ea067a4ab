"""Who changes sides, and when: each country's chance of moving towards either power."""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np
import pandas as pd

from sim.common.schema.tables import CONQUERED
from sim.common.utils.statistics import wilson_interval

if TYPE_CHECKING:
    from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories

_PACT = "pact"


def build_side_changes_table(worlds: StoredWorldTrajectories) -> pd.DataFrame:
    """Return how often each country ever holds a posture closer to either power than its first, and from when.

    A conquest is no move. Joining a pact with the hub counts as becoming an ally.
    """
    manifest = worlds.study.manifest
    panel = worlds.panel("countries")
    sides = panel.to_array("side")
    is_member = panel.to_array("member") > 0
    is_free = panel.indicator("posture", CONQUERED) == 0
    ally_side = max(side for name, side in worlds.posture_sides.items() if name != _PACT)
    rows = []
    for index, scenario in enumerate(panel.scenarios):
        present = panel.present[index]
        joins_hub = is_member[index] & (not manifest.has_hubless_pact(scenario))
        has_no_side = is_member[index] & ~joins_hub & manifest.facts.lacks_sides_of_members
        side = np.where(joins_hub, ally_side, sides[index])[present]  # shape (worlds, years, countries)
        first_side = side[:, :1]
        # A policy can change a posture's side without anyone moving.
        has_moved = np.logical_or.accumulate(panel.to_array("changed")[index] > 0, axis=1)
        counts = (is_free[index] & ~has_no_side & has_moved)[present]
        for towards, is_closer in (("hub", side > first_side), ("challenger", side < first_side)):
            moved = is_closer & counts
            ever, first_step = moved.any(axis=1), moved.argmax(axis=1)
            lows, highs = wilson_interval(ever.sum(axis=0), len(ever))
            for unit, country in enumerate(panel.units):
                years = np.sort(panel.years[first_step[ever[:, unit], unit]])
                median_year = float(years[(len(years) - 1) // 2]) if len(years) else np.nan
                share = len(years) / len(ever)
                rows.append((scenario, country, towards, share, lows[unit], highs[unit], median_year, len(ever)))
    return pd.DataFrame(
        rows, columns=["scenario", "country", "towards", "share", "low", "high", "median_year", "worlds"]
    )
