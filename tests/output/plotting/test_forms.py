"""Each chart form draws its records where they belong, and stays legible with awkward ones."""

from __future__ import annotations

import math
from dataclasses import replace
from functools import partial

import numpy as np
import pytest
from figure_values import read_values, read_words
from legible import RenderedFigure

from sim.output.plotting.forms.areas import draw_areas
from sim.output.plotting.forms.cells import Cell, CellPanel, CellRow, ColourBar, draw_cells
from sim.output.plotting.forms.chart import Chart
from sim.output.plotting.forms.lines import Curve, draw_lines
from sim.output.plotting.forms.rows import Entry, RowPanel, build_share_entry, describe_margin_of_shares, draw_rows
from sim.output.plotting.quantities import ALIGNMENT
from sim.output.plotting.style import scenario_style, use_figure_style
from sim.studies.sweeps.results.grid_axes import SweepGridAxis

CASES = {
    "one row": {"From $1 to $2 {x}": 0.25},
    "40 rows": {f"Row {index}": index / 50 for index in range(1, 41)},
    "long label": {"What if every one of them joined at once " * 5 + "today": 0.25, "Short": 0.5},
    "missing value": {"Known": 0.25, "Unknown": math.nan},
    "Korean": {"대한민국 그리고 일본이 함께 참여하는 아시아판 집단 방위 조약과 미국의 관세 인상": 0.25, "일본": 0.5},
}


@pytest.fixture
def chart(random_results):
    """The texts for a study from 2026 to 2033."""
    with use_figure_style():
        yield Chart(random_results, "Subject", colours={"Part": "#0072b2", "Rest": "#d55e00"})


def make_axis(name: str, labels: list[str]) -> SweepGridAxis:
    return SweepGridAxis(name, name, "", labels, labels, (), (), {})


# Each function draws values by name, and returns the figure with the values that its marks stand for.


def draw_as_rows(chart, values, mark):
    entries = [Entry(name, value, f"{value:.2f}") for name, value in values.items()]
    figure = draw_rows(chart, [RowPanel("", "Unit", entries, mark)])
    (axes,) = figure.axes
    dots = [line.get_xdata()[0] for line in axes.lines if line.get_marker() == "o"]
    return figure, dots + [bar.get_width() for bar in axes.patches]


def draw_as_lines(chart, values):
    panels = {name: [Curve("Mean", scenario_style(1), np.full(8, value))] for name, value in values.items()}
    figure = draw_lines(chart, ALIGNMENT, panels)
    return figure, [axes.lines[0].get_ydata()[-1] for axes in figure.axes]


def draw_as_areas(chart, values):
    figure = draw_areas(chart, {"Title": {name: {"Part": np.full(8, value)} for name, value in values.items()}})
    return figure, [np.ptp(stack.get_paths()[0].vertices[:, 1]) for stack in figure.axes[0].collections]


def draw_as_cells(chart, values):
    cells = [Cell(0, y, value, f"{value:.2f}", "#0072b2") for y, value in enumerate(values.values())]
    bar = ColourBar("Unit", (0, 1), ["#ffffff", "#0072b2"])
    rows = [CellRow([CellPanel("Title", cells)])]
    figure = draw_cells(chart, rows, make_axis("Across", ["only"]), make_axis("Up", list(values)), bar)
    texts = sorted(figure.axes[0].texts, key=lambda text: text.get_position()[1])
    return figure, [float(text.get_text()) for text in texts]


FORMS = {
    "dots": partial(draw_as_rows, mark="dot"),
    "bars": partial(draw_as_rows, mark="bar"),
    "lines": draw_as_lines,
    "areas": draw_as_areas,
    "heat map": draw_as_cells,
}


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:Glyph")  # a Korean font may be missing
@pytest.mark.sample(6)
@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("form", FORMS)
def test_form_draws_awkward_records_legibly(chart, form: str, case: str) -> None:
    values = CASES[case]
    figure, drawn = FORMS[form](replace(chart, subject=next(iter(values))), values)
    known = {name: value for name, value in values.items() if not math.isnan(value)}
    assert [value for value in drawn if value > 0] == pytest.approx(list(known.values()))
    rendered = RenderedFigure(figure)
    assert rendered.cut_off == rendered.covered == []
    labels = " ".join(map(read_words, figure.axes))
    tooltips = " ".join(read_values(figure))
    for name in known:
        assert name[:6] in labels
        assert name in tooltips


def test_rows_mark_noise_and_stack_losses_to_the_left(chart) -> None:
    entries = [
        Entry("Clear", 2, "+2", (1, 3), parts={"Part": 5, "Rest": -3}),
        Entry("Noise", 3, "+3", (-1, 7), is_clear=False, parts={"Part": 1, "Rest": 2}),
        Entry("Nothing", 0, "0.0", is_clear=False),
    ]
    figure = draw_rows(chart, [RowPanel("", "Unit", entries)])
    (axes,) = figure.axes
    assert [text.get_text() for text in axes.texts[:3]] == ["+2", "+3?", "0.0"]
    assert [(bar.get_x(), bar.get_width()) for bar in axes.patches] == [(0, 5), (0, -3), (0, 1), (1, 2)]
    assert {(1, 3), (-1, 7)} <= {tuple(line.get_xdata()) for line in axes.lines}
    assert "may be noise" in read_words(figure)


def test_shares_have_wilsons_interval() -> None:
    assert build_share_entry("", 0.2, 100).interval == pytest.approx((14.25, 27.33), abs=0.01)
    assert "±8.1 points" in describe_margin_of_shares(100)


def test_areas_lie_on_each_other(chart) -> None:
    figure = draw_areas(chart, {"": {"Row": {"Part": np.full(8, 0.25), "Rest": np.full(8, 0.75)}}})
    assert [set(path.vertices[:, 1]) for path in figure.axes[0].collections[0].get_paths()] == [{0, 0.25}, {0.25, 1}]


def test_marked_steps_of_close_lines_have_separate_labels(chart) -> None:
    curves = [Curve(f"{start}", scenario_style(start), np.arange(start, 80, 10), is_percent=True) for start in (1, 2)]
    figure = draw_lines(chart, ALIGNMENT, {"": curves}, marked=[3, 7])
    labels = {text.get_text(): text.xy[0] for text in figure.axes[0].texts}
    assert labels == {"31%": 2029, "32%": 2029, "71%": 2033, "72%": 2033}
    assert RenderedFigure(figure).covered == []


def test_heat_maps_have_each_heading_once(chart) -> None:
    panels = [CellPanel(title, [Cell(0, 0, 1, "1", "#0072b2")]) for title in ("Left", "Right")]
    axis = make_axis("Setting", ["only"])
    words = read_words(draw_cells(chart, [CellRow(panels, "Above"), CellRow(panels, "Below")], axis, axis))
    assert [words.count(heading) for heading in ("Left", "Right", "Above", "Below")] == [1, 1, 1, 1]
