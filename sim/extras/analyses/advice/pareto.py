"""Pareto dominance.

Every function takes `losses` of shape (rows, objectives), in which lower is better.
"""

from __future__ import annotations

import numpy as np

from sim.model.numerics import Flags, Floats


def is_pareto_dominated(losses: Floats) -> Flags:
    """Return for each row whether another row is no worse in any objective and better in at least one.

    After a lexicographic sort, a row can only be dominated by an earlier one, so the first row is on the front. It is
    removed together with the rows that it dominates or equals, and the step is repeated. Memory is linear in the number
    of rows; time also grows with the size of the front. The losses must be finite.
    """
    dominated = np.ones(len(losses), dtype=np.bool_)
    remaining = np.lexsort(losses.T[::-1])
    columns = losses.T[:, remaining]
    while len(remaining):
        better_somewhere = (columns < columns[:, :1]).any(axis=0)
        removed = remaining[~better_somewhere]
        equals_first = (losses[removed] == losses[removed[0]]).all(axis=1)
        dominated[removed[equals_first]] = False
        remaining = remaining[better_somewhere]
        columns = columns[:, better_somewhere]
    return dominated


def find_pareto_front(losses: Floats) -> list[int]:
    """Return the indices of the non-dominated rows, ignoring duplicates and rows that are not finite."""
    finite = np.flatnonzero(np.isfinite(losses).all(axis=1))
    non_dominated = finite[~is_pareto_dominated(losses[finite])]
    _, first_occurrences = np.unique(losses[non_dominated], axis=0, return_index=True)
    return sorted(int(row) for row in non_dominated[first_occurrences])


def select_spread_pareto_points(losses: Floats, max_count: int) -> list[int]:
    """Select up to `max_count` well-spread rows, and return their indices sorted by loss.

    The best row in each objective is selected first. Then the row farthest from those already selected is added
    repeatedly, with each objective scaled to its range.
    """
    low = losses.min(axis=0)
    high = losses.max(axis=0)
    scaled = (losses - low) / np.where(high > low, high - low, 1.0)

    best_rows = dict.fromkeys(int(row) for row in losses.argmin(axis=0))
    selected = list(best_rows)[:max_count]
    while len(selected) < min(max_count, len(losses)):
        distance = np.linalg.norm(scaled[:, None, :] - scaled[None, selected, :], axis=2).min(axis=1)
        distance[selected] = -1.0
        selected.append(int(distance.argmax()))
    return sorted(selected, key=lambda row: (*losses[row].tolist(), row))
