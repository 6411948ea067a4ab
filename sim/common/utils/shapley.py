"""Shapley values: a split of a joint effect that does not depend on the order of its causes."""

from __future__ import annotations

from math import comb

import numpy as np
from numpy.typing import NDArray


def shapley_values(values: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return each player's mean marginal contribution over all orders of arrival (Shapley 1953).

    phi_i = sum over S without i of |S|! (n - |S| - 1)! / n! * (v(S + i) - v(S)). They add up to v(all) - v(nobody).

    Args:
        values: The value v of each set of players, shape (2^players, worlds). Player k belongs to a set if bit k of
            its index is 1.

    Returns:
        An array of shape (players, worlds).
    """
    n_players = len(values).bit_length() - 1
    sets = np.arange(len(values))
    weight_by_size = np.array([1.0 / (n_players * comb(n_players - 1, size)) for size in range(n_players)])

    shapley = np.empty((n_players, values.shape[1]))
    for player in range(n_players):
        bit = 1 << player
        without_player = sets[(sets & bit) == 0]
        contributions = values[without_player | bit] - values[without_player]
        weights = weight_by_size[np.bitwise_count(without_player), None]
        shapley[player] = (weights * contributions).sum(axis=0)
    return shapley
