"""The `alignment` figure: how scenarios move each country over time, or its postures in a single scenario."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from sim.common.schema.replaceable import find_columns_replaced_by_rule
from sim.common.utils.formatting import format_fixed_decimals, format_signed, format_year
from sim.output.plotting.charts import add_text_annotation, make_scenario_legend_line
from sim.output.plotting.differences import choose_direction_colour, find_limits_around_zero
from sim.output.plotting.figures.comparison import (
    build_posture_legend,
    draw_posture_area_chart,
    read_yearly_posture_shares,
)
from sim.output.plotting.figures.yearly import has_yearly_paths, plot_yearly_levels
from sim.output.plotting.panel_grid import MAX_PANELS, YearlyPanelGrid
from sim.output.plotting.quantities import ALIGNMENT, SIDE, YearlyQuantity, find_yearly_quantity
from sim.output.plotting.style import MUTED_COLOUR, SCENARIO_COLOURS, TEXT_COLOUR, ScenarioStyle, scenario_style
from sim.output.plotting.tooltips import add_point_tooltips
from sim.output.text.findings import describe_compared_scenarios, name_baseline, name_cause
from sim.output.text.phrases import is_significant_row
from sim.studies.analysis.results import Row, StudyResults, dataframe_to_dicts

if TYPE_CHECKING:
    import pandas as pd

Differences = Mapping[str, Mapping[str, "pd.DataFrame"]]
"""Rows of the `paths` table in order of year, by scenario (without the baseline) and then by country code."""

_MIN_SPAN = 0.1
_MAX_LABELLED_SCENARIOS = 5
_MAX_LEGEND_LABEL_LENGTH = 40


def plot_alignment_over_time(
    results: StudyResults, *, countries: Sequence[str] = (), outcome: str | None = None
) -> dict[str, Figure]:
    """Draw one panel per country.

    Args:
        results: The study.
        countries: Codes of the countries to draw, in order. By default, all.
        outcome: A yearly quantity whose levels are drawn instead.
    """
    if not has_yearly_paths(results):
        return {}
    if outcome is not None:
        quantity = find_yearly_quantity(results, outcome)
        if quantity != ALIGNMENT or len(results.scenarios) == 1:
            return plot_yearly_levels(results, quantity, countries)
    if len(results.scenarios) == 1:
        return {"alignment": _draw_posture_shares(results, countries)}
    # Older studies did not record alignment, and a custom rule may record something else under that name.
    is_replaced = ALIGNMENT.column in find_columns_replaced_by_rule(results.manifest.options)
    for quantity in (SIDE,) if is_replaced else (ALIGNMENT, SIDE):
        if differences := _read_differences(results, quantity):
            return {"alignment": _draw_differences(results, quantity, differences, countries)}
    return {}


# --- Several scenarios ---


def _read_differences(results: StudyResults, quantity: YearlyQuantity) -> Differences:
    """Read each country's paired difference from the baseline. Empty if the study lacks it."""
    differences = {}
    for scenario in results.scenarios[1:]:
        frame = results.path_frame(scenario, quantity.path).sort_values("year")
        if "difference" not in frame or frame["difference"].isna().all():
            return {}
        differences[scenario] = {str(code): rows for code, rows in frame.groupby("scope", observed=True)}
    return differences


def _draw_differences(
    results: StudyResults, quantity: YearlyQuantity, differences: Differences, countries: Sequence[str]
) -> Figure:
    """Draw the differences on one scale, starting with the country that moves most."""
    scenarios = list(differences)
    is_pair = len(scenarios) == 1
    final: dict[str, dict[str, Row]] = {
        name: {code: dataframe_to_dicts(path)[-1] for code, path in paths.items()}
        for name, paths in differences.items()
    }
    ranked = sorted(
        final[scenarios[0]], key=lambda code: -max(abs(rows[code]["difference"]) for rows in final.values())
    )
    codes = list(countries or ranked[:MAX_PANELS])
    final = {name: {code: rows[code] for code in codes} for name, rows in final.items()}
    styles = {name: scenario_style(results.scenarios.index(name)) for name in scenarios}
    has_end_labels = 1 < len(scenarios) <= _MAX_LABELLED_SCENARIOS
    has_bands = len(results.scenarios) <= len(SCENARIO_COLOURS)

    subtitle = _explain_differences(results, has_bands=has_bands)
    if not countries and len(codes) < len(ranked):
        subtitle += f" The {len(codes)} of {len(ranked)} countries that move most are shown."
    legend = [
        make_scenario_legend_line(results.scenario_title(name, _MAX_LEGEND_LABEL_LENGTH), style)
        for name, style in styles.items()
    ]
    cause = name_cause(results, scenarios[0]) if is_pair else describe_compared_scenarios(results)
    title = f"{cause}: change in each country's {quantity.label.lower()}, year by year"
    grid = YearlyPanelGrid(
        results,
        title,
        subtitle,
        len(codes),
        () if is_pair else legend,
        has_captions=is_pair,
        has_end_labels=not is_pair,
    )
    columns = ["difference", "ci_low", "ci_high"] if has_bands else ["difference"]
    values = [
        value for paths in differences.values() for code in codes for value in paths[code][columns].to_numpy().flat
    ]
    limits = find_limits_around_zero(values, _MIN_SPAN, padding=0.05)

    for index, code in enumerate(codes):
        axes = grid.add_panel(index, results.manifest.country(code), limits)
        axes.hlines(0, results.years[0], results.years[-1], color=TEXT_COLOUR, linewidth=0.8, zorder=1)
        ends = []
        for name in scenarios:
            row = final[name][code]
            style = styles[name]
            if is_pair:
                colour = choose_direction_colour(row["difference"], is_significant=is_significant_row(row))
                style = style._replace(colour=colour)
                _caption_panel(axes, row, colour)
            subject = f"{results.manifest.country(code)}, {results.scenario_title(name)}"
            _draw_difference_path(axes, differences[name][code], style, subject, 0.25 / len(styles) ** 0.5 * has_bands)
            if is_significant_row(row) and round(row["difference"], 2):
                ends.append((format_signed(row["difference"]), float(row["difference"]), style.colour))
        if has_end_labels and ends:
            grid.label_line_ends(axes, ends)
    grid.label_y_axis(f"Difference in {quantity.label.lower()}")
    return grid.figure


def _draw_difference_path(axes: Axes, path: pd.DataFrame, style: ScenarioStyle, subject: str, opacity: float) -> None:
    """Draw one scenario's difference, with its interval as a band of the given opacity."""
    years, means, lows, highs = (path[column].to_numpy() for column in ("year", "difference", "ci_low", "ci_high"))
    if opacity:
        axes.fill_between(years, lows, highs, color=style.colour, alpha=opacity, linewidth=0)
    axes.plot(years, means, color=style.colour, linewidth=1.9, linestyle=style.linestyle)
    points = zip(years.tolist(), means.tolist(), strict=True)
    tooltips = [f"{subject}, {format_year(year)}: {format_signed(mean)}" for year, mean in points]
    add_point_tooltips(axes, years, means, tooltips)


def _caption_panel(axes: Axes, row: Row, colour: str) -> None:
    """Write the final difference and both levels between a panel and its title."""
    before, after = (format_fixed_decimals(level) for level in (row["mean"] - row["difference"], row["mean"]))
    levels = f"{after} vs. {before}"
    add_text_annotation(axes, levels, (0, 1), (0, 8), xycoords="axes fraction", size=8.5, color=MUTED_COLOUR)
    difference = format_signed(row["difference"])
    add_text_annotation(
        axes, difference, (1, 1), (0, 8), xycoords="axes fraction", ha="right", size=9.5, weight="bold", color=colour
    )


def _explain_differences(results: StudyResults, *, has_bands: bool) -> str:
    """Say what the lines, the bands and the numbers are."""
    has_offer = any(results.scenario_rows("pact_votes", name) for name in results.scenarios)
    runs = "over all runs, whether or not a pact forms" if has_offer else "over all runs"
    sentences = [
        f"Difference from {name_baseline(results)}, {runs}.",
        results.insert_power_names("Above zero is closer to {hub}; the full scale is \N{MINUS SIGN}1 to +1."),
        "Bands: 90% CI." if has_bands else "",
        f"Numbers: {results.last_year}." if len(results.scenarios) - 1 <= _MAX_LABELLED_SCENARIOS else "",
        "Grey: not significant, or negligible." if len(results.scenarios) == 2 else "",
    ]
    return " ".join(filter(None, sentences))


# --- A single scenario ---


def _draw_posture_shares(results: StudyResults, countries: Sequence[str]) -> Figure:
    """Draw the share of runs in each posture, from the country closest to the hub to the one furthest from it."""
    (scenario,) = results.scenarios
    paths = read_yearly_posture_shares(results)
    changes = {code: abs(paths[scenario, code][-1] - paths[scenario, code][0]).sum() for code in results.countries}
    most_changed = sorted(changes, key=lambda code: -changes[code])[:MAX_PANELS]
    codes = list(countries) or [code for code in results.countries_by_change if code in most_changed]

    war_years = sorted({row["year"] for row in results.rows("wars")})
    subtitle = "Share of runs in each posture."
    if war_years:
        subtitle += f" Dashed: the attack in {', '.join(str(int(year)) for year in war_years)}."
    if not countries and len(codes) < len(changes):
        subtitle += f" The {len(codes)} of {len(changes)} countries that change most are shown."
    title = f"{results.scenario_title(scenario)}: each country's posture, year by year"
    legend = build_posture_legend(results, [paths[scenario, code] for code in codes])
    grid = YearlyPanelGrid(results, title, subtitle, len(codes), legend)
    for index, code in enumerate(codes):
        axes = grid.add_panel(index, results.manifest.country(code), (0, 100))
        draw_posture_area_chart(axes, results, scenario, code, paths[scenario, code])
        axes.vlines(war_years, 0, 100, color="white", linewidth=1, linestyle="dashed")
    grid.label_y_axis("% of runs")
    return grid.figure
