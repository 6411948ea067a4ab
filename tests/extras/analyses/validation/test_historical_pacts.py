"""Tests of the backtest on the pacts of 1949 to 1955."""

from __future__ import annotations

import math

import numpy as np
import pytest

from sim.common.parsing.yaml_reader import read_yaml
from sim.common.utils.page import format_markdown_page
from sim.evidence.loader import Evidence
from sim.evidence.paths import find_evidence_folder
from sim.extras.analyses.validation.historical_pacts import (
    HistoricalOfferResponse,
    binary_log_loss,
    forecast_signing_probabilities,
    score_pact_signing_forecasts,
    simulate_historical_pact_offers,
    simulate_nato_formation_rates,
    summarise_nato_and_pacific_pact_rates,
)
from sim.extras.analyses.validation.report import format_pact_backtest_section
from sim.output.shared.limitations import (
    describe_model_limitations,
    describe_nato_backtest,
    format_nato_backtest_rates,
    load_validation_scores,
)
from sim.policy.builtin import FormalPact
from sim.scenario.loader import load_scenario


def make_response(
    country: str, signed: bool, share: float, friend: bool, in_sample: bool = True
) -> HistoricalOfferResponse:
    return HistoricalOfferResponse("a pact", country, country, signed, share, in_sample, {"friends sign": friend}, 0.8)


RESPONSES = [
    make_response("AUS", True, 0.5, True),
    make_response("JPN", True, 1.0, True),
    make_response("PHL", False, 0.25, True, in_sample=False),
    make_response("IND", False, 0.0, False),
]
SIGNED = np.array([True, True, False, False])


def test_simple_rules_use_observed_signing_rates() -> None:
    forecasts = forecast_signing_probabilities(RESPONSES)
    assert forecasts["the model"] == pytest.approx([0.5, 0.98, 0.25, 0.02])
    assert forecasts["friends sign"] == pytest.approx([2 / 3, 2 / 3, 2 / 3, 0.02])
    assert forecasts["as many sign as did"] == pytest.approx([0.5] * 4)
    assert forecasts["everyone signs"] == pytest.approx([0.98] * 4)


def test_responses_are_scored_by_log_loss() -> None:
    expected = [-math.log(0.5), -math.log(0.98), -math.log(0.75), -math.log(0.98)]
    assert binary_log_loss(forecast_signing_probabilities(RESPONSES)["the model"], SIGNED) == pytest.approx(expected)
    overall, out_of_sample, *responses = score_pact_signing_forecasts(RESPONSES, ())
    assert overall.model == pytest.approx(np.mean(expected))
    assert out_of_sample.model == pytest.approx(expected[2])
    assert (overall.verdict, overall.lead is not None and overall.lead.value > 0) == ("unproved", True)
    assert [response.observed for response in responses] == [1, 1, 0, 0]


@pytest.mark.slow
def test_all_recorded_responses_come_from_invited_states(evidence: Evidence) -> None:
    for name, responses in read_yaml(find_evidence_folder() / "offers.yaml", []).data["pacts"].items():
        (pact,) = load_scenario(name, (), evidence).policies
        assert isinstance(pact, FormalPact)
        assert {code for codes in responses.values() for code in codes} <= set(pact.invited)


@pytest.mark.slow
def test_signing_probabilities_match_clear_historical_cases(evidence: Evidence) -> None:
    pacts, treaties = simulate_historical_pact_offers(evidence, 40, 3)
    assert {response.country for response in pacts if response.in_sample} == {
        "AUS",
        "IDN",
        "IND",
        "JPN",
        "MMR",
        "NZL",
        "PHL",
        "THA",
    }
    share = {(response.offer, response.country): response.model_probability for response in (*pacts, *treaties)}
    neutral, treaty = "NATO 1949, neutrals invited", "treaty with the United States"
    assert share[neutral, "SWE"] < 0.1 < 0.9 < share["NATO 1949", "NOR"]  # no alliance since 1814; occupied in 1940
    assert max(share[treaty, code] for code in ("IDN", "IND", "MMR")) < 0.1  # a tradition of non-alignment
    assert min(share[treaty, code] for code in ("AUS", "KOR", "NZL", "PHL", "TWN")) > 0.8


@pytest.mark.slow
@pytest.mark.release
def test_unanimity_never_forms_more_pacts_than_a_majority(evidence: Evidence) -> None:
    findings = list(simulate_nato_formation_rates(evidence, 20, 3))
    share = {finding.measure: finding.model for finding in findings}
    for setting in ("Europe in 1949", "the Pacific in 1951", "Asia today"):
        for relations in ("no treaties yet", "beside treaties"):
            assert share[f"{setting}, {relations}, all ratify"] <= share[f"{setting}, {relations}, a majority ratifies"]
    percentages = summarise_nato_and_pacific_pact_rates(findings)
    assert percentages["nato"] == round(100 * share["Europe in 1949, no treaties yet, a majority ratifies"])
    assert percentages["pacific_forms"] == round(
        100 * share["the Pacific in 1951, no treaties yet, a majority ratifies"]
    )
    assert percentages["pacific"] < percentages["pacific_forms"]
    sentence = format_nato_backtest_rates(**percentages)
    assert f"forms in {percentages['pacific_forms']}%, with Japan as a member in {percentages['pacific']}%" in sentence
    section = format_pact_backtest_section(RESPONSES, (), findings)
    assert r"PHL\* 25% (willing: 80%)" in format_markdown_page(section)


def test_limitations_quote_the_stored_backtest() -> None:
    assert describe_nato_backtest() == format_nato_backtest_rates(
        *(load_validation_scores()[key] for key in ("nato", "pacific_forms", "pacific"))
    )
    assert describe_nato_backtest() in describe_model_limitations()  # shown in briefs and on the interactive page
