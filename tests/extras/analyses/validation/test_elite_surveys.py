"""Tests of the comparison with the surveys of ASEAN's elites."""

from __future__ import annotations

import numpy as np
import pytest

from sim.evidence.loader import Evidence
from sim.extras.analyses.validation.elite_surveys import rank_correlation, replace_survey_inputs_with_means


def test_rank_correlation_depends_only_on_ranks() -> None:
    observed = np.array([0.1, 0.2, 0.3, 0.4])
    assert rank_correlation(np.array([1.0, 2.0, 3.0, 900.0]), observed) == pytest.approx(1)
    assert rank_correlation(np.array([2.0, 2.0, 1.0, 1.0]), observed) == pytest.approx(-2 / np.sqrt(5))
    assert np.isnan(rank_correlation(np.ones(4), observed))


def test_only_survey_based_parameters_are_masked(evidence: Evidence) -> None:
    overrides = replace_survey_inputs_with_means(evidence)
    assert any(override.startswith("countries.VNM.hub_trust=") for override in overrides)
    assert not any(override.startswith("countries.JPN.") for override in overrides)
