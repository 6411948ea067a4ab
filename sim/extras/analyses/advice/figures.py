"""Draw the effects and settings of the recommended candidate among the other members of the front."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from sim.common.schema.provenance import format_study_provenance
from sim.common.utils.formatting import (
    attach_unit,
    format_count,
    format_fixed_decimals,
    format_outcome_difference,
    join_words,
)
from sim.common.utils.messages import capitalize_first
from sim.extras.analyses.advice import BASELINE_NAME
from sim.output.plotting.charts import (
    EDGE_COORDS,
    FigureLayout,
    add_text_annotation,
    label_and_shade_chart_rows,
    set_subplot_title,
)
from sim.output.plotting.style import GAIN_COLOUR, GRID_COLOUR, MUTED_COLOUR, TEXT_COLOUR, wrap_label
from sim.output.plotting.tooltips import add_area_tooltip, add_point_tooltip
from sim.studies.analysis.results import Row, StudyResults, dataframe_to_dicts

# Lengths in inches.
_LEFT_MARGIN = 2.2
_RIGHT_MARGIN = 1.65
_STRIP_HEIGHT = 0.42
_PANEL_TITLE_HEIGHT = 0.34

_MemberRows = Mapping[str, Sequence[Row]]
"""Rows of the `front` table by member letter, one for each objective in order."""


@dataclass(frozen=True, slots=True)
class _StripPlotRow:
    """One row of the figure: a horizontal line with a marker for each member.

    Attributes:
        label: Name of the objective or lever.
        positions: Position of each member by letter, from 0 (left) to 1 (right).
        value_labels: Formatted value of each member by letter.
        baseline_position: Position of the baseline, or NaN if it has none.
    """

    label: str
    positions: Mapping[str, float]
    value_labels: Mapping[str, str]
    baseline_position: float = np.nan


def draw_policy_tradeoffs(results: StudyResults) -> dict[str, Figure]:
    """Draw one strip for each objective and each lever, highlighting the recommended member."""
    if results.manifest.kind != "advise":
        return {}
    members: dict[str, list[Row]] = {}
    for row in sorted(results.rows("front"), key=lambda row: (row["member"], row["order"])):
        if row["member"] != BASELINE_NAME:
            members.setdefault(row["member"], []).append(row)
    recommended = next(letter for letter, rows in members.items() if rows[0]["chosen"])

    objective_strips = [_build_objective_strip(results, rows) for rows in zip(*members.values(), strict=True)]
    panels = {
        "Effects: worse to the left, better to the right": objective_strips,
        "Policy settings: from the lowest to the highest value tried": _build_lever_strips(results, members),
    }

    title = _format_recommendation_title(results, members[recommended])
    runs = format_count(int(results.manifest.options["verify"]), "verification run")
    subtitle = f"The best compromise has the smallest maximum regret over the disputed parameters. Based on {runs}."
    height = sum(_PANEL_TITLE_HEIGHT + _STRIP_HEIGHT * len(strips) for strips in panels.values())
    has_baseline = any(np.isfinite(strip.baseline_position) for strip in objective_strips)
    legend = _build_marker_legend(has_other_members=len(members) > 1, has_baseline=has_baseline)
    layout = FigureLayout(title, subtitle, format_study_provenance(results.manifest), height, legend)

    top = 0.0
    width = layout.inner_width - _LEFT_MARGIN - _RIGHT_MARGIN
    for panel_title, strips in panels.items():
        panel_height = _STRIP_HEIGHT * len(strips)
        axes = layout.add_axes(top + _PANEL_TITLE_HEIGHT, panel_height, _LEFT_MARGIN, width)
        set_subplot_title(axes, panel_title, _LEFT_MARGIN)
        label_and_shade_chart_rows(axes, [wrap_label(capitalize_first(strip.label), 30) for strip in strips])
        axes.set(xlim=(-0.06, 1.06), xticks=[])
        for index, strip in enumerate(strips):
            _draw_strip_plot_row(axes, index + 0.5, strip, recommended)
        top += _PANEL_TITLE_HEIGHT + panel_height
    return {"advice": layout.figure}


def _build_marker_legend(*, has_other_members: bool, has_baseline: bool) -> list[Line2D]:
    """Return the legend handles of the markers that appear in the figure."""
    dot: dict[str, Any] = {"marker": "o", "linestyle": "", "markeredgecolor": "white"}
    handles = [Line2D([], [], markersize=10, color=GAIN_COLOUR, label="best compromise", **dot)]
    if has_other_members:
        handles.append(Line2D([], [], markersize=7, color=MUTED_COLOUR, label="other Pareto-optimal settings", **dot))
    if has_baseline:
        tick = Line2D([], [], marker="|", markersize=11, color=TEXT_COLOUR, linestyle="", label="baseline")
        handles.append(tick)
    return handles


def _format_recommendation_title(results: StudyResults, recommended_rows: Sequence[Row]) -> str:
    """Say in which objectives the recommended member is significantly better or worse than the baseline."""
    labels_by_direction: dict[str, list[str]] = {"better": [], "worse": []}
    for row in recommended_rows:
        is_significant = row["difference_low"] > 0 or row["difference_high"] < 0
        if is_significant:
            direction = "better" if (row["difference"] > 0) == _is_objective_maximised(row) else "worse"
            label = _expand_country_codes(results, row["label"])
            labels_by_direction[direction].append(label[:1].lower() + label[1:])

    clauses = [f"{direction} in {join_words(labels)}" for direction, labels in labels_by_direction.items() if labels]
    finding = ", but ".join(clauses) if clauses else "not significantly different from the baseline"
    return f"{results.scenario_title(results.manifest.names[0])}: the best compromise is {finding}"


def _is_objective_maximised(row: Row) -> bool:
    """Return whether higher values of the row's objective are better."""
    return str(row["objective"]).startswith("higher ")


def _expand_country_codes(results: StudyResults, text: str) -> str:
    """Replace the country codes in a text with names."""
    return re.sub(r"\b[A-Z]{3}\b", lambda match: results.manifest.country(match[0]), text)


def _build_objective_strip(results: StudyResults, rows: Sequence[Row]) -> _StripPlotRow:
    """Build the strip of one objective from its row for each member, with better values to the right."""
    sign = 1 if _is_objective_maximised(rows[0]) else -1
    # An objective that is a lever has no value in the baseline, and so no difference from it.
    has_baseline = not np.isnan(rows[0]["difference"])
    column = "difference" if has_baseline else "mean"
    scores = {row["member"]: sign * row[column] for row in rows}

    plotted = list(scores.values())
    if has_baseline:
        plotted.append(0.0)
    low = min(plotted)
    high = max(plotted)
    span = high - low if high != low else 1.0
    return _StripPlotRow(
        label=_expand_country_codes(results, rows[0]["label"]),
        positions={letter: (score - low) / span for letter, score in scores.items()},
        value_labels={row["member"]: _format_effect_vs_baseline(results, row) for row in rows},
        baseline_position=(0.0 - low) / span if has_baseline else np.nan,
    )


def _format_effect_vs_baseline(results: StudyResults, row: Row) -> str:
    """Format a member's difference from the baseline with its unit, or its value if the objective is a lever."""
    outcome_name = str(row["objective"]).split()[1]
    outcome = results.outcomes.get(outcome_name)
    if outcome is None or np.isnan(row["difference"]):
        return format_fixed_decimals(row["mean"])
    unit = "points" if outcome.display == "percent" else row["unit"]
    return attach_unit(format_outcome_difference(outcome, row["difference"]), unit)


def _build_lever_strips(results: StudyResults, members: _MemberRows) -> list[_StripPlotRow]:
    """Build one strip for each lever."""
    candidates = {letter: rows[0]["candidate"] for letter, rows in members.items()}
    strips = []
    for _, lever_settings in results.frame("settings").groupby("order"):
        rows_by_candidate = {row["candidate"]: row for row in dataframe_to_dicts(lever_settings)}
        rows = {letter: rows_by_candidate[candidate] for letter, candidate in candidates.items()}
        strip = _StripPlotRow(
            label=_expand_country_codes(results, lever_settings["label"].iloc[0]),
            positions={letter: row["place"] for letter, row in rows.items()},
            value_labels={letter: _expand_country_codes(results, row["value"]) for letter, row in rows.items()},
        )
        strips.append(strip)
    return strips


def _draw_strip_plot_row(axes: Axes, y: float, strip: _StripPlotRow, recommended: str) -> None:
    """Draw a strip at height `y`, with the value of the recommended member to its right."""
    axes.plot((0, 1), (y, y), color=GRID_COLOUR, linewidth=1.2, zorder=1)
    axes.plot(strip.baseline_position, y, "|", color=TEXT_COLOUR, markersize=15, markeredgewidth=1.6, zorder=2)
    for letter, x in strip.positions.items():
        if letter == recommended:
            axes.plot(x, y, "o", color=GAIN_COLOUR, markersize=11, markeredgecolor="white", zorder=4)
        else:
            axes.plot(x, y, "o", color=MUTED_COLOUR, markersize=7, markeredgecolor="white", zorder=3)
            add_point_tooltip(axes, x, y, f"{letter}, {strip.label}: {strip.value_labels[letter]}")

    value = strip.value_labels[recommended]
    add_area_tooltip(axes, (1.06, 1.4), (y - 0.5, y + 0.5), f"{recommended}, {strip.label}: {value}")
    label = wrap_label(value, 24)
    add_text_annotation(
        axes, label, (1, y), (6, 0), xycoords=EDGE_COORDS, weight="bold", color=GAIN_COLOUR, va="center"
    )
