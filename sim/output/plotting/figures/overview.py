"""The `overview` figure, which renders a study's summary: four key numbers, a map, and each country's alignment."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from sim.common.schema.metadata import MapLocation
from sim.common.schema.tables import CONQUERED, IF_IMPOSED
from sim.common.utils.formatting import PERCENT, format_percent, join_words, truncate_text
from sim.output.plotting.basemap import build_basemap
from sim.output.plotting.charts import EDGE_COORDS, FigureLayout, add_text_annotation
from sim.output.plotting.colours import NO_MOVE_COLOUR, POSTURE_COLOURS, alignment_colour, move_colour
from sim.output.plotting.differences import draw_move_key
from sim.output.plotting.figures.maps import draw_land
from sim.output.plotting.map_labels import crop_margins, place_labels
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
    format_tick,
    pick_contrasting_text_colour,
    wrap_label,
    wrap_to_width,
)
from sim.output.plotting.tooltips import add_point_tooltip
from sim.output.summary.build import LAST_COLUMN_NOTE, build_summary, has_summary
from sim.output.summary.model import UNCLEAR_MARK, Pact, ScenarioSummary, SummaryRow
from sim.output.summary.rows import ECONOMIC_LOSS, TRADE_LOSS
from sim.output.summary.shares import format_share
from sim.output.summary.title import PACT_MOVES_NOTE, describe_finding, find_conquests, find_moves
from sim.output.text.changes import describe_changes, is_before_after
from sim.studies.analysis.results import StudyResults

_KEY_OUTCOMES = ("hub_countries.end", "crises.sum", "flashpoint_deterrence.mean", ECONOMIC_LOSS, TRADE_LOSS)
_N_KEY_NUMBERS = 4

_POSTURE_TICKS = {
    "accommodate": "With\n{challenger}",
    "hedge": "Typical\nhedger",
    "ally": "Typical\nally",
    "network": "Typical\npartner",
}
"""A later one is left out if there is no room for it."""

_ARROW = "\N{RIGHTWARDS ARROW}"
_CONQUERED_COLOUR = POSTURE_COLOURS[CONQUERED]
_MAX_NAME_LENGTH = 22
_MAX_TITLE_LENGTH = 80
_KEY_NUMBER_LENGTH = 30
"""Characters in a line of a key number's label or remarks."""

# Lengths in inches.
_WIDTH = 9.4
_LINE_HEIGHT = 0.16
_MAP_WIDTH = 4.4
_MIN_PANEL_HEIGHT = 4.3
_ROW_HEIGHT = 0.24
_VALUE_WIDTH = 0.6
_TICK_WIDTH = 0.46
_MIN_COUNTRY_SIZE = 0.07
"""A smaller country is drawn as a dot."""


class KeyNumber(NamedTuple):
    """A large number, with its label above it and its remarks below."""

    label: str
    value: str
    remarks: Sequence[str]


class CountryMark(NamedTuple):
    """How a country is drawn on the map and in its row.

    Attributes:
        row: Its alignment.
        fill: Its colour on the map.
        ink: The colour of its arrow and its number. `MUTED_COLOUR` if it does not clearly move.
    """

    row: SummaryRow
    fill: str
    ink: str


def has_overview(results: StudyResults) -> bool:
    """Return whether a study is a run of one scenario or a comparison of two."""
    return has_summary(results) and len(results.scenarios) == (2 if results.is_comparison else 1)


def plot_overview(results: StudyResults) -> dict[str, Figure]:
    """Draw who moves and where each country ends. A single scenario shows levels only."""
    if not has_overview(results):
        return {}
    summary = build_summary(results)
    marks = _mark_countries(results, summary)
    if not marks:
        return {}
    numbers = list_key_numbers(results, summary)
    inner_width = _WIDTH - 2 * FIGURE_MARGIN
    note = wrap_to_width(" ".join(_list_notes(results, summary)), inner_width, char_width=0.06)

    labels = [wrap_label(number.label, _KEY_NUMBER_LENGTH) for number in numbers]
    remarks = ["\n".join(wrap_label(line, _KEY_NUMBER_LENGTH) for line in number.remarks) for number in numbers]
    value_top = 0.08 + _LINE_HEIGHT * max(map(count_wrapped_text_lines, labels), default=0)
    rule_top = value_top + 0.42 + _LINE_HEIGHT * max(map(count_wrapped_text_lines, remarks), default=0)
    panel_top = rule_top + 0.42
    panel_height = max(_MIN_PANEL_HEIGHT, _ROW_HEIGHT * len(marks) + 0.7)
    note_top = panel_top + panel_height + 0.15
    layout = FigureLayout(
        title=describe_finding(results, summary).removesuffix("."),
        subtitle=_describe_comparison(results, summary),
        source=results.format_source_note(),
        height=note_top + 0.15 * count_wrapped_text_lines(note) - 0.05,
        width=_WIDTH,
    )
    layout.add_note(note, note_top)

    # The key numbers and the headings. Data coordinates are inches from the top left corner.
    header = layout.add_axes(0, panel_top)
    header.set(xlim=(0, inner_width), ylim=(panel_top, 0))
    header.set_axis_off()
    for index, number in enumerate(numbers):
        x = index * inner_width / _N_KEY_NUMBERS
        header.text(x, value_top, labels[index], size=9.5, va="bottom")
        header.text(x, value_top + 0.25, number.value, size=14.5)
        header.text(x, value_top + 0.34, remarks[index], size=8.5, color=MUTED_COLOUR, va="top", linespacing=1.3)
    header.axhline(rule_top, color=GRID_COLOUR, linewidth=0.6)
    basis = " with the pact imposed" if _shows_imposed_pact(summary) else ""
    quantity, _, _ = summary.alignment.heading.partition(" (")
    rows_left = _MAP_WIDTH + 0.2
    heading_style: Any = {"size": 10.5, "weight": "bold"}
    header.text(0, rule_top + 0.28, f"Who moves{basis}" if summary.baseline else "Who stands where", **heading_style)
    header.text(rows_left, rule_top + 0.28, quantity, **heading_style)
    if summary.baseline:
        legend = f"\N{WHITE CIRCLE} {truncate_text(summary.level_heading, 28)}"
        header.text(inner_width, rule_top + 0.28, legend, color=MUTED_COLOUR, ha="right")

    _draw_map(layout.add_axes(panel_top, _MIN_PANEL_HEIGHT - 0.52, 0, _MAP_WIDTH), results, marks)
    key = layout.add_axes(panel_top + _MIN_PANEL_HEIGHT - 0.28, 0.1, 0, 2.7)
    if summary.baseline:
        draw_move_key(key, results.insert_power_names("away from {hub}"), "closer")
    else:
        _draw_level_key(key, results)

    axes_left = rows_left + 0.1 + max(estimate_text_width(_shorten(mark.row.label), 9.5) for mark in marks)
    axes = layout.add_axes(panel_top + 0.35, panel_height - 0.7, axes_left, inner_width - axes_left - _VALUE_WIDTH)
    _draw_rows(axes, summary, marks)
    _draw_posture_ticks(axes, results)
    axes.set_xlabel(results.insert_power_names("\N{MINUS SIGN}1: with {challenger}. +1: with {hub}"), size=8.5)
    return {"overview": layout.figure}


# --- Content ---


def _describe_comparison(results: StudyResults, summary: ScenarioSummary) -> str:
    title = results.scenario_title(summary.scenario, _MAX_TITLE_LENGTH)
    if summary.baseline is None:
        return f"“{title}”"
    baseline = results.scenario_title(summary.baseline, _MAX_TITLE_LENGTH)
    if not is_before_after(results):
        return f"“{title}” compared with “{baseline}”"
    changes = "; ".join(describe_changes(results, with_ranges=False)).replace("->", _ARROW)
    return f"“{baseline}”, before and after. {truncate_text(changes, 2 * _MAX_TITLE_LENGTH)}"


def _shows_imposed_pact(summary: ScenarioSummary) -> bool:
    return summary.main_basis == IF_IMPOSED or (summary.pact is not None and summary.pact.is_imposed)


def _list_notes(results: StudyResults, summary: ScenarioSummary) -> list[str]:
    notes = list(summary.reactions)
    if summary.baseline:
        if summary.pact and summary.pact.is_led and _shows_imposed_pact(summary):
            notes.append(PACT_MOVES_NOTE)
        if conquests := [
            results.manifest.country(code) for code in find_conquests(results, summary, summary.main_basis)
        ]:
            notes.append(f"{join_words(conquests)} (dark red): moved by conquest, not by choice.")
    return [*notes, *(note for note in summary.notes if note != LAST_COLUMN_NOTE)]


def list_key_numbers(results: StudyResults, summary: ScenarioSummary) -> list[KeyNumber]:
    """List the chance of a pact on offer, and then the key outcomes that the study has."""
    numbers = []
    if summary.pact and not summary.pact.is_imposed:
        numbers.append(_describe_chance(summary.pact, summary.runs))
    for name in _KEY_OUTCOMES:
        row = summary.find_row(name)
        if row and (summary.baseline is None or summary.main_basis in row.changes):
            numbers.append(_describe_outcome(results, summary, row))
    return numbers[:_N_KEY_NUMBERS]


def _describe_chance(pact: Pact, runs: int) -> KeyNumber:
    value = pact.chance_text
    remarks = [pact.quorum_text]
    if pact.change:
        value = f"{format_share(pact.change.before, runs)} {_ARROW} {format_share(pact.chance, runs)}"
        if not pact.change.is_clear:
            value += UNCLEAR_MARK
    if pact.range:
        remarks.append(
            f"{format_percent(pact.range.low)} to {format_percent(pact.range.high)} as one assumption varies"
        )
    return KeyNumber(f"Pact by {pact.deadline}", value, ["; ".join(filter(None, remarks))])


def _describe_outcome(results: StudyResults, summary: ScenarioSummary, row: SummaryRow) -> KeyNumber:
    label, _, period = row.label.partition(", ")
    unit = "" if row.unit == PERCENT else row.unit
    if row.outcome.name == "hub_countries.end":
        period = f"in {summary.last_year}"
        label = label.removesuffix(f" {period}")
        unit = f"of {len(results.countries)}"
    sign = PERCENT if unit.startswith(PERCENT) else ""  # as in "% of GDP"
    remarks = [unit.removeprefix(f"{PERCENT} "), period]
    if summary.baseline is None:
        return KeyNumber(label, row.format_level(row.level) + sign, [", ".join(filter(None, remarks))])

    change = row.changes[summary.main_basis]
    value = change.text.removesuffix(UNCLEAR_MARK) + sign
    if row.level_text:
        value = f"{row.format_level(change.before)} {_ARROW} {row.format_level(change.after)}"
    if change.text.endswith(UNCLEAR_MARK):
        value += UNCLEAR_MARK
    if summary.main_basis == IF_IMPOSED:
        remarks.append("if imposed")
    remarks = [", ".join(filter(None, remarks))]
    for reversal in summary.reversals:
        end = "low" if reversal.side == "below" else "high"
        if row.outcome.name in reversal.outcomes:
            remarks += [f"reverses at {end} {reversal.assumption.name}"]
    return KeyNumber(label, value, list(filter(None, remarks)))


def _mark_countries(results: StudyResults, summary: ScenarioSummary) -> list[CountryMark]:
    """Colour each country, and order them from the hub's side to the challenger's."""
    rows = sorted(summary.alignment.countries, key=lambda row: -row.level)
    if summary.baseline is None:
        return [CountryMark(row, alignment_colour(row.level), TEXT_COLOUR) for row in rows]
    moves = find_moves(summary, summary.main_basis)
    conquests = find_conquests(results, summary, summary.main_basis)
    marks = []
    for row in rows:
        if row.scope in conquests:
            marks.append(CountryMark(row, _CONQUERED_COLOUR, _CONQUERED_COLOUR))
        elif move := moves.get(row.scope):
            ink = GAIN_COLOUR if move.difference > 0 else darken_for_text(LOSS_COLOUR)
            marks.append(CountryMark(row, move_colour(move.difference), ink))
        else:
            marks.append(CountryMark(row, NO_MOVE_COLOUR, MUTED_COLOUR))
    return marks


def _shorten(name: str) -> str:
    return truncate_text(name, _MAX_NAME_LENGTH)


def _choose_name_colour(mark: CountryMark) -> str:
    return MUTED_COLOUR if mark.ink == MUTED_COLOUR else TEXT_COLOUR


# --- The map ---


def _draw_map(axes: Axes, results: StudyResults, marks: Sequence[CountryMark]) -> None:
    """Colour and name the countries that the study can locate. Data coordinates are map units."""
    facts = results.manifest.facts
    basemap = build_basemap(facts)
    located = {mark.row.scope: mark for mark in marks if mark.row.scope in facts.countries}
    left, top = crop_margins(basemap)
    axes.set(xlim=(left, basemap.width - left), ylim=(basemap.height - top, top), aspect="equal")
    axes.set_axis_off()
    if not located:
        return
    fills = {code: mark.fill for code, mark in located.items()}
    draw_land(axes, basemap, fills, axes.transData)

    places: dict[str, MapLocation] = {code: facts.countries[code] for code in located}
    names = {code: _shorten(mark.row.label) for code, mark in located.items()}
    if facts.challenger:
        places[facts.challenger.code] = facts.challenger
        names[facts.challenger.code] = _shorten(facts.challenger.name).upper()
    units_per_inch = (basemap.width - 2 * left) / _MAP_WIDTH
    sizes = {
        code: (units_per_inch * (estimate_text_width(name, 8.5) + 0.04), units_per_inch * 0.14)
        for code, name in names.items()
    }

    for code, label in place_labels(basemap, places, sizes, fills).items():
        colour = _choose_name_colour(located[code]) if code in located else MUTED_COLOUR
        if label.line:
            axes.plot(*np.transpose(label.line), color=MUTED_COLOUR, linewidth=0.5)
            extent = max((np.ptp(ring, axis=0).max() for ring in basemap.outlines.get(code, ())), default=0)
            if code in fills and extent < _MIN_COUNTRY_SIZE * units_per_inch:
                axes.plot(*label.line[1], "o", markersize=6, color=fills[code], mec=MUTED_COLOUR, mew=0.5, zorder=3)
        elif code in fills and fills[code] != NO_MOVE_COLOUR:
            colour = pick_contrasting_text_colour(fills[code])
        axes.text(*label.centre, names[code], size=8.5, color=colour, ha="center", va="center_baseline", zorder=4)


def _draw_level_key(axes: Axes, results: StudyResults) -> None:
    """Fill flat axes with the colours of alignment."""
    levels = np.linspace(-1, 1, 21)
    axes.bar(levels, 1, width=0.1, color=[alignment_colour(level) for level in levels])
    for level in (-1, 0, 1):
        axes.text(level, -0.4, format_tick(level), ha="center", va="top", size=7.5, color=MUTED_COLOUR)
    axes.text(-1.05, 1.5, results.insert_power_names("with {challenger}"))
    axes.text(1.05, 1.5, results.insert_power_names("with {hub}"), ha="right")
    axes.set(xlim=(-1.05, 1.05), ylim=(0, 1))
    axes.set_axis_off()


# --- The rows ---


def _draw_rows(axes: Axes, summary: ScenarioSummary, marks: Sequence[CountryMark]) -> None:
    """Draw each country's level, with an arrow from the baseline's if it moves."""
    levels = [0.0]
    for y, mark in enumerate(marks):
        row = mark.row
        change = row.changes.get(summary.main_basis) if summary.baseline else None
        axes.axhline(y, color=BAND_COLOUR, linewidth=0.8, zorder=0)
        if change is None:
            axes.plot(row.level, y, "o", markersize=7, color=mark.fill, clip_on=False)
            levels.append(row.level)
            value = description = row.level_text
        else:
            colour = GRID_COLOUR if mark.ink == MUTED_COLOUR else mark.ink
            axes.plot([change.before, change.after], [y, y], color=colour, linewidth=2, solid_capstyle="butt")
            axes.plot(change.before, y, "o", markersize=5, color="white", mec=MUTED_COLOUR, clip_on=False)
            if mark.ink != MUTED_COLOUR:
                head = ">" if change.difference > 0 else "<"
                axes.plot(change.after, y, head, markersize=5.5, color=mark.ink, clip_on=False)
            levels += [change.before, change.after]
            value = change.text
            description = f"{row.format_level(change.before)} {_ARROW} {row.format_level(change.after)} ({value})"
        style: Any = {"xycoords": EDGE_COORDS, "size": 9.5}
        add_text_annotation(
            axes, _shorten(row.label), (0, y), (-5, 0), ha="right", color=_choose_name_colour(mark), **style
        )
        add_text_annotation(axes, value, (1, y), (8, 0), color=mark.ink, **style)
        add_point_tooltip(axes, levels[-1], y, f"{row.label}: {description}")
    axes.set(xlim=(min(levels) - 0.1, 1.02), ylim=(len(marks) - 0.5, -0.5), yticks=[])


def _draw_posture_ticks(axes: Axes, results: StudyResults) -> None:
    """Mark the typical alignment of the built-in postures."""
    sides: Mapping[str, float] = {posture.name: posture.side for posture in results.manifest.facts.postures}
    left, right = axes.get_xlim()
    min_gap = _TICK_WIDTH * (right - left) / (axes.get_position().width * _WIDTH)
    ticks: dict[float, str] = {}
    for name, label in _POSTURE_TICKS.items():
        if name in sides and sides[name] >= left and all(abs(sides[name] - side) >= min_gap for side in ticks):
            ticks[sides[name]] = label
    axes.set_xticks(list(ticks), [format_tick(side) for side in ticks])
    for side, label in ticks.items():
        axes.axvline(side, color=GRID_COLOUR, linewidth=0.6, zorder=0)
        label = results.insert_power_names(label)
        add_text_annotation(axes, label, (side, -0.5), (0, 2), size=8, color=MUTED_COLOUR, ha="center", va="bottom")
