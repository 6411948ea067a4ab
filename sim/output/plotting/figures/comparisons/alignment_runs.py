"""Draw the runs of one scenario in a panel for each country, split into two futures if it has them."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from sim.common.schema.outcomes import Array
from sim.common.schema.tables import CONQUERED
from sim.common.utils.formatting import MINUS, SMALLEST_MOVE, format_count, format_fixed_decimals, format_year
from sim.common.utils.messages import capitalize_first
from sim.common.utils.statistics import percentiles_5_and_95
from sim.output.plotting.colours import POSTURE_COLOURS
from sim.output.plotting.panel_grid import PanelCaption, PanelGrid, build_year_axis
from sim.output.plotting.style import TEXT_COLOUR, wrap_label
from sim.output.plotting.tooltips import add_point_tooltips
from sim.output.summary.futures import (
    FutureEffects,
    describe_faded_effects,
    find_faded_effects,
    find_futures,
    measure_future,
    name_future,
)
from sim.output.summary.moves import MIN_RELIABLE_RUNS, describe_moves
from sim.output.summary.parts import UNCLEAR_MARK
from sim.output.summary.rows import build_alignment
from sim.output.sweeps.summary import NOT_A_FORECAST
from sim.output.wording.changes import is_before_after
from sim.output.wording.figure_titles import name_baseline
from sim.output.wording.phrases import format_country_name
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.runs.futures import AlignmentRuns, Future

DRAWN_RUNS = 100
"""Always the first ones, so that nobody picks them."""

_RUNS_PER_PATH = 7
"""Runs are joined into paths that are long enough for Matplotlib to simplify, which keeps an SVG file small."""

_SIMPLIFY_THRESHOLD = 0.4
"""How far a simplified path may stray, in pixels or points. It is less than the width of its line."""

_MAX_TOOLTIPS_PER_LINE = 20
_WIDTH = 10.6
_MAX_TICK_LENGTH = 11
_LIMITS = (-1.04, 1.04)
_COLOURS = {
    "falls": POSTURE_COLOURS[CONQUERED],
    "holds": "#00857c",
    "steps_in": "#00857c",
    "stays_out": POSTURE_COLOURS[CONQUERED],
    "pact": "#5b2a9d",
    "no_pact": "#00857c",
    "all": TEXT_COLOUR,
}
_UNSPLIT_RUN_COLOUR = "#7d838c"
_BASELINE_STYLE: Any = {"linewidth": 1.3, "linestyle": (0, (2, 1.5))}
_MEAN_WIDTH = 2.2
_SELECTION_NOTE = (
    "The groups are selected by their outcome, and differ in other ways too, "
    "so the gap between lines of different colours is not an effect."
)


@dataclass(frozen=True)
class _Group:
    """A future as it is drawn.

    Attributes:
        future: Its runs.
        label: Says which runs these are, such as "where Taiwan falls". Empty for all runs.
        finding: Its line of the title.
        captions: The number beside each country's name, by code.
    """

    future: Future
    label: str
    finding: str
    captions: Mapping[str, PanelCaption]

    @property
    def colour(self) -> str:
        return _COLOURS[self.future.kind]


def draw_runs(results: StudyResults, runs: AlignmentRuns, codes: Sequence[str], remarks: Sequence[str]) -> Figure:
    """Draw the last scenario's runs and their means, each against the same runs of any baseline.

    Args:
        results: The study.
        runs: Its runs.
        codes: The countries to draw, in order.
        remarks: Further sentences for the subtitle.
    """
    groups = [_build_group(results, runs, future, codes) for future in find_futures(results, runs)]
    legend = []
    for group in groups:
        label = f"Mean {group.label or 'of all runs'}"
        legend.append(Line2D([], [], color=group.colour, linewidth=_MEAN_WIDTH, label=label))
    if results.is_comparison:
        label = "Mean of all runs in the baseline" if len(groups) == 1 else "Mean of the same runs in the baseline"
        legend.append(Line2D([], [], label=label, color=TEXT_COLOUR, **_BASELINE_STYLE))

    grid = PanelGrid(
        results,
        _write_title(results, groups, codes),
        " ".join(filter(None, [*_explain_lines(results, runs), *remarks])),
        {"": len(codes)},
        build_year_axis(runs.years.tolist(), _write_note(groups, codes)),
        legend,
        width=_WIDTH,
        has_end_labels=False,
    )
    ticks = {-1.0: f"{{challenger}} {MINUS}1", 0.0: "0", 1.0: "{hubs} +1"}
    ticks = {value: wrap_label(results.insert_power_names(text), _MAX_TICK_LENGTH) for value, text in ticks.items()}
    for index, code in enumerate(codes):
        name = results.manifest.country(code)
        axes = grid.add_panel(index, name, _LIMITS, captions=[group.captions[code] for group in groups], ticks=ticks)
        _draw_country(axes, name, runs.years, runs.values[..., runs.countries.index(code)], groups)
    return grid.figure


# --- Text ---


def _build_group(results: StudyResults, runs: AlignmentRuns, future: Future, codes: Sequence[str]) -> _Group:
    label = ""
    subject = f"In {results.last_year}"
    if future.kind != "all":
        label = name_future(results, future)
        subject = f"{capitalize_first(label)} ({future.mask.sum():,} of {len(future.mask):,} runs)"

    colour = _COLOURS[future.kind]
    if results.is_comparison:
        effects = measure_future(results, runs, future)
        finding = f"{subject}, {_describe_effects(results, effects, codes)}"
        captions = {}
        for code, change in effects.changes.items():
            captions[code] = PanelCaption(change.text, colour, is_bold=code in effects.chosen_moves)
    else:
        finding = _describe_levels(results, runs, future, codes, subject)
        captions = {code: PanelCaption(text, colour) for code, text in _format_levels(results, runs, future).items()}
    if results.world_count < MIN_RELIABLE_RUNS:
        finding = f"Only {format_count(results.world_count, 'run')}: too few to tell who moves"
    return _Group(future, label, finding, captions)


def _write_title(results: StudyResults, groups: Sequence[_Group], codes: Sequence[str]) -> list[tuple[str, str]]:
    """Give each group's finding in its colour. Beside the mean of all runs, add the effects that fade."""
    title = [(group.finding, group.colour) for group in groups]
    if len(groups) == 1:
        scenario = results.scenarios[-1]
        faded = find_faded_effects(results, scenario, build_alignment(results, scenario))
        if sentence := describe_faded_effects(results, [effect for effect in faded if effect.country in codes]):
            title.append((sentence.removesuffix("."), TEXT_COLOUR))
    return title


def _describe_effects(results: StudyResults, effects: FutureEffects, codes: Sequence[str]) -> str:
    """Name the largest movers among the drawn countries that move by choice."""
    moves = {code: size for code, size in effects.chosen_moves.items() if code in codes}
    if moves:
        return describe_moves(results, moves, max_named=2)
    country = "country" if len(codes) == len(results.countries) else "country shown"
    if set(codes).intersection(effects.conquests):
        return f"no {country} has clearly moved, except by conquest"
    return f"no {country} has clearly moved"


def _format_levels(results: StudyResults, runs: AlignmentRuns, future: Future) -> dict[str, str]:
    """Format each country's mean in the last year. That of all runs is the summary's."""
    if future.kind == "all":
        return {row.scope: row.scenario_text for row in build_alignment(results, results.scenarios[0]).countries}
    (values,), _ = runs.read_last_year(future.mask)
    return dict(zip(runs.countries, map(format_fixed_decimals, values.mean(axis=1).tolist()), strict=True))


def _describe_levels(
    results: StudyResults, runs: AlignmentRuns, future: Future, codes: Sequence[str], subject: str
) -> str:
    """Say, without a baseline, whose runs end furthest apart, or where the country ends that tells futures apart."""
    (values,), _ = runs.read_last_year(future.mask)
    shown = [runs.countries.index(code) for code in codes]
    if future.kind == "all":
        low, high = percentiles_5_and_95(values[shown])
        widest = int(np.argmax(high - low))
        span = f"{format_fixed_decimals(float(low[widest]))} and {format_fixed_decimals(float(high[widest]))}"
        country = format_country_name(results, codes[widest])
        if len(codes) == 1:
            return f"{capitalize_first(country)} ends between {span} in 90% of runs"
        return f"The runs differ most for {country}: 90% end between {span}"
    (others,), _ = runs.read_last_year(~future.mask)
    gaps = np.abs(values.mean(axis=1) - others.mean(axis=1))
    spreads = values.std(axis=1) + others.std(axis=1) + SMALLEST_MOVE
    clearest = max(shown, key=lambda index: gaps[index] / spreads[index])  # the widest gap may be noise
    country = format_country_name(results, runs.countries[clearest])
    return f"{subject}, {country} ends at {format_fixed_decimals(float(values[clearest].mean()))} on average"


def _explain_lines(results: StudyResults, runs: AlignmentRuns) -> list[str]:
    title = results.scenario_title(results.scenarios[-1])
    baseline = f"under “{name_baseline(results)}”"
    if is_before_after(results):
        title = results.scenario_title(results.scenarios[0])
        baseline = "before the change"
    quantity = "Alignment" if runs.column == "alignment" else "Side taken"
    drawn = f"the first {DRAWN_RUNS} runs" if len(runs.replicates) > DRAWN_RUNS else "the runs"
    number = f"the mean in {results.last_year}"
    if results.is_comparison:
        number = f"the mean difference in {results.last_year} from the same runs {baseline}"
        number += ", in bold for a clear move by choice"
    return [f"{quantity} under “{title}”.", f"Thin lines: {drawn}.", f"Beside each name: {number}."]


def _write_note(groups: Sequence[_Group], codes: Sequence[str]) -> str:
    sentences = [_SELECTION_NOTE] if len(groups) > 1 else []
    sentences.append(f"A conquered country's alignment counts as {MINUS}1.")
    if any(group.captions[code].text.endswith(UNCLEAR_MARK) for group in groups for code in codes):
        sentences.append(f"{UNCLEAR_MARK} may be noise.")
    return " ".join([*sentences, "Runs differ in events and in assumptions.", NOT_A_FORECAST])


# --- Drawing ---


def _draw_country(axes: Axes, name: str, years: Array, values: Array, groups: Sequence[_Group]) -> None:
    """Draw a country's panel, given its values of shape (scenarios, runs, years)."""
    scenario = values[-1]
    paths = []
    colours = []
    for group in groups:
        drawn = scenario[:DRAWN_RUNS][group.future.mask[:DRAWN_RUNS]]
        for start in range(0, len(drawn), _RUNS_PER_PATH):
            paths.append(_join_runs(years, drawn[start : start + _RUNS_PER_PATH]))
            colours.append(group.colour if group.label else _UNSPLIT_RUN_COLOUR)
    lines = LineCollection(paths, colors=colours, linewidths=0.6, alpha=0.28)
    for path in lines.get_paths():
        path.simplify_threshold = _SIMPLIFY_THRESHOLD
    axes.add_collection(lines, autolim=False)

    for group in groups:
        mean = scenario[group.future.mask].mean(axis=0)
        axes.plot(years, mean, color="white", linewidth=_MEAN_WIDTH + 1.6, zorder=3)
        _draw_mean(axes, f"{name}, {group.label or 'all runs'}", years, mean, color=group.colour, linewidth=_MEAN_WIDTH)
    if len(values) > 1:
        for group in groups:
            subject = f"{name}, baseline of the runs {group.label}" if group.label else f"{name}, baseline"
            baseline = values[0][group.future.mask].mean(axis=0)
            _draw_mean(axes, subject, years, baseline, color=group.colour, **_BASELINE_STYLE)


def _join_runs(years: Array, runs: Array) -> Array:
    """Return the points of one path through several runs, with a gap after each."""
    x = np.tile(np.append(years, np.nan), len(runs))
    y = np.pad(runs, [(0, 0), (0, 1)], constant_values=np.nan).ravel()
    return np.column_stack([x, y])


def _draw_mean(axes: Axes, subject: str, years: Array, mean: Array, **style: Any) -> None:
    axes.plot(years, mean, zorder=4, **style)
    shown = np.arange(len(years))[:: -math.ceil(len(years) / _MAX_TOOLTIPS_PER_LINE)][::-1]  # including the last year
    points = zip(years[shown].tolist(), mean[shown].tolist(), strict=True)
    tooltips = [f"{subject}, {format_year(year)}: {format_fixed_decimals(value)}" for year, value in points]
    add_point_tooltips(axes, years[shown], mean[shown], tooltips)
