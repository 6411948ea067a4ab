"""The `paths` figure: every country's mean alignment over time, with a panel for each scenario."""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.transforms import ScaledTranslation

from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import (
    MINUS,
    SMALLEST_MOVE,
    format_fixed_decimals,
    format_year,
    join_words,
    truncate_text,
)
from sim.output.compare.answer.build import warn_of_few_runs
from sim.output.compare.answer.moves import LARGE_MOVE, MIN_RELIABLE_RUNS, describe_moves
from sim.output.compare.answer.study import StudyAnswer
from sim.output.plotting.charts import EDGE_COORDS, FigureLayout, add_text_annotation, format_year_axis, spread_labels
from sim.output.plotting.colours import POSTURE_COLOURS
from sim.output.plotting.differences import choose_direction_colour, format_signed_tick
from sim.output.plotting.figures.comparisons.paths_content import PathsPanel, iter_paths_panels, read_chance
from sim.output.plotting.figures.comparisons.yearly import choose_most_changed_scopes, read_yearly_paths
from sim.output.plotting.figures.overviews.overview_subtitle import describe_simulation, wrap_subtitle
from sim.output.plotting.quantities import ALIGNMENT
from sim.output.plotting.style import (
    BAND_COLOUR,
    GAIN_COLOUR,
    GRID_COLOUR,
    LOSS_COLOUR,
    MUTED_COLOUR,
    TEXT_COLOUR,
    darken_for_text,
    estimate_text_width,
    wrap_label,
)
from sim.output.plotting.tooltips import add_point_tooltip
from sim.output.shared.figure_titles import format_study_period, name_scenario
from sim.studies.analysis.results import StudyResults

_MAX_SCENARIOS = 4
_MAX_NAME_LENGTH = 22
_HEADING_LENGTH = 30
_CAPTION_LENGTH = 42
_CONQUEST_MARK = "\N{DAGGER}"
_CONQUEST_NOTE = f"{_CONQUEST_MARK} Conquered, which counts as {MINUS}1."
_TWO_FATES_NOTE = f"{_CONQUEST_MARK} Conquered ({MINUS}1) in some runs, so its mean lies between two fates."
_BACKGROUND = {"facecolor": BAND_COLOUR, "linewidth": 0, "pad": 1}
_UNMOVED_COLOUR = "#959aa1"
_MIN_LABEL_SLOTS = 27
"""A panel is as high as this many labels, or higher if it has many countries."""

# Lengths in inches.
_WIDTHS = {1: 8.3, 2: 10.2, 3: 12.6}
"""By the number of columns."""
_LABEL_HEIGHT = 0.175
_EFFECT_WIDTH = 0.65
_HEADING_AND_AXIS_HEIGHT = 0.6


def plot_country_paths(answer: StudyAnswer, *, countries: Sequence[str] = ()) -> dict[str, Figure]:
    """Draw a labelled line for each country, or for those with the given codes. Only clear changes have colour."""
    results = answer.results
    if explain_missing_paths(results):
        return {}
    paths = read_yearly_paths(results, ALIGNMENT)
    codes = [code for code in countries or choose_most_changed_scopes(paths) if code in paths]
    if not codes:
        return {}
    panels = list(iter_paths_panels(answer, ALIGNMENT))
    notes = _write_notes(answer, panels, codes)
    if not countries and len(codes) < len(paths):
        notes += f" The {len(codes)} of {len(paths)} countries that move most are shown."

    n_rows = math.ceil(len(panels) / max(_WIDTHS))
    n_columns = math.ceil(len(panels) / n_rows)
    captions = [_write_caption(results, panel, codes) for panel in panels]
    n_caption_lines = max(len(caption.splitlines()) for caption in captions)
    paragraphs = [[sentence] for sentence in describe_simulation(answer)]
    n_slots = max(_MIN_LABEL_SLOTS, 1.8 * len(codes))
    layout = FigureLayout(
        title=_compose_title(answer, panels, codes),
        subtitle=wrap_subtitle([*paragraphs, [notes]], _WIDTHS[n_columns]),
        source=results.format_source_note(),
        height=n_rows * ((n_slots + n_caption_lines) * _LABEL_HEIGHT + _HEADING_AND_AXIS_HEIGHT),
        width=_WIDTHS[n_columns],
    )
    layout.figure.has_changes = layout.figure.has_caveats = True
    lowest = min(0.0, *(panel.means[codes].min().min() for panel in panels))
    limits = (lowest - 0.14 * (1 - lowest), 1 + 0.08 * (1 - lowest))  # with room for the texts at both ends
    grid = layout.figure.add_gridspec(n_rows, n_columns)
    moved = {code for panel in panels[1 : len(results.scenarios)] for code in panel.moves if not panel.is_over_time}
    for index, panel in enumerate(panels):
        axes = layout.figure.add_subplot(grid[index], ylim=limits, yticks=[])
        _write_heading(axes, panel.heading, captions[index], n_caption_lines)
        _draw_frame(axes, results.years, panel.starts)
        _draw_lines(axes, results, panel, codes, (limits[1] - limits[0]) / n_slots, () if index else moved)
        if index % n_columns == 0:
            _label_scale(axes, results, ALIGNMENT.label)
    layout.arrange_subplots()
    return {"paths": layout.figure}


def explain_missing_paths(results: StudyResults) -> str:
    """Say why a study with many scenarios has no such figure. Empty for any other study."""
    return f"it has room for {_MAX_SCENARIOS} scenarios at most" if len(results.scenarios) > _MAX_SCENARIOS else ""


def _compose_title(answer: StudyAnswer, panels: Sequence[PathsPanel], codes: Sequence[str]) -> str:
    """State how often an offered pact forms, and who moves if two scenarios are compared. A conquest is no move."""
    results = answer.results
    chance = _state_chance(answer)
    lines = [chance] if chance else []
    if results.is_comparison and len(results.scenarios) == 2:
        moves = {code: move for code, move in panels[1].moves.items() if code in {*codes} - panels[1].conquered}
        if any(not chance or abs(move.difference) >= LARGE_MOVE for move in moves.values()):
            lines.append(f"In {results.last_year}, {describe_moves(results, moves, with_levels=False)}")
    return "\n".join(lines).removesuffix(".") or f"Where countries stand, {format_study_period(results)}"


def _state_chance(answer: StudyAnswer) -> str:
    """State the chance of the last scenario's pact as the screen does, or else that of each scenario's pact."""
    results = answer.results
    offers = [scenario for scenario in results.scenarios if read_chance(results, scenario)]
    if len(results.scenarios) <= 2 and results.scenarios[-1] in offers and answer.summary.pact:
        return answer.summary.pact.chance_sentence
    chances = [f"{read_chance(results, name)} under “{name_scenario(results, name)}”" for name in offers]
    return f"The pact forms {join_words(chances)}." if chances else ""


def _write_notes(answer: StudyAnswer, panels: Sequence[PathsPanel], codes: Sequence[str]) -> str:
    results = answer.results
    notes = "Means of runs, not a forecast."
    baseline = f"“{panels[0].heading}”"
    year = results.last_year
    if results.is_comparison and any(code in panel.moves for panel in panels for code in codes):
        notes += f" Colours: clear effects in {year}."
    elif results.is_comparison and results.world_count >= MIN_RELIABLE_RUNS:
        notes += f" In {year}, no country shown clearly differs from {baseline} by {SMALLEST_MOVE} or more."
    return " ".join([notes, *answer.context.list_caveats(), *warn_of_few_runs(results)])


def _write_caption(results: StudyResults, panel: PathsPanel, codes: Sequence[str]) -> str:
    lines = list(panel.caption)
    if not results.is_comparison and panel.moves.keys() & codes:  # the colours mean something else in each panel
        since = f"changes of {LARGE_MOVE} or more since {format_year(results.years[0])}"
        lines.append(f"Colours: clear {since if panel.is_over_time else 'effects, against no pact'}.")
    if conquered := list(panel.conquered.intersection(codes)):
        has_two_fates = (panel.means[conquered].iloc[-1] > -1).any()
        lines.append(_TWO_FATES_NOTE if has_two_fates else _CONQUEST_NOTE)
    return "\n".join(wrap_label(line, _CAPTION_LENGTH) for line in lines)


def _write_heading(axes: Axes, heading: str, caption: str, n_caption_lines: int) -> None:
    caption_height = 12 * n_caption_lines + 2  # points
    axes.set_title(wrap_label(heading, _HEADING_LENGTH), size=12, pad=caption_height + 6)
    style: Any = {"xycoords": "axes fraction", "color": MUTED_COLOUR, "size": 9.5, "va": "top"}
    add_text_annotation(axes, caption, (0, 1), (0, caption_height), **style)


def _list_ticks(axes: Axes) -> list[float]:
    return [tick for tick in (-1, -0.5, 0, 0.5, 1) if tick > axes.get_ylim()[0]]


def _draw_frame(axes: Axes, years: Sequence[float], starts: Sequence[float]) -> None:
    """Draw the years, the grid, the challenger's side of the scale and the starts of policies."""
    bottom = axes.get_ylim()[0]
    format_year_axis(axes, years, margin=0.3)
    axes.tick_params(labelsize=9.5)
    axes.hlines(_list_ticks(axes), years[0], years[-1], color=GRID_COLOUR, linewidth=0.5, zorder=0)
    axes.axhspan(bottom, 0, color=BAND_COLOUR, linewidth=0, zorder=-1)
    if starts:
        axes.vlines(starts, bottom, 1, color=MUTED_COLOUR, linewidth=0.8, linestyle=":", clip_on=False, zorder=1)
        text = f"{format_year(starts[0])}: {'policy' if len(starts) == 1 else 'first policy'} starts"
        side, shift = ("left", 4) if starts[0] < (years[0] + years[-1]) / 2 else ("right", -4)
        add_text_annotation(axes, text, (starts[0], bottom), (shift, 8), color=MUTED_COLOUR, ha=side, bbox=_BACKGROUND)


def _label_scale(axes: Axes, results: StudyResults, quantity: str) -> None:
    ticks = _list_ticks(axes)
    axes.set_yticks(ticks, [format_signed_tick(tick) for tick in ticks])
    axes.set_ylabel(results.insert_power_names(f"{quantity} ({{challenger}} {MINUS}1, {{hub}} +1)"), size=10)
    style: Any = {"xycoords": EDGE_COORDS, "size": 10, "weight": "bold"}
    upwards = results.insert_power_names("\N{UPWARDS ARROW} Closer to {hub}")
    add_text_annotation(axes, upwards, (0, 1), (4, 9), color=GAIN_COLOUR, **style)
    downwards = results.insert_power_names("\N{DOWNWARDS ARROW} Closer to {challenger}")
    style |= {"color": darken_for_text(LOSS_COLOUR), "bbox": _BACKGROUND}
    add_text_annotation(axes, downwards, (0, axes.get_ylim()[0]), (4, 23), **style)


def _draw_lines(
    axes: Axes, results: StudyResults, panel: PathsPanel, codes: Sequence[str], spacing: float, marked: Collection[str]
) -> None:
    """Draw and name each country's line. One with an effect is thicker, and so is its `marked` line in the baseline."""
    years = panel.means.index.to_numpy()
    ends = panel.means[list(codes)].iloc[-1].sort_values()
    leader = years[-1] + (years[-1] - years[0]) * np.array([0.015, 0.05])
    heights = spread_labels(ends.tolist(), spacing, axes.get_ylim())
    effects = []
    name_width = 0.0
    for code, end, height in zip(ends.index, ends, heights, strict=True):
        name = results.manifest.country(code)
        label = truncate_text(name, _MAX_NAME_LENGTH)
        colour = TEXT_COLOUR if code in marked else _UNMOVED_COLOUR
        if code in panel.conquered:
            label += _CONQUEST_MARK
        if move := panel.moves.get(code):
            colour = choose_direction_colour(move.difference, is_significant=True)
        style: Any = {"linewidth": 2.1, "zorder": 3} if move or code in marked else {"linewidth": 1.2}
        if code in panel.conquered:
            colour = POSTURE_COLOURS[CONQUERED]
            style["dashes"] = (3, 1)
        axes.plot(years, panel.means[code].to_numpy(), color=colour, label=name, **style)
        axes.plot(leader, [end, height], color=colour, linewidth=0.6, clip_on=False)
        add_text_annotation(axes, label, (leader[-1], height), (2, 0), size=10, color=darken_for_text(colour))
        name_width = max(name_width, estimate_text_width(label, 10))
        if move:
            effects.append((move.text, height, darken_for_text(colour)))
        tooltip = f"{name}, {panel.heading}, {results.last_year}: {format_fixed_decimals(end)}"
        add_point_tooltip(axes, years[-1], end, tooltip)
    if effects:
        _write_effects(axes, "Change" if panel.is_over_time else "Effect", effects, leader[-1], name_width, spacing)


def _write_effects(
    axes: Axes, heading: str, effects: Sequence[tuple[str, float, str]], x: float, name_width: float, spacing: float
) -> None:
    """Write each text, at its height and in its colour, in a shaded column beside the names, from the bottom up."""
    centre = name_width + 0.1 + _EFFECT_WIDTH / 2
    heights = [height for _, height, _ in effects]
    top = heights[-1] + 1.1 * spacing
    for text, height, colour in effects:
        add_text_annotation(axes, text, (x, height), (72 * centre, 0), size=10, color=colour, ha="center")
    add_text_annotation(axes, heading, (x, top), (72 * centre, 0), size=10, weight="bold", ha="center")
    beside_names = axes.transData + ScaledTranslation(centre, 0, axes.figure.dpi_scale_trans)
    style: Any = {"color": BAND_COLOUR, "linewidth": 72 * _EFFECT_WIDTH, "solid_capstyle": "butt", "clip_on": False}
    axes.plot([x, x], [heights[0] - 0.6 * spacing, top + 0.7 * spacing], transform=beside_names, **style)
