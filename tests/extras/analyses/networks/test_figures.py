"""Tests of the network figures."""

from __future__ import annotations

from itertools import pairwise
from pathlib import Path

import numpy as np
import pytest
from study_folders import load_and_analyse_study

import sim
from sim.extras.analyses.networks.ring_chart import compute_network_node_radii, place_actors_on_arc
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style


@pytest.mark.parametrize("kind", ["landscape", "balance", "stability"])
@pytest.mark.parametrize("count", [2, 12])
def test_figure_labels_every_actor(tmp_path: Path, kind: str, count: int) -> None:
    names = [f"The Republic of {chr(65 + k)}" for k in range(count)]
    rng = np.random.default_rng(count)
    signs = rng.integers(0, 2, (count, count)) * 2 - 1
    files = {
        "actors": ["actor,strength", *(f"{name},{rng.exponential()}" for name in names)],
        "propensities": [
            ",".join(["", *names]),
            *(",".join([name, *(str(signs[i, j]) if i < j else "" for j in range(count))])
              for i, name in enumerate(names)),
        ],
        "ties": ["a,b,sign", *(f"{a},{b},{signs[i, i]}" for i, (a, b) in enumerate(pairwise(names)))],
    }  # fmt: skip
    for name, lines in files.items():
        (tmp_path / f"{name}.csv").write_text("\n".join(lines), encoding="utf-8")
    inputs = {"landscape": ("actors", "propensities"), "balance": ("ties",), "stability": ("actors", "ties")}[kind]
    study = sim.ask(kind, *(tmp_path / f"{name}.csv" for name in inputs))
    with use_figure_style():
        (figure,) = draw_figure_by_name(
            kind, StudyAnswer(load_and_analyse_study(study.to_folder(tmp_path, figures=False)))
        ).values()
    axes = figure.axes[-1]
    assert set(names) <= {text.get_text() for text in (*axes.texts, *axes.get_xticklabels())}


def test_actors_on_ring_do_not_overlap() -> None:
    positions = np.array(list(place_actors_on_arc([str(k) for k in range(12)], 90, 450, 2.0).values()))
    gaps = np.linalg.norm(positions[:, None] - positions[None, :], axis=2)[~np.eye(12, dtype=bool)]
    assert gaps.min() > 0.9


def test_disc_radii_grow_with_strength_and_are_equal_if_unknown() -> None:
    radii = compute_network_node_radii({"A": 1.0, "B": 4.0, "C": 0.0})
    assert radii["C"] < radii["B"]
    assert len(set(compute_network_node_radii({"A": float("nan"), "B": float("nan")}).values())) == 1
