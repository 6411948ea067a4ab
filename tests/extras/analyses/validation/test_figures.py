"""Tests of the scorecard figure."""

from __future__ import annotations

import math
from pathlib import Path
from types import ModuleType
from typing import Any

import pandas as pd
import pytest
from figure_values import read_words
from legible import RenderedFigure
from matplotlib.figure import Figure
from study_folders import load_and_analyse_study

from sim.common.schema.registry import default_figure_names
from sim.common.utils.formatting import MINUS, PERCENT
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.renderer import draw_figure_by_name, render_figure_to_folder
from sim.output.plotting.style import GAIN_COLOUR, LOSS_COLOUR, MUTED_COLOUR, use_figure_style

MISSING = math.nan


def make_row(number: int, measure: str, model: float, verdict: str, **overrides: Any) -> dict[str, Any]:
    defaults = {
        "test": "",
        "unit": "",
        "seen": MISSING,
        "least": MISSING,
        "most": MISSING,
        "rival": "",
        "rival_value": MISSING,
        "lead": MISSING,
        "lead_low": MISSING,
        "lead_high": MISSING,
        "note": "",
        "targets": "",
    }
    return {"number": number, "measure": measure, "model": model, "verdict": verdict, **defaults, **overrides}


COMPARISONS = [
    make_row(1, "score", 0.9, "unproved", rival="ladder", rival_value=0.8, lead=0.1, lead_low=-0.3, lead_high=2.0),
    make_row(2, "error", 30.0, "behind", unit="points", rival="last year", rival_value=5.0),
    make_row(3, "far ahead " * 9, 50.0, "ahead", rival="lots", rival_value=1.0),
]
CHECKS = [
    make_row(4, "a duty: trust.end JPN", -0.1, "met", least=-0.2, most=-0.05),
    make_row(5, "a duty: side.end JPN", 0.0, "too small", least=-0.2, most=-0.05),
    make_row(6, "a treaty: posture.ally.end VNM", 0.3, "too large", least=0.0, most=0.1),
]


def draw_scorecard(small: ModuleType, root: Path, rows: list[dict[str, Any]]) -> Figure:
    results = load_and_analyse_study(
        small.write_small_study(root, {"scorecard": pd.DataFrame(rows)}, kind="validate").path
    )
    with use_figure_style():
        (figure,) = draw_figure_by_name("validation", StudyAnswer(results)).values()
        files = render_figure_to_folder(root, "validation", StudyAnswer(results))
    assert [file.suffix for file in files] == [".png", ".svg"]
    return figure


@pytest.mark.slow
def test_figure_shows_the_relative_lead_in_each_test(small: ModuleType, tmp_path: Path) -> None:
    assert default_figure_names("validate") == ("validation",)
    (axes,) = draw_scorecard(small, tmp_path, COMPARISONS + CHECKS).axes
    marks = [
        (line.get_marker(), line.get_color(), float(line.get_xdata()[0]))
        for line in axes.lines
        if line.get_marker() != "None"
    ]
    # 50 against 1 and an error of 30 against 5 are off the scale; 0.9 against 0.8 is a lead of 12.5%.
    assert [mark[:2] for mark in marks] == [(">", GAIN_COLOUR), ("o", MUTED_COLOUR), ("<", LOSS_COLOUR)]
    assert [mark[2] for mark in marks] == pytest.approx([100, 12.5, -100])
    texts = {text.get_text() for text in axes.texts}
    assert {f"+12{PERCENT}", f"{MINUS}500{PERCENT}", f">999{PERCENT}"} <= texts
    title = " ".join(RenderedFigure(axes.figure).boxes[0][0].split())
    assert "better in 1 of 3 tests, unclear in 1 and worse in 1" in title


@pytest.mark.slow
@pytest.mark.parametrize("rows", [COMPARISONS + CHECKS, COMPARISONS[:1] + CHECKS[:1]])
def test_labels_are_not_cut_off_or_overlapping(small: ModuleType, tmp_path: Path, rows: list[dict[str, Any]]) -> None:
    layout = RenderedFigure(draw_scorecard(small, tmp_path, rows))
    assert layout.cut_off == []
    assert layout.covered == []


@pytest.mark.slow
def test_no_figure_without_a_scorecard(small: ModuleType, tmp_path: Path) -> None:
    assert (
        draw_figure_by_name(
            "validation",
            StudyAnswer(load_and_analyse_study(small.write_small_study(tmp_path, small.make_frames()).path)),
        )
        == {}
    )


def test_calibration_figure_writes_each_range(small: ModuleType, tmp_path: Path) -> None:
    row: dict[str, Any] = {"coefficient": "law.heed", "unit": "ratio", "meaning": "heed", "disputed": False}
    row |= {"low": 4.0, "value": 8.0, "high": 12.0, "shift": -1.0, "width": 0.4, "told": True}
    row |= {"prior_low": 1.0, "prior_median": 10.0, "prior_high": 19.0}
    row |= {"posterior_low": 1.23, "posterior_median": 3.56, "posterior_high": 8.41}
    study = small.write_small_study(tmp_path, {"coefficients": pd.DataFrame([row])}, kind="calibrate")
    with use_figure_style():
        (figure,) = draw_figure_by_name("posterior", StudyAnswer(load_and_analyse_study(study.path))).values()
    heights = {text.get_text(): text.get_position()[1] for text in figure.axes[0].texts}
    assert "How much costs count" in heights
    assert heights["values tried"] == heights["10 (1 to 19)"]
    assert heights["from history"] == heights["3.6 (1.2 to 8.4)"]
    assert heights["in the model"] == heights["8 (4 to 12)"]
    assert "range that runs draw from" in read_words(figure)
    assert "CI" not in read_words(figure)
