"""The `effects` figure: the dimensions of a sweep that move each outcome most."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product

from matplotlib.figure import Figure

from sim.common.utils.formatting import (
    format_outcome_difference,
    join_words,
)
from sim.output.plotting.figures.sweeps.panels import (
    MAX_BARS,
    MAX_OUTCOMES,
    format_sweep_title,
    get_axis_multiplier_and_unit,
    mark_regional_mean,
)
from sim.output.plotting.forms.chart import Chart
from sim.output.plotting.forms.rows import Entry, RowPanel, draw_rows
from sim.output.shared.figure_titles import name_series
from sim.output.sweep.effect_tables import describe_averaging
from sim.output.sweep.outcomes import SweptOutcome, select_shown_outcomes
from sim.scenario.wording.setting_labels import label_parameter_with_unit
from sim.studies.analysis.results import Row, StudyResults


def plot_largest_sweep_effects(results: StudyResults) -> dict[str, Figure]:
    """Draw the largest significant effects on each outcome, for sweeps with at least three dimensions."""
    if "effects" not in results.tables or len(results.frame("dimensions")) < 3:
        return {}
    blocks = []
    omitted = []
    for outcome in select_shown_outcomes(results)[0]:
        effects = outcome.rank_effects(results)
        if effects and effects[0].is_significant:
            blocks.append([_build_effect_panel(results, outcome, [effect.row for effect in effects])])
        else:
            omitted.append(outcome.label)
    if not blocks:
        return {}
    notes = [format_sweep_title(results, None), "The high end of a parameter against its low end."]
    notes.append(describe_averaging(results))
    if omitted:
        notes.append(f"Left out, because effects are small or not statistically significant: {join_words(omitted)}.")
    chart = Chart(results, "Largest effects of parameters", notes, names_scenarios=len(results.scenarios) == 1)
    return {"effects": draw_rows(chart, *blocks[:MAX_OUTCOMES])}


def _build_effect_panel(results: StudyResults, outcome: SweptOutcome, rows: Sequence[Row]) -> RowPanel:
    """Given an outcome's effects from the largest down, keep those of the first dimensions that are significant."""
    factor, unit = get_axis_multiplier_and_unit(outcome.outcome)
    names = {row["number"]: label_parameter_with_unit(results.manifest, row) for row in results.rows("dimensions")}
    series = name_series(results, results.scenarios)
    numbers = list(dict.fromkeys(row["number"] for row in rows if row["clear"]))[:MAX_BARS]
    effects = {(row["number"], row["scenario"]): row for row in rows}
    entries = []
    for number, scenario in product(numbers, series):
        row = effects.get((number, scenario))
        if row and results.manifest.is_varied(scenario, number):
            label = f"{names[number]}\n{row['to']} vs. {row['from']}"
            text = format_outcome_difference(outcome.outcome, row["difference"])
            interval = (factor * row["ci_low"], factor * row["ci_high"])
            entries.append(Entry(label, factor * row["difference"], text, interval, series[scenario], row["clear"]))
    return RowPanel(mark_regional_mean(outcome.label, outcome), f"Difference, {unit}", entries)
