"""The yearly series of the explorer's charts equal the tables that the command line writes."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest

import sim
from sim.common.schema.outcomes import UNIT_COLUMNS
from sim.extras.web.series import REGIONAL_SERIES, SERIES_TABLES, build_yearly_series
from sim.studies.analysis.runs.yearly_arrays import YearlyStudyTableArrays

pytestmark = pytest.mark.slow

RUNS = 30
ROUNDING = 1e-4


@pytest.fixture(scope="module")
def study() -> sim.Comparison:
    return sim.compare("status_quo", "asian_nato", replicates=RUNS)


def build_panels(study: sim.Comparison, **empty_columns: float) -> dict[str, YearlyStudyTableArrays]:
    return {
        table: YearlyStudyTableArrays.from_frame(
            study.table(table).assign(**empty_columns), study.scenarios, UNIT_COLUMNS[table], table
        )
        for table in SERIES_TABLES
    }


@pytest.fixture(scope="module")
def series(study: sim.Comparison) -> dict[str, Any]:
    return build_yearly_series(build_panels(study))


def assert_same_series(actual: dict[str, Any], expected: dict[str, Any]) -> None:
    assert (actual["runs"], actual["years"]) == (expected["runs"], expected["years"])
    for actual_values, expected_values in zip(actual["scenarios"], expected["scenarios"], strict=True):
        assert actual_values.keys() >= expected_values.keys()
        for name, values in expected_values.items():
            assert actual_values[name] == pytest.approx(values, abs=1.01 * ROUNDING), name


@pytest.mark.parametrize(("name", "outcome"), [(name, outcome.name) for name, outcome in REGIONAL_SERIES.items()])
def test_regional_series_agree_with_the_levels_table(
    study: sim.Comparison, series: dict[str, Any], name: str, outcome: str
) -> None:
    levels = study.table("levels").query("outcome == @outcome and kind == 'all'").set_index("scenario")["mean"]
    for scenario, values in zip(study.scenarios, series["scenarios"], strict=True):
        actual = np.mean(values[name]) if outcome.endswith(".mean") else values[name][-1]
        assert actual == pytest.approx(levels[scenario], abs=ROUNDING)


def test_every_year_equals_the_paths_table(study: sim.Comparison, series: dict[str, Any]) -> None:
    paths = study.table("paths").sort_values("year")
    for scenario, values in zip(study.scenarios, series["scenarios"], strict=True):
        rows = paths[paths["scenario"] == scenario]
        expected = {}
        for name, quantity in [("alignment", "countries.alignment"), ("country_trust", "countries.trust")]:
            for country, country_rows in rows[rows["quantity"] == quantity].groupby("scope", observed=True):
                expected[f"{name}.{country}"] = country_rows["mean"]
        assert set(expected) == set(values) - set(REGIONAL_SERIES)
        for name, quantity in [
            ("pact_in_force", "theatre.pact_in_force"),
            ("defenders_prevail", "flashpoints.deterrence"),
            ("trust", "countries.trust"),
        ]:
            expected[name] = rows[rows["quantity"] == quantity].groupby("year")["mean"].mean()
        for name, means in expected.items():
            assert values[name] == pytest.approx(means.tolist(), abs=ROUNDING), name
    assert series["years"] == sorted(set(paths["year"]))
    assert max(series["scenarios"][1]["pact_in_force"]) > 0


def test_live_answer_equals_the_stored_study(series: dict[str, Any]) -> None:
    live = sim.answer({"scenario": "asian_nato", "worlds": RUNS})["series"]
    assert live["runs"] == RUNS
    assert_same_series(live, series)


def test_series_without_values_are_left_out(study: sim.Comparison) -> None:
    panels = build_panels(study, alignment=np.nan, trust=np.nan, gdp=np.nan)
    del panels["theatre"]
    baseline, _ = build_yearly_series(panels)["scenarios"]
    assert set(baseline) == {"crises", "wars", "expected_wars", "defenders_prevail", "nuclear"}
