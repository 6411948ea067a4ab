"""Tests of the figure of `pactsim advise`."""

from __future__ import annotations

from types import ModuleType

import numpy as np
import pandas as pd
import pytest
from legible import RenderedFigure

from sim.extras.analyses.advice.figures import draw_policy_tradeoffs
from sim.output.plotting.style import GAIN_COLOUR, use_figure_style
from sim.studies.analysis.results import StudyResults

OBJECTIVES = ("higher trust.end", "lower challenger_side.end", "lower policies.a.x")
MEANS = {"A": (0.5, 0.1, 3.0), "B": (0.499, 0.1, 2.0), "C": (0.498, 0.1, 1.0), "D": (0.3, 0.2, 0.0)}
BASELINE = (0.3, 0.2, np.nan)


@pytest.fixture
def results(small: ModuleType) -> StudyResults:
    """Return a front of four members, of which three nearly coincide and one equals the baseline."""
    front = [
        {
            "member": letter, "candidate": k, "objective": name, "order": o, "label": name.split()[1], "unit": "u",
            "mean": means[o], "low": means[o] - 0.01, "high": means[o] + 0.01,
            "difference": means[o] - BASELINE[o], "difference_low": means[o] - BASELINE[o] - 0.001,
            "difference_high": means[o] - BASELINE[o] + 0.001, "worst": 0.1 * (k - 1), "chosen": letter == "B",
        }
        for k, (letter, means) in enumerate(MEANS.items(), start=1)
        for o, name in enumerate(OBJECTIVES)
    ]  # fmt: skip
    tried = [
        {"candidate": k, "objective": name, "mean": means[o], "front": 0 < k < 5}
        for k, means in enumerate([BASELINE, *MEANS.values(), (0.1, 0.4, 1.0)])
        for o, name in enumerate(OBJECTIVES)
    ]
    settings = [{"candidate": k, "label": "a lever", "order": 0, "value": "AAA, BBB", "place": 0.5} for k in range(6)]
    manifest = small.make_manifest(("status_quo",)).model_copy(update={"kind": "advise", "options": {"verify": 50}})
    tables = {"front": front, "tried": tried, "settings": settings}
    return StudyResults(manifest, {name: pd.DataFrame(rows) for name, rows in tables.items()})


def test_recommended_member_is_highlighted_and_labelled(results: StudyResults) -> None:
    with use_figure_style():
        figure = draw_policy_tradeoffs(results)["advice"]
        seen = RenderedFigure(figure)
    assert (seen.cut_off, seen.covered) == ([], [])
    lines = [line for axes in figure.axes for line in axes.lines]
    markers = [line for line in lines if line.get_marker() == "o"]
    best = [float(line.get_xdata()[0]) for line in markers if line.get_color() == GAIN_COLOUR]
    # The strips are trust (0.199 in a range of 0 to 0.2), China's side (tied for best), the lever as a cost (2 in a
    # range of 0 to 3, lower is better), and the lever's setting (in the middle for every member).
    assert best == pytest.approx([0.995, 1.0, 1 / 3, 0.5])
    assert len(markers) == 4 * len(MEANS)
    baseline_positions = [float(line.get_xdata()[0]) for line in lines if line.get_marker() == "|"]
    assert baseline_positions[:2] == [0.0, 0.0]
    assert np.isnan(baseline_positions[2:]).all()  # A lever has no value in the baseline.
    labels = {" ".join(text.get_text().split()) for axes in figure.axes for text in axes.texts}
    assert "Aaa, Bbb" in labels
    title = " ".join(seen.boxes[0][0].split())
    assert "better in trust.end and challenger_side.end" in title


def test_title_names_objectives_that_get_worse(results: StudyResults) -> None:
    front = results.tables["front"]
    second_objective = front["order"] == 1
    for name in ("difference", "difference_low", "difference_high"):
        front.loc[second_objective, name] = 0.2
    with use_figure_style():
        title = RenderedFigure(draw_policy_tradeoffs(results)["advice"]).boxes[0][0]
    assert "better in trust.end, but worse in challenger_side.end" in " ".join(title.split())
