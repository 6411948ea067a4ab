"""The test for trends finds real effects, and reports noise no more often than its stated rate."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest
from scipy.stats import binom, spearmanr

import sim
from sim.common.schema.outcomes import DISPUTED_PARAMETERS, Array
from sim.output.shared.beliefs import list_significant_parameters
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories, open_outcome_source
from sim.studies.analysis.uncertainty.correlations import centred_unit_length_ranks
from sim.studies.analysis.uncertainty.trends import FALSE_DISCOVERY_RATE, MIN_RUNS, rank_trends, read_disputed_draws

PLACEBOS: dict[str, Callable[[np.random.Generator, int], Array]] = {
    "event": lambda rng, runs: (rng.random(runs) < 0.28).astype(float),
    "rare event": lambda rng, runs: (rng.random(runs) < 0.02).astype(float),
    "skewed difference": lambda rng, runs: rng.poisson(3, runs) * (rng.random(runs) < 0.2) - 0.0,
}


def draw_parameters(rng: np.random.Generator, runs: int) -> dict[str, Array]:
    return {name: rng.random(runs) for name in DISPUTED_PARAMETERS}


def assert_within_stated_rate(reported: list[bool]) -> None:
    """Check that the number of false findings is one that the stated rate can produce."""
    assert sum(reported) <= binom.ppf(0.99, len(reported), FALSE_DISCOVERY_RATE)


@pytest.mark.slow
@pytest.mark.parametrize("placebo", PLACEBOS)
@pytest.mark.parametrize(("runs", "seeds"), [(40, 400), pytest.param(1000, 3000, marks=pytest.mark.release)])
def test_placebos_are_reported_no_more_often_than_the_stated_rate(placebo: str, runs: int, seeds: int) -> None:
    reported = []
    for rng in map(np.random.default_rng, range(seeds)):
        trends = rank_trends(PLACEBOS[placebo](rng, runs), draw_parameters(rng, runs))
        reported.append(bool(list_significant_parameters(trends)))
    assert_within_stated_rate(reported)


@pytest.mark.release
@pytest.mark.parametrize("outcome", ["pact_in_force.ten_years", "crises.sum"])
def test_shuffled_results_of_the_model_are_reported_no_more_often_than_the_stated_rate(outcome: str) -> None:
    study = sim.compare("status_quo", "asian_nato", replicates=200, sets={"horizon.end": 2036})
    worlds = StoredWorldTrajectories(study.store)
    source = open_outcome_source(worlds)
    baseline, scenario = source.read([outcome])[0].total
    draws = read_disputed_draws(worlds, source.replicates)
    shuffled = [np.random.default_rng(seed).permutation(scenario - baseline) for seed in range(3000)]
    assert_within_stated_rate([bool(list_significant_parameters(rank_trends(values, draws))) for values in shuffled])


def test_a_real_effect_is_found_among_unfinished_runs_and_fixed_parameters() -> None:
    rng = np.random.default_rng(0)
    draws = {**draw_parameters(rng, 300), "fixed": np.ones(300), "unrecorded": np.full(300, np.nan)}
    values = (rng.random(300) < draws["law.informal"]).astype(float)
    values[:10] = np.nan
    trends = rank_trends(values, draws)
    assert list_significant_parameters(trends) == ["law.informal"]
    assert (len(trends), trends[0]["worlds"]) == (len(DISPUTED_PARAMETERS), 290)


@pytest.mark.parametrize("runs", [0, 1, MIN_RUNS - 1])
def test_nothing_is_significant_in_few_runs(runs: int) -> None:
    values = np.arange(runs, dtype=float)
    assert list_significant_parameters(rank_trends(values, {"law.heed": values})) == []


def test_ranks_give_spearmans_correlation_with_and_without_ties() -> None:
    values = np.random.default_rng(0).normal(size=(4, 50))
    values[1::2] = values[1::2].round()
    ranks = centred_unit_length_ranks(values)
    np.testing.assert_allclose(ranks @ ranks.T, spearmanr(values, axis=1).statistic, atol=1e-12)
