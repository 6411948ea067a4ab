"""Lines over the years, in small panels."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from matplotlib.figure import Figure

from sim.common.schema.outcomes import Array
from sim.common.utils.formatting import format_fixed_decimals, format_percent, format_year
from sim.output.plotting.charts import (
    add_text_annotation,
    make_legend_handles,
    make_scenario_legend_line,
    spread_labels,
)
from sim.output.plotting.colours import blend_colours
from sim.output.plotting.forms.chart import Chart, join_names, list_tabulated_steps
from sim.output.plotting.panel_grid import PanelCaption, PanelGrid, build_year_axis
from sim.output.plotting.quantities import YearlyQuantity
from sim.output.plotting.style import WIDE_FIGURE_WIDTH, ScenarioStyle, darken_for_text
from sim.output.plotting.tooltips import add_point_tooltip

DASHED = (2.0, 1.5)
"""The dashes of a baseline, which lies on top so that it shows where lines coincide."""

_MARK_HEIGHT = 0.075
"""The height of a large label, as a share of its panel."""

_RUNS_PER_PATH = 7
"""Runs are joined into paths that are long enough for Matplotlib to simplify, which keeps an SVG file small."""


@dataclass(frozen=True)
class Curve:
    """A value in each year of the study.

    Attributes:
        name: Its label in the legend, which a single line does not get.
        style: Its colour and dashes.
        values: Shape (years,).
        band: The lower and the upper edge of a shaded band, if any.
        runs: Single runs to draw thinly behind it, shape (runs, years).
        caption: A number beside the title of its panel. A figure with captions does not label the ends of lines.
        is_bold: Whether the caption stands out.
        is_percent: Whether the values are shares in per cent, which are never rounded to 0 or 100.
    """

    name: str
    style: ScenarioStyle
    values: Array
    band: Sequence[Array] = ()
    runs: Array | None = None
    caption: str = ""
    is_bold: bool = False
    is_percent: bool = False

    def format(self, value: float, decimals: int) -> str:
        """Format one of its values."""
        return format_percent(value / 100) if self.is_percent else format_fixed_decimals(value, decimals)


Panels = Mapping[str, Sequence[Curve]]
"""Curves by the title of their panel."""


def draw_lines(
    chart: Chart,
    quantity: YearlyQuantity,
    panels: Panels,
    ticks: Mapping[float, str] | None = None,
    marked: Collection[int] = (),
) -> Figure:
    """Draw the curves as lines.

    Args:
        chart: The texts.
        quantity: Gives the label of the y axis, and the decimals.
        panels: The curves. The panels of a row share their y axis.
        ticks: The labels of the y axis by value, all of which it includes. By default, round numbers.
        marked: Steps whose values get large labels. Otherwise the ends of the lines get small ones.
    """
    grid = _create_grid(chart, panels)
    grid.label_y_axis(*map(chart.results.insert_power_names, (quantity.label, quantity.unit)))
    decimals = quantity.decimals
    years = chart.results.years
    n_columns = grid.count_columns()
    for index, (title, curves) in enumerate(panels.items()):
        first = index - index % n_columns
        row = list(panels.values())[first : first + n_columns]
        captions = [PanelCaption(curve.caption, curve.style.colour, curve.is_bold) for curve in curves if curve.caption]
        limits = find_limits(chain(*row), list(ticks or ()), decimals)
        axes = grid.add_panel(index, title, limits, captions=captions, ticks=ticks)
        for curve in curves:
            _draw_curve(axes, np.array(years), curve, len(curves))
            _add_tooltips(axes, title, years, curve, decimals)
        for step in marked:
            _mark_values(axes, years[step], _list_labels(curves, step, decimals))
        if not captions and not marked:
            grid.label_line_ends(axes, _list_labels(curves, -1, decimals))
    return grid.figure


def _create_grid(chart: Chart, panels: Panels) -> PanelGrid:
    results = chart.results
    across = build_year_axis(results.years)
    if len(across.positions) == 1:
        across = replace(across, named_ticks={results.last_year: across.labels[0]})
    curves = {curve.name: curve for curve in chain(*panels.values())}
    lines = [make_scenario_legend_line(name, curve.style) for name, curve in curves.items()]
    legend = [*lines, *make_legend_handles(chart.colours.items())]
    if len(legend) == 1:  # there is nothing to tell apart
        legend = []
    options: dict[str, Any] = {}
    if any(curve.caption for curve in curves.values()):
        options = {"width": WIDE_FIGURE_WIDTH, "has_end_labels": False}
    return PanelGrid(results, chart.title, chart.subtitle, {"": len(panels)}, across, legend, **options)


def find_limits(curves: Iterable[Curve], scale: Sequence[float], decimals: int) -> tuple[float, float]:
    """Return limits that contain all lines and bands, and that do not magnify differences too small to write."""
    values = np.array(scale, dtype=float)
    for curve in curves:
        values = np.concatenate([values, curve.values, *curve.band])
    known = values[np.isfinite(values)].tolist()
    low = min(known, default=0.0)
    high = max(known, default=0.0)
    span = max(1.06 * (high - low), 10.0 ** (1 - decimals))
    bottom = (low + high - span) / 2
    if low >= 0:  # no negative ticks without such values
        bottom = max(bottom, -0.03 * span)
    return bottom, bottom + span


def _list_labels(curves: Sequence[Curve], step: int, decimals: int) -> list[tuple[str, float, str]]:
    """List the text, the value and the colour of each curve that has a value in a step."""
    labels = []
    for curve in curves:
        value = float(curve.values[step])
        if np.isfinite(value):
            labels.append((curve.format(value, decimals), value, darken_for_text(curve.style.colour)))
    return labels


def _mark_values(axes: Axes, year: float, labels: Sequence[tuple[str, float, str]]) -> None:
    """Put a dot and a large label on each curve in one year."""
    if not labels:
        return
    labels = sorted(labels, key=lambda label: label[1])
    low, high = axes.get_ylim()
    spacing = _MARK_HEIGHT * (high - low)
    heights = spread_labels([value for _, value, _ in labels], spacing, (low, high))
    style: Any = {"offset": (6, 0)}
    if year < axes.get_xlim()[1]:  # above and before the dot, clear of a rising curve
        style = {"offset": (-4, 10), "ha": "right", "bbox": {"color": "white", "alpha": 0.8, "linewidth": 0, "pad": 1}}
    for (text, value, colour), y in zip(labels, heights, strict=True):
        axes.scatter(year, value, color=colour, clip_on=False, zorder=6)
        add_text_annotation(axes, text, (year, y), color=colour, size=12, weight="bold", zorder=5, **style)


def _draw_curve(axes: Axes, years: Array, curve: Curve, n_curves: int) -> None:
    style = curve.style
    if curve.band:
        low, high = curve.band
        axes.fill_between(years, low, high, color=style.colour, alpha=min(0.16, 0.5 / n_curves), linewidth=0)
    if curve.runs is not None and len(curve.runs):
        _draw_runs(axes, years, curve.runs, style.colour)
        axes.plot(years, curve.values, color="white", linewidth=3.6)
    width, order = (1.2, 4) if style.dashes == DASHED else (2.0, 3)
    axes.plot(years, curve.values, color=style.colour, linestyle=style.linestyle, linewidth=width, zorder=order)


def _draw_runs(axes: Axes, years: Array, runs: Array, colour: str) -> None:
    points = np.stack(np.broadcast_arrays(years, runs), axis=-1)
    with_gaps = np.pad(points, [(0, 0), (0, 1), (0, 0)], constant_values=np.nan)
    groups = np.split(with_gaps, range(_RUNS_PER_PATH, len(points), _RUNS_PER_PATH))
    pale = blend_colours(colour, "#ffffff", 0.35)
    lines = LineCollection([np.vstack(list(group)) for group in groups], color=pale, linewidth=0.6, alpha=0.3)
    for path in lines.get_paths():
        path.simplify_threshold = 0.4  # in points
    axes.add_collection(lines, autolim=False)


def _add_tooltips(axes: Axes, panel: str, years: Sequence[float], curve: Curve, decimals: int) -> None:
    for step in list_tabulated_steps(years):
        name = join_names(panel, curve.name, format_year(years[step]))
        text = curve.format(curve.values[step], decimals)
        if curve.band:
            low, high = curve.band
            text += f" ({curve.format(low[step], decimals)} to {curve.format(high[step], decimals)})"
        add_point_tooltip(axes, years[step], curve.values[step], f"{name}: {text}")
