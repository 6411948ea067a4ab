"""The `overview` figure, which renders a study's summary: key numbers, and each country's alignment and costs.

It draws the whole effect of the scenario as written. A study that is only about a pact on offer has another layout,
in `pact_overview.py`.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from sim.common.schema.outcomes.builtin import CONQUERED_AT_END
from sim.common.schema.tables import ALL_RUNS, CONQUERED
from sim.common.utils.formatting import (
    MINUS,
    ZERO_MARK,
    format_count,
    format_fixed_decimals,
    format_percent,
    join_words,
    truncate_text,
)
from sim.output.compare.answer.build import has_summary
from sim.output.compare.answer.focus import find_selected_country
from sim.output.compare.answer.futures import find_futures, measure_future
from sim.output.compare.answer.moves import is_move
from sim.output.compare.answer.parts import UNCLEAR_NOTE, Change, ScenarioSummary
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.answer.title import PACT_MOVES_NOTE, compose_figure_title, find_new_conquests
from sim.output.plotting.charts import (
    EDGE_COORDS,
    FigureLayout,
    add_text_annotation,
    format_value_axis,
)
from sim.output.plotting.colours import POSTURE_COLOURS, alignment_colour
from sim.output.plotting.figures.overviews.country_overview import draw_country_overview
from sim.output.plotting.figures.overviews.key_numbers import draw_key_numbers, list_key_numbers, measure_key_numbers
from sim.output.plotting.figures.overviews.overview_bars import build_bar_columns, draw_bar_column
from sim.output.plotting.figures.overviews.overview_subtitle import (
    describe_simulation,
    name_compared_scenarios,
    wrap_subtitle,
)
from sim.output.plotting.figures.overviews.pact_overview import draw_pact_overview, is_about_offered_pact
from sim.output.plotting.style import (
    BAND_COLOUR,
    FIGURE_MARGIN,
    GAIN_COLOUR,
    GRID_COLOUR,
    LOSS_COLOUR,
    MUTED_COLOUR,
    TEXT_COLOUR,
    count_wrapped_text_lines,
    darken_for_text,
    estimate_text_width,
    wrap_to_width,
)
from sim.output.plotting.tooltips import add_point_tooltip
from sim.studies.analysis.results import StudyResults

_FUTURE_LABELS = {"falls": "falls", "holds": "holds out"}
_ARROW = "\N{RIGHTWARDS ARROW}"
_CONQUERED_COLOUR = POSTURE_COLOURS[CONQUERED]
_MIN_CONQUERED_SHARE = 1 / 3
"""Without a baseline, a country has the colour of conquest if it is conquered in this share of runs."""
_MAX_NAME_LENGTH = 22

_START_STYLE: Any = {"marker": "o", "linestyle": "", "markersize": 5, "color": "white", "mec": MUTED_COLOUR}
_HEAD_SIZE = 5.5

# Lengths in inches.
_WIDTH = 9.4
_ROW_HEIGHT = 0.26
_HEADING_HEIGHT = 0.75
_AXIS_HEIGHT = 0.35
_VALUE_WIDTH = 0.58
_BARS_WIDTH = 1.75
_COLUMN_GAP = 0.25


class CountryMark(NamedTuple):
    """How a country's alignment is drawn.

    Attributes:
        start: Its alignment without the change. None without a baseline.
        end: Its alignment in the scenario.
        text: The change, or the level if there is no baseline.
        colour: The colour of its arrow or dot. `MUTED_COLOUR` if it does not clearly move.
    """

    start: float | None
    end: float
    text: str
    colour: str


Marks = Mapping[str, CountryMark]
"""The marks by country code."""

MarkedRow = tuple[str, CountryMark]
"""The label of a row, and its mark."""


def has_overview(results: StudyResults) -> bool:
    """Return whether a study is a run of one scenario or a comparison of two."""
    return has_summary(results) and len(results.scenarios) == (2 if results.is_comparison else 1)


def plot_overview(answer: StudyAnswer) -> dict[str, Figure]:
    """Draw a study's summary: a changed country's paths, four panels on an offered pact, or a row per country."""
    if not has_overview(answer.results):
        return {}
    results, summary = answer.results, answer.summary
    if figure := draw_country_overview(answer):
        return {"overview": figure}
    if summary.pact and is_about_offered_pact(results, summary):
        return {"overview": draw_pact_overview(results, summary, summary.pact)}
    marks = _mark_moves(results, summary) if summary.baseline else _mark_levels(results, summary)
    return {"overview": _draw_overview(answer, marks)} if marks else {}


def _draw_overview(answer: StudyAnswer, marks: Marks) -> Figure:
    """Draw the countries that move or pay. A single scenario shows every country's levels."""
    results, summary = answer.results, answer.summary
    futures = _mark_futures_of_victim(results, summary)
    rows: list[MarkedRow] = []
    spans = {}  # the top and bottom of each country's rows
    columns = build_bar_columns(results, summary)
    affected = {code for code, mark in marks.items() if mark.colour != MUTED_COLOUR}
    affected.update(code for bars in columns.values() for code, bar in bars.items() if bar.value)
    focus = summary.headline.focus
    subject = focus.country if focus and focus.rule == "subject" else None
    shown = {*affected, *futures, find_selected_country(results.manifest), subject}
    for row in sorted(summary.alignment.countries, key=lambda row: -row.level):
        if row.scope not in shown:
            continue
        top = len(rows)
        rows += futures.get(row.scope) or [(_shorten(row.label), marks[row.scope])]
        spans[row.scope] = (top, len(rows))
    numbers, unchanged = list_key_numbers(results, summary)
    notes = [f"Little or no clear change: {'; '.join(unchanged)}."] if unchanged else []
    if len(spans) < len(marks):
        notes.append(
            f"Not drawn: {format_count(len(marks) - len(spans), 'country', 'countries')} with tiny or unclear effects."
        )
    notes += _list_notes(answer, marks, futures)
    inner_width = _WIDTH - 2 * FIGURE_MARGIN
    note = wrap_to_width(" ".join(notes), inner_width, char_width=0.06)
    details = [summary.pact.chance_details if summary.pact else "", *summary.futures, summary.faded_sentence]

    rule_top = measure_key_numbers(numbers)
    rows_top = rule_top + _HEADING_HEIGHT
    note_top = rows_top + _ROW_HEIGHT * len(rows) + _AXIS_HEIGHT if rows else rule_top
    layout = FigureLayout(
        title=compose_figure_title(results, summary),
        subtitle=wrap_subtitle([[name_compared_scenarios(results), *describe_simulation(answer)], details], _WIDTH),
        source=results.format_source_note(),
        height=note_top + 0.15 * count_wrapped_text_lines(note) - 0.05,
        width=_WIDTH,
    )
    layout.figure.has_changes = True
    layout.figure.has_caveats = True
    layout.add_note(note, note_top)

    # The key numbers, the headings and the shading of rows. Data coordinates are inches from the top left corner.
    frame = layout.add_axes(0, note_top)
    frame.set(xlim=(0, inner_width), ylim=(note_top, 0))
    frame.set_axis_off()
    draw_key_numbers(frame, numbers, inner_width)
    if not rows:
        return layout.figure
    frame.axhline(rule_top, color=GRID_COLOUR, linewidth=0.6)
    for top, bottom in list(spans.values())[::2]:
        frame.axhspan(rows_top + _ROW_HEIGHT * top, rows_top + _ROW_HEIGHT * bottom, color=BAND_COLOUR, linewidth=0)

    def add_column(left: float, width: float, heading: str, caption: str) -> Axes:
        frame.text(left, rule_top + 0.28, heading, size=10.5, weight="bold")
        frame.text(left, rule_top + 0.36, caption, size=8.5, color=MUTED_COLOUR, va="top", linespacing=1.3)
        axes = layout.add_axes(rows_top, _ROW_HEIGHT * len(rows), left, width)
        axes.set(ylim=(len(rows), 0), yticks=[], facecolor="none", label=heading)
        return axes

    # The bars, from right to left.
    right = inner_width
    centres = {code: (results.manifest.country(code), sum(span) / 2) for code, span in spans.items()}
    for quantity, bars in reversed(columns.items()):
        unit = f"change, {quantity.unit}" if summary.baseline else quantity.unit
        period = quantity.period.format(first=summary.first_year, last=summary.last_year)
        axes = add_column(right - _BARS_WIDTH, _BARS_WIDTH, quantity.heading, f"{unit}\n{period}")
        axes.set_axis_off()
        draw_bar_column(axes, quantity, bars, centres)
        right -= _BARS_WIDTH + _COLUMN_GAP

    # Alignment takes the remaining width.
    left = 0.2 + max(estimate_text_width(label, 9.5) for label, _ in rows)
    caption = results.insert_power_names(f"{MINUS}1: {{challenger}}, or conquered. +1: {{hub}}")
    heading = f"Alignment in {summary.last_year}"
    if summary.baseline:
        caption += f"\n\N{WHITE CIRCLE} baseline {_ARROW} scenario"
        frame.text(right, rule_top + 0.28, "Effect", size=10.5, weight="bold", ha="right")
    _draw_rows(add_column(left, right - left - _VALUE_WIDTH, heading, caption), rows, left)
    return layout.figure


# --- Content ---


def _list_notes(answer: StudyAnswer, marks: Marks, victims: Collection[str]) -> list[str]:
    results, summary = answer.results, answer.summary
    notes = [f"{note.removesuffix('.')}." for note in answer.context.list_notes()]
    pact = summary.pact
    if pact and not pact.is_imposed:
        notes.append("The numbers include the runs in which no pact forms.")
    if summary.baseline and pact and pact.is_led and (pact.is_imposed or summary.has_all_join):
        notes.append(PACT_MOVES_NOTE)

    codes = [code for code, mark in marks.items() if mark.colour == _CONQUERED_COLOUR]
    if conquered := sorted(map(results.manifest.country, codes)):
        meaning = "moved by conquest, not by choice"
        if summary.baseline is None:
            meaning = f"conquered in at least {format_percent(_MIN_CONQUERED_SHARE)} of runs"
        notes.append(f"{join_words(conquered)} (dark red): {meaning}.")
    means = "Means of all runs"
    for code in victims:
        means += f", except for the alignment of {results.manifest.country(code)}"
    notes += [*summary.reactions, *summary.caveats, f"{means}; not a forecast."]
    if summary.baseline:
        notes.append(f"A dot ({ZERO_MARK}) is about zero. {UNCLEAR_NOTE}")
    else:
        notes.append("The base year's tariffs count as no loss.")
    return notes


def _mark_moves(results: StudyResults, summary: ScenarioSummary) -> Marks:
    conquests = find_new_conquests(results, summary)
    marks = {}
    for row in summary.alignment.countries:
        if change := row.changes.get(ALL_RUNS):
            marks[row.scope] = _mark_move(change, is_conquest=row.scope in conquests)
    return marks


def _mark_move(change: Change, *, is_conquest: bool) -> CountryMark:
    if not is_move(change):
        text = change.text if round(change.difference, 2) else ZERO_MARK
        return CountryMark(change.before, change.after, text, MUTED_COLOUR)
    colour = GAIN_COLOUR if change.difference > 0 else darken_for_text(LOSS_COLOUR)
    return CountryMark(change.before, change.after, change.text, _CONQUERED_COLOUR if is_conquest else colour)


def _mark_levels(results: StudyResults, summary: ScenarioSummary) -> Marks:
    conquered = results.level_rows(summary.scenario, CONQUERED_AT_END.name, "country")
    marks = {}
    for row in summary.alignment.countries:
        is_conquered = row.scope in conquered and conquered[row.scope]["mean"] >= _MIN_CONQUERED_SHARE
        marks[row.scope] = _mark_level(row.level, is_conquered=is_conquered)
    return marks


def _mark_level(level: float, *, is_conquered: bool) -> CountryMark:
    colour = _CONQUERED_COLOUR if is_conquered else alignment_colour(level)
    return CountryMark(None, level, format_fixed_decimals(level), colour)


def _mark_futures_of_victim(results: StudyResults, summary: ScenarioSummary) -> dict[str, list[MarkedRow]]:
    """Return a row for each fate of a scripted attack's victim, by its code. Its mean lies where no run ends."""
    if not summary.wars or results.alignment_runs is None:
        return {}
    runs = results.alignment_runs
    rows: dict[str, list[MarkedRow]] = {}
    for future in find_futures(results, runs):
        code = future.attacked
        if not code:
            continue
        if summary.baseline:
            effects = measure_future(results, runs, future)
            mark = _mark_move(effects.changes[code], is_conquest=code in effects.conquests)
        else:
            (values,), _ = runs.read_last_year(future.mask)
            mark = _mark_level(float(values[runs.countries.index(code)].mean()), is_conquered=future.kind == "falls")
        label = f"{_shorten(results.manifest.country(code))} {_FUTURE_LABELS[future.kind]}"
        rows.setdefault(code, []).append((label, mark))
    return rows


def _shorten(name: str) -> str:
    return truncate_text(name, _MAX_NAME_LENGTH)


# --- Drawing ---


def _draw_rows(axes: Axes, rows: Sequence[MarkedRow], label_width: float) -> None:
    """Draw each row's mark between its label and its number."""
    style: Any = {"xycoords": EDGE_COORDS, "size": 9.5}
    for position, (label, mark) in enumerate(rows):
        y = position + 0.5
        add_text_annotation(axes, label, (0, y), (3 - 72 * label_width, 0), **style)
        _draw_mark(axes, mark, y)
        colour = TEXT_COLOUR if mark.start is None else mark.colour
        add_text_annotation(axes, mark.text, (1, y), (72 * _VALUE_WIDTH, 0), color=colour, ha="right", **style)
        levels = [format_fixed_decimals(level) for level in (mark.start, mark.end) if level is not None]
        add_point_tooltip(axes, mark.end, y, f"{label}: " + f" {_ARROW} ".join(levels))

    lowest = min(min(mark.end, mark.start or 0.0, 0.0) for _, mark in rows)
    axes.set_xlim(lowest - 0.1, 1.04)
    format_value_axis(axes, "x", ticks=4)


def _draw_mark(axes: Axes, mark: CountryMark, y: float) -> None:
    """Draw a level as a dot, and a change as a line from a circle, with an arrowhead if the country moves."""
    if mark.start is None:
        axes.plot(mark.end, y, "o", markersize=6, color=mark.colour, clip_on=False)
        return
    has_moved = mark.colour != MUTED_COLOUR
    colour = mark.colour if has_moved else GRID_COLOUR
    axes.plot([mark.start, mark.end], [y, y], color=colour, linewidth=2.0, solid_capstyle="butt")
    axes.plot(mark.start, y, **_START_STYLE)
    if has_moved:
        head = ">" if mark.end > mark.start else "<"
        axes.plot(mark.end, y, head, clip_on=False, markersize=_HEAD_SIZE, color=colour)
