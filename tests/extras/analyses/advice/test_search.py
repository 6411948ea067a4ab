"""Tests of the search over settings, on problems with known solutions."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pytest

from sim.errors import SourceLocation
from sim.extras.analyses.advice.levers import Lever, LeverSearchSpace
from sim.extras.analyses.advice.pareto import find_pareto_front
from sim.extras.analyses.advice.search import POPULATION_SIZE, search_lever_settings


def make_lever(path: str, *values: Any, low: float = np.nan, high: float = np.nan) -> Lever:
    return Lever(path, path, values, low, high, SourceLocation("levers.yaml", 2, 3))


def make_space(*levers: Lever) -> LeverSearchSpace:
    return LeverSearchSpace("Levers", Path("levers.yaml"), None, levers)


@pytest.mark.slow
def test_genetic_search_finds_a_known_front() -> None:
    """Schaffer's problem, with two levers that only add cost. The front is 0 <= x <= 1, y = 0 and the first z."""
    levers = make_space(
        make_lever("policies.a.x", low=-3.0, high=4.0),
        make_lever("policies.a.y", *range(11), low=0.0, high=10.0),
        make_lever("policies.a.z", "good", "bad", "worse"),
    )
    penalty = {"good": 0.0, "bad": 1.0, "worse": 2.0}

    def losses(settings: Sequence[tuple]) -> np.ndarray:
        return np.array([[x**2 + y + penalty[z], (x - 1) ** 2 + y + penalty[z]] for x, y, z in settings])

    losses_by_setting = search_lever_settings(levers, losses, 2, 400, 7)
    settings = list(losses_by_setting)
    evaluated_losses = np.stack(list(losses_by_setting.values()))
    best = find_pareto_front(evaluated_losses)
    assert len(settings) == 400
    assert {settings[row][1:] for row in best} == {(0, "good")}
    # The hypervolume of the true front, with reference point (1, 1), is 5/6.
    points = evaluated_losses[best][np.argsort(evaluated_losses[best][:, 0])].clip(0.0, 1.0)
    assert (np.diff(np.append(points[:, 0], 1.0)) * (1.0 - points[:, 1])).sum() > 0.8
    assert list(search_lever_settings(levers, losses, 2, 400, 7)) == settings


def test_small_space_is_enumerated_without_repeats() -> None:
    levers = make_space(
        make_lever("policies.a", "off", "on"), make_lever("policies.a.x", 1, 2, 3), make_lever("policies.b.x", 0, 1)
    )
    evaluated: list[tuple] = []

    def losses(settings: Sequence[tuple]) -> np.ndarray:
        evaluated.extend(settings)
        return np.zeros((len(settings), 1))

    assert evaluated == list(search_lever_settings(levers, losses, 1, 100, 1))
    assert len(evaluated) == levers.size == 2 + 2 * 3  # Policy a is either off, or on with one of three values.


def test_search_avoids_invalid_settings_and_can_be_stopped() -> None:
    levers = make_space(make_lever("policies.a.x", low=0.0, high=1.0))

    def losses(settings: Sequence[tuple]) -> np.ndarray:
        return np.array([[np.nan if x < 0.5 else x] for (x,) in settings])

    losses_by_setting = search_lever_settings(levers, losses, 1, 150, 3)
    (best,) = find_pareto_front(np.stack(list(losses_by_setting.values())))
    assert len(losses_by_setting) == 150
    assert 0.5 <= list(losses_by_setting)[best][0] < 0.52
    assert len(search_lever_settings(levers, losses, 1, 150, 3, lambda: True)) == POPULATION_SIZE
