"""The numerical helpers add in a fixed order, whatever the size and the memory layout of a batch."""

from __future__ import annotations

from functools import reduce

import numpy as np
import pytest

from sim.model.numerics import positive_part, select_by_posture, sum_in_order, weighted_sum


def draw_values(*shape: int) -> np.ndarray:
    """Return values of very different sizes, whose sum depends on the order of addition."""
    generator = np.random.default_rng(0)
    return generator.normal(size=shape) * 10.0 ** generator.integers(-6, 6, shape)


@pytest.mark.parametrize("order", ["C", "F"])
@pytest.mark.parametrize("shape", [(200,), (200, 1), (200, 1, 1), (200, 2), (200, 3, 1), (12, 9000)])
def test_sum_in_order_adds_from_first_to_last(shape, order):
    values = np.asarray(draw_values(*shape), order=order)
    assert np.array_equal(sum_in_order(values), reduce(np.add, values))


@pytest.mark.parametrize("order", ["C", "F"])
@pytest.mark.parametrize("rows", [1, 3])
@pytest.mark.parametrize("weights_by_world", [False, True])
def test_weighted_sum_of_a_world_is_the_same_in_any_batch(order, rows, weights_by_world):
    weights = np.asarray(draw_values(rows, 40, 600 if weights_by_world else 1), order=order)
    values = np.asarray(draw_values(2, 40, 600), order=order)

    def add_up(worlds):
        return weighted_sum(weights[..., worlds] if weights_by_world else weights[..., 0], values[..., worlds])

    whole = add_up(slice(None))
    # Some processors round a product and its sum only once, so the last bits may differ from these.
    products = weights * values[:, None]
    assert (abs(whole - products.sum(2)) <= 1e-14 * abs(products).sum(2)).all()
    for start, size in [(0, 1), (7, 1), (3, 2), (5, 3), (9, 7), (11, 100)]:
        worlds = slice(start, start + size)
        assert np.array_equal(add_up(worlds), whole[..., worlds])


@pytest.mark.parametrize("shape", [(4, 3, 5), (4, 1, 5), (4, 3, 1), (4, 1, 1)])
def test_select_by_posture_broadcasts_its_values(shape):
    values = draw_values(*shape)
    posture = np.random.default_rng(0).integers(0, 4, (3, 5))
    assert np.array_equal(select_by_posture(values, posture), np.take_along_axis(values, posture[None], 0)[0])


def test_positive_part():
    assert positive_part(np.array([-2.0, 0.0, 3.0, np.inf])).tolist() == [0, 0, 3, np.inf]
