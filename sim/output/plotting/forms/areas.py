"""Shares that are stacked over the years, in a table of small charts."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.collections import PolyCollection
from matplotlib.figure import Figure

from sim.common.schema.outcomes import Array
from sim.common.utils.formatting import format_percent, format_year
from sim.output.plotting.forms.chart import Chart, join_names, list_tabulated_steps, measure_labels
from sim.output.plotting.style import MUTED_COLOUR, fit_label
from sim.output.plotting.tooltips import add_point_tooltip

Stack = Mapping[str, Array]
"""Shares of runs from 0 to 1, each of shape (years,), by their label in the legend. The first lies at the bottom."""

_MAX_COLUMNS = 5
_LABEL_LENGTH = 16
_ROW_STEP = 1.15
"""The distance between rows on the y axis, on which a stack has the height 1."""

# Lengths in inches.
_ROW_HEIGHTS = (0.62, 2.0)
_PREFERRED_HEIGHT = 4.0
_TITLE_HEIGHT = 0.4
_AXIS_HEIGHT = 0.3
_SCALE_WIDTH = 0.35
_COLUMN_GAP = 0.15


def draw_areas(chart: Chart, columns: Mapping[str, Mapping[str, Stack]]) -> Figure:
    """Draw stacks, given by the title of their column and the name of their row. All columns have the same rows."""
    rows = next(iter(columns.values()))
    labels = [fit_label(row, _LABEL_LENGTH, max_lines=3) for row in rows]
    left = measure_labels(labels, 9)
    height = len(rows) * float(np.clip(_PREFERRED_HEIGHT / len(rows), *_ROW_HEIGHTS))
    block_height = _TITLE_HEIGHT + height + _AXIS_HEIGHT
    n_blocks = math.ceil(len(columns) / _MAX_COLUMNS)
    n_columns = math.ceil(len(columns) / n_blocks)
    layout = chart.create_layout(n_blocks * block_height)
    step = (layout.inner_width - left - _SCALE_WIDTH) / n_columns
    width = step - _COLUMN_GAP

    for index, (title, stacks) in enumerate(columns.items()):
        block, column = divmod(index, n_columns)
        axes = layout.add_axes(block * block_height + _TITLE_HEIGHT, height, left + column * step, width)
        axes.set(ylim=(-_ROW_STEP * (len(rows) - 1), 1), yticks=[])
        axes.set_title(fit_label(title, int(12 * width), max_lines=2), size=9)
        _label_years(axes, chart.results.years)
        style: Any = {"transform": axes.get_yaxis_transform()}
        for row, (name, stack) in enumerate(stacks.items()):
            floor = -_ROW_STEP * row
            _draw_stack(axes, chart, join_names(title, name), stack, floor)
            if column == 0:
                axes.text(-left / width, floor + 0.5, labels[row], va="center", **style)
        if column == n_columns - 1:
            axes.text(1 + 0.05 / width, 1, "100%\nof runs", va="top", size=8, color=MUTED_COLOUR, **style)
            axes.text(1 + 0.05 / width, 0, "0", size=8, color=MUTED_COLOUR, **style)
    return layout.figure


def _label_years(axes: Axes, years: Sequence[float]) -> None:
    """Name the first and the last year. The x axis runs from 0 to 1, so that a single year also has a width."""
    axes.set_xlim(0, 1)
    axes.set_xticks([0, 1], [format_year(years[0]), format_year(years[-1])])
    first, last = axes.get_xticklabels()
    first.set_horizontalalignment("left")
    last.set_horizontalalignment("right")


def _draw_stack(axes: Axes, chart: Chart, name: str, stack: Stack, floor: float) -> None:
    years = chart.results.years
    x = np.linspace(0, 1, max(2, len(years)))
    bottom = np.full(len(x), floor)
    outlines = []
    for label, shares in stack.items():
        top = bottom + np.nan_to_num(shares)
        outlines.append(np.column_stack([np.append(x, x[::-1]), np.append(top, bottom[::-1])]))
        for step in list_tabulated_steps(years):
            subject = join_names(name, label, format_year(years[step]))
            middle = (bottom[step] + top[step]) / 2
            add_point_tooltip(axes, x[step], middle, f"{subject}: {format_percent(shares[step])}")
        bottom = top
    colours = [chart.colours[label] for label in stack]
    axes.add_collection(PolyCollection(outlines, facecolors=colours, linewidths=0), autolim=False)
