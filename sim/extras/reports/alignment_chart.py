"""The `alignment` figure as HTML. Its panels reflow and its text keeps its size, so it is legible on a phone."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, NamedTuple

import numpy as np
from markupsafe import Markup
from matplotlib.ticker import MaxNLocator

from sim.common.utils.formatting import format_fixed_decimals
from sim.extras.reports.templating import REPORT_PACKAGE, render_template
from sim.output.plotting.figures.yearly import (
    Paths,
    choose_most_changed_scopes,
    describe_largest_alignment_shift,
    find_value_limits,
)
from sim.output.plotting.quantities import ALIGNMENT
from sim.output.plotting.style import format_tick, scenario_style
from sim.output.text.changes import is_before_after
from sim.output.text.overview.heading import label_compared_scenarios
from sim.studies.analysis.results import StudyResults

if TYPE_CHECKING:
    import pandas as pd

MAX_PANELS = 12
"""The number of countries that fit on a printed brief."""

_PANELS_PER_SCALE = 4
"""Panels share their scale in groups that fill one row of a wide page, or two rows of a phone."""

_MAX_SCENARIOS_WITH_BANDS = 2

_LINE_WIDTH = 2
"""Approximate width of a line in pixels, by which its dashes are scaled."""


class AlignmentLine(NamedTuple):
    """One scenario in a panel. Points are SVG coordinates, in per cent of the panel.

    Attributes:
        mean: Points of the mean.
        band: Points of the outline of the middle 90% of runs.
        first: The mean in the first year, as text.
        last: The mean in the last year, as text.
    """

    mean: str
    band: str
    first: str
    last: str


class AlignmentPanel(NamedTuple):
    """One country's panel.

    Attributes:
        country: Its name.
        ticks: The label of each grid line, and its distance from the top in per cent.
        lines: A line for each scenario.
    """

    country: str
    ticks: Sequence[tuple[str, float]]
    lines: Sequence[AlignmentLine]


def render_alignment_chart(results: StudyResults, paths: Paths) -> Markup:
    """Render a panel for each country, with a line for each scenario."""
    codes = choose_most_changed_scopes(paths, MAX_PANELS)
    has_bands = len(results.scenarios) <= _MAX_SCENARIOS_WITH_BANDS
    panels = []
    for start in range(0, len(codes), _PANELS_PER_SCALE):
        group = codes[start : start + _PANELS_PER_SCALE]
        drawn = [path for code in group for path in paths[code].values()]
        if not has_bands:
            drawn = [path.assign(low=path["mean"], high=path["mean"]) for path in drawn]
        limits = find_value_limits(ALIGNMENT, drawn)
        panels += [_build_panel(results.manifest.country(code), paths[code], limits) for code in group]

    if is_before_after(results):
        labels: Sequence[str] = label_compared_scenarios(results)
    else:
        labels = [results.scenario_title(scenario) for scenario in results.scenarios]
    # As in the figure, a single scenario does not take the baseline's grey.
    first_position = 0 if len(labels) > 1 else 1
    styles = [scenario_style(first_position + index) for index in range(len(labels))]
    return render_template(
        REPORT_PACKAGE,
        "alignment.html.j2",
        unit=results.insert_power_names(ALIGNMENT.unit),
        finding=describe_largest_alignment_shift(results, {code: paths[code] for code in codes}),
        first_year=int(results.years[0]),
        last_year=results.last_year,
        labels=labels,
        colours=[style.colour for style in styles],
        dashes=[" ".join(f"{_LINE_WIDTH * length:g}" for length in style.dashes) for style in styles],
        has_bands=has_bands,
        panels=panels,
        n_countries=len(paths),
    )


def _build_panel(country: str, paths: Mapping[str, pd.DataFrame], limits: tuple[float, float]) -> AlignmentPanel:
    """Scale one country's paths to a panel."""
    low, high = limits
    levels = [round(float(level), 9) + 0.0 for level in MaxNLocator(4, steps=[1, 2, 5, 10]).tick_values(low, high)]
    ticks = [(format_tick(level), 100 * (high - level) / (high - low)) for level in levels if low <= level <= high]
    lines = []
    for path in paths.values():
        band = [*_scale_points(path, "high", limits), *reversed(_scale_points(path, "low", limits))]
        lines.append(
            AlignmentLine(
                mean=" ".join(_scale_points(path, "mean", limits)),
                band=" ".join(band),
                first=format_fixed_decimals(path["mean"].iloc[0]),
                last=format_fixed_decimals(path["mean"].iloc[-1]),
            )
        )
    return AlignmentPanel(country, ticks, lines)


def _scale_points(path: pd.DataFrame, column: str, limits: tuple[float, float]) -> list[str]:
    """Return a column of a path as SVG points in a square from 0 to 100."""
    years = path["year"].to_numpy()
    xs = np.interp(years, (years[0], years[-1]), (0, 100))
    ys = np.interp(path[column].to_numpy(), limits, (100, 0))
    return [f"{x:.1f},{y:.1f}" for x, y in zip(xs, ys, strict=True)]
