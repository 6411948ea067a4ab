"""The `story` figure: where each country stands in every year of one run, and what happens to it."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, Any

from matplotlib.lines import Line2D
from matplotlib.patches import Patch

from sim.common.schema.labels import fill_power_name_placeholders, label_posture
from sim.common.schema.provenance import format_study_provenance
from sim.common.utils.formatting import format_percent, format_year, truncate_text
from sim.common.utils.messages import capitalize_first
from sim.output.plotting.charts import FigureLayout
from sim.output.plotting.colours import POSTURE_COLOURS, posture_colour
from sim.output.plotting.style import (
    GRID_COLOUR,
    LOSS_COLOUR,
    MUTED_COLOUR,
    TEXT_COLOUR,
    choose_font_weight,
    pick_contrasting_text_colour,
)
from sim.output.story.story_events import LARGE_SWING, StoryLine
from sim.output.story.story_page import RunStory

if TYPE_CHECKING:
    import pandas as pd
    from matplotlib.artist import Artist
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

    from sim.common.schema.events import RunEvent
    from sim.studies.analysis.results import StudyResults

# Sizes in inches.
_WIDTH = 12.0
_LABEL_WIDTH = 1.3
_CHART_WIDTH = 6.5
_LIST_LEFT = _LABEL_WIDTH + _CHART_WIDTH + 0.25
_COUNTRY_HEIGHT = 0.32
_PLACE_HEIGHT = 0.23
_TRUST_HEIGHT = 0.7
_AXIS_HEIGHT = 0.25
_LINE_HEIGHT = 0.165
_CHAR_WIDTH = 0.068

_LIST_COLUMNS = 44
_MAX_LABEL_LENGTH = 19

_ADMINISTRATIONS = {"america_first": ("America First", "#55595e"), "internationalist": ("Internationalist", "#e4e6e9")}
_OUTLINED = {"markeredgecolor": "white", "markeredgewidth": 0.6}
_MARKS: Mapping[str, Mapping[str, Any]] = {
    "Minor crisis": {"marker": "o", "markersize": 4, "color": "#9aa0a6"},
    "Serious crisis": {"marker": "o", "markersize": 8, "color": TEXT_COLOUR},
    "War": {"marker": "*", "markersize": 14, "color": "#b3182b", **_OUTLINED},
    "Sanction": {"marker": "X", "markersize": 8.5, "color": LOSS_COLOUR, **_OUTLINED},
    "New government, closer to {hub}": {"marker": "^", "markersize": 7, "color": TEXT_COLOUR, **_OUTLINED},
    "New government, further from it": {
        "marker": "v",
        "markersize": 6,
        "color": "white",
        "markeredgecolor": TEXT_COLOUR,
    },
    "Nuclear weapons": {"marker": "D", "markersize": 6.5, "color": "#7a4fa3", **_OUTLINED},
}
_OFFSETS = {"Sanction": 0.2, "New government, closer to {hub}": -0.2, "New government, further from it": -0.2}
"""Marks that often share a year are moved apart by this share of a step."""

_SIGNED_STYLE: Any = {"hatch": "///", "edgecolor": POSTURE_COLOURS["pact"], "linewidth": 0}

_DISPENSABLE_EVENTS = (
    "sanction",
    "government",
    "election",
    "ratification",
    "withdrawal",
    "signature",
    "crisis",
    "treaty_offer",
)
"""What the list leaves out, in this order, until it fits beside the chart."""


def plot_story(results: StudyResults) -> dict[str, Figure]:
    """Draw the run that the results have selected, if any."""
    return {} if results.run is None else {"story": draw_story(RunStory(results.manifest, results.run))}


def explain_missing_story(results: StudyResults) -> str:
    """Say how to get the figure for a study of many runs."""
    return "it shows a single run; use `pactsim story` or study.story().figure()"


def draw_story(story: RunStory) -> Figure:
    """Draw the region, its trust and the countries over time, beside a dated list of the main events."""
    history = story.run.history
    facts = story.manifest.facts
    places = list(facts.flashpoints) or sorted({event.flashpoint for event in history.events} - {""})
    region_height = _PLACE_HEIGHT * (len(places) + 1.2)
    countries_height = _COUNTRY_HEIGHT * len(history.postures.columns)
    chart_height = 2 * _AXIS_HEIGHT + region_height + _TRUST_HEIGHT + countries_height
    rows, is_shortened = _fit_list(story, max(chart_height, 4.0))

    marks = {mark for event in history.events if (mark := _choose_mark(event))}
    source = (
        f"One run is an illustration, not a forecast. {story.selection} Choices are partly random, so an event before "
        f"a move need not be its cause. Small changes of government are omitted. "
        f"{'The list is shortened. ' * is_shortened}"
        f"Seed {story.manifest.seed}; {format_study_provenance(story.manifest)}."
    )
    subtitle = f"Where each country stands in {story.subject}. {story.describe_parting()}"
    if any(story.is_own(line) for line in story.lines):
        subtitle += " * marks what does not happen there."
    height = max(chart_height, _measure_list(rows))
    layout = FigureLayout(story.title, subtitle, source, height + 0.55, width=_WIDTH)

    tops = [_AXIS_HEIGHT, _AXIS_HEIGHT + region_height, _AXIS_HEIGHT + region_height + _TRUST_HEIGHT]
    heights = [region_height, _TRUST_HEIGHT, countries_height]
    panels = [layout.add_axes(top, size, _LABEL_WIDTH, _CHART_WIDTH) for top, size in zip(tops, heights, strict=True)]
    years = history.postures.index.tolist()
    step = years[1] - years[0] if len(years) > 1 else 1
    for axes in panels:
        axes.set(xlim=(years[0] - step / 2, years[-1] + step / 2), xticks=_choose_year_ticks(years))
        axes.xaxis.set_major_formatter(lambda year, _: format_year(year))
        axes.tick_params(labelbottom=axes is panels[-1], labeltop=axes is panels[0])
        axes.tick_params(axis="y", labelcolor=TEXT_COLOUR, labelsize=9)
        axes.grid(axis="x")
    _draw_region(panels[0], story, places, step)
    _draw_trust(panels[1], story)
    _draw_countries(panels[2], story, step)
    _draw_list(layout.add_axes(0, height, _LIST_LEFT), rows, height)
    _draw_legends(layout.add_axes(height + 0.05, 0.45, 0), story, marks)
    return layout.figure


def _choose_year_ticks(years: Sequence[float]) -> list[float]:
    span = years[-1] - years[0]
    interval = 1 if span <= 10 else 5 * math.ceil(span / 50)
    later = [year for year in years if year % interval == 0 and year - years[0] > span / 15]
    return [years[0], *later]


def _choose_mark(event: RunEvent) -> str:
    """Return the key of the event's mark, or an empty string if it has none."""
    if event.event == "government" and event.change and abs(event.change) >= LARGE_SWING:
        return "New government, closer to {hub}" if event.change > 0 else "New government, further from it"
    if event.event == "crisis":
        return f"{event.after.capitalize()} crisis"
    if event.event == "nuclear" and event.value:
        return "Nuclear weapons"
    return {"war": "War", "sanction": "Sanction"}.get(event.event, "")


def _iter_spells(values: pd.Series[Any]) -> Iterator[tuple[Any, list[float]]]:
    """Yield each value with the consecutive years in which it holds."""
    for value, group in groupby(zip(values.index, values, strict=True), key=lambda pair: pair[1]):
        yield value, [year for year, _ in group]


def _draw_spell(
    axes: Axes, row: float, years: Sequence[float], step: float, label: str, colour: str, busy: Sequence[float] = ()
) -> None:
    """Draw a bar, with its label in the first stretch of years that is long enough and has no marks."""
    axes.barh(row, len(years) * step, 0.8, years[0] - step / 2, color=colour, edgecolor="white")
    left, right = axes.get_xlim()
    needed = math.ceil((_CHAR_WIDTH * len(label) + 0.05) / _CHART_WIDTH * (right - left) / step)
    for start in range(len(years) - needed + 1):
        if set(years[start : start + needed]).isdisjoint(busy):
            ink = pick_contrasting_text_colour(colour)
            axes.annotate(
                label,
                (years[start] - step / 2, row),
                (3, 0),
                textcoords="offset points",
                va="center_baseline",
                size=8,
                color=ink,
            )
            return


def _draw_marks(axes: Axes, marked: Sequence[tuple[str, float, int]], step: float) -> None:
    """Draw marks, each given by its key, year and row."""
    for mark, style in _MARKS.items():
        if points := [(year + step * _OFFSETS.get(mark, 0), row) for key, year, row in marked if key == mark]:
            axes.plot(*zip(*points, strict=True), linestyle="", clip_on=False, **style)


def _draw_region(axes: Axes, story: RunStory, places: Sequence[str], step: float) -> None:
    history = story.run.history
    facts = story.manifest.facts
    for name, years in _iter_spells(history.region["administration"]):
        _draw_spell(axes, -0.1, years, step, *_ADMINISTRATIONS.get(name, (str(name).replace("_", " "), GRID_COLOUR)))
    for row in range(1, len(places) + 1):
        axes.axhline(row, color=GRID_COLOUR, linewidth=0.5, zorder=0)
    crises = [event for event in history.events if event.flashpoint in places]
    _draw_marks(axes, [(_choose_mark(event), event.year, places.index(event.flashpoint) + 1) for event in crises], step)
    names = [facts.flashpoints[key].name if key in facts.flashpoints else key.replace("_", " ") for key in places]
    labels = [capitalize_first(fill_power_name_placeholders("{hubs} government", facts)), *names]
    axes.set_yticks([-0.1, *range(1, len(labels))], [truncate_text(label, _MAX_LABEL_LENGTH) for label in labels])
    axes.set_ylim(len(places) + 0.55, -0.65)


def _draw_trust(axes: Axes, story: RunStory) -> None:
    trust = story.run.history.region["mean_trust"]
    years, values = trust.index.tolist(), trust.tolist()
    axes.plot(years, values, color=TEXT_COLOUR, linewidth=1.5)
    labelled: list[int] = []
    for index in (0, len(values) - 1, values.index(min(values)), values.index(max(values))):
        if all(abs(index - other) > len(values) / 15 for other in labelled):
            labelled.append(index)
            offset = (0, -11 if values[index] == min(values) else 4)
            point = years[index], values[index]
            axes.annotate(
                format_percent(values[index]), point, offset, textcoords="offset points", ha="center", size=8.5
            )
    middle, half_range = (max(values) + min(values)) / 2, max(max(values) - min(values), 0.05) * 1.2
    axes.set_ylim(middle - half_range, middle + half_range)
    axes.set_yticks([middle], [fill_power_name_placeholders("Mean trust\nin {hub}", story.manifest.facts)])


def _get_posture_sides(story: RunStory) -> dict[str, float]:
    """Return the side of each posture that occurs in the run, from the hub's side to the challenger's."""
    sides = {posture.name: posture.side for posture in reversed(story.manifest.facts.postures)}
    held = set(story.run.history.postures.to_numpy().ravel())
    return {name: sides.get(name, 0.0) for name in (*sides, *sorted(held - set(sides))) if name in held}


def _draw_countries(axes: Axes, story: RunStory, step: float) -> None:
    history = story.run.history
    sides = _get_posture_sides(story)
    codes = sorted(
        map(str, history.postures), key=lambda code: -sum(sides[name] for name in map(str, history.postures[code]))
    )
    marked = [
        (mark, event.year, codes.index(event.country))
        for event in history.events
        if event.country and (mark := _choose_mark(event))
    ]
    for row, code in enumerate(codes):
        signed = history.signed[code]
        busy = [*(year for _, year, other in marked if other == row), *signed.index[signed]]
        for posture, years in _iter_spells(history.postures[code]):
            label = label_posture(posture, story.manifest.facts)
            _draw_spell(axes, row, years, step, label, posture_colour(posture, sides[posture]), busy)
        for has_signed, years in _iter_spells(signed):
            if has_signed:
                axes.barh(row, len(years) * step, 0.8, years[0] - step / 2, fill=False, **_SIGNED_STYLE)
    _draw_marks(axes, marked, step)
    axes.set_yticks(
        range(len(codes)), [truncate_text(story.manifest.country(code), _MAX_LABEL_LENGTH) for code in codes]
    )
    axes.set_ylim(len(codes) - 0.5, -0.5)


def _draw_legends(axes: Axes, story: RunStory, marks: set[str]) -> None:
    facts = story.manifest.facts
    fills: list[Artist] = [
        Patch(color=posture_colour(name, side), label=label_posture(name, facts))
        for name, side in _get_posture_sides(story).items()
    ]
    if story.run.history.signed.any(axis=None):
        fills.append(Patch(facecolor=POSTURE_COLOURS["ally"], label="Signed, not a member", **_SIGNED_STYLE))
    symbols: list[Artist] = [
        Line2D([], [], linestyle="", label=fill_power_name_placeholders(mark, facts), **style)
        for mark, style in _MARKS.items()
        if mark in marks
    ]
    axes.set_axis_off()
    legends: Any = ((fills, "upper left"), (symbols, "lower left"))
    for handles, location in legends:
        if handles:
            axes.add_artist(axes.legend(handles=handles, loc=location, ncols=len(handles), handletextpad=0.4))


# --- The list ---

_ListRow = tuple[str, str, bool]
"""The year, which is empty after its first row, a line of text, and whether it is bold."""


def _fit_list(story: RunStory, height: float) -> tuple[list[_ListRow], bool]:
    """Return the rows of the list, and whether events were left out to make it fit."""
    lines = [line for line in story.lines if not line.is_minor]
    rows = list(_iter_list_rows(story, lines))
    n_rows = len(rows)
    for kind in _DISPENSABLE_EVENTS:
        if _measure_list(rows) > height:
            lines = [line for line in lines if line.event != kind and (kind, line.event) != ("crisis", "hub_response")]
            rows = list(_iter_list_rows(story, lines))
    return rows, len(rows) < n_rows


def _iter_list_rows(story: RunStory, lines: Sequence[StoryLine]) -> Iterator[_ListRow]:
    for year, group in groupby(lines, key=lambda line: int(line.year)):
        label = str(year)
        for line in group:
            is_bold = line.event in ("pact_start", "pact_end", "war", "nuclear")
            for text in textwrap.wrap(line.text + "*" * story.is_own(line), _LIST_COLUMNS, subsequent_indent="  "):
                yield label, text, is_bold
                label = ""


def _measure_list(rows: Sequence[_ListRow]) -> float:
    return _LINE_HEIGHT * (len(rows) + 0.3 * sum(bool(year) for year, _, _ in rows))


def _draw_list(axes: Axes, rows: Sequence[_ListRow], height: float) -> None:
    axes.set(xlim=(0, 1), ylim=(height, 0))
    axes.set_axis_off()
    n_years = sum(bool(year) for year, _, _ in rows)
    gap = min(_LINE_HEIGHT, (height - _LINE_HEIGHT * len(rows)) / max(n_years, 1))
    y = 0.05 - gap
    for year, text, is_bold in rows:
        if year:
            y += gap
            axes.text(0, y, year, va="top", color=MUTED_COLOUR, weight="bold")
        axes.text(0.13, y, text, va="top", weight=choose_font_weight(is_bold))
        y += _LINE_HEIGHT
