"""Measure the structural balance of a signed network: its triads, frustration index and camps.

A network of n actors is a symmetric matrix of signs with a zero diagonal: 1 for friends, -1 for rivals, 0 for no tie.
A tie is frustrated if it connects friends in different camps or rivals in the same camp.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from sim.extras.analyses.networks.energy_landscape import (
    DEFAULT_SAMPLES,
    EnergyLandscape,
    ProgressCallback,
    find_local_energy_minima,
)
from sim.model.numerics import Flags, Ints


@dataclass(frozen=True)
class StructuralBalanceResult:
    """The triads of a signed network, and its best division into two camps.

    Attributes:
        signs: The sign of each tie, shape (n, n).
        triads: The indices of every three actors that all have ties with each other, shape (t, 3).
        frustration_index: The smallest number of frustrated ties; an upper bound unless `exact`.
        exact: Whether every connected component was small enough to be searched exhaustively.
        components: The number of each actor's connected component, or 0 if it has no ties, shape (n,).
        in_camp_2: Whether each actor is in camp 2 in a best division, shape (n,). The first actor of each component
            is in camp 1.
        division_count: The number of best divisions found, not counting swaps of the camps within a component.
    """

    signs: Ints
    triads: Ints
    frustration_index: int
    exact: bool
    components: Ints
    in_camp_2: Flags
    division_count: int

    @property
    def triad_signs(self) -> Ints:
        """The signs of the ties first-second, first-third and second-third of each triad, shape (t, 3)."""
        first, second, third = self.triads.T
        return np.stack([self.signs[first, second], self.signs[first, third], self.signs[second, third]], axis=1)

    @property
    def frustrated_ties(self) -> Flags:
        """Whether each tie is frustrated in the best division, as an upper triangular matrix of shape (n, n)."""
        in_different_camps = self.in_camp_2[:, None] != self.in_camp_2[None, :]
        frustrated: Flags = np.where(in_different_camps, self.signs > 0, self.signs < 0)
        return np.triu(frustrated)


def measure_structural_balance(
    actors: Sequence[str],
    signs: Ints,
    samples: int = DEFAULT_SAMPLES,
    seed: int = 0,
    progress: ProgressCallback | None = None,
) -> StructuralBalanceResult:
    """Find the triads of a signed network, and the two camps with the fewest frustrated ties.

    With the signs as weights, the best division of each connected component is the one with the lowest energy.

    Args:
        actors: Names of the actors.
        signs: The sign of each tie, shape (n, n).
        samples: Number of random starts for a component that is too large to search exhaustively.
        seed: Seed for the random starts.
        progress: Called with the number of configurations finished since the last call.
    """
    components = label_connected_components(signs)
    in_camp_2 = np.zeros(len(actors), dtype=np.bool_)
    frustration_index = 0
    division_count = 1
    exact = True
    for members in list_component_members(components):
        weights = signs[np.ix_(members, members)].astype(np.float64)
        landscape = find_local_energy_minima([actors[i] for i in members], weights, None, samples, seed, progress)
        best = landscape.minima[0]
        in_camp_2[members] = best.in_camp_2

        # Half the energy is the number of positive ties between the camps minus the number of negative ones.
        negative_ties = int((weights < 0).sum()) // 2
        frustration_index += round(best.energy / 2) + negative_ties
        division_count *= _count_lowest_energy_partitions(landscape)
        exact &= landscape.exact
    return StructuralBalanceResult(
        signs, find_triads(signs), frustration_index, exact, components, in_camp_2, division_count
    )


def _count_lowest_energy_partitions(landscape: EnergyLandscape) -> int:
    """Count the distinct configurations with the lowest energy. Energies are integers, so equality is exact."""
    lowest = landscape.minima[0].energy
    if landscape.exact:
        return int((landscape.energies == lowest).sum())
    return sum(minimum.energy == lowest for minimum in landscape.minima)


def find_triads(signs: Ints) -> Ints:
    """Return the indices of all triads in ascending order, shape (t, 3)."""
    has_tie = np.triu(signs != 0)
    triads = [np.empty((0, 3), dtype=np.intp)]
    for first, row in enumerate(has_tie):
        neighbours = np.flatnonzero(row)
        second, third = np.nonzero(has_tie[np.ix_(neighbours, neighbours)])
        triads.append(np.stack([np.full(len(second), first), neighbours[second], neighbours[third]], axis=1))
    return np.concatenate(triads)


def count_triads(signs: Ints) -> int:
    """Count the triads without listing them."""
    adjacency = (signs != 0).astype(np.float64)
    closed_walks = (adjacency @ adjacency * adjacency).sum()
    return round(float(closed_walks) / 6)


def label_connected_components(signs: Ints) -> Ints:
    """Number the connected components from 1 and return each actor's number, or 0 if it has no ties."""
    has_tie = signs != 0
    labels = np.zeros(len(signs), dtype=np.intp)
    for start in np.flatnonzero(has_tie.any(axis=1)).tolist():
        if labels[start]:
            continue
        label = labels.max() + 1
        frontier = np.array([start])
        while len(frontier):
            labels[frontier] = label
            frontier = np.flatnonzero(has_tie[frontier].any(axis=0) & (labels == 0))
    return labels


def list_component_members(labels: Ints) -> list[list[int]]:
    """Return the indices of the actors in each component, given the result of `label_connected_components`."""
    return [np.flatnonzero(labels == label).tolist() for label in range(1, labels.max(initial=0) + 1)]


def find_balanced_clusters(signs: Ints) -> list[list[int]]:
    """Divide the actors with ties into any number of camps so that no tie is frustrated (Davis 1967).

    Returns:
        The indices of the actors in each camp. Empty if two rivals are connected by a chain of friends.
    """
    labels = label_connected_components(np.maximum(signs, 0))
    in_same_cluster = (labels[:, None] == labels[None, :]) & (labels > 0)
    if (in_same_cluster & (signs < 0)).any():
        return []
    has_only_rivals = (labels == 0) & (signs != 0).any(axis=1)
    singletons = [[actor] for actor in np.flatnonzero(has_only_rivals).tolist()]
    return list_component_members(labels) + singletons
