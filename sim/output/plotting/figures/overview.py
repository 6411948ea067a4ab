"""The `overview` figure, which leads a comparison of two scenarios. `text.overview_chart` provides its content."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from sim.common.utils.formatting import format_percent, truncate_text
from sim.common.utils.messages import make_sentence
from sim.output.plotting.charts import (
    EDGE_COORDS,
    FigureLayout,
    add_text_annotation,
    count_heading_lines,
    format_value_axis,
    format_year_axis,
)
from sim.output.plotting.differences import (
    INTERVAL_NOTE,
    UNCLEAR_COLOUR,
    choose_direction_colour,
    draw_difference,
    find_limits_around_zero,
    format_difference_axis,
)
from sim.output.plotting.figures.pact import draw_pact_probability_curve, mark_pact_shares
from sim.output.plotting.figures.war import draw_survival_bars
from sim.output.plotting.style import MUTED_COLOUR, TEXT_COLOUR, scenario_style, wrap_label, wrap_to_width
from sim.output.text.findings import name_scenario
from sim.output.text.overview_chart import REVERSAL_MARK, DifferenceRow, OverviewChart, PactPanel, build_overview_chart
from sim.studies.analysis.results import StudyResults

# Lengths in inches.
_EVENT_WIDTH = 2.6
_COUNTRY_WIDTH = 3.6
_OUTCOME_WIDTH = 4.5
_GAP = 0.4
_MARGINS = 0.6
_COUNTRY_LABEL_WIDTH = 1.2
_OUTCOME_LABEL_WIDTH = 2.3
_MIN_HEIGHT = 3.3
_COUNTRY_ROW_HEIGHT = 0.25
_OUTCOME_ROW_HEIGHT = 0.46
_HEADING_LINE_HEIGHT = 0.19
_BELOW = 0.68
_NOTE_LINE_HEIGHT = 0.15
_NOTE_CHAR_WIDTH = 0.064

_MIN_ALIGNMENT_SPAN = 0.1
_MIN_PERCENT_SPAN = 10
_MAX_PERCENT = 100
"""Larger relative changes are drawn as arrowheads, so that they do not flatten all others."""
_MAX_COUNTRY_LENGTH = 17


def plot_overview(results: StudyResults) -> dict[str, Figure]:
    """Draw who moves and what changes in the region, after the outcome of a war or the chance of a pact."""
    chart = build_overview_chart(results)
    if chart is None:
        return {}
    has_curve = chart.pact is not None and "paths" in results.tables and len(results.years) > 1
    shows_war = chart.war is not None and (chart.war.is_news or not has_curve)
    headings = {}
    if chart.war and shows_war:
        headings["war"] = (chart.war.heading, f"After an attack in {int(chart.war.year)}", _EVENT_WIDTH)
    elif chart.pact and has_curve:
        headings["pact"] = (chart.pact.heading, "Line: in force. Dots: formed by then", _EVENT_WIDTH)
    if chart.countries.rows:
        headings["countries"] = (chart.countries.heading, chart.countries.caption, _COUNTRY_WIDTH)
    headings["outcomes"] = (chart.outcomes.heading, chart.outcomes.caption, _OUTCOME_WIDTH)

    inner_width = sum(width + _GAP for _, _, width in headings.values()) - _GAP
    n_heading_lines = max(count_heading_lines(heading, width) for heading, _, width in headings.values())
    top = n_heading_lines * _HEADING_LINE_HEIGHT + 0.4
    rows_height = max(_COUNTRY_ROW_HEIGHT * len(chart.countries.rows), _OUTCOME_ROW_HEIGHT * len(chart.outcomes.rows))
    height = max(_MIN_HEIGHT, rows_height)
    notes = [wrap_to_width(note, inner_width, _NOTE_CHAR_WIDTH) for note in _list_notes(chart, "pact" in headings)]
    note = "\n".join(notes)
    plot_height = top + height + _BELOW + _NOTE_LINE_HEIGHT * (note.count("\n") + 1)
    layout = FigureLayout(
        chart.title, chart.subtitle, results.format_source_note(), plot_height, width=inner_width + _MARGINS
    )
    layout.add_note(note, top + height + _BELOW)

    left = 0.0
    for panel, (heading, caption, width) in headings.items():
        layout.add_panel_heading(heading, caption, left, width, n_heading_lines)
        if chart.war and panel == "war":
            draw_survival_bars(layout.add_axes(top, height, left + 0.05, width - 0.45), chart.war.survival)
        elif chart.pact and panel == "pact":
            _draw_pact(layout.add_axes(top, height, left + 0.5, width - 0.65), results, chart.pact)
        elif panel == "countries":
            axes = layout.add_axes(top, height, left + _COUNTRY_LABEL_WIDTH, width - _COUNTRY_LABEL_WIDTH)
            _draw_countries(axes, results, chart.countries.rows)
        else:
            axes = layout.add_axes(top, height, left + _OUTCOME_LABEL_WIDTH, width - _OUTCOME_LABEL_WIDTH)
            _draw_outcomes(axes, chart.outcomes.rows)
        left += width + _GAP
    return {"overview": layout.figure}


def _list_notes(chart: OverviewChart, shows_pact: bool) -> list[str]:
    """List the lines below the panels: what reverses a result, and how to read the marks."""
    rows = [*chart.outcomes.rows, *chart.countries.rows]
    notes = [f"{REVERSAL_MARK} {make_sentence(row.reversal)}" for row in rows if row.reversal]
    if chart.pact and chart.pact.obstacle and shows_pact:
        share = format_percent(list(chart.pact.shares.values())[-1])
        notes.append(f"The pact forms by {chart.pact.deadline} in {share} of runs. {chart.pact.obstacle}")
    if chart.pact and chart.pact.ends and shows_pact:
        notes.append("Low and high: the fifth of runs with the lowest and the highest values of the key assumption.")
    if any(abs(100 * row.value) > _MAX_PERCENT for row in chart.outcomes.rows):
        notes.append(f"Arrowhead: off the scale, because the change exceeds {_MAX_PERCENT}% of the baseline's level.")
    return [*notes, INTERVAL_NOTE]


def _draw_pact(axes: Axes, results: StudyResults, pact: PactPanel) -> None:
    """Draw the share of runs with a pact over time, and mark the share in which it has formed by the deadline."""
    styles = {name: scenario_style(results.scenarios.index(name)) for name in pact.shares}
    peaks = [
        draw_pact_probability_curve(axes, results, name, style, has_band=len(styles) == 1)
        for name, style in styles.items()
    ]
    y_max = (1.3 if pact.ends else 1.12) * max(0.1, *peaks, *pact.shares.values(), *pact.ends.values())
    year = max(year for year in results.years if int(year) <= pact.deadline)
    mark_pact_shares(axes, year, [(share, styles[name].colour) for name, share in pact.shares.items()], y_max)

    if pact.ends:
        text = wrap_label(truncate_text(f"Key assumption: {pact.assumption}", 84), 30)
        add_text_annotation(
            axes, text, (0, 1), (2, 0), xycoords="axes fraction", va="top", size=8.5, color=MUTED_COLOUR
        )
    first, last = results.years[0], results.years[-1]
    position = (year - first) / (last - first)
    for end, share in pact.ends.items():
        meets_curve = max(pact.shares.values()) < share < max(peaks) + 0.03 * y_max  # it rises to the right
        on_left = position > (0.4 if meets_curve else 2 / 3)
        axes.plot(year, 100 * share, "o", markersize=4.5, color=UNCLEAR_COLOUR, clip_on=False)
        if all(abs(share - overall) > 0.09 * y_max or share < overall for overall in pact.shares.values()):
            style: Any = {"ha": "right" if on_left else "left", "size": 8.5, "color": MUTED_COLOUR}
            text = f"{format_percent(share)} if {end}"
            add_text_annotation(axes, text, (year, 100 * share), (-6 if on_left else 6, 0), **style)
    for index, name in enumerate(styles if len(styles) > 1 else ()):
        style = {"xycoords": "axes fraction", "ha": "right", "color": styles[name].colour, "weight": "bold"}
        add_text_annotation(axes, name_scenario(results, name, 22), (1, 0), (0, 22 - 13 * index), **style)

    axes.set_ylim(0, 100 * y_max)
    format_value_axis(axes, ticks=4)
    axes.set_yticks([tick for tick in axes.get_yticks() if 0 <= tick <= min(100, (84 if pact.ends else 100) * y_max)])
    format_year_axis(axes, results.years)
    ticks = sorted({first, last, year} if 0.25 < position < 0.75 else {first, last})
    axes.set_xticks(ticks, [str(int(tick)) for tick in ticks])
    axes.set(xlabel="Year", ylabel="% of runs")


def _draw_countries(axes: Axes, results: StudyResults, rows: Sequence[DifferenceRow]) -> None:
    """Draw each change of alignment, with its value on the empty side of zero."""
    values = [value for row in rows for value in (row.value, row.low, row.high)]
    low, high = find_limits_around_zero(values, _MIN_ALIGNMENT_SPAN)
    label_room = 0.36 * (high - low)
    label_starts = [min(0.0, row.low) for row in rows if row.value > 0]
    label_starts += [max(0.0, row.high) for row in rows if row.value < 0]
    limits = (min(low, min([0.0, *label_starts]) - label_room), max(high, max([0.0, *label_starts]) + label_room))
    gap = "\N{NO-BREAK SPACE}" * 6  # SVG viewers collapse ordinary spaces
    directions = results.insert_power_names("\N{LEFTWARDS ARROW} {challenger}" + gap + "{hub} \N{RIGHTWARDS ARROW}")
    format_difference_axis(axes, limits, f"{directions}\n(the full scale is \N{MINUS SIGN}1 to +1)")
    for y, row in enumerate(rows):
        is_visible = any(digit in row.text for digit in "123456789")
        colour = choose_direction_colour(row.value, is_significant=row.is_significant)
        draw_difference(axes, y, row.value, (row.low, row.high), colour, f"{row.label}: {row.levels}")
        if is_visible or row.reversal:
            text = row.text + REVERSAL_MARK * bool(row.reversal)
            side = -1 if row.value > 0 else 1
            x = min(0, row.low) if side < 0 else max(0, row.high)
            add_text_annotation(axes, text, (x, y), (5 * side, 0), ha="left" if side > 0 else "right", color=colour)
    axes.set_ylim(len(rows) - 0.4, -0.6)
    axes.set_yticks(range(len(rows)), [truncate_text(row.label, _MAX_COUNTRY_LENGTH) for row in rows])
    axes.tick_params(axis="y", labelsize=9.5, labelcolor=TEXT_COLOUR)


def _draw_outcomes(axes: Axes, rows: Sequence[DifferenceRow]) -> None:
    """Draw each relative change in per cent, beside the outcome's name and its two levels."""
    drawn = [row for row in rows if abs(100 * row.value) <= _MAX_PERCENT]
    values = [100 * value for row in drawn for value in (row.value, row.low, row.high)]
    values = [min(_MAX_PERCENT, max(-_MAX_PERCENT, value)) for value in values]
    low, high = find_limits_around_zero(values, _MIN_PERCENT_SPAN, padding=0.16)
    room = 0.3 * (high - low)  # for arrowheads
    beyond = [row.value for row in rows if row not in drawn]
    low = min(low, -room) if any(value < 0 for value in beyond) else low
    high = max(high, room) if any(value > 0 for value in beyond) else high
    format_difference_axis(axes, (low, high), "Relative change", "%")

    for y, row in enumerate(rows):
        colour = TEXT_COLOUR if row.is_significant else UNCLEAR_COLOUR
        interval = (100 * row.low, 100 * row.high)
        x = draw_difference(axes, y, 100 * row.value, interval, colour, f"{row.label}: {row.levels}")
        text = row.text + REVERSAL_MARK * bool(row.reversal)
        alignment = "center"
        background = None
        if x in (low, high) or "points of" in text:
            background = {"facecolor": "white", "edgecolor": "none", "pad": 0.5}  # it may cross the line at zero
            x = high if x > 0 else low
            alignment = "right" if x > 0 else "left"
        elif abs(x) < 0.13 * (high - low):  # keep the text off the line at zero
            room = 0.28 * (high - low)
            on_right = high > room and (x >= 0 or -low < room)
            alignment = "left" if on_right else "right"
            x = max(x, 0) if on_right else min(x, 0)
        shift = {"left": 2, "center": 0, "right": -2}[alignment]
        add_text_annotation(axes, text, (x, y), (shift, 9), ha=alignment, color=colour, bbox=background)
        style: Any = {"xycoords": EDGE_COORDS, "ha": "right"}
        add_text_annotation(axes, truncate_text(row.label, 33), (0, y), (-6, 6), size=9.5, **style)
        add_text_annotation(axes, row.levels, (0, y), (-6, -6), size=8.5, color=MUTED_COLOUR, **style)
    axes.set(ylim=(len(rows) - 0.5, -0.6), yticks=[])
