"""`DesignTable`, which sets several designs of a pact side by side for the screen, the files and the figure."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from sim.common.schema.manifest import find_common_year_range
from sim.common.schema.outcomes import FIRST_YEARS
from sim.common.schema.outcomes.builtin import DEFENDERS_WIN, PACT_EVER
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.tables import DESIGN_EFFECTS, DESIGNS, DesignColumn
from sim.common.utils.formatting import (
    MISSING_VALUE,
    ZERO_MARK,
    attach_unit,
    format_count,
    format_number,
    format_outcome_value,
    format_unit,
)
from sim.common.utils.markdown import Markdown, format_markdown_bold
from sim.common.utils.messages import capitalize_first
from sim.common.utils.page import Block, Section
from sim.common.utils.statistics import share_interval
from sim.common.utils.text_table import TextTable
from sim.errors import SourceLocation
from sim.output.compare.answer.assumptions import format_assumption_name
from sim.output.compare.answer.build import warn_of_few_runs
from sim.output.compare.answer.context import build_context
from sim.output.compare.answer.design_terms import describe_designs
from sim.output.compare.answer.parts import MEANS_NOTE, UNCLEAR_MARK, UNCLEAR_NOTE, leave_room_for_mark
from sim.output.compare.answer.reversal_phrases import Conclusion
from sim.output.compare.answer.rows import build_change, format_effect
from sim.output.compare.answer.shares import format_share
from sim.output.compare.answer.shown_outcomes import show_change
from sim.output.shared.phrases import get_great_power_names
from sim.output.shared.terminal_page import lay_out_page
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.tables.ranking import get_ranked_outcome, is_ranked_on_request

AS_OFFERED = "As offered"
IF_ALL_JOIN = "If all join"
NO_PACT = "No pact"
LEAST_WILLING = "Least willing"
PAGE_LEGEND = f"Effects are changes from the levels of the first row. {ZERO_MARK} is about zero. {UNCLEAR_NOTE}"

_IMPOSED = "imposed"
_NOBODY = "no design"
_SEE_DETAILS = "For the terms of each design and any other changes, see --details."
_HEADER_WIDTH = 10
_MAX_HEIGHT = 23  # lines beside the designs' rows


@dataclass(frozen=True)
class DesignCell:
    """A number of one design, in the unit of the screen, where a share is a percentage.

    Attributes:
        value: The change from no pact, or the level in a column of levels.
        low: The lower end of its 90% interval. NaN if it has none.
        high: The upper end.
        text: The value as it is shown, with its mark of noise.
        is_clear: False for a change that may be noise or is too small to show.
    """

    value: float
    low: float
    high: float
    text: str
    is_clear: bool = True


@dataclass(frozen=True)
class Measure:
    """A column of numbers.

    Attributes:
        selected: Its outcome, with the decimals to show.
        group: `AS_OFFERED` or `IF_ALL_JOIN`.
        header: Its name in one or two short lines.
        name: Its name in full.
        period: Its years, such as `by 2045`.
        unit: The unit of its cells. Empty for a count.
        is_change: Whether its cells are changes from no pact.
        level: The mean without a pact. NaN if it has no meaning, or is not the same for all designs.
        level_text: The same as it is shown.
        cells: The cell of each design that has one.
        leader: The stored row of the design that is clearly ahead of all others, if there is one.
        runs: The number of runs behind it.
    """

    selected: ScopedOutcome
    group: str
    header: str
    name: str
    period: str
    unit: str
    is_change: bool
    level: float
    level_text: str
    cells: Mapping[str, DesignCell]
    leader: Row | None
    runs: int

    @property
    def label(self) -> str:
        """The name and the period."""
        return f"{self.name} {self.period}"

    @property
    def full_label(self) -> str:
        """The label, followed by the unit if there is one."""
        return ", ".join(filter(None, [self.label, self.unit]))


@dataclass(frozen=True)
class Design:
    """A row of the table. `willing` is the share of runs in which `least_willing` would sign at the first offer."""

    name: str
    title: str
    least_willing: str
    willing: float


@dataclass(frozen=True)
class DesignTable:
    """Several designs of a pact, with their chances and their effects.

    Attributes:
        heading: The number of designs, and the size of the study.
        years: Its first and its last year.
        simulated: What the designs share, and what differs.
        headline: Which design leads, if one clearly does.
        reversal: The drawn assumption that most often reverses a lead. Empty if the runs show none.
        designs: The rows, in their order.
        measures: The columns of numbers, in their order.
        ranked: The one by which the rows are sorted.
        notes: What the changes are measured from, and their units and years.
        caveats: What limits the meaning of the numbers.
    """

    heading: str
    years: str
    simulated: Sequence[str]
    headline: str
    reversal: str
    designs: Sequence[Design]
    measures: Mapping[DesignColumn, Measure]
    ranked: Measure
    notes: Sequence[str]
    caveats: Sequence[str]

    @property
    def findings(self) -> list[str]:
        """The headline, and any reversal."""
        return list(filter(None, [self.headline, self.reversal]))

    def build_page(self) -> Section:
        """Return the terminal's screen. What was simulated shrinks to a paragraph, or its first sentence, to fit."""
        notes = [" ".join(self.notes), *self.caveats, MEANS_NOTE]
        table = replace(self.tabulate(for_terminal=True), note="\n".join(notes))
        shortest = "\n".join([*self.simulated[:1], _SEE_DETAILS])
        for simulated in ("\n".join(self.simulated), " ".join(self.simulated), shortest):
            page = Section(self.heading, [simulated, "\n".join(self.findings), table])
            if len(lay_out_page([page])) <= _MAX_HEIGHT + len(self.designs):
                break
        return page

    def list_blocks(self) -> list[Block]:
        """Return the findings, the table and its notes for a Markdown page."""
        headline, *reversal = self.findings
        notes = " ".join([*self.notes, *self.caveats, PAGE_LEGEND])
        return [Markdown(format_markdown_bold(headline)), *reversal, self.tabulate(), notes]

    def tabulate(self, *, for_terminal: bool = False) -> TextTable:
        """Return the table. Only the terminal has headings that span columns."""
        columns = []
        for measure in self.measures.values():
            texts = [
                measure.cells[one.name].text if one.name in measure.cells else MISSING_VALUE for one in self.designs
            ]
            texts.insert(0, measure.level_text)
            if for_terminal and any(text.endswith(UNCLEAR_MARK) for text in texts):
                texts = list(map(leave_room_for_mark, texts))
            header = measure.header if for_terminal else measure.full_label
            columns.append((measure.group, header, texts))
        refusers = ["", *(design.least_willing for design in self.designs)]
        if any(refusers):
            columns.insert(1, (AS_OFFERED, LEAST_WILLING.replace(" ", "\n" if for_terminal else " "), refusers))

        titles = [NO_PACT, *(design.title for design in self.designs)]
        groups, headers, cells = zip(*columns, strict=True)
        rows = list(zip(titles, *cells, strict=True))
        if for_terminal:
            return TextTable(["", *headers], rows, groups=["", *groups])
        return TextTable(["Design", *(f"{group}: {header}" for group, header, _ in columns)], rows)

    def list_records(self) -> list[dict[str, Any]]:
        """Return a record for each design, with the number of each column and the ends of its interval."""
        records = []
        for design in self.designs:
            record: dict[str, Any] = {"design": design.name, "title": design.title}
            record |= {"least_willing": design.least_willing, "willing": 100 * design.willing}
            for column, measure in self.measures.items():
                cell = measure.cells.get(design.name, DesignCell(math.nan, math.nan, math.nan, ""))
                record |= {str(column): cell.value, f"{column}.ci_low": cell.low, f"{column}.ci_high": cell.high}
            records.append(record)
        return records

    def describe_columns(self) -> dict[str, dict[str, Any]]:
        """Return what each column of numbers in `list_records` measures, and which design leads in it."""
        return {
            str(column): {
                "outcome": measure.selected.key,
                "label": f"{measure.group}: {measure.label}",
                "unit": measure.unit,
                "no_pact": measure.level,
                "leader": measure.leader["design"] if measure.leader else None,
                "runs": measure.runs,
            }
            for column, measure in self.measures.items()
        }


def shows_designs(results: StudyResults) -> bool:
    """Return whether a study leads with the table of designs. A sweep that was asked for other outcomes does not."""
    return DESIGNS in results.tables and not results.manifest.options.get("show")


def build_design_table(results: StudyResults) -> DesignTable | None:
    """Return the table of a study's designs, if it shows one."""
    manifest = results.manifest
    if not shows_designs(results):
        return None
    stored: dict[str, list[Row]] = {}
    for row in (*results.rows(DESIGNS), *results.rows(DESIGN_EFFECTS)):
        stored.setdefault(row["column"], []).append(row)
    years = find_common_year_range(manifest)
    assert years is not None
    measures = {name: _build_measure(results, name, stored[name], years) for name in DesignColumn if name in stored}

    chance = ranked = measures[DesignColumn.CHANCE]
    if is_ranked_on_request(manifest) and get_ranked_outcome(manifest).key != chance.selected.key:
        ranked = measures.get(DesignColumn.OFFERED, chance)
    designs = [_build_design(results, row) for row in _sort_rows(results, stored[DesignColumn.CHANCE], ranked)]
    titles = {design.name: design.title for design in designs}

    period = f"{years[0]}-{years[1]}"
    countries = format_count(len(manifest.facts.countries), "country", "countries")
    size = f"{countries}, {period}, {format_count(chance.runs, 'paired run')}"
    leads = _list_leads(measures, ranked)
    shown = [measure.selected for measure in measures.values()]
    return DesignTable(
        heading=f"{len(designs)} designs of a pact: {size}",
        years=period,
        simulated=describe_designs(results),
        headline=_state_leaders(leads, titles),
        reversal=_state_reversal(results, leads, titles),
        designs=designs,
        measures=measures,
        ranked=ranked,
        notes=_list_notes(results, measures, stored[DesignColumn.CHANCE]),
        caveats=[*build_context(results).list_caveats(shown), *warn_of_few_runs(results)],
    )


# --- Rows and columns ---


def _sort_rows(results: StudyResults, rows: Sequence[Row], ranked: Measure) -> list[Row]:
    """Put the best design first, and those without a number last. Equal ones keep the user's order."""
    sign = 1 if ranked.selected.outcome.better == "lower" else -1

    def place(row: Row) -> tuple[float, int, int, str]:
        name = row["design"]
        value = ranked.cells[name].value if name in ranked.cells else math.nan
        return (
            math.inf if math.isnan(value) else sign * value,
            results.scenarios.index(row["scenario"]),
            len(name),
            name,
        )

    return sorted(rows, key=place)


def _build_design(results: StudyResults, row: Row) -> Design:
    code = row["least_willing"]
    name = results.manifest.country(code) if code else ""
    if code and code not in results.manifest.facts.countries:
        name = capitalize_first(get_great_power_names(results)["hub"])
    return Design(row["design"], row["title"], name, row["willing"] if code else math.nan)


def _build_measure(results: StudyResults, column: DesignColumn, rows: Sequence[Row], years: tuple[int, int]) -> Measure:
    resolver = replace(results.outcome_resolver, measured=None)  # the reruns measure more than a sweep does
    shown = show_change(results, resolver.resolve(rows[0]["outcome"], SourceLocation(DESIGNS)))
    selected, outcome = shown.selected, shown.outcome
    first_year, year = years
    name, period, unit = shown.name, shown.period, shown.unit
    header = textwrap.fill(shown.label, _HEADER_WIDTH, break_long_words=False)
    if column == DesignColumn.CHANCE:
        deadline = year if outcome.name == PACT_EVER.name else min(year, first_year + FIRST_YEARS - 1)
        header, name, period = f"Forms\nby {deadline}", "Forms", f"by {deadline}"
    elif selected.key == DEFENDERS_WIN.name:
        header, name, period = "Clashes\nwon, %", "Clashes won", f"to {year}"
    elif column == DesignColumn.CRISES:
        header = f"Crises\nby {year}"
    elif column == DesignColumn.CONQUEST:
        country = results.manifest.country(selected.scope)
        header, name, unit = f"{country}\nfalls, %", f"Conquest of {country}", "%"
    elif outcome.wording.gain_label:
        header, period = name.replace(" ", "\n", 1), f"to {outcome.until or year}"

    scale = 100 if outcome.display == "percent" else 1
    is_change = not math.isnan(rows[0]["difference"])
    levels = {format_outcome_value(outcome, row["level_a"]).removesuffix("%") for row in rows}
    has_level = is_change and len(levels) == 1 and not outcome.wording.gain_label
    cells = {row["design"]: _build_cell(column, selected, row, scale) for row in rows}
    leader = next((row for row in rows if row["leads"]), None)
    if leader and cells[leader["design"]].text == cells[leader["rival"]].text:  # too close to show
        leader = None
    return Measure(
        selected=selected,
        group=AS_OFFERED if column in (DesignColumn.CHANCE, DesignColumn.OFFERED) else IF_ALL_JOIN,
        header=header,
        name=name,
        period=period,
        unit="points" if is_change and scale == 100 else unit,
        is_change=is_change,
        level=scale * rows[0]["level_a"] if has_level else math.nan,
        level_text=levels.pop() if has_level else "",
        cells=cells,
        leader=leader,
        runs=int(rows[0]["worlds"]),
    )


def _build_cell(column: DesignColumn, selected: ScopedOutcome, row: Row, scale: int) -> DesignCell:
    level, runs = row["level_b"], row["worlds"]
    if column == DesignColumn.CHANCE:
        if row["is_imposed"] and not row["is_conditional"]:
            return DesignCell(math.nan, math.nan, math.nan, _IMPOSED)
        low, high = share_interval(level, runs)
        return DesignCell(scale * level, scale * low, scale * high, format_share(level, runs))
    if math.isnan(row["difference"]):
        return DesignCell(
            scale * level, math.nan, math.nan, format_outcome_value(selected.outcome, level).removesuffix("%")
        )
    change = build_change(selected.outcome, row)
    text = format_effect(selected.outcome, change)
    is_clear = change.is_clear and text != ZERO_MARK
    return DesignCell(scale * change.difference, scale * change.low, scale * change.high, text, is_clear)


# --- Sentences ---


@dataclass(frozen=True)
class _Lead:
    """A column of the headline, and the words for leading it, for having no leader and for passing a design."""

    measure: Measure
    first: str
    unclear: str
    passes: str


def _list_leads(measures: Mapping[DesignColumn, Measure], ranked: Measure) -> list[_Lead]:
    """List the column by which the rows are sorted, and the clashes won if all join."""
    first = f"ranks first by “{ranked.name}”"
    leads = [_Lead(ranked, first, f"clearly {first}", "would rank above")]
    if ranked is measures[DesignColumn.CHANCE]:
        has_offers = any(cell.text != _IMPOSED for cell in ranked.cells.values())
        lead = _Lead(ranked, "forms most often", "clearly forms most often", "would form more often than")
        leads = [lead] if has_offers else []
    if clashes := measures.get(DesignColumn.CLASHES):
        # Without a common level, the designs differ in more than their pacts, and only the changes compare.
        verb, noun = ("win", "clashes") if clashes.level_text else ("add", "victories")
        most = f"{verb} most {noun}"
        leads.append(_Lead(clashes, f"would {most}", f"would clearly {most}", f"would {verb} more {noun} than"))
    return leads


def _state_leaders(leads: Sequence[_Lead], titles: Mapping[str, str]) -> str:
    """Name the leader of each column. Two columns with the same leader, or with none, share their subject."""
    phrases: dict[str, list[str]] = {}
    for lead in leads:
        if leader := lead.measure.leader:
            phrases.setdefault(f"“{titles[leader['design']]}”", []).append(lead.first)
        else:
            phrases.setdefault(_NOBODY, []).append(lead.unclear)
    clauses = []
    for subject, predicates in phrases.items():
        clauses.append(f"{subject} {(' or ' if subject == _NOBODY else ' and ').join(predicates)}")
    conjunction = ", but " if _NOBODY in phrases else ", and "
    return f"{capitalize_first(conjunction.join(clauses) or 'all designs are imposed')}."


def _state_reversal(results: StudyResults, leads: Sequence[_Lead], titles: Mapping[str, str]) -> str:
    reversed_leads = [(lead, row) for lead in leads if (row := lead.measure.leader) and row["parameter"]]
    if not reversed_leads:
        return ""
    lead, row = max(reversed_leads, key=lambda pair: float(pair[1]["reversed_share"]))
    value = attach_unit(format_number(Conclusion(results, row).threshold, 4), format_unit(row["unit"]))
    condition = f"`{format_assumption_name(row['parameter'])}` is {row['side']} about {value}"
    return f"“{titles[row['rival']]}” {lead.passes} “{titles[row['design']]}” if {condition}."


def _list_notes(results: StudyResults, measures: Mapping[DesignColumn, Measure], rows: Sequence[Row]) -> list[str]:
    """Say what each group of columns is measured from, and give the units that the headers lack."""
    baseline = results.scenarios[0]
    title = f"“{results.manifest.title(baseline)}”"
    if any(row["scenario"] == baseline for row in rows):
        title += " without its pact"
    chance = measures[DesignColumn.CHANCE]
    notes = [f"{AS_OFFERED}: against {title}, over all runs."]
    if DesignColumn.CLASHES in measures:
        notes.append(f"{IF_ALL_JOIN}: against the same scenario without its pact.")
    else:
        notes.append(f"{IF_ALL_JOIN}: see --details.")
    gains = [f"{one.name}: {one.unit}." for one in measures.values() if one.selected.outcome.wording.gain_label]
    notes += dict.fromkeys(gains)
    if (runs := min(measure.runs for measure in measures.values())) < chance.runs:
        notes.append(f"Changes that need reruns are from {runs:,} of the runs.")
    if conditional := [f"“{row['title']}”" for row in rows if row["is_conditional"]]:
        notes.append(f"A pact only in the runs that meet its condition, in every column: {', '.join(conditional)}.")
    return notes
