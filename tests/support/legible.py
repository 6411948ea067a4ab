"""Check that the texts of a figure are neither cut off nor overlapping."""

from __future__ import annotations

from functools import cached_property
from itertools import combinations
from typing import Any

from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.legend import Legend
from matplotlib.text import Text

# Tolerances in pixels.
MAX_OVERHANG = 1
MAX_OVERLAP = 2


class RenderedFigure:
    """A rendered figure, with the positions of its texts."""

    def __init__(self, figure: Any) -> None:
        self._figure = figure
        self._canvas = FigureCanvasAgg(figure)
        self._canvas.draw()

    @cached_property
    def boxes(self) -> list[tuple[str, Any]]:
        """Every visible text with its bounding box in pixels."""
        texts = list(self._figure.texts)
        for legend in self._figure.findobj(Legend):
            texts += legend.get_texts()
        for axes in self._figure.axes:
            titles = {axes.get_title(loc=side) for side in ("left", "center", "right")} - {""}
            texts += axes.texts
            texts += [text for text in axes.findobj(Text) if text.get_text() in titles]
            if axes.axison:
                texts += [axes.xaxis.label, axes.yaxis.label]
                for axis in (axes.xaxis, axes.yaxis):
                    low, high = sorted(axis.get_view_interval())
                    axis.get_majorticklabels()  # sets the texts
                    ticks = [tick for tick in axis.get_major_ticks() if low - 1e-9 <= tick.get_loc() <= high + 1e-9]
                    texts += [label for tick in ticks for label in (tick.label1, tick.label2)]
        unique = {id(text): text for text in texts if text.get_text().strip() and text.get_visible()}
        renderer = self._canvas.get_renderer()
        return [(text.get_text(), text.get_window_extent(renderer)) for text in unique.values()]

    @property
    def cut_off(self) -> list[str]:
        """The texts that extend beyond the edge of the figure."""
        width, height = self._figure.canvas.get_width_height()
        return [
            text
            for text, box in self.boxes
            if min(box.x0, box.y0) < -MAX_OVERHANG or box.x1 > width + MAX_OVERHANG or box.y1 > height + MAX_OVERHANG
        ]

    @property
    def covered(self) -> list[str]:
        """The pairs of texts that overlap."""
        pairs = []
        for (text, box), (other, other_box) in combinations(self.boxes, 2):
            x_overlap = min(box.x1, other_box.x1) - max(box.x0, other_box.x0)
            y_overlap = min(box.y1, other_box.y1) - max(box.y0, other_box.y0)
            if x_overlap > MAX_OVERLAP and y_overlap > MAX_OVERLAP:
                pairs.append(f"'{text}' and '{other}'")
        return pairs
