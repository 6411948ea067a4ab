"""Tests of the tipping figure for one and two varied parameters."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from legible import RenderedFigure
from matplotlib.figure import Figure

import sim
from sim.output.plotting.renderer import draw_figure_by_name
from sim.output.plotting.style import use_figure_style
from sim.studies.analysis.loader import load_and_analyse_study

FigureWithThresholds = tuple[Figure, list[float]]
TRUST_RANGE = "countries.JPN.hub_trust=0.05:0.95"


@pytest.fixture
def draw_study(tmp_path: Path) -> Callable[..., FigureWithThresholds]:
    """Return a function that runs a small study and returns its figure and thresholds."""

    def make(until: str, *vary: str) -> FigureWithThresholds:
        study = sim.ask(
            "tipping", "asian_nato", until=until, vary=vary, replicates=8, points=4,
            lines=3 if len(vary) > 1 else None, sets={"horizon.end": 2029}, workers=1,
        )  # fmt: skip
        folder = study.to_folder(tmp_path, figures=False)
        with use_figure_style():
            (figure,) = draw_figure_by_name("tipping", load_and_analyse_study(folder)).values()
        thresholds = study.table("thresholds")["threshold"].to_list() if "thresholds" in study.tables else []
        return figure, thresholds

    return make


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("until", "title"),
    [
        ("MEAN(trust.end.JPN) >= 0.4", r"is at least 0.4 with this setting at 0\.\d+ or more"),
        ("MEAN(trust.end.JPN) < 0.4", r"is below 0.4 with this setting at 0\.\d+ or less"),
        ("MEAN(trust.end.JPN) > 2", r"stays below 2: 0\.\d+ at 0.05 and 0\.\d+ at 0.95"),
        ("P(trust.end.JPN > -1) > 0.5", "^Varied: Japan, trust in the US .* from 100% of runs to 100% of runs"),
    ],
)
def test_response_figure_shows_limit_thresholds_and_current_value(
    until: str, title: str, draw_study: Callable[..., FigureWithThresholds]
) -> None:
    figure, thresholds = draw_study(until, TRUST_RANGE)
    (axes,) = figure.axes
    assert re.search(title, " ".join(figure.texts[0].get_text().split()))
    assert [line.get_xdata()[0] for line in axes.lines if line.get_marker() == "o"] == pytest.approx(thresholds)
    assert axes.get_xlim() == (0.05, 0.95)
    limit_label, current_label = (text.get_text() for text in axes.texts)
    assert (limit_label.split(":")[0], current_label.split(":")[0]) == ("target", "current value")
    legibility = RenderedFigure(figure)
    assert legibility.cut_off == legibility.covered == []


@pytest.mark.slow
@pytest.mark.parametrize("until", ["MEAN(trust.end.JPN) < 0.4", "MEAN(trust.end.JPN) > 2"])
def test_frontier_figure_marks_every_threshold(until: str, draw_study: Callable[..., FigureWithThresholds]) -> None:
    figure, thresholds = draw_study(until, TRUST_RANGE, "policies.pact.preparedness=0.2:0.9")
    (axes,) = figure.axes
    assert (axes.get_xlim(), axes.get_ylim()) == ((0.2, 0.9), (0.05, 0.95))
    assert [y for line in axes.lines if line.get_marker() == "o" for y in line.get_ydata()] == pytest.approx(thresholds)
    assert len(thresholds) == (3 if "<" in until else 0)
