"""The screen of an explanation: the answer first, and then the main reasons."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from sim.common.utils.formatting import (
    describe_posture_margin,
    format_count,
    format_percent,
    format_year,
    join_words,
)
from sim.common.utils.page import Block, Section, drop_empty_sections
from sim.output.compare.answer.build import warn_of_few_runs
from sim.output.compare.answer.context import build_context
from sim.output.compare.details.study_notes import build_changes_section, describe_timing, is_printed
from sim.output.explain import choices
from sim.output.explain.choice_answer import build_choice_answer
from sim.output.explain.choices import ChoiceKey
from sim.output.explain.effect_parts import EffectPage
from sim.output.shared.terminal_layout import format_compact_table, keep_together, wrap_lines
from sim.studies.analysis.results import StudyResults

_CAVEAT = "Shares and means have Monte Carlo error. This is not a forecast."
_YEAR_ADVICE = "For another year, use --year (year= in Python)."
_MAX_INTERVENTIONS = 3
_MIN_SHARE_OF_HUB_REFUSALS = 0.1  # a rarer obstacle is left to the details


def build_split_screen(results: StudyResults, *, details: bool) -> list[Block | Section]:
    """Return why a comparison came out as it did. The details add the intervals, and any explained choices."""
    page = EffectPage(results)
    context = build_context(results)
    changes = context.list_details() if details else context.list_changes()
    screen: list[Block | Section] = [Section(f"{page.state_finding()}.", page.build_blocks(changes))]
    if not details:
        return screen
    screen.append(Section("All parts", [page.tabulate_intervals()]))
    if explained := choices.list_explained_choices(results):
        runs = format_count(results.world_count, "run")
        screen.append(f"What follows explains the choices of {format_year(explained[0][2])}, in {runs} of its own.")
        screen += build_explanation_details_page(results, ())
    return screen


def format_explanation_screen(results: StudyResults) -> list[str]:
    """Return the lines that explain the choice of one country, or list those of all countries."""
    explained = choices.list_explained_choices(results)
    if choices.explains_many_countries(results):
        paragraphs = _list_paragraphs_on_all_countries(results, explained)
    else:
        paragraphs = _list_paragraphs_on_one_country(results, explained)
    lines = [line for paragraph in paragraphs if paragraph for line in (*paragraph, "")]
    lines += _wrap_sentences(build_context(results).list_caveats())
    return [*lines, *warn_of_few_runs(results), _YEAR_ADVICE, _CAVEAT]


def _format_heading(results: StudyResults, subject: str) -> list[str]:
    """Say what is explained, and give the number of runs and the changed values."""
    lines = wrap_lines(f"{subject}: {keep_together(format_count(results.world_count, 'run'))}")
    notes = build_context(results).list_opening()
    return lines + [line for note in notes for line in wrap_lines(note, indent=2)]


def _wrap_sentences(sentences: Sequence[str]) -> list[str]:
    return [line for sentence in sentences for line in wrap_lines(sentence)]


# --- One country ---


def _list_paragraphs_on_one_country(results: StudyResults, explained: Sequence[ChoiceKey]) -> list[list[str]]:
    """List the answer in each scenario, and then for the first: its reasons, and what would change it."""
    choice, *others = explained
    answer = build_choice_answer(results, choice)
    sentences = [*answer.sentences, *choices.describe_hub_refusal(results, choice, _MIN_SHARE_OF_HUB_REFUSALS)]
    paragraphs = [_wrap_sentences(sentences) + _format_heading(results, answer.subject)]
    for other in others:
        shares = choices.describe_posture_choice(results, other)[0]
        shares = shares.removeprefix(f"{results.manifest.country(other[1])}: ")
        paragraphs.append(wrap_lines(f"Under {results.manifest.title(other[0])}: {shares}"))

    prefix = f"{results.manifest.title(choice[0])}: " if others else ""
    if answer.table is not None:
        paragraphs.append(format_compact_table(replace(answer.table, title=prefix.rstrip())))
    return [*paragraphs, _format_interventions(results, choice, prefix)]


def _format_interventions(results: StudyResults, choice: ChoiceKey, prefix: str) -> list[str]:
    """List the interventions with the largest effects, or say that none has one."""
    table = choices.build_counterfactual_choices_table(results, choice)
    if not table.rows:
        return wrap_lines(prefix + choices.summarise_unhelpful_interventions(results, choice)) if table.note else []
    n_omitted = len(table.rows) - _MAX_INTERVENTIONS
    shown = replace(
        table,
        title=prefix + table.title,
        rows=table.rows[:_MAX_INTERVENTIONS],
        commands=table.commands[:_MAX_INTERVENTIONS],
        note=f"{n_omitted} more with an effect: see --details." if n_omitted > 0 else "",
    )
    return format_compact_table(shown)


# --- All countries ---


def _list_paragraphs_on_all_countries(results: StudyResults, explained: Sequence[ChoiceKey]) -> list[list[str]]:
    """List the answer, and then each country's posture in the first scenario."""
    scenario, _, year = explained[0]
    own = [choice for choice in explained if choice[0] == scenario]
    sentences = [
        f"{_count_modal_postures(results, own)} {_describe_unstable_postures(results, own)}",
        *(_compare_modal_postures(results, explained, name) for name in results.scenarios[1:]),
    ]
    postures = choices.tabulate_modal_postures(results, scenario)
    subject = f"{len(own)} countries in {format_year(year)} under {results.manifest.title(scenario)}"
    return [_format_heading(results, subject), _wrap_sentences(sentences), format_compact_table(postures)]


def _count_modal_postures(results: StudyResults, own: Sequence[ChoiceKey]) -> str:
    counts = Counter(choices.get_modal_posture_row(results, choice)["posture"] for choice in own)
    parts = [
        f"{results.posture_label(posture)} for {format_count(count, 'country', 'countries')}"
        for posture, count in counts.most_common()
    ]
    return f"The most common posture is {join_words(parts)}."


def _compare_modal_postures(results: StudyResults, explained: Sequence[ChoiceKey], scenario: str) -> str:
    """Name the countries whose most common posture in a scenario is not the one in the first scenario."""
    rows = {choice[:2]: choices.get_modal_posture_row(results, choice) for choice in explained}
    parts = [
        f"{results.manifest.country(code)} ({results.share_label(row['posture'])}, {format_percent(row['chosen'])})"
        for (name, code), row in rows.items()
        if name == scenario and rows.get((explained[0][0], code), row)["posture"] != row["posture"]
    ]
    finding = f"differs for {join_words(parts)}" if parts else "is the same for every country"
    return f"Under {results.manifest.title(scenario)}, the most common posture {finding}."


def _describe_unstable_postures(results: StudyResults, own: Sequence[ChoiceKey]) -> str:
    """Name the countries whose most common posture is not firm. Empty if there are none."""
    countries_by_verdict: dict[str, list[str]] = {}
    for choice in own:
        margin = float(choices.get_modal_posture_row(results, choice)["margin"])
        if not math.isnan(margin) and (verdict := describe_posture_margin(margin)) != describe_posture_margin(math.inf):
            countries_by_verdict.setdefault(verdict, []).append(results.manifest.country(choice[1]))
    parts = [f"{verdict} for {join_words(names)}" for verdict, names in countries_by_verdict.items()]
    return f"It is {'; '.join(parts)}." if parts else ""


def build_explanation_details_page(results: StudyResults, screen: Sequence[str]) -> list[Section]:
    """Build the full list of changes and the full explanation, without what the lines of the screen have said."""
    page = [build_changes_section(build_context(results), screen)]
    for index, section in enumerate(choices.build_explanation_sections(results)):
        # The same words can be true of a second scenario, so its section is kept whole.
        blocks = [block for block in section.blocks if index or not is_printed(block, screen)]
        page.append(replace(section, blocks=blocks))
    return drop_empty_sections([*page, Section("", [describe_timing(results)])])
