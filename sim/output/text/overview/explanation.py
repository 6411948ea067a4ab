"""The overview of an explanation: the answer first, and as many of the reasons as fit on one screen."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from sim.common.utils.formatting import (
    describe_posture_margin,
    format_count,
    format_percent,
    format_signed,
    format_year,
    join_words,
)
from sim.common.utils.text_table import TextTable
from sim.output.text import choices
from sim.output.text.choices import ChoiceKey
from sim.output.text.compact_layout import format_compact_table, keep_together, wrap_lines
from sim.output.text.drift import build_alignment_drift_table, describe_country_drift
from sim.output.text.overview import caveats, heading
from sim.output.text.overview.page import FOOTER_LINES, SCREEN_LINES
from sim.output.text.overview.sections import OverviewSection, SectionPriority, fit_sections, list_leading_parts
from sim.studies.analysis.choice_tables import TOTAL_TERM
from sim.studies.analysis.results import StudyResults

_CAVEAT = "Shares and means have Monte Carlo error. This is not a forecast."
_MAX_INTERVENTIONS = 3


def format_explanation_overview(results: StudyResults) -> list[str]:
    """Return the lines that explain the choice of one country, or list those of all countries."""
    explained = choices.list_explained_choices(results)
    sections = [
        _build_title_section(results, explained),
        heading.build_changes_section(results),
        heading.build_calibration_section(results),
    ]
    if choices.explains_many_countries(results):
        sections += _list_sections_on_all_countries(results, explained)
    else:
        sections += _list_sections_on_one_country(results, explained)
    caveat_lines = caveats.list_caveat_lines(results, _CAVEAT)
    return [*fit_sections(sections, SCREEN_LINES - FOOTER_LINES - len(caveat_lines)), *caveat_lines]


def _build_title_section(results: StudyResults, explained: Sequence[ChoiceKey]) -> OverviewSection:
    """Name the country, the year and the scenario, and give the number of runs."""
    scenario, country, year = explained[0]
    n_countries = len({code for _, code, _ in explained})
    subject = f"{n_countries} countries" if n_countries > 1 else results.manifest.country(country)
    runs = keep_together(format_count(results.world_count, "run"))
    lines = wrap_lines(f"{subject} in {format_year(year)} under {results.scenario_title(scenario)}: {runs}")
    if n_countries == 1:
        lines += wrap_lines(choices.describe_explained_year(results, explained[0]))
    return OverviewSection([lines], SectionPriority.ESSENTIAL)


def _build_sentences_section(sentences: Sequence[str], priority: SectionPriority) -> OverviewSection:
    """Build a section that can lose its last sentences."""
    versions = list_leading_parts([wrap_lines(sentence) for sentence in sentences])
    return OverviewSection(versions, priority, is_shortened_last=True)


def _list_shortened_tables(table: TextTable, max_rows: int, noun: str) -> list[list[str]]:
    """Return a table with at most `max_rows` rows, with one fewer, and so on. Each says how many it omits."""
    versions = []
    for count in range(min(max_rows, len(table.rows)), 0, -1):
        lines = format_compact_table(
            replace(table, rows=table.rows[:count], commands=table.commands[:count]), wrap=True
        )
        if count < len(table.rows):
            lines.append(f"{len(table.rows) - count} more {noun}: see --details.")
        versions.append(lines)
    return versions


# --- One country ---


def _list_sections_on_one_country(results: StudyResults, explained: Sequence[ChoiceKey]) -> list[OverviewSection]:
    """List the answer in each scenario, and then for the first: what would change it, the utilities and the drift."""
    choice, *others = explained
    sections = [_build_sentences_section(choices.describe_posture_choice(results, choice), SectionPriority.ESSENTIAL)]
    for other in others:
        shares, *reasons = choices.describe_posture_choice(results, other)
        shares = shares.removeprefix(f"{results.manifest.country(other[1])}: ")
        sentences = [f"Under {results.scenario_title(other[0])}: {shares}", *reasons]
        sections.append(
            replace(_build_sentences_section(sentences, SectionPriority.ESSENTIAL), is_shortened_last=False)
        )

    drift = describe_country_drift(results, choice)
    if others and drift:
        drift[0] = f"{results.scenario_title(choice[0])}: {drift[0]}"
    return [
        *sections,
        _build_interventions_section(results, choice, with_scenario=bool(others)),
        _build_utility_section(results, choice, with_scenario=bool(others)),
        OverviewSection([wrap_lines(" ".join(drift)), wrap_lines(" ".join(drift[:1]))], SectionPriority.MEDIUM),
    ]


def _build_interventions_section(results: StudyResults, choice: ChoiceKey, *, with_scenario: bool) -> OverviewSection:
    """List the interventions with the largest effects, or say that none has one."""
    prefix = f"{results.scenario_title(choice[0])}: " if with_scenario else ""
    table = choices.build_counterfactual_choices_table(results, choice)
    if table.rows:
        table = replace(table, title=prefix + table.title, note="")
        versions = _list_shortened_tables(table, _MAX_INTERVENTIONS, "with an effect")
    elif table.note:
        versions = [wrap_lines(prefix + choices.summarise_unhelpful_interventions(results, choice))]
    else:
        versions = []
    return OverviewSection(versions, SectionPriority.HIGH)


def _build_utility_section(results: StudyResults, choice: ChoiceKey, *, with_scenario: bool) -> OverviewSection:
    """Tabulate the utility of each posture. The terms that differ least between postures are merged if need be."""
    means = choices.compute_mean_utility_terms(results, choice)
    terms = [term for term in means.index if term != TOTAL_TERM]
    labels = [results.posture_label(str(posture)) for posture in means]
    prefix = f"{results.scenario_title(choice[0])}: " if with_scenario else ""
    versions = []
    for count in (len(terms), *range(len(terms) - 2, 1, -1)):
        values = {results.term_label(term): means.loc[term] for term in terms[:count]}
        if count < len(terms):
            values["other terms"] = means.loc[terms[count:]].sum()
        if TOTAL_TERM in means.index:
            values[results.term_label(TOTAL_TERM)] = means.loc[TOTAL_TERM]
        rows = [(label, *map(format_signed, row)) for label, row in values.items()]
        title = f"{prefix}Mean utility of each posture; higher is better"
        versions.append(format_compact_table(choices.build_term_by_posture_table(title, rows, labels, ""), wrap=True))
    return OverviewSection(versions, SectionPriority.HIGH)


# --- All countries ---


def _list_sections_on_all_countries(results: StudyResults, explained: Sequence[ChoiceKey]) -> list[OverviewSection]:
    """List the answer, and then each country's posture and alignment in the first scenario."""
    scenario = explained[0][0]
    own = [choice for choice in explained if choice[0] == scenario]
    sentences = [
        f"{_count_modal_postures(results, own)} {_describe_unstable_postures(results, own)}",
        *(_compare_modal_postures(results, explained, name) for name in results.scenarios[1:]),
    ]
    postures = choices.tabulate_modal_postures(results, scenario)
    drift = [format_compact_table(table, wrap=True) for table in build_alignment_drift_table(results, own)]
    return [
        _build_sentences_section(sentences, SectionPriority.ESSENTIAL),
        OverviewSection(_list_shortened_tables(postures, len(own), "in the full table"), SectionPriority.HIGH),
        OverviewSection(drift, SectionPriority.LOW),
    ]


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
        f"{results.manifest.country(code)} ({results.posture_label(row['posture'])}, {format_percent(row['chosen'])})"
        for (name, code), row in rows.items()
        if name == scenario and rows.get((explained[0][0], code), row)["posture"] != row["posture"]
    ]
    finding = f"differs for {join_words(parts)}" if parts else "is the same for every country"
    return f"Under {results.scenario_title(scenario)}, the most common posture {finding}."


def _describe_unstable_postures(results: StudyResults, own: Sequence[ChoiceKey]) -> str:
    """Name the countries whose most common posture is not firm. Empty if there are none."""
    countries_by_verdict: dict[str, list[str]] = {}
    for choice in own:
        margin = float(choices.get_modal_posture_row(results, choice)["margin"])
        if not math.isnan(margin) and (verdict := describe_posture_margin(margin)) != describe_posture_margin(math.inf):
            countries_by_verdict.setdefault(verdict, []).append(results.manifest.country(choice[1]))
    parts = [f"{verdict} for {join_words(names)}" for verdict, names in countries_by_verdict.items()]
    return f"It is {'; '.join(parts)}." if parts else ""
