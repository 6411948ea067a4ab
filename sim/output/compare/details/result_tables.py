"""Tables of outcomes, shared by the terminal, `summary.md`, the HTML report and notebooks.

In a comparison, A is the baseline (the study's first scenario) and B is the scenario compared with it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Literal

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.outcomes.builtin import CRISES, DEFENDERS_WIN, EXPECTED_WARS, HAZARD
from sim.common.schema.outcomes.lists import OUTCOME_GROUPS, names_of
from sim.common.utils.formatting import (
    IDENTICAL,
    MAX_EXTRA_DECIMALS,
    MINUS,
    NO_DIFFERENCE,
    format_count,
    format_fixed_decimals,
    format_interval,
    format_outcome_difference,
    format_outcome_value,
)
from sim.common.utils.text_table import RowStyle, TextTable
from sim.output.compare.answer.rows import rounds_to_zero
from sim.output.shared.figure_titles import format_study_period
from sim.studies.analysis.results import Row, StudyResults
from sim.studies.analysis.scenario_facts import find_chance_interval

DifferenceVerdict = Literal["better", "worse", "higher", "lower", "unclear"]

VERDICT_TONES: dict[DifferenceVerdict, RowStyle] = {
    "better": "better",
    "worse": "worse",
    "higher": "strong",
    "lower": "strong",
    "unclear": "faint",
}

HAZARD_NOTE = (
    "The crisis hazard is an instantaneous rate, so it does not add up to the number of crises: a flashpoint has at "
    "most one crisis in a time step, and none in the first."
)


@dataclass(frozen=True, slots=True)
class OutcomeDifference:
    """The difference B - A in one outcome, with its formatting.

    Attributes:
        outcome: The outcome's definition.
        row: Its row of the `comparison` table.
        min_extra_decimals: Decimals to show beyond the outcome's usual number, at least.
    """

    outcome: Outcome
    row: Row
    min_extra_decimals: int = 0

    def with_distinct_levels(self) -> OutcomeDifference:
        """Return the difference with enough decimals that equal levels never stand beside a non-zero difference."""
        for extra_decimals in range(self.extra_decimals, MAX_EXTRA_DECIMALS + 1):
            candidate = replace(self, min_extra_decimals=extra_decimals)
            level_a, level_b = candidate.level_texts
            if level_a != level_b or is_formatted_number_zero(candidate.difference_text):
                return candidate
        return self

    @property
    def level_texts(self) -> tuple[str, str]:
        """The means under A and under B, with as many decimals as the difference."""
        return (
            format_outcome_value(self.outcome, self.row["level_a"], self.extra_decimals),
            format_outcome_value(self.outcome, self.row["level_b"], self.extra_decimals),
        )

    @property
    def verdict(self) -> DifferenceVerdict:
        """The direction of the difference, or `unclear` if its 90% interval includes zero."""
        is_higher = self.row["ci_low"] > 0
        is_lower = self.row["ci_high"] < 0
        if not is_higher and not is_lower:
            return "unclear"
        direction: DifferenceVerdict = "higher" if is_higher else "lower"
        if self.outcome.better == "neither":
            return direction
        return "better" if direction == self.outcome.better else "worse"

    @property
    def is_reportable(self) -> bool:
        """Whether the difference is significant and does not round to zero."""
        return self.verdict != "unclear" and not rounds_to_zero(self.outcome, self.row["difference"])

    @property
    def probability_higher(self) -> float:
        """The share of runs in which the outcome is higher under B, with ties counted half."""
        p_better = float(self.row["p_better"])
        return 1 - p_better if self.outcome.better == "lower" else p_better

    @property
    def extra_decimals(self) -> int:
        """The decimals added. There is one if the usual rounding would make a significant difference look like none."""
        texts = [
            format_outcome_difference(self.outcome, self.row[column]) for column in ("difference", "ci_low", "ci_high")
        ]
        looks_insignificant = self.verdict != "unclear" and any(map(is_formatted_number_zero, texts))
        return max(self.min_extra_decimals, int(looks_insignificant))

    @property
    def difference_text(self) -> str:
        """The mean difference, such as `+1.1`."""
        return format_outcome_difference(self.outcome, self.row["difference"], self.extra_decimals)

    @property
    def interval_text(self) -> str:
        """The 90% interval of the mean difference, such as `+0.9 to +1.3`."""
        return format_interval(self.outcome, self.row["ci_low"], self.row["ci_high"], self.extra_decimals)

    @property
    def informative_interval(self) -> str:
        """The interval, or an empty string if both of its ends round to the mean difference."""
        is_degenerate = self.interval_text == f"{self.difference_text} to {self.difference_text}"
        return "" if is_degenerate else self.interval_text

    @property
    def cell_text(self) -> str:
        """The difference and its interval for a table cell, such as `+1.1 [+0.9, +1.3]`."""
        numbers = [self.difference_text, *self.interval_text.split(" to ")]
        if self.interval_text == IDENTICAL or all(map(is_formatted_number_zero, numbers)):
            return NO_DIFFERENCE if self.verdict == "unclear" else "negligible"
        if not self.informative_interval:
            return self.difference_text
        return f"{self.difference_text} [{self.interval_text.replace(' to ', ', ')}]"


def is_formatted_number_zero(text: str) -> bool:
    """Return whether a formatted number shows only zeros."""
    return not text.strip(f"+{MINUS}0.")


def group_headline_differences(results: StudyResults, scenario: str) -> dict[str, list[OutcomeDifference]]:
    """Return a scenario's differences in the headline outcomes and the user's own outcomes, by group."""
    differences: dict[str, list[OutcomeDifference]] = {}
    builtin = {group: names_of(outcomes) for group, outcomes in OUTCOME_GROUPS.items()}
    for group, names in {**builtin, "Your own": results.custom_outcomes}.items():
        differences[group] = []
        for name in names:
            if rows := results.effect_rows(name, scenario):
                row = {**rows[ALL], **find_chance_interval(results, name, scenario)}
                differences[group].append(OutcomeDifference(results.outcomes[name], row))
    return differences


def label_scenarios_a_and_b(results: StudyResults, scenario: str) -> dict[str, str]:
    """Return the names of the baseline and of a scenario, keyed by the letters that tables use for them."""
    return {results.manifest.letter(name): name for name in (results.scenarios[0], scenario)}


# --- Outcomes ---


def tabulate_headline_differences(results: StudyResults, scenario: str) -> TextTable:
    """Tabulate the headline outcomes in which a scenario differs from the baseline."""
    return tabulate_outcome_differences(results, scenario, group_headline_differences(results, scenario))


def tabulate_outcome_differences(
    results: StudyResults, scenario: str, groups: Mapping[str, Sequence[OutcomeDifference]]
) -> TextTable:
    """Tabulate the reportable differences under their group headings, and list the other outcomes in a note."""
    rows: list[tuple[str, ...]] = []
    styles: list[RowStyle] = []
    unchanged: list[str] = []
    for group, differences in groups.items():
        reportable = [difference for difference in differences if difference.is_reportable]
        unchanged += [difference.outcome.label for difference in differences if not difference.is_reportable]
        if reportable and group:
            rows.append((group, "", "", "", "", ""))
            styles.append("group")
        for difference in reportable:
            rows.append(_format_difference_row(difference.with_distinct_levels()))
            styles.append(VERDICT_TONES[difference.verdict])

    letters = label_scenarios_a_and_b(results, scenario)
    a, b = letters
    probability = f"P({b}>{a})"
    headers = ("Outcome", a, b, f"{b} {MINUS} {a} [90% CI]", probability, "Unit")
    key = ", ".join(f"{letter}: {results.manifest.title(name)}" for letter, name in letters.items())
    title = f"{key} ({format_study_period(results)}, {format_count(results.world_count, 'paired run')})"
    note = (
        f"{probability}: share of runs in which the outcome is higher under {b}, ties counted half. Intervals are "
        "Monte Carlo error only. Percentages differ in points. Differences are computed before rounding."
    )
    if any(row[0] == results.outcomes[HAZARD.name].label for row in rows):
        note += f" {HAZARD_NOTE}"
    if unchanged:
        note += f" Negligible or not statistically significant: {'; '.join(unchanged)}."
    return TextTable(headers, rows, title, note, styles)


def _format_difference_row(difference: OutcomeDifference) -> tuple[str, ...]:
    """Format one row of the table of outcomes."""
    outcome = difference.outcome
    return (
        outcome.label,
        *difference.level_texts,
        difference.cell_text,
        format_fixed_decimals(difference.probability_higher),
        outcome.unit,
    )


def tabulate_outcome_mean_and_spread(results: StudyResults, scenario: str) -> TextTable:
    """Tabulate the mean and the spread of each headline outcome under one scenario."""
    rows = []
    for name, outcome in results.outcomes.items():
        if outcome.headline and (levels := results.level_rows(scenario, name)):
            level = levels[ALL]
            spread = f"{format_outcome_value(outcome, level['low'])} to {format_outcome_value(outcome, level['high'])}"
            rows.append((outcome.label, format_outcome_value(outcome, level["mean"]), spread, outcome.unit))
    runs = format_count(results.world_count, "run")
    title = f"{results.manifest.title(scenario)}, {format_study_period(results)}, {runs}"
    return TextTable(("Outcome", "Mean", "90% of runs", "Unit"), rows, title, HAZARD_NOTE)


# --- Flashpoints ---


def build_flashpoint_table(results: StudyResults, scenario: str) -> TextTable:
    """Tabulate deterrence, crises and wars at each flashpoint, under the baseline and a scenario."""
    totals = [name for name in (CRISES.name, EXPECTED_WARS.name) if results.level_rows(scenario, name)]
    outcomes = [results.outcomes[name] for name in (DEFENDERS_WIN.name, *totals)]
    headers = ["Flashpoint"]
    for outcome in outcomes:
        headers += [outcome.label, "Difference [90% CI]"]

    rows = []
    for flashpoint in results.effect_rows(CRISES.name, scenario, "flashpoint"):
        cells = [results.manifest.flashpoint(flashpoint)]
        for outcome in outcomes:
            if row := results.effect_rows(outcome.name, scenario, "flashpoint").get(flashpoint):
                difference = OutcomeDifference(outcome, row).with_distinct_levels()
                cells += [" to ".join(difference.level_texts), difference.cell_text]
            else:
                cells += ["undefended", ""]
        rows.append(cells)
    title = f"Flashpoints: from {results.manifest.title(results.scenarios[0])} to {results.manifest.title(scenario)}"
    note = f"Crises and wars are totals over {format_study_period(results)}. Percentages differ in points."
    return TextTable(tuple(headers), rows, title, note)
