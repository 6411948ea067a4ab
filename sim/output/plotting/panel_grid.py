"""`YearlyPanelGrid`, the layout of figures with a small chart over time for each country or flashpoint."""

from __future__ import annotations

import math
from collections.abc import Sequence

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator

from sim.output.plotting.charts import (
    FigureLayout,
    LegendSpec,
    add_text_annotation,
    format_year_axis,
    set_subplot_title,
)
from sim.output.plotting.options import DPI
from sim.output.plotting.style import GRID_COLOUR, format_tick
from sim.studies.analysis.results import StudyResults

MAX_PANELS = 24
"""Beyond this, only the countries that change most are drawn, unless the user selects them."""

_MAX_COLUMNS = 4

# Lengths in inches.
_PANEL_HEIGHTS = {1: 2.8, 2: 2.2, 3: 1.5, 4: 1.1}
"""Height of a panel, by the number of columns."""
_LEFT_MARGIN = 0.7
_END_LABEL_WIDTH = 0.46
_END_LABEL_HEIGHT = 0.13
_COLUMN_GAP = 0.16
_TITLE_HEIGHT = 0.28
_CAPTION_HEIGHT = 0.16
_BELOW_PANEL = 0.24
_MIN_WIDTH_FOR_INNER_YEARS = 2.8
_AXIS_LABEL_HEIGHT = 0.2
_AXIS_LABEL_CHAR_WIDTH = 0.075


def count_grid_columns(n_panels: int) -> int:
    """Return the number of columns that fills the rows of a grid most evenly."""
    return math.ceil(n_panels / math.ceil(n_panels / _MAX_COLUMNS))


class YearlyPanelGrid:
    """A figure whose panels share the years and the label of the y axis.

    Attributes:
        figure: The Matplotlib figure.
    """

    def __init__(
        self,
        results: StudyResults,
        title: str,
        subtitle: str,
        n_panels: int,
        legend: LegendSpec = (),
        *,
        has_captions: bool = False,
        has_end_labels: bool = False,
    ) -> None:
        """Create the figure, with room for a caption above each panel and for labels beside it if they are wanted."""
        self._years = results.years
        self._n_panels = n_panels
        self._n_columns = count_grid_columns(n_panels)
        self._above = _TITLE_HEIGHT + _CAPTION_HEIGHT * has_captions
        self._gap = _END_LABEL_WIDTH if has_end_labels else _COLUMN_GAP
        self._panel_height = _PANEL_HEIGHTS[self._n_columns]
        self._row_height = self._above + self._panel_height + _BELOW_PANEL
        self._height = math.ceil(n_panels / self._n_columns) * self._row_height
        source = results.format_source_note()
        self._layout = FigureLayout(title, subtitle, source, self._height + _AXIS_LABEL_HEIGHT, legend)
        self.figure = self._layout.figure

    def add_panel(self, index: int, name: str, limits: tuple[float, float]) -> Axes:
        """Add a panel with its title, limits and grid."""
        row, column = divmod(index, self._n_columns)
        column_width = (self._layout.inner_width - _LEFT_MARGIN) / self._n_columns
        top = row * self._row_height + self._above
        left = _LEFT_MARGIN + column * column_width
        axes = self._layout.add_axes(top, self._panel_height, left, column_width - self._gap)
        pad = 5 + 72 * (self._above - _TITLE_HEIGHT)
        set_subplot_title(axes, name, 0, right=self._gap, pad=pad)
        self._format_value_axis(axes, limits, is_first_column=column == 0)
        self._format_year_axis(axes)
        if index + self._n_columns >= self._n_panels:  # no panel below
            axes.set_xlabel("Year", labelpad=2)
        return axes

    def label_y_axis(self, label: str, unit: str = "") -> None:
        """Write the label that all panels share, with its unit on a second line if one line is too long."""
        if unit:
            fits = len(label + unit) * _AXIS_LABEL_CHAR_WIDTH < self._height - 0.2
            label += f" ({unit})" if fits else f"\n({unit})"
        self._layout.add_shared_y_label(label, self._height / 2)

    def label_line_ends(self, axes: Axes, ends: Sequence[tuple[str, float, str]]) -> None:
        """Write a text, at a value and in a colour, for each line. Labels are moved apart, and equal ones merged."""
        labels: dict[str, tuple[float, str]] = {}
        for text, value, colour in ends:
            labels.setdefault(text, (value, colour))

        low, high = axes.get_ylim()
        spacing = (high - low) * _END_LABEL_HEIGHT / self._panel_height
        texts = sorted(labels, key=lambda text: labels[text][0])
        values = np.array([labels[text][0] for text in texts])
        steps = spacing * np.arange(len(values))
        positions = np.maximum.accumulate(values - steps) + steps
        positions -= (positions - values).mean()
        positions += max(0.0, low + spacing / 2 - positions[0]) - max(0.0, positions[-1] - high)
        for text, y in zip(texts, positions.tolist(), strict=True):
            add_text_annotation(axes, text, (axes.get_xlim()[1], y), (2.5, 0), size=8, color=labels[text][1])

    def _format_value_axis(self, axes: Axes, limits: tuple[float, float], *, is_first_column: bool) -> None:
        """Set the limits and the grid. Lines stand in for the ticks of later columns, which are slow to draw."""
        axes.set(xlim=(self._years[0], self._years[-1]), ylim=limits)
        levels = MaxNLocator(4, steps=[1, 2, 5, 10]).tick_values(*limits)
        ticks = [round(float(level), 9) + 0.0 for level in levels if limits[0] <= level <= limits[1]]
        axes.hlines(ticks, self._years[0], self._years[-1], color=GRID_COLOUR, linewidth=0.5, zorder=0)
        labelled_ticks = ticks if is_first_column else []
        axes.set_yticks(labelled_ticks, [format_tick(tick) for tick in labelled_ticks])

    def _format_year_axis(self, axes: Axes) -> None:
        if axes.bbox.width / DPI >= _MIN_WIDTH_FOR_INNER_YEARS:
            format_year_axis(axes, self._years)
            axes.tick_params(axis="x", pad=3.5)
            return
        ends = [self._years[0], self._years[-1]]
        axes.set_xticks(ends, [str(int(year)) for year in ends])
        first_label, last_label = axes.get_xticklabels()
        first_label.set_horizontalalignment("left")
        last_label.set_horizontalalignment("right")
