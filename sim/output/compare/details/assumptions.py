"""Describe the `assumptions` table: the sampled parameters on which a scenario's headline result depends most."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import ALIGNMENT, DEFENDERS_WIN
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.utils.formatting import (
    attach_unit,
    format_count,
    format_number,
    format_outcome_difference,
    format_outcome_value,
    format_percent,
    format_unit,
    humanize_unit,
)
from sim.common.utils.markdown import Markdown, escape_markdown
from sim.common.utils.messages import capitalize_first, format_points
from sim.common.utils.page import Block
from sim.common.utils.text_table import TextTable
from sim.errors import SourceLocation
from sim.output.compare.answer.assumptions import label_assumption
from sim.output.compare.answer.pact import stands_out
from sim.output.shared.phrases import format_country_name, format_posture_as_verb_phrase
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.runs.aggregate_conditions import format_inline_outcome_label
from sim.studies.analysis.scenario_facts import get_pact_formation_outcome
from sim.studies.analysis.uncertainty.assumptions import MAX_ASSUMPTIONS
from sim.studies.analysis.uncertainty.trends import FALSE_DISCOVERY_RATE

ENDS = ("low", "high")


ENDS_NOTE = "Low and high are the fifth of runs with the lowest and the highest values; all other assumptions vary."

UNCLEAR_NOTE = "Those shown barely differ from noise, so their ranges are probably too wide; use more runs."


@dataclass(frozen=True)
class KeyAssumptions:
    """A scenario's rows of the `assumptions` table, with their formatting.

    Attributes:
        results: The study.
        rows: The rows in order of rank, including those that are not significant. Never empty.
    """

    results: StudyResults
    rows: Sequence[Row]

    @cached_property
    def selected(self) -> ScopedOutcome:
        """The outcome that the result is about, with its scope."""
        row = self.rows[0]
        return self.results.outcome_resolver.resolve(f"{row['outcome']}.{row['scope']}", SourceLocation("assumptions"))

    @property
    def significant(self) -> list[Row]:
        """The rows whose effect is statistically significant."""
        return [row for row in self.rows if row["significant"]]

    @property
    def is_clear(self) -> bool:
        """Whether the first assumption stands out from noise. If not, its place and much of its effect may be luck."""
        return stands_out(self.rows)

    @property
    def is_level(self) -> bool:
        """Whether the result is a level, such as the chance of a pact, and not a difference from the baseline."""
        return bool(self.rows[0]["measure"] == "level")

    @property
    def is_percentage(self) -> bool:
        """Whether the result is a share that is shown in per cent, or its difference in percentage points."""
        return self.selected.outcome.display == "percent"

    @property
    def subject(self) -> str:
        """The result as a noun phrase, such as "the chance of a pact by 2035"."""
        results = self.results
        row = self.rows[0]
        name = row["outcome"]
        label = format_inline_outcome_label(self.selected)
        if self.is_level:
            pact_outcome, deadline = get_pact_formation_outcome(results, row["scenario"])
            return f"the chance of a pact by {deadline}" if name == pact_outcome else label
        if (name, row["scope"]) == (DEFENDERS_WIN.name, ALL):
            return "the effect on the chance that defenders prevail"
        if (name, row["scope"]) == (ALIGNMENT.name, ALL):
            return f"the effect on mean alignment in {results.last_year}"
        if row["scope"] in results.manifest.facts.countries:
            country = format_country_name(results, row["scope"])
            if name == ALIGNMENT.name:
                return f"the effect on the alignment of {country} in {results.last_year}"
            if (event := self.selected.outcome.wording.event) and not self.selected.outcome.until:
                return f"the effect on the chance that {country} {event}"
            if name.startswith("posture.") and name.endswith(".end"):
                predicate = format_posture_as_verb_phrase(results, name.split(".")[1])
                return f"the effect on the chance that {country} {predicate}"
        return f"the effect on {label}"

    @property
    def result_unit(self) -> str:
        """The unit of the result, for an axis or a table note."""
        unit = self.selected.outcome.unit
        if self.is_percentage and self.is_level:
            return "% of runs" if unit == "share of runs" else "%"
        return "percentage points" if self.is_percentage else unit

    @property
    def overall(self) -> str:
        """The subject and its value over all runs, such as "The chance of a pact by 2035 (28%)"."""
        return f"{capitalize_first(self.subject)} ({self.format_result(self.rows[0]['result'])})"

    @property
    def finding(self) -> str:
        """A sentence that says how many assumptions the result can be shown to depend on."""
        first = self.rows[0]
        count = len(self.significant)
        sampled = format_count(first["candidates"], "sampled assumption")
        runs = format_count(first["worlds"], "run")
        if count and not self.is_clear:
            return f"{self.overall}: {runs} cannot tell which of {sampled} matters most. {UNCLEAR_NOTE}"
        if count == MAX_ASSUMPTIONS:
            return f"{self.overall} depends most on these {count} of {sampled}."
        if count:
            return f"{self.overall} depends on {count} of {sampled}; no other is significant in {runs}."
        sentence = f"{self.overall}: none of {sampled} has a significant effect in {runs}."
        return f"{sentence} More runs may reveal one." if any(row["correlation"] for row in self.rows) else sentence

    def format_result(self, value: float, *, with_unit: bool = True) -> str:
        """Format a value of the result: a level, or a signed difference."""
        if self.is_level:
            return format_outcome_value(self.selected.outcome, value, self._extra_decimals)
        text = format_outcome_difference(self.selected.outcome, value, self._extra_decimals)
        return format_points(text) if self.is_percentage and with_unit else text

    @property
    def _extra_decimals(self) -> int:
        """1 if the ends of a significant assumption are too close for the outcome's usual decimals, and 0 otherwise."""
        resolution = 10.0**-self.selected.outcome.decimals / (100 if self.is_percentage else 1)
        return int(any(abs(row["high_result"] - row["low_result"]) < 3 * resolution for row in self.significant))

    def format_interval(self, row: Row, end: str) -> str:
        """Format the 90% interval of the result at the `low` or `high` end of an assumption."""
        low, high = (self.format_result(row[f"{end}_ci_{bound}"], with_unit=False) for bound in ENDS)
        return f"{low} to {high}"

    def label(self, row: Row) -> str:
        """Return a short description of an assumption, such as "Japan's trust in the US"."""
        return label_assumption(self.results, row)


def find_key_assumptions(results: StudyResults, scenario: str) -> KeyAssumptions | None:
    """Return a scenario's key assumptions, or None if the study has none for it."""
    rows = sorted(results.scenario_rows("assumptions", scenario), key=lambda row: int(row["rank"]))
    return KeyAssumptions(results, rows) if rows else None


def format_assumption_values(row: Row, end: str) -> str:
    """Format the values of an assumption at its `low` or `high` end, on the scale that `--set` takes."""
    digits = 2
    while digits < 6 and format_number(row[f"{end}_from"], digits) == format_number(row[f"{end}_to"], digits):
        digits += 1
    first = format_number(row[f"{end}_from"], digits)
    last = format_number(row[f"{end}_to"], digits)
    separator = " to " if row[f"{end}_from"] < 0 else "\N{EN DASH}"
    return attach_unit(f"{first}{separator}{last}", format_unit(row["unit"]))


def describe_key_assumptions(results: StudyResults, scenario: str) -> list[str]:
    """Describe a scenario's key assumptions for the terminal and the brief: the finding, then a sentence on each."""
    assumptions = find_key_assumptions(results, scenario)
    if assumptions is None:
        return []
    if not assumptions.significant:
        return [assumptions.finding]
    sentences = [f"{assumptions.finding} In the lowest and highest fifth of runs by each:"]
    for row in assumptions.significant:
        ends = [
            f"{assumptions.format_result(row[f'{end}_result'])} at {format_assumption_values(row, end)}" for end in ENDS
        ]
        sentences.append(f"{assumptions.label(row)} ({row['parameter']}): {', '.join(ends)}.")
    return sentences


def tabulate_key_assumptions(results: StudyResults, scenario: str) -> list[Block]:
    """Return the finding on a scenario's key assumptions and their table, for the summary and the report."""
    assumptions = find_key_assumptions(results, scenario)
    if assumptions is None:
        return []
    rows = []
    for row in assumptions.significant:
        meaning = replace_roles_with_power_names(row["meaning"], results.manifest.facts)
        cells = [assumptions.label(row), row["parameter"], f"{meaning} ({humanize_unit(row['unit'])})"]
        for end in ENDS:
            result = assumptions.format_result(row[f"{end}_result"])
            cells += [
                format_assumption_values(row, end),
                f"{result} ({assumptions.format_interval(row, end)})",
            ]
        rows.append(cells)

    headers = ("Assumption", "Name for --set", "Meaning (unit)", "Low", "Result if low", "High", "Result if high")
    note = (
        f"Results are in {assumptions.result_unit}, with 90% intervals. {ENDS_NOTE} Fixing a value with --set is a "
        "different experiment and may give a different result. Every sampled assumption was tested for a rising or "
        f"falling trend, at a false discovery rate of {format_percent(FALSE_DISCOVERY_RATE)}. Assumptions that are "
        "not sampled, and the structure of the model, are not covered."
    )
    finding = assumptions.finding
    if len(results.scenarios) > 2:
        finding = Markdown(f"**{escape_markdown(results.manifest.title(scenario))}.** {escape_markdown(finding)}")
    return [finding, TextTable(headers, rows, "", note)]
