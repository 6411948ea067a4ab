"""Tests of the hindcast cases, the naive forecasts and the scores."""

from __future__ import annotations

import numpy as np
import pytest

from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.hindcast import (
    LADDER_WITH_LASTING_TREATIES,
    LADDER_WITH_OFFERS,
    PLAIN_LADDER,
    HindcastCases,
    fit_naive_forecasts,
    forecast_postures_with_model,
    forecast_with_markov_chain,
    log_loss,
    posture_change_auc,
    score_posture_forecasts,
)

REQUIREMENTS = ("none", "none", "none", "treaty", "pact")
ACCOMMODATE, HEDGE, NETWORK, ALLY, PACT = range(5)


def make_case(posture: int, years_ahead: int = 1, offer_rate: float = 0.0) -> HindcastCases:
    return HindcastCases(
        np.array(["JPN"]),
        np.array([1970]),
        np.array([years_ahead]),
        np.array([posture]),
        np.array([posture]),
        np.array([offer_rate]),
    )


def test_cases_cover_the_whole_record(cases: HindcastCases, evidence: Evidence) -> None:
    assert len(cases) == 630
    assert set(cases.origin.tolist()) == set(evidence.editions)
    assert cases.in_training.sum() + (~cases.in_training).sum() == 630
    assert set(cases.origin[cases.in_training].tolist()) == {1951, 1970}
    korea = (cases.country == "KOR") & (cases.origin == 1951)
    assert cases.initial_posture[korea].tolist() == [NETWORK] * 10
    assert cases.observed_posture[korea].tolist() == [NETWORK, *[ALLY] * 9]


def test_markov_chain_favours_adjacent_postures() -> None:
    (forecast,) = forecast_with_markov_chain(make_case(HEDGE), REQUIREMENTS, 0.02, offers=False, lasting=False)
    assert forecast.sum() == pytest.approx(1)
    assert forecast == pytest.approx([0.02, 0.958, 0.02, 0.002, 0], abs=3e-3)


def test_lasting_treaties_come_only_from_offers_to_partners() -> None:
    (partner,) = forecast_with_markov_chain(make_case(NETWORK, 2, 0.1), REQUIREMENTS, 0.0, offers=True, lasting=True)
    assert partner[ALLY] == pytest.approx(1 - 0.9**2, abs=1e-3)
    (hedger,) = forecast_with_markov_chain(make_case(HEDGE, 2, 0.1), REQUIREMENTS, 0.0, offers=True, lasting=True)
    assert hedger[ALLY] == pytest.approx(0, abs=1e-3)
    rare_exit, easy_exit = (
        forecast_with_markov_chain(make_case(ALLY, 10), REQUIREMENTS, 0.02, exit_factor, offers=False, lasting=True)[
            0, ALLY
        ]
        for exit_factor in (0.1, 1.0)
    )
    assert rare_exit > easy_exit


def test_log_loss_is_negative_log_probability_of_the_observed_posture() -> None:
    forecast = np.array([[0.1, 0.1, 0.3, 0.5, 0.0]])
    assert log_loss(forecast, make_case(NETWORK)) == pytest.approx(-np.log(0.3))


def test_auc_rewards_ranking_changed_countries_first() -> None:
    cases = HindcastCases(
        np.array(["A", "B"]),
        np.array([1970, 1970]),
        np.array([10, 10]),
        np.array([1, 1]),
        np.array([2, 1]),
        np.zeros(2),
    )
    correct = np.array([[0.0, 0.4, 0.6, 0.0, 0.0], [0.0, 0.9, 0.1, 0.0, 0.0]])
    assert [posture_change_auc(forecast, cases) for forecast in (correct, correct[::-1], correct[[0, 0]])] == [
        1.0,
        0.0,
        0.5,
    ]


@pytest.mark.slow
def test_model_forecast_is_scored_against_all_rivals(cases: HindcastCases, evidence: Evidence) -> None:
    recent_cases = cases.select(cases.origin == 2015)
    model_forecast = forecast_postures_with_model(evidence, recent_cases, 40, 7)
    assert model_forecast.sum(1) == pytest.approx(1)
    assert (model_forecast > 0).all()
    static_forecast = forecast_postures_with_model(
        evidence, recent_cases, 40, 7, {"law.step": 0.0001, "law.offer": 0.0}
    )
    assert static_forecast[np.arange(len(recent_cases)), recent_cases.initial_posture].min() > 0.9
    rivals = fit_naive_forecasts(recent_cases, REQUIREMENTS)
    assert set(rivals) == {PLAIN_LADDER, LADDER_WITH_OFFERS, LADDER_WITH_LASTING_TREATIES}
    findings = list(score_posture_forecasts(recent_cases, model_forecast, rivals))
    assert [set(finding.rivals or ()) for finding in findings] == [set(rivals)] * len(findings)
    assert findings[0].model == pytest.approx(log_loss(model_forecast, recent_cases).mean())
