"""Build the `baselines` table, which compares the model's alignments with three naive rules."""

from __future__ import annotations

from typing import Any

import numpy as np
import pandas as pd

from sim.common.schema.metadata import CountryMetadata
from sim.common.schema.outcomes import Array
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories

HUB = "hub"
CHALLENGER = "challenger"
NEITHER = "neither"


def side_index_to_camp(side: float) -> str:
    """Return the camp of a side index: the hub's if it is positive, the challenger's if negative, else neither."""
    if side > 0:
        return HUB
    if side < 0:
        return CHALLENGER
    return NEITHER


def predict_camp_by_proximity(country: CountryMetadata) -> str:
    """Return the camp of the power that is nearer to a country, counting the hub's forces in the region."""
    return side_index_to_camp(country.distance_challenger - country.distance_hub)


def predict_camp_by_exports(country: CountryMetadata) -> str:
    """Return the camp of the power that buys more of a country's exports."""
    return side_index_to_camp(country.export_share_hub - country.export_share_challenger)


def build_naive_predictions_table(worlds: StoredWorldTrajectories) -> pd.DataFrame | None:
    """Return the camp that the model and each naive rule predict for each country, or None without country data."""
    countries = worlds.study.manifest.facts.countries
    panel = worlds.panel("countries")
    # Shape (scenarios, worlds, countries, postures).
    final_postures = np.stack([panel.final_indicator("posture", name) for name in worlds.postures], axis=-1)
    rows = []
    for scenario, indicators, present in zip(panel.scenarios, final_postures, panel.present, strict=True):
        for code, shares in zip(panel.units, indicators[present].mean(axis=0), strict=True):
            if code in countries:
                rows.append(
                    {"scenario": scenario, "country": code, **_predict_country_camps(worlds, countries[code], shares)}
                )
    return pd.DataFrame(rows) if rows else None


def _predict_country_camps(
    worlds: StoredWorldTrajectories, country: CountryMetadata, posture_shares: Array
) -> dict[str, Any]:
    """Return the predictions for one country, given the share of worlds in which it ends in each posture."""
    camp_shares = dict.fromkeys((NEITHER, HUB, CHALLENGER), 0.0)
    for posture, share in zip(worlds.postures, posture_shares, strict=True):
        camp_shares[side_index_to_camp(worlds.posture_sides[posture])] += float(share)
    modal_camp = max(camp_shares, key=lambda camp: camp_shares[camp])
    observed_camp = side_index_to_camp(worlds.posture_sides.get(country.posture, 0.0))
    nearest_camp = predict_camp_by_proximity(country)
    trade_camp = predict_camp_by_exports(country)
    return {
        "observed": country.posture,
        "observed_camp": observed_camp,
        "modal": worlds.postures[int(posture_shares.argmax())],
        "modal_share": float(posture_shares.max()),
        "modal_camp": modal_camp,
        "persistence": observed_camp,
        "nearest_power": nearest_camp,
        "trade_partner": trade_camp,
        "model_agrees": modal_camp == observed_camp,
        "nearest_agrees": nearest_camp == observed_camp,
        "trade_agrees": trade_camp == observed_camp,
    }
