"""The page of a run or a comparison that `--outcome` and `--country` print in place of the overview."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, NamedTuple

from sim.common.schema.outcomes import ALL, YEAR_SEPARATOR, Outcome
from sim.common.schema.outcomes.builtin import ALIGNMENT, PACT_EVER, PACT_IN_TEN_YEARS
from sim.common.utils.formatting import (
    IDENTICAL,
    MISSING_VALUE,
    NOT_MODELLED,
    PERCENT,
    ZERO_MARK,
    format_count,
    format_interval,
    format_outcome_difference,
    format_outcome_value,
)
from sim.common.utils.page import Section
from sim.common.utils.text_table import TextTable
from sim.output.compare.answer.build import warn_of_few_runs
from sim.output.compare.answer.context import open_several_scenarios
from sim.output.compare.answer.country_rows import list_country_rows, write_legend
from sim.output.compare.answer.design_terms import describe_designs, has_rival_designs
from sim.output.compare.answer.focus import Focus, choose_focus, find_owner, pick_selected
from sim.output.compare.answer.futures import describe_faded_effects
from sim.output.compare.answer.moves import MIN_RELIABLE_RUNS
from sim.output.compare.answer.parts import MARKS_LEGEND, UNCLEAR_MARK
from sim.output.compare.answer.reactions import describe_all_reactions
from sim.output.compare.answer.rows import build_change, rounds_to_zero
from sim.output.compare.answer.simulated import describe_scenarios, describe_study_size, name_scenarios
from sim.output.compare.answer.study import StudyAnswer
from sim.output.compare.answer.subjects import state_levels
from sim.output.compare.details.option_tables import build_options
from sim.output.compare.details.options import CountryOptions
from sim.output.compare.details.result_tables import OutcomeDifference
from sim.output.shared import outcome_headings as headings
from sim.output.shared.changes import is_before_after
from sim.output.shared.phrases import IDENTICAL_NOTE, is_identical_row
from sim.output.shared.terminal_layout import wrap_lines
from sim.studies.analysis.omissions import describe_omission
from sim.studies.analysis.scenario_facts import get_pact_formation_outcome

if TYPE_CHECKING:
    from sim.common.schema.outcomes.resolver import ScopedOutcome
    from sim.studies.analysis.results import Row, StudyResults

_MAX_EFFECT_COLUMNS = 3
_TITLE_WIDTH = 12
_MAX_REACTION_LINES = 4
_LEVEL_HEADERS = ("Mean", "Range of 90% of runs")
_OWN_BASELINES_NOTE = "The baselines differ: each has the fixed values and the runs of the scenarios beside it."


@dataclass(frozen=True)
class SelectedValues:
    """The outcomes that a user has selected, and their numbers.

    Attributes:
        rows: The outcomes, each for one country, group or flashpoint or for the region.
        values: By the key of an outcome and then by scenario, its row of `comparison`, or in a run of `levels`.
        is_by_country: Whether each country has a table, instead of each outcome.
    """

    rows: Sequence[ScopedOutcome]
    values: Mapping[str, Mapping[str, Row]]
    is_by_country: bool


class _Line(NamedTuple):
    """A row of a table, with the decimals to show."""

    label: str
    outcome: Outcome
    values: Mapping[str, Row]
    is_modelled: bool


def find_selected_focus(results: StudyResults, selected: SelectedValues) -> Focus | None:
    """Return the subject of a selection, if the study compares two scenarios and the subject has an effect."""
    if len(results.scenarios) != 2 or not selected.rows:
        return None
    focus = choose_focus(results, results.scenarios[1], selected.rows)
    assert focus is not None
    row = next(iter(selected.values[focus.selected.key].values()), None)
    if row is None or math.isnan(row["difference"]):
        return None
    is_reliable = results.world_count >= MIN_RELIABLE_RUNS
    return focus.with_effect(state_levels(results, focus.selected, row) if is_reliable else "", row)


def list_advised(results: StudyResults, selected: SelectedValues) -> list[CountryOptions]:
    """Return the options of each country that `--country` alone selects, and those of the hub."""
    owners = dict.fromkeys(find_owner(results, row) for row in selected.rows if selected.is_by_country)
    return [build_options(results, code) for code in owners if code != ALL]


def build_outcome_page(
    answer: StudyAnswer, selected: SelectedValues, advised: Sequence[CountryOptions]
) -> list[Section]:
    """Return the study's heading and changes, its answer, a table for each outcome or country, and how to read them."""
    results = answer.results
    codes = [options.code for options in advised]
    others = [row for row in selected.rows if find_owner(results, row) not in codes]

    sections = [_build_opening(answer, [] if others else advised), *_state_effect(answer, selected, codes)]
    sections += [_build_section(results, rows, selected) for rows in headings.group_by_outcome(others)]
    if advised and results.is_comparison:
        return [*sections, *_build_options(advised, answer.context.list_caveats(others))]
    tables = list(map(_tabulate_country_of_run, advised))
    scales = write_legend(results)[:-1] if set(codes) & set(results.countries) else []
    return [*sections, Section("", [*tables, "\n".join([*scales, *_list_legend(answer, others)])])]


def _build_options(advised: Sequence[CountryOptions], caveats: Sequence[str]) -> Iterator[Section]:
    """Yield the verdict and the tables of each country. The last table has the notes of all, each at its last place."""
    notes = [*caveats, *(note for options in advised for note in options.list_faded_effects())]
    notes += [note for options in advised for note in options.list_notes() if note not in notes]
    for options in advised:
        tables = options.tabulate_for_terminal()
        if options is advised[-1]:
            tables[-1] = replace(tables[-1], note="\n".join(reversed(dict.fromkeys(reversed(notes)))))
        yield Section(options.headline, tables)


def _state_effect(answer: StudyAnswer, selected: SelectedValues, codes: Sequence[str]) -> list[Section]:
    """State the effect on the subject, or that it is not modelled. A country's options have their own headline."""
    results = answer.results
    focus = find_selected_focus(results, selected)
    if focus and focus.sentence and find_owner(results, focus.selected) not in codes:
        aligned = [row.scope for row in selected.rows if row.outcome.name == ALIGNMENT.name and row.scope not in codes]
        is_measured = "postures" in results.tables and bool(results.level_rows(results.scenarios[0], ALIGNMENT.name))
        faded = answer.summary.faded if aligned and is_measured else ()
        own = [effect for effect in faded if effect.country in aligned]
        return [Section(focus.sentence, [describe_faded_effects(results, own)] if own else [])]
    if selected.is_by_country or not selected.rows:
        return []
    subject = pick_selected(selected.rows)
    is_unaffected = all("omission" in row for row in selected.values[subject.key].values())
    return [Section(describe_omission(results, subject, is_identical=is_unaffected), [])]


def _build_opening(answer: StudyAnswer, advised: Sequence[CountryOptions]) -> Section:
    """Say what was simulated. The heading names the country, if the page has only the options of one."""
    results = answer.results
    scenario = results.scenarios[-1]
    if len(results.scenarios) > 2:
        count = format_count(len(results.scenarios) - 1, "scenario")
        title = f"{count} vs. {results.manifest.title(results.scenarios[0])}"
        are_designs = has_rival_designs(results)
        lines = describe_designs(results, names_all=True) if are_designs else open_several_scenarios(results)
    else:
        title = name_scenarios(results, scenario)
        lines = [*describe_scenarios(results, scenario), *answer.context_after_sentences.list_opening()]
    reactions = describe_all_reactions(results, _MAX_REACTION_LINES)
    heading = f"{title}: {describe_study_size(results)}"
    if len(advised) == 1 and len(results.scenarios) > 2:
        heading = advised[0].heading
    return Section(heading, ["\n".join([*lines, *reactions])])


def _tabulate_country_of_run(options: CountryOptions) -> TextTable:
    """Tabulate the fixed rows of a country or the hub that have a level."""
    results, code = options.results, options.code
    (scenario,) = results.scenarios
    conquests = results.find_conquest_outcome(scenario)
    rows = []
    for selected, label, _ in list_country_rows(results, code, conquests, has_members=True):
        level = results.level_rows(scenario, selected.outcome.name, selected.kind).get(selected.scope)
        if level and (selected.scope == code or level["mean"]):
            cells = _format_level(_Line(label, selected.outcome, {scenario: level}, results.is_modelled(selected)))
            rows.append([label, *(cell.replace(PERCENT, "") for cell in cells)])
    return TextTable([options.corner, *_LEVEL_HEADERS], rows, is_numeric=True)


def _build_section(results: StudyResults, rows: Sequence[ScopedOutcome], selected: SelectedValues) -> Section:
    lines = _list_lines(results, rows, selected)
    notes = _list_notes(results, rows, lines)
    if not results.is_comparison:
        tables = [_tabulate(_LEVEL_HEADERS, lines, [_format_level(line) for line in lines])]
    elif len(results.scenarios) == 2:
        levels = ["Before", "After"] if is_before_after(results) else ["Baseline", "Scenario"]
        tables = [_tabulate([*levels, "Effect", "90% interval"], lines, list(map(_format_pair, lines)))]
    else:
        groups = _group_scenarios_by_baseline(lines)
        tables = [table for scenarios in groups for table in _tabulate_effects(results, lines, scenarios)]
        if len(groups) > 1:
            notes.insert(0, _OWN_BASELINES_NOTE)
    tables[-1] = replace(tables[-1], note=" ".join(notes))
    return Section(headings.format_outcome_heading(results, rows[0]), tables)


# --- Rows ---


def _list_lines(results: StudyResults, rows: Sequence[ScopedOutcome], selected: SelectedValues) -> list[_Line]:
    """Return a line for each place. In a comparison, they all get a further decimal if one of them needs it."""
    effects = [OutcomeDifference(row.outcome, each) for row in rows for each in selected.values[row.key].values()]
    extra_decimals = max(effect.extra_decimals for effect in effects) if results.is_comparison else 0
    lines = []
    for row, label in zip(rows, headings.label_places(results, rows), strict=True):
        outcome = replace(row.outcome, decimals=row.outcome.decimals + extra_decimals)
        lines.append(_Line(label, outcome, selected.values[row.key], results.is_modelled(row)))
    return lines


# --- Columns ---


def _tabulate(headers: Sequence[str], lines: Sequence[_Line], cells: Sequence[Sequence[str]]) -> TextTable:
    """Put each line's label before its cells."""
    rows = [[line.label, *numbers] for line, numbers in zip(lines, cells, strict=True)]
    return TextTable(["", *headers], rows, is_numeric=True)


def _format_level(line: _Line) -> list[str]:
    """Format the mean and the range of the runs. An event that a run either has or lacks has no range."""
    if not line.is_modelled:
        return [NOT_MODELLED, ""]
    (row,) = line.values.values()
    mean, low, high = (format_outcome_value(line.outcome, row[column]) for column in ("mean", "low", "high"))
    is_event = line.outcome.display == "percent" and {row["low"], row["high"]} <= {0, 1}
    return [mean, "" if is_event else f"{low} to {high}"]


def _format_pair(line: _Line) -> list[str]:
    (row,) = line.values.values()
    effect = _format_effect(line.outcome, row)
    levels = [format_outcome_value(line.outcome, row[column]) for column in ("level_a", "level_b")]
    if is_identical_row(row) or "omission" in row:
        return [*levels, effect, ""]
    return [*levels, effect, format_interval(line.outcome, row["ci_low"], row["ci_high"])]


def _format_effect(outcome: Outcome, row: Row) -> str:
    """Format a difference, followed by a mark if it may be noise, or else by a space so that the digits line up."""
    if math.isnan(row["difference"]):
        return f"{NOT_MODELLED if 'omission' in row else MISSING_VALUE} "
    if is_identical_row(row):
        return f"{IDENTICAL} "
    if rounds_to_zero(outcome, row["difference"]):
        return f"{ZERO_MARK} "
    mark = " " if build_change(outcome, row).is_clear else UNCLEAR_MARK
    return format_outcome_difference(outcome, row["difference"]) + mark


def _group_scenarios_by_baseline(lines: Sequence[_Line]) -> list[list[str]]:
    """Group the scenarios whose baselines have the same levels. A row of a ranking can have a baseline of its own."""
    groups: dict[tuple[str, ...], list[str]] = {}
    for scenario in lines[0].values:
        levels = tuple(_format_baseline(line, scenario) for line in lines)
        groups.setdefault(levels, []).append(scenario)
    return sorted(groups.values(), key=len, reverse=True)


def _format_baseline(line: _Line, scenario: str) -> str:
    return format_outcome_value(line.outcome, line.values[scenario]["level_a"])


def _tabulate_effects(results: StudyResults, lines: Sequence[_Line], scenarios: Sequence[str]) -> Iterator[TextTable]:
    """Yield the effects of scenarios that share a baseline, in as many tables as the screen's width requires."""
    for start in range(0, len(scenarios), _MAX_EFFECT_COLUMNS):
        names = scenarios[start : start + _MAX_EFFECT_COLUMNS]
        headers = ["Baseline", *(_format_effect_header(results.manifest.title(name)) for name in names)]
        cells = [
            [_format_baseline(line, names[0]), *(_format_effect(line.outcome, line.values[name]) for name in names)]
            for line in lines
        ]
        yield _tabulate(headers, lines, cells)


def _format_effect_header(title: str) -> str:
    return "\n".join(["Effect of", *wrap_lines(title, width=_TITLE_WIDTH)])


# --- Notes ---


def _list_notes(results: StudyResults, rows: Sequence[ScopedOutcome], lines: Sequence[_Line]) -> list[str]:
    """Say which runs and countries a table covers, and how to ask for other years."""
    notes = []
    n_runs = min(row["worlds"] for line in lines for row in line.values.values())
    if n_runs < results.world_count:
        notes.append(f"Covers the {format_count(n_runs, 'run')} with yearly detail; see --keep.")
    if results.is_comparison and any(is_identical_row(row) for line in lines for row in line.values.values()):
        notes.append(IDENTICAL_NOTE)
    notes += headings.define_groups(results, rows) + headings.describe_conquered(rows)
    names = dict.fromkeys(filter(None, (headings.spell_single_year(results, row.outcome) for row in rows)))
    if names:
        notes.append(f"For a single year: --outcome {','.join(names)}")
    elif rows[0].outcome.when == "mean" and "paths" in results.tables:
        name = rows[0].outcome.name.partition(YEAR_SEPARATOR)[0]
        notes.append(f"For single years: pactsim plot STUDY --outcome {name}")
    if rows[0].outcome.name == PACT_IN_TEN_YEARS.name:
        chances = {get_pact_formation_outcome(results, scenario)[0] for scenario in results.scenarios}
        if PACT_EVER.name in chances:
            notes.append(headings.LATE_OFFER_NOTE)
    return notes


def _list_legend(answer: StudyAnswer, rows: Sequence[ScopedOutcome]) -> list[str]:
    notes = [*answer.context.list_caveats(rows), *warn_of_few_runs(answer.results)]
    if not answer.results.is_comparison:
        return [*notes, "Means of runs, not a forecast. Only a comparison shows a cause."]
    if any(row.outcome.display == "percent" for row in rows):
        notes.append("The effect on a percentage is in percentage points.")
    return [*notes, f"Means of runs, not a forecast.   {MARKS_LEGEND}"]
