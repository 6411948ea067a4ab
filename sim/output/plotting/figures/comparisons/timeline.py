"""The `timeline` figure: a scenario's events, above a fixed list of quantities over time."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import numpy as np
from matplotlib.figure import Figure

from sim.common.utils.formatting import format_year
from sim.common.utils.messages import capitalize_first
from sim.output.plotting.figures.comparisons.yearly import has_yearly_paths
from sim.output.plotting.figures.level_panels import LevelPanel, choose_scenario_styles, draw_level_panels
from sim.output.plotting.panel_grid import build_year_axis
from sim.output.plotting.quantities import YearlyQuantity
from sim.output.plotting.style import MUTED_COLOUR
from sim.scenario.wording.description import get_or_generate_scenario_texts
from sim.studies.analysis.results import StudyResults

_QUANTITIES = (
    YearlyQuantity("pact", "theatre.pact_in_force", "Pact in force", "% of runs", 100, 0),
    YearlyQuantity("hazard", "flashpoints.hazard", "Crisis hazard", "a year"),
    YearlyQuantity("trust", "theatre.mean_trust", "Trust in {hub}", "%", 100, 0),
    YearlyQuantity("deterrence", "flashpoints.deterrence", "Defenders win a clash", "%", 100, 0),
    YearlyQuantity("effort", "countries.effort", "Defence spending", "% of GDP", decimals=1),
    YearlyQuantity("trade_loss", "countries.trade_loss", "Peacetime trade loss", "% of GDP"),
)


def plot_scenario_timelines(results: StudyResults) -> dict[str, Figure]:
    """Draw one timeline per scenario."""
    if not has_yearly_paths(results):
        return {}
    return {f"timeline-{scenario}": _draw_scenario_timeline(results, scenario) for scenario in results.scenarios}


def _draw_scenario_timeline(results: StudyResults, scenario: str) -> Figure:
    """List the events, and draw one panel for each quantity that is ever other than zero."""
    names = list(dict.fromkeys((results.scenarios[0], scenario)))
    panels = [_build_panel(results, names, quantity) for quantity in _QUANTITIES]
    events = get_or_generate_scenario_texts(results.manifest.scenarios[scenario]).events
    lines = [f"{year}: {capitalize_first(description)}." for year, description in events] or ["No new policy."]
    if results.scenario_rows("reactions", scenario):
        lines.append("Policies with a condition are not marked, as their years differ between runs.")
    period = f"from {format_year(results.years[0])} to {results.last_year}"
    figure = draw_level_panels(
        results,
        f"{results.scenario_title(scenario)}: what happens {period}",
        "\n".join([*lines, "Means over all runs. Spending and losses are those of the average country."]),
        build_year_axis(results.years),
        list(zip(map(results.scenario_title, names), choose_scenario_styles(len(names)), strict=True)),
        {"": [panel for panel in panels if panel.values.any()]},
    )
    for axes in figure.axes:
        for year in {year for year, _ in events}:
            axes.axvline(year, color=MUTED_COLOUR, linewidth=0.8, linestyle="dotted", zorder=1)
    return figure


def _build_panel(results: StudyResults, scenarios: Sequence[str], quantity: YearlyQuantity) -> LevelPanel:
    """Combine the countries or flashpoints. Values that an older study lacks become zero."""
    across = "sum" if quantity.name == "hazard" else "mean"
    means = []
    for scenario in scenarios:
        by_year = results.path_frame(scenario, quantity.path).groupby("year")["mean"].agg(across)
        means.append(by_year.reindex(results.years).fillna(0))
    title = results.insert_power_names(f"{quantity.label}, {quantity.unit}")
    outcome = replace(quantity.definition, decimals=quantity.decimals)
    return LevelPanel(title, outcome, quantity.factor * np.array(means))
