"""Tests of the tables that summarise explained posture choices."""

from __future__ import annotations

import numpy as np
import pandas as pd
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from sim.studies.analysis.tables.choices import (
    build_posture_utility_table,
    build_utility_gaps_table,
    build_utility_terms_table,
    read_posture_choices,
)

POSTURES = ("accommodate", "hedge", "network", "ally", "pact")


def make_terms_table(
    worlds: list[dict[str, dict[str, float]]], closed: tuple[tuple[int, str], ...] = ()
) -> pd.DataFrame:
    """Return a `terms` table for AAA in 2027, given the terms of each posture in each world."""
    rows = [
        ("calm", world, 2027, "AAA", posture, (world, posture) not in closed, term, value)
        for world, postures in enumerate(worlds)
        for posture, values in postures.items()
        for term, value in values.items()
    ]
    columns = ["scenario", "replicate", "year", "country", "posture", "available", "term", "value"]
    return pd.DataFrame(rows, columns=columns)


def write_explanation(small, tmp_path, frame: pd.DataFrame, held: str = "ally", margin: float = 0.5):
    """Write an `explain` study in which every country holds the same posture."""
    replicates, years, codes = (sorted(frame[name].unique().tolist()) for name in ("replicate", "year", "country"))
    countries = small.make_frames(("calm",), len(replicates), years, codes)["countries"].assign(
        posture=held, margin=margin
    )
    return small.write_small_study(
        tmp_path, {"terms": frame, "countries": countries}, scenarios=("calm",), kind="explain"
    )


TWO_WORLDS = [
    {"hedge": {"security": -2.0, "burden": 0.0}, "ally": {"security": -1.0, "burden": -0.4}},
    {"hedge": {"security": -2.2, "burden": 0.0}, "ally": {"security": -1.6, "burden": -0.4}},
]


def test_gaps_match_manual_calculation(small, tmp_path) -> None:
    choices = read_posture_choices(write_explanation(small, tmp_path, make_terms_table(TWO_WORLDS)), POSTURES)
    result = build_utility_gaps_table(choices).set_index("term")
    assert (result["leading"] == "ally").all()
    assert (result["other"] == "hedge").all()
    assert result["mean"].to_dict() == pytest.approx({"security": 0.8, "burden": -0.4, "total": 0.4})
    # security would have to give 0.4 instead of 0.8, burden to cost 0.8 instead of 0.4
    assert result.loc[["security", "burden"], "flip"].tolist() == pytest.approx([0.5, 2.0])
    assert np.isnan(result.loc["total", "flip"])
    assert (result.loc["security", "low"], result.loc["security", "high"]) == pytest.approx((0.62, 0.98))
    assert (result["worlds"] == 2).all()


def test_posture_utilities_match_manual_calculation(small, tmp_path) -> None:
    choices = read_posture_choices(write_explanation(small, tmp_path, make_terms_table(TWO_WORLDS)), POSTURES)
    result = build_posture_utility_table(choices).set_index("posture")
    assert result["mean"].to_dict() == pytest.approx({"hedge": -2.1, "ally": -1.7})
    assert result["best"].to_dict() == result["chosen"].to_dict() == {"hedge": 0.0, "ally": 1.0}
    assert result["available"].tolist() == [1.0, 1.0]
    assert result.loc["ally", "margin"] == 0.5
    assert np.isnan(result.loc["hedge", "margin"])
    totals = build_utility_terms_table(choices).query("term == 'total'").set_index("posture")["mean"]
    assert totals.to_dict() == pytest.approx({"hedge": -2.1, "ally": -1.7})


@pytest.mark.parametrize("marked", [True, False])
def test_posture_is_compared_only_where_it_is_available(small, tmp_path, marked) -> None:
    """An unavailable posture may be marked as such, or have no rows at all."""
    pact = {"security": -1.2, "burden": -0.1}
    worlds = [{**TWO_WORLDS[0], "pact": pact}, dict(TWO_WORLDS[1])]
    if marked:
        worlds[1]["pact"] = {"security": 100.0, "burden": 100.0}
    choices = read_posture_choices(
        write_explanation(small, tmp_path, make_terms_table(worlds, closed=((1, "pact"),))), POSTURES
    )
    assert choices[0].best_posture.tolist() == [2, 1]  # pact where it is open, ally where not
    result = build_utility_gaps_table(choices).query("other == 'pact' or leading == 'pact'")
    total = result[result["term"] == "total"].iloc[0]
    assert total["worlds"] == 1
    assert abs(total["mean"]) == pytest.approx(0.1)


@pytest.mark.slow
@pytest.mark.release
@settings(max_examples=25, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.integers(0, 10_000))
def test_scaling_a_term_by_its_flip_factor_ties_the_postures(small, tmp_path, seed) -> None:
    rng = np.random.default_rng(seed)
    worlds = [
        {posture: dict(zip(("a", "b", "c"), rng.normal(size=3), strict=True)) for posture in ("hedge", "ally", "pact")}
        for _ in range(4)
    ]
    result = build_utility_gaps_table(
        read_posture_choices(write_explanation(small, tmp_path, make_terms_table(worlds)), POSTURES)
    )
    for _, rows in result.groupby("other"):
        rows = rows.set_index("term")
        parts = rows.drop(index="total")
        assert parts["mean"].sum() == pytest.approx(rows.loc["total", "mean"])
        for term in parts.index:
            changed = parts["mean"].copy()
            changed[term] *= parts.loc[term, "flip"]
            assert changed.sum() == pytest.approx(0, abs=1e-9)
