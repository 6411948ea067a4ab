"""The `votes` and `pact` figures: who is willing to sign a pact, and how often it is in force.

A "vote" is a row of the `pact_votes` table: how often one country is willing to sign, and what signing is worth to it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from sim.common.schema.tables import REFUSAL_THRESHOLD
from sim.common.utils.formatting import (
    format_percent,
    format_signed,
    format_year,
    join_words,
)
from sim.common.utils.statistics import wilson_interval
from sim.output.plotting.charts import (
    EDGE_COORDS,
    FigureLayout,
    add_text_annotation,
    draw_horizontal_bar,
    draw_line_with_interval,
    format_value_axis,
    format_year_axis,
    label_and_shade_chart_rows,
    make_legend_handles,
    make_scenario_legend_line,
)
from sim.output.plotting.colours import TERM_COLOURS
from sim.output.plotting.style import MUTED_COLOUR, TEXT_COLOUR, ScenarioStyle, scenario_style
from sim.output.text.pacts import describe_refusal_reason
from sim.output.text.phrases import format_country_name, format_first_decade_end, format_run_share
from sim.output.text.summary_tables import list_relevant_pact_vote_terms
from sim.studies.analysis.results import Row, StudyResults

VOTES_SUBTITLE = (
    "Mean utility of signing when the pact is first offered, in % of GDP a year. The net value is the gains (right) "
    "minus the losses (left)."
)

_MIN_NAMED_REFUSAL = 0.1
"""The title names only countries that refuse in at least this share of worlds."""
_MAX_NAMED_COUNTRIES = 3

_NET_MARKER: Any = {"marker": "D", "markersize": 6, "color": "white", "markeredgecolor": TEXT_COLOUR, "linestyle": ""}
_NET_LABEL_WIDTH = 0.9  # inches
_NAME_CHAR_WIDTH = 0.08  # inches

_IN_FORCE_PATH = "theatre.pact_in_force"
_CURVE_HEIGHT = 2.6  # inches
_MIN_LABEL_ROOM = 0.11
"""The height that a label needs beside a curve, as a fraction of the axis."""


# --- Votes ---


class UtilityTermBarSegment(NamedTuple):
    """One utility term in a country's stacked bar. `start` and `size` are in per cent of GDP per year."""

    name: str
    colour: str
    start: float
    size: float


def plot_pact_signing_utility(results: StudyResults) -> dict[str, Figure]:
    """Draw what signing is worth to each invited country, with one figure per scenario that offers a pact."""
    votes_by_scenario = group_pact_votes_by_scenario(results)
    figures = {}
    for scenario, votes in votes_by_scenario.items():
        stem = f"votes-{scenario}" if len(votes_by_scenario) > 1 else "votes"
        figures[stem] = _draw_signing_utility_bars(results, scenario, votes)
    return figures


def _draw_signing_utility_bars(results: StudyResults, scenario: str, votes: Sequence[Row]) -> Figure:
    """Draw one stacked bar per country, with gains to the right of zero and losses to the left."""
    countries = [results.manifest.country(vote["country"]) for vote in votes]
    term_colours = [(results.term_label(term), colour) for term, colour in select_utility_term_colours(votes).items()]
    height = 0.62 * len(votes)
    layout = FigureLayout(
        title=format_pact_votes_title(results, scenario, votes),
        subtitle=VOTES_SUBTITLE,
        source=results.format_source_note(),
        height=height + 0.5,
        legend=[*make_legend_handles(term_colours), Line2D([], [], label="net", **_NET_MARKER)],
    )
    left = max(1.05, 0.12 + _NAME_CHAR_WIDTH * max(map(len, countries)))
    axes = layout.add_axes(0, height, left, layout.inner_width - left - _NET_LABEL_WIDTH)
    label_and_shade_chart_rows(axes, countries)

    x_min = x_max = 0.0
    for row, (country, vote) in enumerate(zip(countries, votes, strict=True)):
        y = row + 0.36
        ends = [0.0]
        for segment in iter_utility_bar_segments(results, votes, vote):
            tooltip = f"{country}, {segment.name}: {format_signed(segment.size)}% of GDP a year"
            draw_horizontal_bar(axes, y, segment.start, segment.size, segment.colour, tooltip, height=0.36)
            ends.append(segment.start + segment.size)
        axes.vlines(0, row + 0.1, row + 0.62, color=MUTED_COLOUR, linewidth=0.9, zorder=3)
        axes.plot(vote["worth"], y, zorder=4, **_NET_MARKER)
        net = f"net {format_signed(vote['worth'])}"
        add_text_annotation(axes, net, (1, y), (6, 0), xycoords=EDGE_COORDS, size=9.5, weight="bold")
        add_text_annotation(
            axes,
            describe_country_signing_frequency(results, vote),
            (0, row + 0.78),
            (5, 0),
            xycoords=EDGE_COORDS,
            size=8.5,
        )
        x_min = min(x_min, *ends)
        x_max = max(x_max, *ends)

    span = (x_max - x_min) or 1.0
    axes.set_xlim(x_min - 0.03 * span, x_max + 0.03 * span)
    format_value_axis(axes, "x", 8, grid=False)
    axes.set_xlabel("Utility of signing (% of GDP a year)")
    return layout.figure


def group_pact_votes_by_scenario(results: StudyResults) -> Mapping[str, Sequence[Row]]:
    """Return the votes of each scenario that offers a pact, with the country that gains most first."""
    votes_by_scenario = {}
    for scenario in results.scenarios:
        if votes := results.scenario_rows("pact_votes", scenario):
            votes_by_scenario[scenario] = sorted(votes, key=lambda vote: -float(vote["worth"]))
    return votes_by_scenario


def iter_utility_bar_segments(
    results: StudyResults, votes: Sequence[Row], vote: Row
) -> Iterator[UtilityTermBarSegment]:
    """Yield the segments of one country's bar, largest first. All `votes` together determine which terms appear."""
    gains_end = losses_end = 0.0
    colours = select_utility_term_colours(votes)
    for term in sorted(colours, key=lambda term: -abs(vote[term])):
        size = float(vote[term])
        if size > 0:
            start = gains_end
            gains_end += size
        else:
            start = losses_end
            losses_end += size
        yield UtilityTermBarSegment(results.term_label(term), colours[term], start, size)


def select_utility_term_colours(votes: Sequence[Row]) -> Mapping[str, str]:
    """Return the colour of each utility term that is not negligible for at least one country."""
    return {term: TERM_COLOURS[term] for term in list_relevant_pact_vote_terms(votes)}


def describe_country_signing_frequency(results: StudyResults, vote: Row) -> str:
    """Say in how many worlds a country is willing to sign, or in how many it refuses and why."""
    if vote["signs"] >= REFUSAL_THRESHOLD:
        return f"willing to sign in {format_run_share(vote['signs'])}"
    reason = describe_refusal_reason(results, vote, most=1)
    return f"refuses in {format_run_share(1 - vote['signs'])}, because {reason}"


def format_pact_votes_title(results: StudyResults, scenario: str, votes: Sequence[Row]) -> str:
    """State which countries refuse the first offer most often."""
    refusals = [vote for vote in votes if 1 - vote["signs"] >= _MIN_NAMED_REFUSAL]
    refusals.sort(key=lambda vote: float(vote["signs"]))
    clauses: list[str] = []
    for vote in refusals[:_MAX_NAMED_COUNTRIES]:
        country = format_country_name(results, vote["country"])
        if clauses:
            clauses.append(f"{country} in {format_percent(1 - vote['signs'])}")
        else:
            clauses.append(f"{country} refuses the first offer in {format_run_share(1 - vote['signs'])}")
    if not clauses:
        clauses.append(f"every invited country is willing to sign in over {format_run_share(1 - _MIN_NAMED_REFUSAL)}")
    return f"{results.scenario_title(scenario)}: {join_words(clauses)}"


# --- Pact in force over time ---


def plot_pact_probability_over_time(results: StudyResults) -> dict[str, Figure]:
    """Draw the share of worlds with a pact in force over time, for each scenario in which one ever forms."""
    if "paths" not in results.tables:
        return {}
    shares = {scenario: results.path_frame(scenario, _IN_FORCE_PATH)["mean"] for scenario in results.scenarios}
    scenarios = [scenario for scenario in results.scenarios if shares[scenario].max() > 0]
    if not scenarios:
        return {}
    likeliest = max(scenarios, key=lambda scenario: shares[scenario].mean())
    marked_scenarios = scenarios if len(scenarios) == 2 else [likeliest]
    marked = {scenario: _get_decade_and_final_pact_shares(results, scenario) for scenario in marked_scenarios}
    styles = {scenario: scenario_style(results.scenarios.index(scenario)) for scenario in scenarios}
    legend = [make_scenario_legend_line(results.scenario_title(scenario), style) for scenario, style in styles.items()]

    layout = FigureLayout(
        title=_format_pact_title(results, marked),
        subtitle="Share of runs with a pact in force in each year. The band is the 90% CI.",
        source=results.format_source_note(),
        height=_CURVE_HEIGHT + 0.8,
        legend=legend if len(legend) > 1 else (),
    )
    axes = layout.add_axes(0.25, _CURVE_HEIGHT, 0.5, layout.inner_width - 0.7)
    highest = 0.05
    for scenario, style in styles.items():
        highest = max(highest, draw_pact_probability_curve(axes, results, scenario, style, len(styles)))
    y_max = min(1.02, highest * 1.12)
    for year in marked[likeliest]:
        mark_pact_shares(axes, year, [(shares[year], styles[name].colour) for name, shares in marked.items()], y_max)
    axes.set_ylim(0, 100 * y_max)
    format_value_axis(axes)
    format_year_axis(axes, results.years)
    axes.set(xlabel="Year", ylabel="Pact in force (% of runs)")
    return {"pact": layout.figure}


def mark_pact_shares(axes: Axes, year: float, points: Sequence[tuple[float, str]], y_max: float) -> None:
    """Mark one or two shares, each with its colour, in one year. The lower of two is labelled below if it can be."""
    ordered = sorted(points, reverse=True)
    for index, (share, colour) in enumerate(ordered):
        point = (year, 100 * share)
        axes.plot(*point, "o", color=colour, clip_on=False, zorder=3)
        is_below = index > 0 and share > _MIN_LABEL_ROOM * y_max
        if index > 0 and not is_below and ordered[0][0] - share < _MIN_LABEL_ROOM * y_max:
            continue  # no room on either side
        offset = (0, -14 if is_below else 13)
        style: Any = {"ha": "center", "weight": "bold", "size": 11, "color": colour, "zorder": 4}
        add_text_annotation(axes, format_percent(share), point, offset, **style)


def draw_pact_probability_curve(
    axes: Axes, results: StudyResults, scenario: str, style: ScenarioStyle, n_curves: int
) -> float:
    """Draw one scenario's curve in per cent, and return the highest share that its interval reaches."""
    path = results.path_frame(scenario, _IN_FORCE_PATH).sort_values("year")
    years = path["year"].to_numpy(dtype=float)
    shares = path["mean"].to_numpy(dtype=float)
    n_worlds = int(path["worlds"].iloc[0])
    lows, highs = wilson_interval(shares * n_worlds, n_worlds)

    tooltips = []
    for year, share, low, high in zip(years.tolist(), shares, lows, highs, strict=True):
        value = f"{format_percent(share)} ({format_percent(low)} to {format_percent(high)})"
        tooltips.append(f"{results.scenario_title(scenario)}, {format_year(year)}: {value}")
    draw_line_with_interval(
        axes,
        years,
        100 * shares,
        style.colour,
        tooltips,
        (100 * lows, 100 * highs),
        n_curves,
        linestyle=style.linestyle,
    )
    return float(highs.max())


def _get_decade_and_final_pact_shares(results: StudyResults, scenario: str) -> dict[float, float]:
    """Return the share of worlds with a pact in the last step of the tenth year and in the last step of the run."""
    path = results.path_frame(scenario, _IN_FORCE_PATH)
    shares = dict(zip(path["year"].tolist(), path["mean"].tolist(), strict=True))
    tenth_year = max(year for year in shares if int(year) <= int(format_first_decade_end(results)))
    return {year: shares[year] for year in (tenth_year, max(shares))}


def _format_pact_title(results: StudyResults, marked: Mapping[str, Mapping[float, float]]) -> str:
    """State the shares that are marked, by scenario and year. Two scenarios are compared in the last year."""
    *references, scenario = marked
    if references:
        year = max(marked[scenario])
        return (
            f"{results.scenario_title(scenario)}: a pact is in force in {format_run_share(marked[scenario][year])} in "
            f"{int(year)}, against {format_percent(marked[references[0]][year])} for "
            f"{results.scenario_title(references[0])}"
        )
    (first_year, first_share), *later = marked[scenario].items()
    clauses = [f"{format_run_share(first_share)} in {int(first_year)}"]
    clauses += [f"{format_percent(share)} in {int(year)}" for year, share in later]
    return f"{results.scenario_title(scenario)}: a pact is in force in {join_words(clauses)}"
