"""The sentences and tables that `--details` prints after the overview of a run or comparison."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from sim.common.utils.formatting import format_count
from sim.common.utils.page import Block, Section, drop_empty_sections
from sim.common.utils.text_table import TextTable
from sim.output.text.assumptions import describe_key_assumptions
from sim.output.text.changes import list_all_changes
from sim.output.text.country_tables import tabulate_final_country_alignment, tabulate_final_country_postures
from sim.output.text.headlines import build_scenario_summary_sentences
from sim.output.text.overview.page import format_overview_answer
from sim.output.text.pacts import describe_better_pact_terms, describe_pact_prospects, describe_what_makes_refusers_sign
from sim.output.text.pages import list_scenarios_needing_own_answer
from sim.output.text.summary_tables import (
    build_pact_terms_table,
    tabulate_headline_differences,
    tabulate_outcome_mean_and_spread,
)
from sim.scenario.calibration_mode import describe_calibration_modes, describe_replaced_ranges
from sim.studies.analysis.results import StudyResults


def build_details_page(results: StudyResults) -> list[Section]:
    """Build the full list of changes and, for each scenario, the remaining sentences and the full tables."""
    overview = format_overview_answer(results)
    changes = [*list_all_changes(results.manifest), *describe_calibration_modes(results.manifest.modes)]
    changes += describe_replaced_ranges(results.manifest.replaced_ranges)
    page = [Section("", [_drop_printed_sentences(changes, overview)])]
    for scenario in list_scenarios_needing_own_answer(results):
        blocks: list[Block] = [
            _drop_printed_sentences(_list_remaining_sentences(results, scenario), overview),
            build_pact_terms_table(results, scenario),
            "\n".join(describe_what_makes_refusers_sign(results, scenario)),
            "\n".join(describe_key_assumptions(results, scenario)),
            _tabulate_outcomes(results, scenario),
            tabulate_final_country_postures(results, scenario),
            tabulate_final_country_alignment(results, scenario),
        ]
        page.append(Section(f"Details: {results.scenario_title(scenario)}", blocks))
    timing = f"{format_count(results.world_count, 'run')} simulated in {results.manifest.wall_seconds:.0f} s."
    page.append(Section("", [results.partial_paths_note, timing]))
    return drop_empty_sections(page)


def _list_remaining_sentences(results: StudyResults, scenario: str) -> list[str]:
    """List a scenario's summary without the sentences on how often its pact forms, which the tables give."""
    formation = [*describe_pact_prospects(results, scenario)[:1], *describe_better_pact_terms(results, scenario)]
    return [sentence for sentence in build_scenario_summary_sentences(results, scenario) if sentence not in formation]


def _drop_printed_sentences(sentences: Iterable[str], printed_lines: Sequence[str]) -> str:
    """Return the sentences that do not occur in some wrapped lines, one to a line."""
    printed = " ".join(" ".join(printed_lines).split())
    return "\n".join(sentence for sentence in sentences if " ".join(sentence.split()) not in printed)


def _tabulate_outcomes(results: StudyResults, scenario: str) -> TextTable:
    """Tabulate the headline outcomes with each unit after its label, which needs less width than a column."""
    tabulate = tabulate_headline_differences if results.is_comparison else tabulate_outcome_mean_and_spread
    table = tabulate(results, scenario)
    rows = [(f"{label} ({unit})" if unit else label, *values) for label, *values, unit in table.rows]
    return replace(table, headers=table.headers[:-1], rows=rows)
