"""The ranking of assumptions finds planted effects, and does not report noise."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import numpy as np
import pytest

from sim.common.schema.outcomes import Array
from sim.studies.analysis.results import Row
from sim.studies.analysis.uncertainty import assumptions
from sim.studies.analysis.uncertainty.assumptions import rank_assumptions
from sim.studies.analysis.uncertainty.trends import adjust_for_false_discovery

CANDIDATES = 350


def rank(values: Array, draws: Array, *, is_event: bool = False) -> list[dict[str, Any]]:
    """Rank parameters that are named after their row in `draws`."""

    def read_draws(parameters: Sequence[Row]) -> Array:
        return draws[[int(row["path"]) for row in parameters]]

    candidates = [{"path": str(index), "unit": "share", "meaning": ""} for index in range(len(draws))]
    return rank_assumptions(values, candidates, read_draws, is_event=is_event)


def list_significant(rows: Sequence[Row]) -> list[str]:
    return [row["parameter"] for row in rows if row["significant"]]


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["event", "rare event", "heavy tails"])
def test_noise_is_rarely_reported_as_an_effect(kind: str) -> None:
    rng = np.random.default_rng(0)
    draws = rng.uniform(size=(CANDIDATES, 100))
    false_alarms = 0
    for _ in range(50):
        chance = 0.3 if kind == "event" else 0.03
        values = rng.standard_cauchy(100) if kind == "heavy tails" else (rng.uniform(size=100) < chance).astype(float)
        false_alarms += bool(list_significant(rank(values, draws)))
    assert false_alarms <= 2  # 0.5 are expected; without the correction it would be nearly all 50


def test_three_strongest_planted_effects_are_found_in_order() -> None:
    rng = np.random.default_rng(1)
    draws = rng.uniform(size=(CANDIDATES, 1000))
    values = 4 * draws[200] - 3 * draws[7] + 2 * draws[349] + draws[0] + rng.normal(size=1000)
    rows = rank(values, draws)
    assert list_significant(rows) == ["200", "7", "349"]
    # The lowest and highest fifth of a uniform variable have means of 0.1 and 0.9.
    gaps = [row["high_result"] - row["low_result"] for row in rows]
    assert gaps == pytest.approx([3.2, -2.4, 1.6], abs=0.4)


def test_single_planted_effect_is_not_padded_with_noise() -> None:
    rng = np.random.default_rng(2)
    draws = rng.uniform(size=(CANDIDATES, 1000))
    values = (rng.uniform(size=1000) < 0.6 * draws[42]).astype(float)
    assert list_significant(rank(values, draws, is_event=True)) == ["42"]


def test_ends_are_the_lowest_and_highest_fifth() -> None:
    draws = np.arange(50.0)[::-1][None]
    (row,) = rank((draws[0] >= 42).astype(float), draws, is_event=True)
    assert (row["low_from"], row["low_to"], row["high_from"], row["high_to"]) == (0, 9, 40, 49)
    assert (row["low_result"], row["result"], row["high_result"]) == (0, 0.16, 0.8)
    assert row["low_ci_high"] > 0  # no event in ten runs does not rule it out


@pytest.mark.parametrize(("runs", "slope"), [(1, 1), (24, 1), (100, 0)])
def test_nothing_is_significant_with_few_runs_or_a_constant_result(runs: int, slope: int) -> None:
    draws = np.arange(float(runs))[None]
    assert not list_significant(rank(slope * draws[0], draws))


def test_chunk_size_does_not_affect_the_ranking(monkeypatch: pytest.MonkeyPatch) -> None:
    rng = np.random.default_rng(3)
    draws = rng.uniform(size=(20, 100))
    values = draws[19] + rng.normal(size=100)
    expected = rank(values, draws)
    monkeypatch.setattr(assumptions, "MAX_CHUNK_DRAWS", 300)
    assert rank(values, draws) == expected


def test_q_values_match_a_worked_example() -> None:
    q_values = adjust_for_false_discovery(np.array([0.04, 0.001, 0.03, 0.5]))
    assert q_values == pytest.approx([0.04 * 4 / 3, 0.004, 0.04 * 4 / 3, 0.5])
