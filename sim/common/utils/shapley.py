"""Shapley values: a split of a joint effect that does not depend on the order of its causes."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray


def shapley_values(values: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return each player's mean marginal contribution over all orders of arrival (Shapley 1953).

    The members of each set share its Harsanyi dividend equally: the part of its value that no smaller set has.
    The results add up to v(all) - v(nobody). A player who adds nothing does not change even their last digit.

    Args:
        values: The value v of each set of players, shape (2^players, worlds). Player k belongs to a set if bit k of
            its index is 1.

    Returns:
        An array of shape (players, worlds).
    """
    n_players = len(values).bit_length() - 1
    dividends = values.copy()
    for player in range(n_players):
        by_membership = dividends.reshape(2 ** (n_players - 1 - player), 2, -1)
        by_membership[:, 1] -= by_membership[:, 0]
    shares = dividends / np.maximum(np.bitwise_count(np.arange(len(values))), 1)[:, None]

    shapley = np.empty((n_players, values.shape[1]))
    for player in reversed(range(n_players)):
        without_player, with_player = np.split(shares, 2)
        shapley[player] = np.cumsum(with_player, axis=0)[-1]  # `sum` adds in another order if there is one world
        shares = without_player + with_player
    return shapley
