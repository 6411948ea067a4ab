"""Tests of the energy landscape against a worked example, its definition and a published result."""

from __future__ import annotations

import csv
import os
from pathlib import Path

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.extras.analyses.networks import energy_landscape
from sim.extras.analyses.networks.energy_landscape import (
    compute_actor_frustrations,
    compute_pair_energy_weights,
    find_local_energy_minima,
)

NAMES = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"


@st.composite
def weight_matrices(draw: st.DrawFn) -> np.ndarray:
    """Draw weights for up to seven actors. They are integers or tenths, so equal energies are common."""
    n = draw(st.integers(2, 7))
    number = st.one_of(st.integers(-9, 9).map(float), st.integers(-50, 50).map(lambda tenths: tenths / 10))
    half = np.triu([[draw(number) for _ in range(n)] for _ in range(n)], 1)
    return half + half.T


def compute_energy(weights: np.ndarray, in_camp_2: np.ndarray) -> float:
    """Compute the energy from its definition, pair by pair and in both directions."""
    return sum(weights[i, j] for i in range(len(weights)) for j in range(len(weights)) if in_camp_2[i] != in_camp_2[j])


def test_worked_example_with_three_actors() -> None:
    # strengths 1, 2, 3; A likes B (1), A dislikes C (-1), B dislikes C (-2)
    strengths = np.array([1.0, 2.0, 3.0])
    propensities = np.array([[9.0, 1.0, -1.0], [1.0, 9.0, -2.0], [-1.0, -2.0, 9.0]])  # The diagonal is ignored.
    landscape = find_local_energy_minima("ABC", compute_pair_energy_weights(strengths, propensities))
    assert landscape.in_camp_2.astype(int).tolist() == [[0, 0, 0], [0, 1, 0], [0, 0, 1], [0, 1, 1]]
    # AB counts 2, AC -3 and BC -12, in both directions
    assert landscape.energies.tolist() == [0.0, 2 * (2 - 12), 2 * (-3 - 12), 2 * (2 - 3)]
    assert landscape.frustrations.tolist() == [[0, 0, 0], [2, -10, -12], [-3, -12, -15], [-1, 2, -3]]
    assert landscape.is_minimum.tolist() == [False, False, True, False]
    (lowest,) = landscape.minima
    assert (lowest.energy, lowest.basin, lowest.in_camp_2.tolist()) == (-30.0, 1.0, [False, False, True])
    assert landscape.basin_indices.tolist() == [0, 0, 0, 0]


@pytest.mark.slow
@given(weight_matrices(), st.data())
def test_exhaustive_search_matches_definition(weights: np.ndarray, data: st.DataObject) -> None:
    n = len(weights)
    fixed_actor = data.draw(st.sampled_from([None, *NAMES[:n]]))
    landscape = find_local_energy_minima(NAMES[:n], weights, fixed_actor)
    assert not landscape.in_camp_2[:, 0 if fixed_actor is None else NAMES.index(fixed_actor)].any()
    assert len(np.unique(landscape.in_camp_2, axis=0)) == len(landscape.in_camp_2) == 1 << (n - 1)
    assert landscape.energies == pytest.approx(
        [compute_energy(weights, in_camp_2) for in_camp_2 in landscape.in_camp_2], abs=1e-9
    )
    assert landscape.frustrations == pytest.approx(compute_actor_frustrations(weights, landscape.in_camp_2), abs=1e-9)
    for in_camp_2, energy, is_minimum in zip(
        landscape.in_camp_2, landscape.energies, landscape.is_minimum, strict=True
    ):
        neighbour_energies = [
            compute_energy(weights, in_camp_2 ^ (np.arange(n) == k)) for k in range(n) if NAMES[k] != fixed_actor
        ]
        assert is_minimum == (min(neighbour_energies) >= energy - 1e-9)
    minimum_energies = np.array([minimum.energy for minimum in landscape.minima])
    assert minimum_energies[0] == pytest.approx(landscape.energies.min(), abs=1e-9)
    assert minimum_energies.tolist() == sorted(minimum_energies)
    assert sum(minimum.basin for minimum in landscape.minima) == pytest.approx(1.0)
    assert (minimum_energies[landscape.basin_indices] <= landscape.energies + 1e-9).all()
    assert {tuple(row) for row in landscape.in_camp_2[landscape.is_minimum]} == {
        tuple(minimum.in_camp_2) for minimum in landscape.minima
    }


@pytest.mark.slow
@given(weight_matrices(), st.integers(0, 5))
def test_sampled_minima_are_true_minima(weights: np.ndarray, seed: int) -> None:
    weights, names = weights.round(), NAMES[: len(weights)]
    exhaustive = find_local_energy_minima(names, weights)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(energy_landscape, "MAX_EXACT_ACTORS", 0)
        sample = find_local_energy_minima(names, weights, samples=50, seed=seed)
    assert not sample.exact
    assert {tuple(minimum.in_camp_2) for minimum in sample.minima} <= {
        tuple(minimum.in_camp_2) for minimum in exhaustive.minima
    }


def test_random_starts_are_stable_across_releases() -> None:
    landscape = find_local_energy_minima(NAMES[:22], np.ones((22, 22)) - np.eye(22), samples=2, seed=7)
    assert ["".join("12"[camp] for camp in camps) for camps in landscape.in_camp_2.astype(int)] == [
        "1212221112212211212112",
        "1222122212121212121122",
    ]


def find_published_data() -> Path | None:
    """Find the published data in PACTSIM_EVIDENCE, or in a folder called `evidence` near the checkout."""
    root = Path(__file__).parents[5]
    named = os.environ.get("PACTSIM_EVIDENCE")
    folders = [Path(named)] if named else [root / "evidence", *sorted(root.glob("*/evidence"))]
    return next((path for folder in folders if (path := folder / "external" / "landscape").is_dir()), None)


def test_reproduces_published_2016_landscape() -> None:
    """Furnas (2016) with Axelrod: eleven actors of the Middle East, all 1,024 divisions with the US in camp 1."""
    folder = find_published_data()
    if folder is None:
        pytest.skip("the published landscape data was not found; set PACTSIM_EVIDENCE to its folder")
    with (folder / "Actor_data.csv").open(encoding="utf-8") as file:
        strengths = np.array([float(row["strength"]) for row in csv.DictReader(file)])
    with (folder / "Pairwise_propensity_Feb_20.csv").open(encoding="utf-8") as file:
        header, *matrix_rows = csv.reader(file)
    propensities = np.array([[float(cell) - 3.0 if cell else 0.0 for cell in row[1:]] for row in matrix_rows])
    with (folder / "Landscape_Results_2016-02-20.csv").open(encoding="utf-8") as file:
        lines = list(csv.reader(file))
    header_line = next(k for k, row in enumerate(lines) if row[1] == "US")
    rows = [row for row in lines[header_line + 1 :] if row[0]]
    landscape = find_local_energy_minima(header[1:], compute_pair_energy_weights(strengths, propensities))
    index_by_camps = {tuple(in_camp_2): k for k, in_camp_2 in enumerate(landscape.in_camp_2.tolist())}
    indices = [index_by_camps[tuple(cell == "2" for cell in row[1:12])] for row in rows]
    assert sorted(indices) == list(range(1024))
    assert landscape.energies[indices].tolist() == [float(row[12]) for row in rows]
    assert landscape.frustrations[indices].tolist() == [[float(cell) for cell in row[13:24]] for row in rows]
    assert landscape.is_minimum[indices].tolist() == [row[24] == "TRUE" for row in rows]
    (lowest,) = landscape.minima  # one local minimum, three against eight
    assert lowest.energy == -83_200.0
    assert [name for name, in_camp_2 in zip(header[1:], lowest.in_camp_2, strict=True) if in_camp_2] == [
        "Tur",
        "ISIS",
        "Nursa",
    ]
