"""Text drawn from cached bitmaps looks like the text that Matplotlib draws."""

from __future__ import annotations

import numpy as np
import pytest
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.figure import Figure
from matplotlib.transforms import Bbox

from sim.output.plotting.raster import rasterise_figure
from sim.output.plotting.style import use_figure_style


def render_both_ways(text: str, dpi: int = 150, **style) -> tuple[np.ndarray, np.ndarray]:
    """Return the pixels of a text as Pactsim draws it and as Matplotlib does."""
    with use_figure_style():
        figure = Figure(figsize=(2, 1), dpi=dpi)
        figure.text(0.313, 0.427, text, **style)
        actual = rasterise_figure(figure)[:, :, :3]
        canvas = FigureCanvasAgg(figure)
        canvas.draw()
    return actual, np.asarray(canvas.buffer_rgba())[:, :, :3]


def measure_ink(pixels: np.ndarray) -> tuple[np.ndarray, list[float]]:
    """Return the amount of ink in each channel, and the row and column of its centre."""
    ink = 255.0 - pixels
    weights = ink.sum(axis=2)
    return ink.sum(axis=(0, 1)), [np.average(index, weights=weights) for index in np.indices(weights.shape)]


@pytest.mark.parametrize("text", ["Japan", "jiggy \N{MINUS SIGN}0.5\nViêt Nam", "  -"])
@pytest.mark.parametrize(
    "style",
    [
        {},
        {"dpi": 300},
        {"size": 13.5, "weight": "bold", "ha": "center", "va": "top"},
        {"color": "#0072b2", "alpha": 0.5},
        {"color": "#d55e0080"},
    ],
)
def test_text_has_the_same_colour_and_position(text: str, style: dict) -> None:
    actual, expected = render_both_ways(text, **style)
    amount, centre = measure_ink(actual)
    expected_amount, expected_centre = measure_ink(expected)
    assert amount == pytest.approx(expected_amount, rel=0.05)
    assert centre == pytest.approx(expected_centre, abs=1.1)


@pytest.mark.parametrize(("text", "style"), [("Japan", {"rotation": 55}), ("$x^2$", {"parse_math": True}), (" \n", {})])
def test_rotated_text_formulas_and_blanks_are_identical(text: str, style: dict) -> None:
    np.testing.assert_array_equal(*render_both_ways(text, **style))


@pytest.mark.filterwarnings("ignore:Glyph")
def test_agg_draws_the_text_if_matplotlib_cannot_render_lines(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sim.output.plotting.raster._CAN_RENDER_LINES", False)
    np.testing.assert_array_equal(*render_both_ways("Japan \u1d81"))


def test_text_is_clipped() -> None:
    actual, _ = render_both_ways("Philippines", clip_on=True, clip_box=Bbox([[0, 0], [130, 150]]))
    assert actual[:, :130].min() < 255
    assert actual[:, 131:].min() == 255
