"""Attach tooltips to the marks of a figure. The HTML report shows them on hover and exposes them to screen readers."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

import numpy as np
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.backend_bases import RendererBase
from matplotlib.figure import Figure

# Minimum distance from the centre of a tooltip's box to its edge, in points, so that small marks can be tapped.
_MIN_POINT_RADIUS = 5.0
_MIN_AREA_RADIUS = 1.5

_POINTS_PER_INCH = 72.0


class TooltipBox(NamedTuple):
    """A tooltip and the rectangle that triggers it, in points from the top left corner of the figure."""

    left: float
    top: float
    width: float
    height: float
    text: str


class _TooltipStore(Artist):
    """An invisible artist that stores a figure's tooltips.

    Attributes:
        marks: The axes, x range, y range and text of each tooltip. Ranges are in data coordinates.
    """

    def __init__(self) -> None:
        super().__init__()
        self.set_in_layout(False)
        self.marks: list[tuple[Axes, tuple[float, float], tuple[float, float], str]] = []

    def draw(self, renderer: RendererBase) -> None:
        """Draw nothing."""


def add_point_tooltip(axes: Axes, x: float, y: float, text: str) -> None:
    """Attach a tooltip to a point. Non-finite points are ignored."""
    add_area_tooltip(axes, (float(x), float(x)), (float(y), float(y)), text)


def add_point_tooltips(axes: Axes, xs: Iterable[float], ys: Iterable[float], texts: Sequence[str]) -> None:
    """Attach a tooltip to each of several points."""
    for x, y, text in zip(xs, ys, texts, strict=True):
        add_point_tooltip(axes, x, y, text)


def add_area_tooltip(axes: Axes, x: tuple[float, float], y: tuple[float, float], text: str) -> None:
    """Attach a tooltip to the rectangle that spans the ranges `x` and `y`. Non-finite rectangles are ignored."""
    if np.isfinite([*x, *y]).all():
        _get_tooltip_store(axes).marks.append((axes, x, y, text))


def collect_tooltips(figure: Figure) -> list[TooltipBox]:
    """Return a figure's tooltips with their positions on the page, in the order in which they were added."""
    points_per_pixel = _POINTS_PER_INCH / figure.dpi
    figure_height = float(figure.bbox.height)
    boxes = []
    for store in figure.findobj(_TooltipStore):
        for axes, x, y, text in store.marks:
            pixels = axes.transData.transform(np.column_stack([x, y]))
            corners = points_per_pixel * (pixels * [1, -1] + [0, figure_height])  # y points down on the page
            low = corners.min(axis=0)
            size = corners.max(axis=0) - low
            min_radius = _MIN_POINT_RADIUS if x[0] == x[1] else _MIN_AREA_RADIUS
            padding = np.maximum(0.0, min_radius - size / 2)
            left, top = (low - padding).tolist()
            width, height = (size + 2 * padding).tolist()
            boxes.append(TooltipBox(left, top, width, height, text))
    return boxes


def _get_tooltip_store(axes: Axes) -> _TooltipStore:
    """Return the tooltip store of the axes' figure, creating it on first use."""
    figure = axes.get_figure(root=True)
    assert figure is not None
    for artist in figure.artists:
        if isinstance(artist, _TooltipStore):
            return artist
    store = _TooltipStore()
    figure.add_artist(store)
    return store
