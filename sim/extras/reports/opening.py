"""The opening of a brief or a report: the proposal, the answer and one chart."""

from __future__ import annotations

from collections.abc import Sequence

from markupsafe import Markup

from sim.extras.reports.alignment_chart import render_alignment_chart
from sim.extras.reports.fonts import build_font_css
from sim.extras.reports.html_charts import render_votes_or_postures_chart
from sim.extras.reports.overview_panels import render_overview_panels
from sim.extras.reports.templating import REPORT_PACKAGE, read_template_asset, render_template
from sim.output.plotting.figures.pact import group_pact_votes_by_scenario
from sim.output.plotting.figures.yearly import read_yearly_paths
from sim.output.plotting.quantities import ALIGNMENT
from sim.output.text.overview_chart import build_overview_chart
from sim.output.text.scorecard import INTERVALS_NOTE, explain_the_term_run
from sim.studies.analysis.results import StudyResults


def choose_lead_figure(results: StudyResults) -> str:
    """Return the first figure that the study has of `overview`, `alignment`, `votes` and `sides`."""
    if build_overview_chart(results) is not None:
        return "overview"
    if read_yearly_paths(results, ALIGNMENT):
        return "alignment"
    return "votes" if group_pact_votes_by_scenario(results) else "sides"


def render_lead_chart(results: StudyResults) -> Markup:
    """Render the figure that `choose_lead_figure` names as HTML."""
    if chart := build_overview_chart(results):
        return render_overview_panels(chart)
    if paths := read_yearly_paths(results, ALIGNMENT):
        return render_alignment_chart(results, paths)
    return render_votes_or_postures_chart(results)


def explain_runs_and_intervals(results: StudyResults) -> str:
    """Say what a run is and what the intervals cover."""
    return f"{explain_the_term_run(results.world_count)} {INTERVALS_NOTE}"


def render_opening(results: StudyResults, proposal: Sequence[str], answer: Sequence[str]) -> Markup:
    """Render the proposal, the first sentence of the answer, the chart and the rest of the answer."""
    return render_template(
        REPORT_PACKAGE,
        "opening.html.j2",
        proposal=proposal,
        answer=answer,
        chart=render_lead_chart(results),
        runs_note=explain_runs_and_intervals(results),
    )


def build_page_css(name: str) -> Markup:
    """Return the fonts and the styles of the opening, followed by the page's own style sheet."""
    sheets = [read_template_asset(REPORT_PACKAGE, sheet) for sheet in ("opening.css", "bars.css", name)]
    return build_font_css() + Markup().join(sheets)
