"""The brief: a comparison's summary on one page, with its lead figure.

Its parts are fixed, and tests hold them to about 500 words. Only a user's own long texts can make it longer.
"""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING

from markupsafe import Markup, escape

from sim.common.parsing.files import to_absolute_path
from sim.common.schema.manifest import Manifest
from sim.common.schema.provenance import format_data_year
from sim.common.schema.registry import get_figure_spec
from sim.common.schema.tables import DESIGNS
from sim.common.storage.output_files import write_output_file
from sim.common.utils.formatting import format_count
from sim.common.utils.markdown import Markdown, format_markdown_bold, format_markdown_heading
from sim.common.utils.messages import capitalize_first
from sim.common.utils.page import Block, Section, format_markdown_page
from sim.errors import InputError
from sim.evidence.loader import load_evidence
from sim.extras.reports.inline_figures import render_lead_figure
from sim.extras.reports.opening import Opening, build_opening, build_page_css, render_opening
from sim.extras.reports.public_command import format_public_command
from sim.extras.reports.question import compose_comparison_question
from sim.extras.reports.templating import REPORT_PACKAGE, render_template
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.details.option_tables import find_selected_options
from sim.output.plotting.figures.comparisons.votes import group_pact_votes_by_scenario
from sim.output.ranking.ranking import tabulate_ranking_in_full
from sim.output.shared.limitations import describe_model_limitations, explain_the_term_run
from sim.scenario.wording.description import describe_policies, list_policy_clauses
from sim.studies.analysis.loader import analyse_stored_worlds
from sim.studies.analysis.results import StudyResults
lazy from sim.output.plotting.renderer import draw_figure_by_name
lazy from sim.output.plotting.style import use_figure_style

if TYPE_CHECKING:
    from sim.common.storage.studies import StoredStudy

MARKDOWN_SUFFIXES = (".md", ".markdown")
REVERSAL_HEADING = "What would change the answer"

_MAX_PARAGRAPH_WORDS = 100
_MAX_CLAUSES = 3
"""If a scenario needs a longer paragraph, as a saved game does, the brief gives only this many of its changes."""


@dataclass(frozen=True)
class ComparisonBrief:
    """A one-page summary of a comparison. A notebook displays it as HTML.

    Attributes:
        material: The results of the study.
        question: The question that the comparison answers.
        opening: The summary.
        parts: Further paragraphs, by heading.
        again: The command that repeats the study, or an empty string if there is none.
    """

    material: StudyResults = field(repr=False)
    question: str
    opening: Opening = field(repr=False)
    parts: Mapping[str, Sequence[str]]
    again: str = ""

    @property
    def happens(self) -> Sequence[str]:
        """What happens in the scenarios, and any overrides with their old and new values."""
        return self.opening.happens

    @property
    def proposal(self) -> Sequence[str]:
        """The same as the page shows it, which has no room for a long list of policies."""
        if all(len(paragraph.split()) <= _MAX_PARAGRAPH_WORDS for paragraph in self.opening.proposal):
            return self.opening.proposal
        results = self.material
        outlines = [_outline_scenario(results, scenario) for scenario in results.scenarios]
        return [*outlines, *self.opening.source.context_after_sentences.state_changes()]

    @property
    def answer(self) -> Sequence[str]:
        """The finding, and then the paragraphs that support it."""
        return self.opening.answer

    @property
    def words(self) -> int:
        """The number of words and numbers, apart from those in the figure."""
        return sum(any(map(str.isalnum, word)) for word in self._format_markdown([]).split())

    @property
    def worlds(self) -> str:
        """A note on what a run is."""
        return explain_the_term_run(self.material.world_count)

    @property
    def made(self) -> str:
        """A note on the program version and the year of the data."""
        manifest = self.material.manifest
        return f"pactsim {manifest.version}. {format_data_year(manifest)}."

    @property
    def shown(self) -> str:
        """The figure shown: `options`, `designs`, `overview` for two scenarios, or else `ranking` or `sides`."""
        return self.opening.figure

    def picture(self) -> bytes:
        """Return the chart as a PNG image."""
        buffer = io.BytesIO()
        with use_figure_style():
            figure = next(iter(draw_figure_by_name(self.shown, self.opening.source).values()))
            figure.savefig(buffer, format="png")
        return buffer.getvalue()

    def chart(self) -> Markup:
        """Return the chart as HTML."""
        return render_lead_figure(self.opening.source, self.shown, "lead")

    def markdown(self, picture: str = "") -> str:
        """Return the brief as Markdown. `picture` is the file name of the chart, if it should be included."""
        chart: list[Block] = []
        if picture:
            caption = capitalize_first(get_figure_spec(self.shown).caption)
            chart.append(Markdown(f"![{caption}](<{picture}>)"))
        elif len(self.answer) == 1 and self.shown == "ranking":  # a long list has its results only in the chart
            chart.append(tabulate_ranking_in_full(self.material))
        return self._format_markdown(chart)

    def _format_markdown(self, chart: Sequence[Block]) -> str:
        finding, *details = self.answer
        parts: list[Section | Block] = [format_markdown_heading(self.question), *self.proposal]
        parts += [Markdown(format_markdown_bold(finding)), *details, *chart]
        if self.opening.outcomes.rows:
            parts.append(self.opening.outcomes)
        parts.append(" ".join(self.opening.notes))
        parts += [Section(heading, paragraphs) for heading, paragraphs in self.parts.items()]
        if self.again:
            parts.append(Section("Reproduce", [Markdown(f"    {self.again}")]))
        return format_markdown_page([*parts, f"{self.worlds} {self.made}"])

    def html(self) -> str:
        """Return the brief as a self-contained HTML page."""
        opening = render_opening(replace(self.opening, proposal=self.proposal), [self.opening.outcomes])
        style = build_page_css("brief.css")
        return render_template(REPORT_PACKAGE, "brief.html.j2", brief=self, opening=opening, style=style)

    def save(self, path: str | Path) -> list[Path]:
        """Save the brief and return the paths written.

        A path that ends in `.md` or `.markdown` gives Markdown, with the chart in a PNG file beside it. Any other path
        gives HTML.
        """
        path = to_absolute_path(path)
        if path.suffix.lower() not in MARKDOWN_SUFFIXES:
            write_output_file(path, self.html().encode())
            return [path]
        picture_path = path.with_suffix(".png")
        write_output_file(picture_path, self.picture())
        write_output_file(path, self.markdown(picture_path.name).encode())
        return [path, picture_path]

    def __str__(self) -> str:
        return self.markdown()

    def _repr_html_(self) -> str:
        return f'<iframe style="width: 100%; height: 60em; border: 0" srcdoc="{escape(self.html())}"></iframe>'


def has_brief(manifest: Manifest) -> bool:
    """Return whether a study is a comparison with yearly tables, or any study of a pact's designs."""
    return manifest.kind == "compare" or (DESIGNS in manifest.tables and not manifest.options.get("show"))


def build_brief_from_study(study: StoredStudy) -> ComparisonBrief:
    """Build the brief of a stored study. Raises InputError if the study is not a comparison."""
    manifest = study.manifest
    if not has_brief(manifest):
        problem = f"is a study of kind '{manifest.kind}', but a brief needs a comparison"
        report = f"pactsim report {manifest.study.rpartition('-')[2]}"
        raise InputError.at(manifest.study, f"{problem}; for a document on this study, run: {report}")
    return build_brief(StudyAnswer(analyse_stored_worlds(study)))


def build_brief(answer: StudyAnswer) -> ComparisonBrief:
    """Build the brief of a comparison."""
    results = answer.results
    opening = build_opening(answer)
    parts = {REVERSAL_HEADING: [opening.reversal]} if opening.reversal else {}
    parts["Limitations"] = _list_model_limitations(results)
    question = "Which pact?" if opening.figure == "designs" else compose_comparison_question(results)
    if len(results.scenarios) > 2 and (options := find_selected_options(results)):
        question = f"Which option is best for {options.name}?"
    return ComparisonBrief(results, question, opening, parts, _format_repeat_command(results))


def _outline_scenario(results: StudyResults, scenario: str) -> str:
    """Describe the first few policies of a scenario, and count the others."""
    resolved = results.manifest.scenarios[scenario]
    clauses = list_policy_clauses(resolved)
    text = f"{results.manifest.title(scenario)}: {describe_policies(resolved, clauses[:_MAX_CLAUSES])}"
    if omitted := clauses[_MAX_CLAUSES:]:
        text += f" The full report describes {format_count(len(omitted), 'more change')}."
    return text


def _list_model_limitations(results: StudyResults) -> list[str]:
    """List the model's general limitations, and its dependence on Japan's trust if Japan is offered a pact."""
    limitations = [describe_model_limitations()]
    if _offers_pact_to_japan_today(results):
        trust = load_evidence().countries["JPN"].parameters["hub_trust"]
        poll = min(trust.alternatives, key=lambda alternative: alternative.value)
        limitations.append(
            "Japan's signature depends on its trust in the US. "
            f"The built-in estimate is {trust.value:g}; a {poll.year} poll found {poll.value:g}."
        )
    return limitations


def _offers_pact_to_japan_today(results: StudyResults) -> bool:
    """Return whether any scenario that uses present-day evidence invites Japan to a pact."""
    for scenario, votes in group_pact_votes_by_scenario(results).items():
        is_present_day = results.manifest.scenarios[scenario].get("edition") is None
        if is_present_day and any(vote["country"] == "JPN" for vote in votes):
            return True
    return False


def _format_repeat_command(results: StudyResults) -> str:
    """Return the command that repeats the study, or an empty string if only Python can repeat it."""
    manifest = results.manifest
    if not manifest.command or "agent" in manifest.options:
        return ""
    return format_public_command(manifest)
