"""Figures of the validation scorecard and of the calibrated coefficients."""

from __future__ import annotations

from collections import Counter

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from sim.common.utils.formatting import (
    PERCENT,
    format_signed,
    format_validation_statistic,
    format_with_thousands_separator,
    truncate_text,
)
from sim.common.utils.messages import capitalize_first
from sim.extras.analyses.validation.labels import label_validation_text
from sim.output.plotting.charts import EDGE_COORDS, FigureLayout, add_text_annotation, label_and_shade_chart_rows
from sim.output.plotting.forms.chart import Chart
from sim.output.plotting.forms.rows import Entry, RowPanel, draw_rows
from sim.output.plotting.style import GAIN_COLOUR, LOSS_COLOUR, MUTED_COLOUR, wrap_label
from sim.output.plotting.tooltips import add_area_tooltip
from sim.studies.analysis.results import Row, StudyResults

# --- The scorecard ---

VERDICT_STYLES = {
    "ahead": (GAIN_COLOUR, "better"),
    "unproved": (MUTED_COLOUR, "unclear"),
    "behind": (LOSS_COLOUR, "worse"),
}
"""Colour and legend label of each verdict of a comparison with simple rules, in the order of the rows."""

_ROW_HEIGHT = 0.42  # inches
_LABEL_WIDTH = 2.8  # inches
_LABEL_LINE_LENGTH = 40  # characters
_MAX_PRINTED_LEAD = 999  # per cent


def draw_model_vs_benchmarks(results: StudyResults) -> dict[str, Figure]:
    """Draw how much better or worse the model does than the best simple rule in each test."""
    if "scorecard" not in results.tables:
        return {}
    verdict_order = list(VERDICT_STYLES)
    rows: list[Row] = [
        {**row, "test": label_validation_text(row["test"]), "measure": label_validation_text(row["measure"])}
        for row in results.rows("scorecard")
        if row["verdict"] in VERDICT_STYLES
    ]
    rows.sort(key=lambda row: (verdict_order.index(row["verdict"]), -_percent_lead_over_benchmark(row)))

    verdicts = Counter(row["verdict"] for row in rows)
    title = (
        f"Against simple rules, the model is better in {verdicts['ahead'] or 'none'} of {len(rows)} tests, "
        f"unclear in {verdicts['unproved'] or 'none'} and worse in {verdicts['behind'] or 'none'}"
    )
    caption = (
        "How much better or worse the model does than the best simple rule, %; lines are 90% CIs. Past postures "
        "are model-labelled. Two rules were revised after the backtest of who signed a pact was run."
    )
    legend = {label: colour for verdict, (colour, label) in VERDICT_STYLES.items() if verdicts[verdict]}
    height = _ROW_HEIGHT * len(rows)
    layout = FigureLayout(title, caption, f"pactsim {results.manifest.version}.", height + 0.3, legend)
    axes = layout.add_axes(0, height, _LABEL_WIDTH, layout.inner_width - _LABEL_WIDTH - 0.6)

    # A test with several rows is named in an extra line below each row's label.
    rows_per_test = Counter(row["test"] for row in rows)
    labels = []
    for row in rows:
        measure = truncate_text(capitalize_first(str(row["measure"])), 2 * _LABEL_LINE_LENGTH - 10)
        label = wrap_label(measure, _LABEL_LINE_LENGTH)
        labels.append(f"{label}\n" if rows_per_test[row["test"]] > 1 else label)
    label_and_shade_chart_rows(axes, labels, font_size=9)

    axes.set_xlim(-105, 105)
    axes.set_xticks([-100, 0, 100], ["100% worse", "best simple rule", "100% better"])
    axes.axvline(0, color=MUTED_COLOUR, linewidth=0.9, zorder=1)
    for index, row in enumerate(rows):
        _draw_lead_over_benchmark(axes, index + 0.5, row)
        if rows_per_test[row["test"]] > 1:
            anchor = (0, index + 0.72)
            add_text_annotation(
                axes, row["test"], anchor, (-8, 0), xycoords=EDGE_COORDS, ha="right", size=8, color=MUTED_COLOUR
            )
    return {"validation": layout.figure}


def _percent_of_benchmark_factor(row: Row) -> float:
    """Return the factor that converts a lead to per cent of the best rival's value."""
    return 100 / max(abs(float(row["rival_value"])), 1e-9)


def _percent_lead_over_benchmark(row: Row) -> float:
    """Return the model's lead in per cent of the best rival's value."""
    distance = abs(float(row["model"]) - float(row["rival_value"]))
    sign = -1 if row["verdict"] == "behind" else 1
    return _percent_of_benchmark_factor(row) * distance * sign


def _format_percent_lead(lead: float) -> str:
    """Format a lead in per cent, as a bound if it has more than three digits."""
    if abs(lead) < _MAX_PRINTED_LEAD:
        return f"{format_signed(lead, 0)}{PERCENT}"
    if lead > 0:
        return f">{_MAX_PRINTED_LEAD}{PERCENT}"
    return f"<{format_signed(-_MAX_PRINTED_LEAD, 0)}{PERCENT}"


def _draw_lead_over_benchmark(axes: Axes, y: float, row: Row) -> None:
    """Draw the model's lead in one comparison, with its interval, label and tooltip."""
    lead = _percent_lead_over_benchmark(row)
    colour, _ = VERDICT_STYLES[row["verdict"]]
    if np.isfinite(row["lead_low"]):
        scale = _percent_of_benchmark_factor(row)
        interval = np.clip([scale * row["lead_low"], scale * row["lead_high"]], -100, 100)
        axes.plot(interval, (y, y), color=colour, linewidth=2.3, alpha=0.45, solid_capstyle="butt", zorder=2)

    # An arrowhead marks a lead beyond the end of the axis.
    if abs(lead) <= 100:
        marker = "o"
    elif lead > 0:
        marker = ">"
    else:
        marker = "<"
    axes.plot(np.clip(lead, -100, 100), y, marker, color=colour, markersize=8, markeredgecolor="white", zorder=3)
    label = _format_percent_lead(lead)
    add_text_annotation(axes, label, (1, y), (5, 0), xycoords=EDGE_COORDS, size=9.5, weight="bold", color=colour)

    unit = str(row["unit"])
    model = format_validation_statistic(row["model"], unit)
    rival = format_validation_statistic(row["rival_value"], unit)
    tooltip = f"{row['measure']}: model {model}, best simple rule {rival} {unit}".rstrip()
    add_area_tooltip(axes, axes.get_xlim(), (y - 0.5, y + 0.5), tooltip)


# --- The calibrated coefficients ---

_COEFFICIENT_LABELS = {
    "law.step": ("How often postures change", "annual probability of one step"),
    "law.heed": ("How much costs count", "log odds per % of GDP a year"),
    "law.treaty_exit": ("How readily treaties are left", "relative to other postures, which are 1"),
}
"""The name and unit of each estimated coefficient."""

_COEFFICIENT_RANGES = {
    "values tried": ("prior_low", "prior_median", "prior_high"),
    "from history": ("posterior_low", "posterior_median", "posterior_high"),
    "in the model": ("low", "value", "high"),
}
"""The columns that are drawn for a coefficient."""


def draw_posterior_interval_chart(results: StudyResults) -> dict[str, Figure]:
    """Draw the posterior interval of each estimated coefficient beside its range in the evidence."""
    rows_by_name = {row["coefficient"]: row for row in results.rows("coefficients")}
    shown = [rows_by_name[name] for name in _COEFFICIENT_LABELS if name in rows_by_name]
    title = "Coefficients of posture change, estimated from 1951 to 1990"
    if not shown:
        return {}

    note = (
        "Values tried (prior) and from history up to 1990 (posterior): median and 90% interval. "
        "In the model: the central value, and the range that runs draw from."
    )
    blocks = [[_build_coefficient_panel(row)] for row in shown]
    return {"posterior": draw_rows(Chart(results, title, names_scenarios=False, interval_note=note), *blocks)}


def _build_coefficient_panel(row: Row) -> RowPanel:
    """Put the ranges of one coefficient on one scale."""
    name, unit = _COEFFICIENT_LABELS[row["coefficient"]]
    entries = []
    for series, (low, centre, high) in _COEFFICIENT_RANGES.items():
        text = f"{_format_estimate(row[centre])} ({_format_estimate(row[low])} to {_format_estimate(row[high])})"
        entries.append(Entry(capitalize_first(name), row[centre], text, (row[low], row[high]), series))
    return RowPanel("", unit, entries)


def _format_estimate(value: float) -> str:
    """Format a number with two significant digits."""
    return format_with_thousands_separator(float(f"{value:.2g}"))
