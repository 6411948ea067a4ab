"""Calculations on a subset of countries and worlds give the same results as on whole arrays."""

from __future__ import annotations

import numpy as np
import pytest
from model_runs import IMPOSED_PACT, build_model

from sim.model.equations import Coefficients
from sim.model.mechanisms.war import ATTACKED
from sim.model.subset import EVERYTHING, Subset

VALUES = np.arange(12.0).reshape(3, 4)
FLAGS = np.isin(VALUES, [1, 11])


def test_covering_subset_holds_the_rows_and_columns_with_a_flag():
    subset = Subset.covering(FLAGS)
    assert subset.take(VALUES).tolist() == [[1, 3], [9, 11]]
    assert subset.with_all_countries().take(VALUES).tolist() == [[1, 3], [5, 7], [9, 11]]
    assert Subset.of_countries(FLAGS).take(VALUES).tolist() == [[0, 1, 2, 3], [8, 9, 10, 11]]


@pytest.mark.parametrize("shape", [(), (1,), (4,), (3, 1), (1, 4), (3, 4), (2, 3, 4)])
def test_taking_commutes_with_broadcasting(shape):
    subset = Subset.covering(FLAGS)
    other = np.random.default_rng(0).random(shape)
    assert np.array_equal(subset.take(VALUES) * subset.take(other), subset.take(VALUES * other))


@pytest.mark.parametrize("subset", [Subset.covering(FLAGS), Subset.of_countries(FLAGS), Subset(None, np.array([1, 3]))])
def test_put_replaces_only_the_subset_in_a_copy(subset):
    zeros = np.zeros((2, 3, 4))
    changed = subset.put(zeros, subset.take(VALUES + 1))
    assert np.array_equal(subset.take(changed[1]), subset.take(VALUES + 1))
    assert np.count_nonzero(changed) == 2 * subset.take(VALUES).size
    assert not zeros.any()


def test_view_restricts_arrays():
    assert Subset.covering(FLAGS).view(Coefficients(heed=VALUES[0])).heed.tolist() == [1, 3]


@pytest.mark.slow
@pytest.mark.parametrize("led", [True, False])
def test_results_do_not_change_if_every_subset_is_the_whole_batch(monkeypatch, led):
    """Taiwan, Japan and the Philippines can all be conquered, and wars are frequent."""

    def simulate():
        pact = IMPOSED_PACT | {"led": led}
        flashpoints = {name: {"war_share": 0.3} for name in ("east_china_sea", "south_china_sea", "taiwan_strait")}
        options = {"parameters": {"conquest": 0.45}, "flashpoints": flashpoints, "draws": "prior"}
        model = build_model(pact, worlds=60, end=2033, calm=False, **options)
        attacked = np.zeros(model.state.war.shape, bool)
        while model.t < model.inputs.steps:
            model.step()
            attacked |= model.state.war == ATTACKED
        return model.record, attacked

    restricted, attacked = simulate()
    assert attacked.any(1).sum() == 3
    assert not attacked.any(0).all()

    monkeypatch.setattr(Subset, "covering", lambda flags: EVERYTHING)
    monkeypatch.setattr(Subset, "of_countries", lambda flags: EVERYTHING)
    whole, _ = simulate()
    for table in ("countries", "theatre", "flashpoints"):
        assert np.array_equal(getattr(restricted, table), getattr(whole, table))
