"""Array types and numerical helpers of the model.

The last axis of every array runs over worlds. Sums are accumulated in a fixed order, so that the result in one world
does not depend, even in its last bit, on how many other worlds are in the batch.
"""

from __future__ import annotations

import math
from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

Floats = NDArray[np.float64]
Flags = NDArray[np.bool_]
Ints = NDArray[np.intp]


def is_zero(values: NDArray[Any] | float) -> bool:
    """Return whether all values are zero or false. For small arrays this is faster than `not values.any()`."""
    return not np.count_nonzero(values)


def replace_where(mask: Flags, new_values: NDArray[Any] | float, values: NDArray[Any]) -> NDArray[Any]:
    """Return `np.where(mask, new_values, values)`, or `values` itself if the mask selects nothing."""
    return values if is_zero(mask) else np.where(mask, new_values, values)


def positive_part(values: Floats) -> Floats:
    """Return the values with zero in place of negative ones. This is faster than `np.maximum(values, 0)`."""
    return np.asarray(values).clip(0.0, np.inf)


def logit(probability: Floats) -> Floats:
    """Return the log odds of a probability, which is first clipped to [0.001, 0.999]."""
    clipped: Floats = np.asarray(probability).clip(0.001, 0.999)
    return np.log(clipped / (1 - clipped))


def expit(log_odds: Floats) -> Floats:
    """Convert log odds to a probability."""
    probability: Floats = 1 / (1 + np.exp(-log_odds))
    return probability


def approx_normal_ppf(quantile: Floats) -> Floats:
    """Approximate the standard normal quantile function to about 0.01, using Tukey's lambda distribution."""
    return (quantile**0.135 - (1 - quantile) ** 0.135) / 0.1975


def range_quantile(quantile: Floats, low: Floats, median: Floats, high: Floats) -> Floats:
    """Return a quantile of the distribution that is uniform on each side of its median."""
    below_median = low + (median - low) * 2 * quantile
    above_median = median + (high - median) * (2 * quantile - 1)
    return np.where(quantile < 0.5, below_median, above_median)


def rate_to_probability(rate: Floats, dt: float) -> Floats:
    """Return the probability that an event with a constant yearly rate occurs within `dt` years."""
    return 1 - np.exp(rate * -dt)


def relax_towards(value: Floats, target: Floats, rate: Floats, dt: float) -> Floats:
    """Move a value exponentially towards a target for `dt` years, at a yearly rate."""
    return value + (target - value) * rate_to_probability(rate, dt)


def sum_in_order(values: Floats, axis: int = 0) -> Floats:
    """Sum an array over one axis, from the first entry to the last."""
    values = np.ascontiguousarray(values)

    # NumPy adds in order, except along the axis that is contiguous in memory, where it adds pairwise.
    if values.shape[axis] > 1 and math.prod(values.shape[axis:][1:]) == 1:
        return np.asarray(np.add.accumulate(values, axis).take(-1, axis))
    return np.asarray(np.add.reduce(values, axis))


def max_nearby(proximity: Floats, values: Floats | Flags) -> Floats:
    """Return, for each country, the largest of its own value and the others' values weighted by proximity."""
    largest = np.asarray(values, np.float64)
    for country in np.flatnonzero(values.any(1)):
        largest = np.maximum(largest, proximity[:, country] * values[country])
    return largest


def weighted_sum(weights: Floats, values: Floats) -> Floats:
    """Compute `weights @ values` with a fixed order of summation.

    Args:
        weights: shape (m, n), or (m, n, worlds) if they differ between worlds.
        values: shape (..., n, worlds).

    Returns:
        An array of shape (..., m, worlds).
    """
    if weights.ndim == 2:
        weights = weights[..., None]

    # `einsum` adds in order as long as its inner loop runs over worlds, so there must be at least two.
    if weights.shape[-1] == values.shape[-1] == 1:
        return weighted_sum(weights, values.repeat(2, -1))[..., :1]
    operands = (np.ascontiguousarray(array, np.float64) for array in (weights, values))
    return np.asarray(np.einsum("mnw,...nw->...mw", *operands))


def select_by_posture(values: Floats, posture: Ints) -> Floats:
    """Select each country's value for one posture.

    Args:
        values: shape (postures, countries, worlds), where the last two axes may have the length 1.
        posture: the posture index to select; shape (countries, worlds).

    Returns:
        An array of shape (countries, worlds).
    """
    # Indexing the flattened array is faster than np.take_along_axis.
    return np.asarray(values.ravel()[find_flat_posture_indices(posture, values.shape[1:])])


def find_flat_posture_indices(posture: Ints, shape: tuple[int, ...]) -> Ints:
    """Return where each country's posture lies in a flattened array that has the given shape for each posture."""
    offsets = _make_flat_indices(shape)
    return posture * offsets.size + offsets


@lru_cache(maxsize=16)
def _make_flat_indices(shape: tuple[int, ...]) -> Ints:
    """Return the position that each element of an array of the given shape has in the flattened array."""
    return np.arange(math.prod(shape)).reshape(shape)
