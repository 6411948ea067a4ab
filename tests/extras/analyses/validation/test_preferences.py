"""Tests of the predicted choice of elites, from the model alone and from the latest survey."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest

from sim.extras.analyses.validation.preferences import (
    BASE_YEAR,
    percent_of_worlds_preferring_hub,
    predict_elite_choices,
    regress_survey_log_odds_on_preference,
    shift_survey_share_by_log_odds,
    simulate_preferences_for_hub,
)
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory

MakeFactory = Callable[..., ModelFactory]
ReadScenario = Callable[..., Scenario]


def test_percent_preferring_hub_counts_positive_preferences() -> None:
    assert percent_of_worlds_preferring_hub({"JPN": np.array([1.0, 2.0, -1.0, 3.0])}) == {"JPN": 75}


def test_survey_result_is_adjusted_in_log_odds() -> None:
    assert shift_survey_share_by_log_odds(50, np.array([1.0, 3.0]), 0.5) == pytest.approx(100 / (1 + np.exp(-1)))
    assert shift_survey_share_by_log_odds(83, np.zeros(3), 0.5) == pytest.approx(83)


def test_slope_is_fitted_across_surveyed_countries() -> None:
    preferences = {"A": np.array([0.0]), "B": np.array([2.0]), "C": np.array([9.0])}
    survey = {"A": 50.0, "B": 100 / (1 + np.exp(-1))}
    assert regress_survey_log_odds_on_preference([preferences], [survey]) == pytest.approx(0.5)


def test_prediction_equals_survey_if_nothing_changes(factory: MakeFactory) -> None:
    rows = {row.country: row for row in predict_elite_choices(factory("status_quo"), 2026, 20)}
    assert len(rows) == 12
    assert rows["JPN"].share is None
    assert (rows["VNM"].asked, rows["VNM"].share) == (2024, pytest.approx(rows["VNM"].survey))
    assert 0 <= rows["VNM"].law <= 100


def test_scenario_change_shifts_only_the_affected_country(factory: MakeFactory, read_scenario: ReadScenario) -> None:
    high_dispute = factory(read_scenario("status_quo", "countries.VNM.dispute=1"))
    rows = {row.country: row for row in predict_elite_choices(high_dispute, 2026, 20)}
    assert rows["VNM"].share > rows["VNM"].survey + 1  # type: ignore[operator]
    assert rows["MYS"].share == pytest.approx(rows["MYS"].survey)


def test_past_editions_have_no_surveys(factory: MakeFactory) -> None:
    rows = predict_elite_choices(factory("history_1970"), 1975, 10)
    assert all(row.survey is None for row in rows)


@pytest.mark.slow
def test_preferences_are_returned_for_each_requested_year(factory: MakeFactory) -> None:
    preferences = simulate_preferences_for_hub(factory("us_retreat"), (2026, 2040), 10)
    assert list(preferences) == [BASE_YEAR, 2026, 2040]
    assert preferences[2026]["JPN"].shape == (10,)
    assert (preferences[2040]["JPN"] != preferences[2026]["JPN"]).any()
