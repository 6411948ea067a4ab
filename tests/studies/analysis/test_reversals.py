"""The test of an effect's sign finds planted reversals, and claims neither a reversal nor robustness from noise."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

import numpy as np
import pytest

from sim.common.schema.outcomes import Array
from sim.common.schema.tables import SIGN_ERROR_RATE
from sim.studies.analysis.leading_results import choose_main_differences
from sim.studies.analysis.results import Row
from sim.studies.analysis.uncertainty import assumptions
from sim.studies.analysis.uncertainty.reversals import assess_signs

SEEDS = 200

Effect = Callable[[Array, np.random.Generator], Array]
"""Returns the effect in each run, given the draws of the one parameter that may matter."""


def assess(effects: Array, draws: Array) -> list[dict[str, Any]]:
    """Assess effects against parameters that are named after their row in `draws`."""

    def read_draws(parameters: Sequence[Row]) -> Array:
        return draws[[int(row["path"]) for row in parameters]]

    candidates = [{"path": str(index), "unit": "share", "meaning": ""} for index in range(len(draws))]
    return assess_signs(np.atleast_2d(effects), candidates, read_draws)


def assess_many_seeds(effect: Effect, runs: int, seeds: int = SEEDS) -> list[dict[str, Any]]:
    """Assess an effect under many seeds, with 30 parameters of which only the first may matter."""
    draws = np.random.default_rng(0).uniform(size=(30, runs))
    return assess(np.stack([effect(draws[0], np.random.default_rng(seed + 1)) for seed in range(seeds)]), draws)


def share_with_verdict(rows: Sequence[Row], verdict: str) -> float:
    return sum(row["verdict"] == verdict for row in rows) / len(rows)


def hinge(x: Array) -> Array:
    """Return an effect that is zero up to the median and positive above it: the hardest case without a reversal."""
    return 4 * np.maximum(x - 0.5, 0)


PLACEBOS: dict[str, Effect] = {
    "no effect": lambda x, rng: rng.normal(size=len(x)),
    "small constant effect": lambda x, rng: 0.1 + rng.normal(size=len(x)),
    "heavy tails": lambda x, rng: 0.1 + rng.standard_t(2, len(x)),
    "rare events": lambda x, rng: rng.choice([-1.0, 0.0, 1.0], len(x), p=[0.01, 0.97, 0.02]),
    "fades to zero": lambda x, rng: hinge(x) + rng.normal(size=len(x)),
    "fades to zero, skewed": lambda x, rng: hinge(x) + rng.exponential(size=len(x)) - 1,
    "fades to zero, counts": lambda x, rng: 1.0 * rng.poisson(0.1 + hinge(x)) - rng.poisson(0.1, len(x)),
}


@pytest.mark.slow
@pytest.mark.parametrize("runs", [150, 1000])
@pytest.mark.parametrize("name", PLACEBOS)
def test_noise_is_reported_as_a_reversal_no_more_often_than_stated(name: str, runs: int) -> None:
    assert share_with_verdict(assess_many_seeds(PLACEBOS[name], runs), "reverses") <= SIGN_ERROR_RATE


@pytest.mark.parametrize("size", [0.1, 0.5, 3])
def test_sign_that_vanishes_at_one_end_is_said_to_hold_no_more_often_than_stated(size: float) -> None:
    rows = assess_many_seeds(lambda x, rng: size * (x > 0.25) + rng.normal(size=len(x)), 1000)
    assert share_with_verdict(rows, "holds") <= SIGN_ERROR_RATE


@pytest.mark.parametrize("sign", [1, -1])
@pytest.mark.parametrize(("side", "point"), [("below", 0.25), ("above", 0.7)])
def test_planted_reversal_is_found_near_its_true_point(side: str, point: float, sign: int) -> None:
    slope = 4 * sign if side == "below" else -4 * sign
    rows = assess_many_seeds(lambda x, rng: slope * (x - point) + rng.normal(size=len(x)), 1000, 40)
    assert {(row["verdict"], row["parameter"], row["side"], row["sign"]) for row in rows} == {
        ("reverses", "0", side, sign)
    }
    errors = np.array([row["turning_point"] - point for row in rows])
    assert abs(errors.mean()) < 0.02
    assert np.quantile(np.abs(errors), 0.9) < 0.1
    assert all(sign * row["reversed_difference"] < 0 for row in rows)


def test_a_few_noisy_runs_do_not_widen_a_reversal() -> None:
    """The effect is x - 0.3. Five low runs at 0.4 move the minimum of its cumulative sum there."""
    draws = np.linspace(0, 1, 1001)[None]
    effects = draws[0] - 0.3
    effects[396:401] -= 1.2
    (row,) = assess(effects, draws)
    assert row["turning_point"] == pytest.approx(0.3, abs=0.02)


def test_reversal_ends_where_a_strong_opposite_effect_ends() -> None:
    """A line through this step would cross zero far beyond it."""
    draws = np.linspace(0, 1, 1001)[None]
    (row,) = assess(np.where(draws[0] < 0.05, -2, 0.2), draws)
    assert row["turning_point"] == pytest.approx(0.05, abs=0.001)


def test_opposite_effects_that_cancel_out_are_a_reversal() -> None:
    draws = np.linspace(0, 1, 200)[None]
    (row,) = assess(draws[0] - 0.5, draws)
    assert row["ci_low"] < 0 < row["ci_high"]
    assert (row["verdict"], row["turning_point"], row["reversed_share"]) == ("reverses", pytest.approx(0.5), 0.5)


def test_further_parameters_that_reverse_the_sign_are_named() -> None:
    draws = np.random.default_rng(0).uniform(size=(10, 1000))
    (row,) = assess(3 * draws[4] + 2.5 * draws[7] - 2.2, draws)
    assert (row["parameter"], row["other_parameters"]) == ("4", "7")


@pytest.mark.parametrize(("runs", "verdict"), [(50, "undecided"), (100, "undecided"), (2000, "holds")])
def test_sign_holds_only_with_enough_runs(runs: int, verdict: str) -> None:
    (row,) = assess_many_seeds(lambda x, rng: 0.5 + rng.normal(size=len(x)), runs, 1)
    assert (row["sign"], row["verdict"], row["parameter"]) == (1, verdict, "")


def test_effect_that_fades_names_the_doubtful_end() -> None:
    draws = np.linspace(0, 1, 200)[None]
    (row,) = assess(hinge(draws[0]), draws)
    assert (row["verdict"], row["parameter"], row["side"]) == ("undecided", "0", "below")


@pytest.mark.parametrize("runs", [1, 200])
def test_identical_scenarios_have_no_effect(runs: int) -> None:
    (row,) = assess(np.zeros(runs), np.linspace(0, 1, runs)[None])
    assert (row["sign"], row["verdict"]) == (0, "no_effect")


def test_nothing_holds_if_no_parameter_is_sampled() -> None:
    (row,) = assess(np.ones(200), np.empty((0, 200)))
    assert (row["verdict"], row["candidates"]) == ("undecided", 0)


def test_chunk_size_does_not_affect_the_verdicts(monkeypatch: pytest.MonkeyPatch) -> None:
    expected = assess_many_seeds(lambda x, rng: 4 * x - 1 + rng.normal(size=len(x)), 300, 5)
    monkeypatch.setattr(assumptions, "MAX_CHUNK_DRAWS", 900)
    assert assess_many_seeds(lambda x, rng: 4 * x - 1 + rng.normal(size=len(x)), 300, 5) == expected


def test_each_scenario_but_the_baseline_has_differences_to_assess(random_results):
    chosen = choose_main_differences(random_results)
    assert list(chosen) == list(random_results.scenarios[1:]) != []
    assert all(chosen.values())
