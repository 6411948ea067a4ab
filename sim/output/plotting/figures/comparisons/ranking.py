"""The figures `ranking` and `matrix`: a row for each scenario, with a bar or with a column for each country."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from itertools import groupby
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.patches import Rectangle

from sim.common.schema.manifest import distinguish_scenario_texts
from sim.common.utils.formatting import MISSING_VALUE, SMALLEST_MOVE, format_outcome_value, truncate_text
from sim.output.compare.answer.parts import UNCLEAR_MARK, UNCLEAR_NOTE
from sim.output.compare.answer.shown_outcomes import show_change
from sim.output.plotting.charts import FigureLayout
from sim.output.plotting.colours import move_colour
from sim.output.plotting.differences import draw_move_key
from sim.output.plotting.forms.chart import Chart
from sim.output.plotting.forms.rows import Entry, RowPanel, draw_bar_table
from sim.output.plotting.style import (
    FIGURE_MARGIN,
    GRID_COLOUR,
    MUTED_COLOUR,
    TEXT_COLOUR,
    choose_font_weight,
    pick_contrasting_text_colour,
)
from sim.output.plotting.tooltips import add_area_tooltip
from sim.output.ranking.finding import state_ranking_finding
from sim.output.ranking.ranking_matrix import OutcomeColumn, RankingMatrix, TextColumn
from sim.output.shared.figure_titles import describe_compared_scenarios
from sim.output.shared.terminal_layout import shorten_to_width
from sim.studies.analysis.results import StudyResults

MAX_ROWS = 100
"""Of more scenarios, only the first and the last are drawn."""

_MAX_STACKED_ROWS = 12
"""Up to this many rows, the other outcomes stand below the countries, so that the figure is legible on a page."""

_BLANK_NOTE = f"Blank: a move under {SMALLEST_MOVE}."

_MAX_TITLE_LENGTH = 44
_MAX_COUNTRY_LENGTH = 16
_NAME_LENGTH = 9
_CAPTION_LENGTH = 11
_TEXT_SIZE = 9
_CAPTION_SIZE = 7.5

# The axes count in inches from left to right, and in rows from the top down. Row 0 is the baseline.
_HEADER_HEIGHT = 1.3
_ROW_HEIGHT = 0.25
_CELL_WIDTH = 0.48
_KEY_WIDTH = 2.7
_CHAR_WIDTH = 0.066
_DIGIT_WIDTH = 0.08
_COLUMN_GAP = 0.16
_STACKED_HEADER_ROWS = 4.5
_HEADER_BOTTOM = -0.7
_GROUP_RULE = -4.7


def plot_scenario_ranking(results: StudyResults) -> dict[str, Figure]:
    """Draw the leading outcome as sorted bars or, if that is alignment and the user chose none, the matrix."""
    if "ranking" not in results.tables:
        return {}
    matrix = RankingMatrix(results)
    title = state_ranking_finding(matrix, _shorten_titles(results))
    draw = _draw_matrix if matrix.leads_with_alignment else _draw_bars
    return {"ranking": draw(matrix, title)}


def plot_ranking_matrix(results: StudyResults) -> dict[str, Figure]:
    """Draw the matrix, unless the figure `ranking` does."""
    if "ranking" not in results.tables or explain_missing_matrix(results):
        return {}
    title = f"Each country's alignment: {describe_compared_scenarios(results)}"
    return {"matrix": _draw_matrix(RankingMatrix(results), title)}


def explain_missing_matrix(results: StudyResults) -> str:
    """Say why a ranking has no separate figure of its matrix. Empty for any other study."""
    is_drawn = "ranking" in results.tables and RankingMatrix(results).leads_with_alignment
    return "the figure 'ranking' shows it" if is_drawn else ""


def _draw_bars(matrix: RankingMatrix, title: str) -> Figure:
    """Draw each scenario's change in the leading outcome, with its rank if the user asked for ranks."""
    lead, titles = matrix.lead, _shorten_titles(matrix.results)
    outcome = lead.selected.outcome
    entries = []
    for name in _list_rows(matrix)[1:]:
        if change := lead.changes.get(name):
            label = f"{matrix.ranks.cells[name]}. {titles[name]}" if matrix.is_ranked else titles[name]
            text = lead.format_change(name).removesuffix(UNCLEAR_MARK)
            entries.append(Entry(label, change.value, text, is_clear=change.is_clear))
        else:
            entries.append(Entry(titles.get(name, name), text=MISSING_VALUE))
    unit = f"Change{' in points' if outcome.display == 'percent' else ''} from “{titles[matrix.baseline]}”"
    if not outcome.wording.gain_label:
        unit += f" ({format_outcome_value(outcome, lead.level)})"
    better = "" if outcome.better == "neither" else outcome.better
    panel = RowPanel(show_change(matrix.results, lead.selected).label, unit, entries, better=better)
    chart = Chart(
        matrix.results,
        title,
        [matrix.describe_order(), better and "Blue is better, and orange worse."],
        names_scenarios=False,
    )
    figure = draw_bar_table(chart, [panel], [*matrix.list_notes(lead), "Means of runs, not a forecast."])
    figure.has_caveats = True
    return figure


def _draw_matrix(matrix: RankingMatrix, title: str) -> Figure:
    """Draw the matrix of scenarios by countries, with the other outcomes and each pact's chance."""
    results = matrix.results
    rows = _list_rows(matrix)
    titles = _shorten_titles(results)
    labels = [f"{titles[matrix.baseline]} (level)", *(titles.get(row, row) for row in rows[1:])]

    before, after = matrix.list_columns_around_countries()
    after += matrix.pact_chances
    name_width = max(_KEY_WIDTH, _CHAR_WIDTH * max(map(len, labels)))
    countries_left = name_width + sum(map(_measure_width, before)) + _COLUMN_GAP
    countries_right = countries_left + _CELL_WIDTH * len(matrix.countries)
    after_left, after_top = countries_right + _COLUMN_GAP, 0.0
    if after and matrix.countries and len(rows) <= _MAX_STACKED_ROWS:
        after_left, after_top = name_width, len(rows) + _STACKED_HEADER_ROWS
    width = max(countries_right + _COLUMN_GAP, after_left + sum(map(_measure_width, after)))
    height = _ROW_HEIGHT * (after_top + len(rows))

    scale = results.insert_power_names("from \N{MINUS SIGN}1 ({challenger}) to +1 ({hub})")
    subtitle = (
        f"Change in each country's alignment in {results.last_year}, on a scale {scale}. Countries are grouped by "
        f"their posture in {results.years[0]}. {matrix.describe_order()}"
    )
    source = " ".join(
        [_BLANK_NOTE, UNCLEAR_NOTE, *matrix.list_notes(), "This is not a forecast.", results.format_source_note()]
    )
    layout = FigureLayout(title, subtitle, source, _HEADER_HEIGHT + height, width=width + 2 * FIGURE_MARGIN)
    layout.figure.has_caveats = True
    draw_move_key(
        layout.add_axes(0.55, 0.11, width=_KEY_WIDTH), results.insert_power_names("away from {hub}"), "closer"
    )

    axes = layout.add_axes(_HEADER_HEIGHT, height)
    axes.set(xlim=(0, width), ylim=(after_top + len(rows) - 0.5, -0.5))
    axes.set_axis_off()
    for top in sorted({0.0, after_top}):
        axes.hlines([top + y + 0.5 for y in range(len(rows))], 0, width, color=GRID_COLOUR, linewidth=0.4, zorder=0)
        for y, label in enumerate(labels):
            _write(axes, name_width, top + y, label, ha="right", weight=choose_font_weight(y == 0))
    _draw_columns(axes, before, rows, name_width, 0)
    _draw_posture_groups(axes, matrix, countries_left)
    for index, country in enumerate(matrix.countries):
        _draw_country(axes, country, rows, labels, countries_left + _CELL_WIDTH * index)
    _draw_columns(axes, after, rows, after_left, after_top)
    return layout.figure


def _list_rows(matrix: RankingMatrix) -> list[str]:
    """List the scenarios from the top down. One row says how many are left out, if there are too many."""
    scenarios = matrix.scenarios
    if len(scenarios) > MAX_ROWS + 1:
        half = MAX_ROWS // 2
        scenarios = [*scenarios[:half], f"\N{HORIZONTAL ELLIPSIS} {len(scenarios) - MAX_ROWS} more", *scenarios[-half:]]
    return [matrix.baseline, *scenarios]


def _shorten_titles(results: StudyResults) -> dict[str, str]:
    """Return a short and distinct title for each scenario."""
    titles = {
        name: shorten_to_width(results.manifest.get_written_title(name), _MAX_TITLE_LENGTH)
        for name in results.scenarios
    }
    return distinguish_scenario_texts(titles)


def _write(axes: Axes, x: float, y: float, text: str, **style: Any) -> None:
    axes.text(x, y, text, **{"va": "center_baseline", "size": _TEXT_SIZE, **style})


# --- Countries ---


def _draw_posture_groups(axes: Axes, matrix: RankingMatrix, left: float) -> None:
    """Name the countries' postures in the base year above their columns."""
    for posture, countries in groupby(matrix.countries, matrix.get_posture):
        width = _CELL_WIDTH * len(list(countries))
        label = textwrap.fill(matrix.results.posture_label(posture), int(width / _CHAR_WIDTH), break_long_words=False)
        _write(axes, left + 0.03, _GROUP_RULE - 0.15, label, va="bottom", size=8.5, weight="bold")
        axes.plot(
            [left + 0.03, left + width - 0.05], [_GROUP_RULE] * 2, color=MUTED_COLOUR, linewidth=0.7, clip_on=False
        )
        left += width


def _draw_country(axes: Axes, country: OutcomeColumn, rows: Sequence[str], labels: Sequence[str], left: float) -> None:
    """Draw a country's name, its level in the baseline and its moves. Only clear moves have a colour."""
    centre = left + _CELL_WIDTH / 2
    name = truncate_text(country.name, _MAX_COUNTRY_LENGTH)
    _write(axes, centre - 0.08, _HEADER_BOTTOM - 0.1, name, rotation=50, rotation_mode="anchor")
    _write(axes, centre, 0, country.format_level(), ha="center", size=8.5, weight="bold")
    for y, scenario in enumerate(rows):
        if scenario not in country.changes or country.changes[scenario].is_small:
            continue
        change = country.changes[scenario]
        text = country.format_change(scenario)
        text_colour = MUTED_COLOUR
        if change.is_clear:
            colour = move_colour(change.value)
            axes.add_artist(Rectangle((left, y - 0.5), _CELL_WIDTH, 1, facecolor=colour, edgecolor="white"))
            text_colour = pick_contrasting_text_colour(colour)
        _write(axes, centre, y, text, ha="center", size=8.5, color=text_colour)
        add_area_tooltip(axes, (left, left + _CELL_WIDTH), (y - 0.5, y + 0.5), f"{labels[y]}: {country.name} {text}")


# --- Other columns ---


def _wrap_header(text: str, length: int) -> list[str]:
    return textwrap.wrap(
        text,
        length,
        break_long_words=False,
        break_on_hyphens=False,
        max_lines=5,
        placeholder="\N{HORIZONTAL ELLIPSIS}",
    )


def _measure_width(column: TextColumn) -> float:
    name = _CHAR_WIDTH * max(map(len, _wrap_header(column.name, _NAME_LENGTH)), default=0)
    caption = _CHAR_WIDTH * max(map(len, _wrap_header(column.caption, _CAPTION_LENGTH)), default=0)
    cells = _DIGIT_WIDTH * max(map(len, column.cells.values()), default=0)
    return _COLUMN_GAP + max(name, cells, caption * _CAPTION_SIZE / _TEXT_SIZE)


def _draw_columns(axes: Axes, columns: Sequence[TextColumn], rows: Sequence[str], left: float, top: float) -> None:
    """Write columns of text from left to right, with the baseline in row `top`. Unclear numbers are grey."""
    for column in columns:
        right = left + _measure_width(column)
        caption = _wrap_header(column.caption, _CAPTION_LENGTH)
        name_bottom = top + _HEADER_BOTTOM - 0.52 * len(caption)
        _write(axes, right, name_bottom, "\n".join(_wrap_header(column.name, _NAME_LENGTH)), ha="right", va="bottom")
        _write(
            axes,
            right,
            top + _HEADER_BOTTOM,
            "\n".join(caption),
            ha="right",
            va="bottom",
            size=_CAPTION_SIZE,
            color=MUTED_COLOUR,
        )
        for y, scenario in enumerate(rows):
            if cell := column.cells.get(scenario):
                is_unclear = cell.endswith(UNCLEAR_MARK)
                # The question mark hangs in the gap, so that the digits line up.
                x = right + _CHAR_WIDTH if is_unclear else right
                colour = MUTED_COLOUR if is_unclear else TEXT_COLOUR
                _write(axes, x, top + y, cell, ha="right", color=colour, weight=choose_font_weight(y == 0))
        left = right
