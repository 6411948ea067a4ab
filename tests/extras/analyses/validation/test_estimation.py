"""Tests of the likelihood of historical postures, and of the posterior weighted by it."""

from __future__ import annotations

import math

import numpy as np
import pytest

from sim.evidence.history_loader import load_alignment_history
from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.estimation import (
    MIN_PROBABILITY,
    PRIOR_RANGES,
    WORLDS_PER_POINT,
    ObservedPostures,
    compute_posture_likelihoods,
    estimate_posterior,
    log_likelihood,
    sample_prior,
)
from sim.extras.analyses.validation.hindcast import load_historical_scenario
from sim.studies.simulation.factory import ModelFactory


def test_prior_samples_lie_in_their_ranges() -> None:
    points = sample_prior(500, 1)
    for name, (low, high) in PRIOR_RANGES.items():
        assert low <= points[name].min() < points[name].max() <= high
    assert np.median(points["step"]) == pytest.approx(math.sqrt(0.002 * 0.1), rel=0.2)


def test_log_likelihood_floors_small_probabilities() -> None:
    assert log_likelihood(np.array([[0.5], [1e-9]])) == pytest.approx(math.log(0.5) + math.log(MIN_PROBABILITY))


def test_history_without_own_changes_is_certain_at_zero_step_probability(evidence: Evidence) -> None:
    year = 1951
    end = 1955
    scenario = load_historical_scenario(evidence, year).model_copy(update={"end": end})
    factory = ModelFactory(evidence.for_edition(year), (scenario,))
    countries = factory.scenario_arrays[0].grid.countries
    observed = ObservedPostures.from_history(
        load_alignment_history(evidence), tuple(evidence.postures), countries, range(year, end + 1)
    )
    (model,) = factory.build_models(range(4), parameters={"law.step": 1e-9, "law.offer": 0.0})
    assert compute_posture_likelihoods(model, observed) == pytest.approx(1, abs=0.01)
    # Seoul, Bangkok and Taipei signed treaties, which are imposed and not predicted.
    assert (observed.posture[-1] != observed.posture[0]).any()


@pytest.mark.slow
def test_posterior_has_normalised_weights_and_event_counts(evidence: Evidence) -> None:
    posterior = estimate_posterior(evidence, load_alignment_history(evidence), 8 * WORLDS_PER_POINT, 5)
    assert posterior.weights.sum() == pytest.approx(1)
    low, median, high = posterior.quantiles("step")
    assert 0.002 <= low <= median <= high <= 0.1
    assert (posterior.counts.changes, posterior.counts.treaty_exits) == (7, 0)
    assert posterior.counts.under_treaty < posterior.counts.choices
    assert set(posterior.log_likelihood_ratios).isdisjoint(PRIOR_RANGES)
    assert "distance_scale" in posterior.log_likelihood_ratios
    assert set(posterior.log_likelihood_ratios).isdisjoint({"offer", "reliability_gap", "pact_probing"})  # not sampled
    assert set(posterior.sample(10, 1)) == {f"law.{name}" for name in PRIOR_RANGES}
