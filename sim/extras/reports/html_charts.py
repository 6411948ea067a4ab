"""Bar charts in plain HTML and CSS, which open a brief or report if the study has no alignment over time."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from markupsafe import Markup

from sim.common.utils.formatting import format_percent_without_symbol, format_signed
from sim.extras.reports.templating import REPORT_PACKAGE, render_template
from sim.output.plotting.figures.comparison import (
    describe_omitted_countries,
    get_study_posture_colour,
    list_countries_swayed_by_scenarios,
)
from sim.output.plotting.figures.pact import (
    VOTES_SUBTITLE,
    describe_country_signing_frequency,
    format_pact_votes_title,
    group_pact_votes_by_scenario,
    iter_utility_bar_segments,
    select_utility_term_colours,
)
from sim.output.plotting.style import pick_contrasting_text_colour
from sim.studies.analysis.results import Row, StudyResults

_MIN_VISIBLE_SHARE = 0.001

_MAX_BARS = 24
"""The number of bars that fit on a printed page."""


class PostureBarSegment(NamedTuple):
    """One posture in a stacked bar.

    Attributes:
        name: Label of the posture.
        size: Percentage of worlds.
        number: That percentage as text.
        colour: Fill colour.
        text_colour: Colour of the number.
    """

    name: str
    size: float
    number: str
    colour: str
    text_colour: str


def render_votes_or_postures_chart(results: StudyResults) -> Markup:
    """Render the votes on the first pact offered or, if there is none, the countries' final postures."""
    votes_by_scenario = group_pact_votes_by_scenario(results)
    if not votes_by_scenario:
        return _render_final_postures_chart(results)
    scenario = next(iter(votes_by_scenario))
    return _render_pact_votes_chart(results, scenario, votes_by_scenario[scenario])


def _render_pact_votes_chart(results: StudyResults, scenario: str, votes: Sequence[Row]) -> Markup:
    """Render what signing is worth to each country, as stacked bars on both sides of zero."""
    bars = []
    ends = [0.0]
    for vote in votes:
        segments = list(iter_utility_bar_segments(results, votes, vote))
        ends += [segment.start + segment.size for segment in segments]
        country = results.manifest.country(vote["country"])
        bars.append(
            (country, format_signed(vote["worth"]), describe_country_signing_frequency(results, vote), segments)
        )
    return render_template(
        REPORT_PACKAGE,
        "votes.html.j2",
        title=format_pact_votes_title(results, scenario, votes),
        subtitle=VOTES_SUBTITLE,
        axis_min=min(ends),
        axis_span=(max(ends) - min(ends)) or 1.0,
        legend=[(results.term_label(term), colour) for term, colour in select_utility_term_colours(votes).items()],
        bars=bars,
    )


def _render_final_postures_chart(results: StudyResults) -> Markup:
    """Render the final postures of the countries that change. If none does, render the baseline alone."""
    codes = list_countries_swayed_by_scenarios(results)
    scenarios = results.scenarios
    if not codes:
        codes = list(results.countries_by_change)
        scenarios = scenarios[:1]
    codes = codes[: max(1, _MAX_BARS // len(scenarios))]

    countries = []
    colours = {}
    for code in codes:
        bars = []
        for scenario in scenarios:
            segments = _build_posture_bar_segments(results, scenario, code)
            colours.update({segment.name: segment.colour for segment in segments})
            bars.append((results.scenario_title(scenario), segments))
        countries.append((results.manifest.country(code), bars))

    labels = [results.posture_label(posture) for posture in results.postures]
    return render_template(
        REPORT_PACKAGE,
        "bars.html.j2",
        countries=countries,
        scenario_titles=[results.scenario_title(scenario) for scenario in scenarios],
        legend=[(label, colours[label]) for label in labels if label in colours],
        footnote=describe_omitted_countries(results, codes),
    )


def _build_posture_bar_segments(results: StudyResults, scenario: str, code: str) -> list[PostureBarSegment]:
    """Build the visible segments of one country's bar under one scenario."""
    segments = []
    for posture, share in zip(results.postures, results.final_posture_shares(scenario)[code], strict=True):
        if share > _MIN_VISIBLE_SHARE:
            label = results.posture_label(posture)
            colour = get_study_posture_colour(results, posture)
            segments.append(
                PostureBarSegment(
                    label,
                    100 * share,
                    format_percent_without_symbol(share),
                    colour,
                    pick_contrasting_text_colour(colour),
                )
            )
    return segments
