"""The figure of coded historical postures has the right bars and legible text."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import pytest
from legible import RenderedFigure
from matplotlib.colors import to_hex
from matplotlib.figure import Figure
from matplotlib.patches import Rectangle

from sim.extras.history.figure import plot_historical_postures
from sim.output.plotting.colours import POSTURE_COLOURS
from sim.output.plotting.style import BAND_COLOUR, use_figure_style

SIDES = {"accommodate": -1.0, "hedge": 0.0, "network": 0.45, "ally": 0.8, "pact": 1.0}


class CodedYear(NamedTuple):
    year: int
    posture: str
    firm: bool


def draw_histories(**periods_by_country: Sequence[tuple[int, str, bool]]) -> Figure:
    """Draw histories that end in 1960. Each period is a length in years, a posture and whether it is robust."""
    histories: dict[str, Any] = {}
    for name, periods in periods_by_country.items():
        years = [(posture, firm) for length, posture, firm in periods for _ in range(length)]
        histories[name] = [CodedYear(1961 - len(years) + k, *year) for k, year in enumerate(years)]
    with use_figure_style():
        return plot_historical_postures(histories, SIDES, "A finding", "a source")


def list_bars(figure: Figure) -> list[tuple[float, float, float, str]]:
    """Return the left edge, width, height and colour of each bar, without the background bars."""
    (axes,) = figure.axes
    patches = [patch for patch in axes.patches if isinstance(patch, Rectangle)]
    rectangles = [(p.get_x(), p.get_width(), p.get_height(), to_hex(p.get_facecolor())) for p in patches]
    return [bar for bar in rectangles if bar[3] != BAND_COLOUR]


def test_each_period_has_a_bar_and_years_before_independence_have_none() -> None:
    figure = draw_histories(
        Oldland=[(3, "ally", True), (2, "network", True), (5, "network", False)], Newland=[(6, "hedge", True)]
    )
    rectangles = list_bars(figure)
    assert [(x, width, colour) for x, width, _, colour in rectangles] == [
        (1951, 3, POSTURE_COLOURS["ally"]),
        (1954, 2, POSTURE_COLOURS["network"]),
        (1956, 5, POSTURE_COLOURS["network"]),
        (1955, 6, POSTURE_COLOURS["hedge"]),
    ]
    assert rectangles[2][2] < rectangles[1][2] / 2  # doubtful years are thin
    (legend,) = figure.legends
    assert [text.get_text() for text in legend.get_texts()] == ["hedge", "network", "ally"]
    figure.canvas.draw()
    assert [text.get_text() for text in figure.axes[0].get_xticklabels()] == ["1951", "1960"]
    rendered = RenderedFigure(figure)
    assert rendered.cut_off == []
    assert rendered.covered == []


@pytest.mark.parametrize("years", [1, 12])
def test_short_history_can_be_drawn(years: int) -> None:
    figure = draw_histories(A=[(years, "ally", True)])
    figure.canvas.draw()
    assert len(list_bars(figure)) == 1
