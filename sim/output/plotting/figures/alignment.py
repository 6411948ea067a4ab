"""The `alignment` figure: every country's alignment over time, with the scenarios overlaid.

The same layout draws any other yearly quantity that the user selects.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.patches import Patch
from matplotlib.ticker import MaxNLocator

from sim.common.utils.formatting import format_count, format_fixed_decimals, format_year, join_words
from sim.common.utils.statistics import wilson_interval
from sim.errors import InputError
from sim.output.plotting.charts import (
    FigureLayout,
    add_text_annotation,
    format_year_axis,
    make_scenario_legend_line,
    set_subplot_title,
)
from sim.output.plotting.figures.comparison import describe_compared_scenarios
from sim.output.plotting.options import DPI
from sim.output.plotting.quantities import ALIGNMENT, YearlyQuantity, find_yearly_quantity
from sim.output.plotting.style import GRID_COLOUR, SCENARIO_COLOURS, format_tick, scenario_colour, scenario_style
from sim.output.plotting.tooltips import add_point_tooltips
from sim.output.text.phrases import format_country_name, is_significant_row
from sim.studies.analysis.results import StudyResults

if TYPE_CHECKING:
    import pandas as pd

Paths = Mapping[str, Mapping[str, "pd.DataFrame"]]
"""The year, mean, low and high in the displayed unit, by scope (such as a country code) and then by scenario."""

MAX_PANELS = 24
"""Beyond this, only the countries that change most are drawn, unless the user selects them."""

MIN_REPORTED_SHIFT = 0.01
"""The smallest change of alignment that the subtitle reports."""

_MAX_COLUMNS = 4
_MAX_NAMED_COUNTRIES = 3
_MAX_LABELLED_SCENARIOS = 4
_MAX_LEGEND_LABEL_LENGTH = 40
_BAND_OPACITY = 0.16

# Lengths in inches.
_PANEL_HEIGHTS = {1: 2.8, 2: 2.2, 3: 1.7, 4: 1.25}
"""Height of a panel, by the number of columns."""
_LEFT_MARGIN = 0.7
_END_LABEL_WIDTH = 0.46
_END_LABEL_HEIGHT = 0.13
_ABOVE_PANEL = 0.28
_BELOW_PANEL = 0.24
_MIN_WIDTH_FOR_INNER_YEARS = 2.8
_AXIS_LABEL_HEIGHT = 0.2
_AXIS_LABEL_CHAR_WIDTH = 0.075


def plot_alignment_over_time(
    results: StudyResults, *, countries: Sequence[str] = (), outcome: str | None = None
) -> dict[str, Figure]:
    """Draw one panel per country, with a line and a band for each scenario. Studies of older models have none.

    Args:
        results: The study.
        countries: Codes of the countries to draw, in order. By default, all from the highest initial value down.
        outcome: A yearly quantity to draw instead of alignment. Some have a panel per flashpoint, or only one.
    """
    if not _has_yearly_paths(results):
        return {}
    quantity = ALIGNMENT if outcome is None else find_yearly_quantity(results, outcome)
    if countries and quantity.table != "countries":
        raise InputError.at("country", f"'{quantity.name}' is not measured by country; omit the countries")
    all_paths = read_yearly_paths(results, quantity)
    if not all_paths:
        return {}
    paths = {scope: all_paths[scope] for scope in countries or choose_most_changed_scopes(all_paths)}

    n_rows = math.ceil(len(paths) / _MAX_COLUMNS)
    n_columns = math.ceil(len(paths) / n_rows)
    panel_height = _PANEL_HEIGHTS[n_columns]
    row_height = _ABOVE_PANEL + panel_height + _BELOW_PANEL
    sentences = [describe_largest_alignment_shift(results, paths) if quantity == ALIGNMENT else ""]
    sentences.append(f"Labels: means in {results.last_year}." if _has_end_labels(results) else "")
    sentences.append("Scales differ by row." if n_rows > 1 else "")
    if not countries and len(paths) < len(all_paths):
        sentences.append(f"The {len(paths)} of {len(all_paths)} that change most are shown.")
    layout = FigureLayout(
        title=_format_title(results, quantity, list(paths)),
        subtitle=" ".join(filter(None, sentences)),
        source=results.format_source_note(),
        height=n_rows * row_height + _AXIS_LABEL_HEIGHT,
        legend=_build_legend(results, quantity),
    )

    column_width = (layout.inner_width - _LEFT_MARGIN) / n_columns
    scopes = list(paths)
    for row in range(n_rows):
        row_scopes = scopes[row * n_columns : (row + 1) * n_columns]
        drawn = [path for scope in row_scopes for path in paths[scope].values()]
        if not _has_bands(results):
            drawn = [path.assign(low=path["mean"], high=path["mean"]) for path in drawn]
        limits = find_value_limits(quantity, drawn)
        for column, scope in enumerate(row_scopes):
            left = _LEFT_MARGIN + column * column_width
            axes = layout.add_axes(row * row_height + _ABOVE_PANEL, panel_height, left, column_width - _END_LABEL_WIDTH)
            name = _name_scope(results, quantity, scope)
            set_subplot_title(axes, name, 0, right=_END_LABEL_WIDTH)
            _format_panel_axes(axes, results, limits, is_first_column=column == 0)
            _draw_scenario_paths(axes, results, quantity, paths[scope], name)
            if _has_end_labels(results):
                _label_final_values(axes, quantity, paths[scope], panel_height)
            if row * n_columns + column + n_columns >= len(scopes):  # no panel below
                axes.set_xlabel("Year", labelpad=2)
    layout.add_shared_y_label(_format_axis_label(results, quantity, n_rows * row_height), n_rows * row_height / 2)
    return {quantity.name: layout.figure}


# --- Data ---


def _has_yearly_paths(results: StudyResults) -> bool:
    """Return whether the study has anything to draw over time."""
    return "paths" in results.tables and len(results.years) > 1


def read_yearly_paths(results: StudyResults, quantity: YearlyQuantity) -> Paths:
    """Read a quantity from the `paths` table, if it has it. For a share of runs, the band is its 90% interval."""
    if not _has_yearly_paths(results):
        return {}
    paths: dict[str, dict[str, pd.DataFrame]] = {}
    for scenario in results.scenarios:
        frame = results.path_frame(scenario, quantity.path).dropna(subset="mean").sort_values("year")
        if frame.empty:
            return {}
        if quantity.is_share_of_runs:
            n_worlds = int(frame["worlds"].iloc[0])
            low, high = wilson_interval(frame["mean"].to_numpy() * n_worlds, n_worlds)
            frame = frame.assign(low=low, high=high)
        frame = frame.assign(**{column: quantity.factor * frame[column] for column in ("mean", "low", "high")})
        for scope, rows in frame.groupby("scope", observed=True):
            paths.setdefault(str(scope), {})[scenario] = rows
    return paths


def choose_most_changed_scopes(paths: Paths, limit: int = MAX_PANELS) -> list[str]:
    """Return the scopes that change most, ordered from the highest initial value to the lowest."""
    by_shift = sorted(paths, key=lambda scope: -max(map(abs, _measure_shifts(paths[scope]).values())))
    initial_values = {scope: next(iter(paths[scope].values()))["mean"].iloc[0] for scope in by_shift[:limit]}
    return sorted(initial_values, key=lambda scope: (-initial_values[scope], scope))


def _measure_shifts(paths: Mapping[str, pd.DataFrame]) -> dict[str, float]:
    """Return each scenario's final mean minus the baseline's. A single scenario is compared with its first year."""
    baseline, *others = paths
    reference = paths[baseline]["mean"].iloc[-1 if others else 0]
    return {scenario: float(paths[scenario]["mean"].iloc[-1] - reference) for scenario in others or [baseline]}


def find_value_limits(quantity: YearlyQuantity, paths: Sequence[pd.DataFrame]) -> tuple[float, float]:
    """Return axis limits that contain all lines and bands, and that do not magnify differences too small to display."""
    values = np.concatenate([path[column].to_numpy() for path in paths for column in ("mean", "low", "high")])
    low = float(values.min())
    high = float(values.max())
    min_span = 10.0 ** (1 - quantity.decimals)
    padding = max(0.05 * (high - low), (min_span - (high - low)) / 2)
    return low - padding, high + padding


# --- Text ---


def _name_scope(results: StudyResults, quantity: YearlyQuantity, scope: str) -> str:
    """Return the title of a panel."""
    if quantity.table == "theatre":
        return "Whole region"
    return results.manifest.country(scope) if quantity.table == "countries" else results.manifest.flashpoint(scope)


def _format_title(results: StudyResults, quantity: YearlyQuantity, scopes: Sequence[str]) -> str:
    """State the quantity, the places, the period and the scenarios."""
    subject = results.insert_power_names(quantity.label)
    if quantity.table == "flashpoints":
        subject += " by flashpoint"
    elif quantity.table == "countries" and len(scopes) <= _MAX_NAMED_COUNTRIES:
        subject += f" for {join_words([format_country_name(results, code) for code in scopes])}"
    elif quantity.table == "countries":
        subject += f" in {format_count(len(scopes), 'country', 'countries')}"
    period = f"{int(results.years[0])}\N{EN DASH}{results.last_year}"
    return f"{subject}, {period}: {describe_compared_scenarios(results)}"


def describe_largest_alignment_shift(results: StudyResults, paths: Paths) -> str:
    """Name the drawn country whose mean alignment moves most. In a comparison, only significant shifts count."""
    shifts = [(shift, code, name) for code in paths for name, shift in _measure_shifts(paths[code]).items()]
    for shift, code, scenario in sorted(shifts, key=lambda item: -abs(item[0])):
        if abs(shift) < MIN_REPORTED_SHIFT:
            break
        final = paths[code][scenario]["mean"].iloc[-1]
        after = format_fixed_decimals(final)
        before = format_fixed_decimals(final - shift)
        country = results.manifest.country(code)
        if not results.is_comparison:
            return f"Largest change: {country}, from {before} to {after}."
        row = results.comparison_rows("alignment.end", scenario, "country").get(code)
        if row is not None and is_significant_row(row):
            qualifier = f" under {results.scenario_title(scenario)}" if len(results.scenarios) > 2 else ""
            return f"Largest difference: {country}{qualifier}, {after} instead of {before}."
    kind = "statistically significant difference" if results.is_comparison else "change"
    return f"No {kind} of {MIN_REPORTED_SHIFT} or more."


def _format_axis_label(results: StudyResults, quantity: YearlyQuantity, length: float) -> str:
    """Return the quantity's name with its unit, in two lines if one is longer than `length` inches."""
    label = results.insert_power_names(quantity.label)
    if not quantity.unit:
        return label
    unit = results.insert_power_names(f"({quantity.unit})")
    fits = len(label + unit) * _AXIS_LABEL_CHAR_WIDTH < length
    return f"{label} {unit}" if fits else f"{label}\n{unit}"


def _build_legend(results: StudyResults, quantity: YearlyQuantity) -> list[Artist]:
    """Return an entry for each scenario's line, and one that explains the bands."""
    handles: list[Artist] = []
    for index, scenario in enumerate(results.scenarios):
        label = f"{results.scenario_title(scenario, _MAX_LEGEND_LABEL_LENGTH)}, mean"
        handles.append(make_scenario_legend_line(label, scenario_style(index), **_get_line_style(results, index)))
    if not _has_bands(results):
        return handles
    band = "90% CI" if quantity.is_share_of_runs else "Middle 90% of runs"
    if len(results.scenarios) == 2:
        band += " (grey: baseline)"
    colour = scenario_colour(1 if len(results.scenarios) <= 2 else 0)
    return [*handles, Patch(facecolor=colour, alpha=1.5 * _BAND_OPACITY, label=band)]


# --- Panels ---


def _get_line_style(results: StudyResults, index: int) -> dict[str, Any]:
    """Return the style of a scenario's line. A baseline is dashed and on top, so that it shows where lines coincide."""
    if len(results.scenarios) == 1:
        return {"color": scenario_colour(1), "linewidth": 2.0}
    if index == 0:
        return {"color": scenario_colour(0), "linewidth": 1.3, "linestyle": (0, (2.5, 1.5)), "zorder": 3}
    style = scenario_style(index)
    return {"color": style.colour, "linewidth": 2.0, "linestyle": style.linestyle}


def _has_bands(results: StudyResults) -> bool:
    """Return whether bands are drawn. Those of scenarios that share a colour could not be told apart."""
    return len(results.scenarios) <= len(SCENARIO_COLOURS)


def _draw_scenario_paths(
    axes: Axes, results: StudyResults, quantity: YearlyQuantity, paths: Mapping[str, pd.DataFrame], name: str
) -> None:
    """Draw the mean and the band of every scenario in one panel."""
    for index, (scenario, path) in enumerate(paths.items()):
        years, means, lows, highs = (path[column].to_numpy() for column in ("year", "mean", "low", "high"))
        style = _get_line_style(results, index)
        if _has_bands(results):
            axes.fill_between(years, lows, highs, color=style["color"], alpha=_BAND_OPACITY, linewidth=0)
        axes.plot(years, means, **style)
        subject = f"{name}, {results.scenario_title(scenario)}"
        tooltips = [
            f"{subject}, {format_year(year)}: {format_fixed_decimals(mean, quantity.decimals)}"
            for year, mean in zip(years.tolist(), means.tolist(), strict=True)
        ]
        add_point_tooltips(axes, years, means, tooltips)


def _has_end_labels(results: StudyResults) -> bool:
    """Return whether there is room to write each scenario's final value beside its line."""
    return len(results.scenarios) <= _MAX_LABELLED_SCENARIOS


def _label_final_values(
    axes: Axes, quantity: YearlyQuantity, paths: Mapping[str, pd.DataFrame], panel_height: float
) -> None:
    """Write the final means to the right of a panel, moved apart so that they do not overlap. Equal ones are merged."""
    labels: dict[str, tuple[float, str]] = {}
    for index, path in enumerate(paths.values()):
        value = float(path["mean"].iloc[-1])
        colour = scenario_colour(index if len(paths) > 1 else 1)
        labels.setdefault(format_fixed_decimals(value, quantity.decimals), (value, colour))

    low, high = axes.get_ylim()
    spacing = (high - low) * _END_LABEL_HEIGHT / panel_height
    texts = sorted(labels, key=lambda text: labels[text][0])
    values = np.array([labels[text][0] for text in texts])
    steps = spacing * np.arange(len(values))
    positions = np.maximum.accumulate(values - steps) + steps
    positions -= (positions - values).mean()
    positions += max(0.0, low + spacing / 2 - positions[0]) - max(0.0, positions[-1] - high)
    for text, y in zip(texts, positions.tolist(), strict=True):
        add_text_annotation(axes, text, (axes.get_xlim()[1], y), (2.5, 0), size=8, color=labels[text][1])


def _format_panel_axes(
    axes: Axes, results: StudyResults, limits: tuple[float, float], *, is_first_column: bool
) -> None:
    """Set a panel's limits and grid. Lines stand in for the ticks of later columns, because ticks are slow to draw."""
    first_year = results.years[0]
    last_year = results.years[-1]
    axes.set(xlim=(first_year, last_year), ylim=limits)
    levels = MaxNLocator(5, steps=[1, 2, 5, 10]).tick_values(*limits)
    ticks = [round(float(level), 9) + 0.0 for level in levels if limits[0] <= level <= limits[1]]
    axes.hlines(ticks, first_year, last_year, color=GRID_COLOUR, linewidth=0.5, zorder=0)
    labelled_ticks = ticks if is_first_column else []
    axes.set_yticks(labelled_ticks, [format_tick(tick) for tick in labelled_ticks])
    if axes.bbox.width / DPI >= _MIN_WIDTH_FOR_INNER_YEARS:
        format_year_axis(axes, results.years)
        axes.tick_params(axis="x", pad=3.5)
        return
    axes.set_xticks([first_year, last_year], [str(int(first_year)), str(int(last_year))])
    first_label, last_label = axes.get_xticklabels()
    first_label.set_horizontalalignment("left")
    last_label.set_horizontalalignment("right")
