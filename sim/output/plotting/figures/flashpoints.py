"""The `flashpoints` figure: the number and severity of crises at each flashpoint."""

from __future__ import annotations

from collections.abc import Sequence

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from sim.common.schema.outcomes import ALL
from sim.common.utils.formatting import format_fixed_decimals, format_year, join_words
from sim.common.utils.messages import capitalize_first
from sim.output.plotting.charts import (
    MAX_SERIES_LENGTH,
    add_text_annotation,
    create_grouped_bar_axes,
    draw_horizontal_bar,
)
from sim.output.plotting.style import SEVERITY_COLOURS, choose_font_weight
from sim.output.text.effects import list_effects_except_imposed_events
from sim.output.text.phrases import is_significant_row
from sim.studies.analysis.results import StudyResults

_CRISES = "crises.sum"

_SEVERITIES = {
    "minor": ("crises_minor.sum", "minor crises"),
    "serious": ("crises_serious.sum", "serious crises"),
    "war": ("wars.sum", "wars"),
}
"""The outcome and the label of each severity."""


def plot_crises_by_flashpoint(results: StudyResults) -> dict[str, Figure]:
    """Draw the mean number of crises at each flashpoint, with one bar per scenario stacked by severity."""
    if "levels" not in results.tables:
        return {}
    scenarios = results.scenarios
    levels = results.level_rows(scenarios[0], _CRISES, "flashpoint")
    if not levels:
        return {}
    flashpoints = sorted(levels, key=lambda name: (-levels[name]["mean"], name))

    series = [""]
    subtitle = f"Crises from {format_year(results.years[0])} to {results.last_year}, mean over runs."
    if len(scenarios) > 1:
        series = [results.scenario_title(scenario, MAX_SERIES_LENGTH) for scenario in scenarios]
        totals = [
            f"{_format_regional_crisis_total(results, name)} ({results.scenario_title(name)})" for name in scenarios
        ]
        subtitle += (
            f" In the whole region: {join_words(totals)}."
            " Bold: statistically significant difference from the first bar."
        )
    figure, axes, positions = create_grouped_bar_axes(
        title=_format_flashpoint_figure_title(results, flashpoints),
        subtitle=subtitle,
        source=results.format_source_note(),
        bands=[results.manifest.flashpoint(name) for name in flashpoints],
        series=series,
        legend={capitalize_first(label): SEVERITY_COLOURS[severity] for severity, (_, label) in _SEVERITIES.items()},
        xlabel=f"Crises per run, {format_year(results.years[0])}\N{EN DASH}{results.last_year}",
    )
    longest = 0.0
    for scenario, ys in zip(scenarios, positions, strict=True):
        for flashpoint, y in zip(flashpoints, ys, strict=True):
            longest = max(longest, _draw_crisis_bar(axes, results, scenario, flashpoint, y))
    axes.set_xlim(0, longest * 1.1 or 1)
    return {"flashpoints": figure}


def _draw_crisis_bar(axes: Axes, results: StudyResults, scenario: str, flashpoint: str, y: float) -> float:
    """Draw one stacked bar and return its length. Its label is bold if it differs from the baseline's."""
    name = f"{results.manifest.flashpoint(flashpoint)}, {results.scenario_title(scenario)}"
    total = 0.0
    for severity, (outcome, label) in _SEVERITIES.items():
        count = float(results.level_rows(scenario, outcome, "flashpoint")[flashpoint]["mean"])
        draw_horizontal_bar(
            axes, y, total, count, SEVERITY_COLOURS[severity], f"{name}, {label}: {format_fixed_decimals(count)}"
        )
        total += count

    text = format_fixed_decimals(total, 1)
    row = results.comparison_rows(_CRISES, scenario, "flashpoint").get(flashpoint)
    differs = row is not None and is_significant_row(row) and text != format_fixed_decimals(row["level_a"], 1)
    add_text_annotation(axes, text, (total, y), (4, 0), size=8.5, weight=choose_font_weight(differs))
    return total


def _format_regional_crisis_total(results: StudyResults, scenario: str) -> str:
    """Format the mean number of crises in the whole region."""
    return format_fixed_decimals(results.level_rows(scenario, _CRISES)[ALL]["mean"], 1)


def _format_flashpoint_figure_title(results: StudyResults, flashpoints: Sequence[str]) -> str:
    """State the largest change in crises, or for a single scenario where most of them occur."""
    if "comparison" in results.tables:
        return _describe_largest_crisis_change(results)
    scenario = results.scenarios[0]
    title = (
        f"{results.scenario_title(scenario)}: {_format_regional_crisis_total(results, scenario)} "
        f"crises by {results.last_year}"
    )
    busiest = flashpoints[0]
    count = results.level_rows(scenario, _CRISES, "flashpoint")[busiest]["mean"]
    if count == 0 or len(flashpoints) == 1:
        return title
    return (
        f"{title}, of which {format_fixed_decimals(count, 1)} at the {results.manifest.flashpoint(busiest)} flashpoint"
    )


def _describe_largest_crisis_change(results: StudyResults) -> str:
    """State the effect of the scenario that changes the number of crises most."""
    candidates = []
    for scenario in results.scenarios[1:]:
        candidates += [
            (scenario, effect)
            for effect in list_effects_except_imposed_events(results, scenario)
            if effect.outcome == _CRISES
        ]
    if candidates:
        scenario, effect = max(candidates, key=lambda candidate: candidate[1].size)
        return f"{results.scenario_title(scenario)}: {effect.sentence}"
    if any(is_significant_row(results.comparison_rows(_CRISES, name)[ALL]) for name in results.scenarios[1:]):
        return "The total number of crises changes little"
    return "The total number of crises shows no statistically significant difference"
