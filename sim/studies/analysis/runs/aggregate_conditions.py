"""Parse conditions on all runs, such as `P(pact_in_force) >= 0.5`."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Literal

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.grammar.expressions import CHANGE, ComparisonWithConstant, ExpressionParser
from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.outcomes.resolver import OutcomeResolver, ScopedOutcome
from sim.common.schema.tables import RUN_TABLES
from sim.common.utils.formatting import (
    format_fixed_decimals,
    format_outcome_difference,
    format_percent,
    format_with_thousands_separator,
)
from sim.common.utils.statistics import mean_with_confidence_interval, wilson_interval
from sim.errors import SourceLocation, suggest_similar_name
from sim.studies.simulation.measurement import OutcomeToMeasure

_EXAMPLE = 'as "P(pact_in_force) >= 0.5" or "MEAN(side.end.JPN) > 0.4"'


@dataclass(frozen=True)
class OutcomeThresholdCondition:
    """A threshold on the probability or the mean of an outcome, such as `P(side.end.JPN > 0.4) >= 0.5`.

    Attributes:
        statistic: `P` for the share of worlds in which `event` occurs, or `MEAN` for the mean over worlds.
        selected: The outcome and its scope.
        is_change: Whether the value is the difference from the same world in another scenario.
        event: Test applied to each world. None if the outcome is already 0 or 1, and for a mean.
        bound: Test applied to the probability or mean.
    """

    statistic: Literal["P", "MEAN"]
    selected: ScopedOutcome
    is_change: bool
    event: ComparisonWithConstant | None
    bound: ComparisonWithConstant

    @property
    def outcome(self) -> Outcome:
        """The definition of the outcome."""
        return self.selected.outcome

    @property
    def quantity(self) -> OutcomeToMeasure:
        """What to read from each world."""
        return OutcomeToMeasure(self.outcome.name, self.selected.members)

    def __str__(self) -> str:
        term = _format_level_or_change_name(self.selected.key, self.is_change)
        if self.event:
            term += f" {self.event}"
        return f"{self.statistic}({term}) {self.bound}"

    def estimate(self, values: NDArray[np.float64]) -> tuple[float, float, float]:
        """Return the statistic and its 90% interval (Wilson's or Student's), given the value in each world."""
        if self.statistic == "MEAN":
            mean, low, high = mean_with_confidence_interval(values)
            return float(mean), float(low), float(high)
        occurs = values > 0.0 if self.event is None else self.event.is_met_by(values)
        count = float(occurs.sum())
        low, high = wilson_interval(np.array(count), len(values))
        return count / len(values), float(low), float(high)

    def suggest_percent(self, values: NDArray[np.float64]) -> str:
        """Return a hint if the threshold on the outcome was probably meant in per cent, given the worlds' values."""
        threshold = self.bound if self.statistic == "MEAN" else self.event
        return threshold.suggest_percent(values) if threshold else ""

    @property
    def is_percentage(self) -> bool:
        """Whether the statistic is displayed in per cent."""
        return self.statistic == "P" or self.outcome.display == "percent"

    @property
    def axis_label(self) -> str:
        """Description of the statistic, for the axis of a figure."""
        phrase = format_inline_outcome_label(self.selected)
        if self.statistic == "MEAN":
            return f"Mean change of {phrase}" if self.is_change else f"Mean of {phrase}"
        label = f"Change of {phrase}" if self.is_change else phrase[:1].upper() + phrase[1:]
        if self.event is None:
            return label
        return f"{label} {self.event.operator_text} {format_with_thousands_separator(self.event.value)}"

    @property
    def threshold_text(self) -> str:
        """The threshold, with as many decimals as the user wrote."""
        if not self.is_percentage:
            return format_with_thousands_separator(self.bound.value)
        percentage = round(100 * self.bound.value, 9)
        if percentage == round(percentage):
            return format_percent(self.bound.value)
        return f"{format_with_thousands_separator(percentage)}%"

    @property
    def description(self) -> str:
        """The condition as a phrase, such as "Pact in force within ten years in at least 50% of runs"."""
        operator = self.bound.operator_text
        if self.statistic == "MEAN":
            return f"{self.axis_label} {operator} {self.threshold_text}"
        operator = {"above": "more than", "below": "less than"}.get(operator, operator)
        return f"{self.axis_label} in {operator} {self.threshold_text} of runs"

    def format_value(self, value: float) -> str:
        """Format a value of the statistic, with one more decimal than the outcome normally has."""
        if self.statistic == "P":
            return format_percent(value, 1)
        if self.is_change:
            unit = " points" if self.is_percentage else ""
            return format_outcome_difference(self.outcome, value, 1) + unit
        if self.is_percentage:
            return format_percent(value, self.outcome.decimals + 1)
        return format_fixed_decimals(value, self.outcome.decimals + 1)


def parse_outcome_condition(text: str, resolver: OutcomeResolver) -> OutcomeThresholdCondition:
    """Parse the condition given to `--until`.

    Raises:
        InputError: If the condition is invalid. The error gives the column.
    """
    parser = ExpressionParser(text, SourceLocation("--until", 1), _EXAMPLE)
    if (year := text.strip()).isdecimal():
        message = (
            f"takes a condition here, not a year; write {_EXAMPLE}. To measure up to {year}, add @{year} to the "
            f"outcome, or use --set horizon.end={year}"
        )
        parser.fail(1, message)
    statistic = parser.consume("name", "P or MEAN")
    if statistic.text not in ("P", "MEAN"):
        message = f"must begin with P or MEAN, not '{statistic.text}'; write {_EXAMPLE}"
        parser.fail(statistic.column, message, suggest_similar_name(statistic.text, ("P", "MEAN")))
    is_probability = statistic.text == "P"

    # Inside the brackets: an outcome and, for a probability, an optional comparison.
    parser.consume("mark", "'('", "(")
    name, is_change = parser.parse_term()
    selected = resolver.requiring_values().resolve(name.text, parser.location_at(name.column))
    has_event = is_probability and parser.next_token.kind == "operator"
    if is_probability and not has_event:
        selected = _choose_binary_outcome(parser, resolver, selected, is_change)
    outcome = selected.outcome
    event = parser.parse_threshold(allow_percent=outcome.is_fraction) if has_event else None
    parser.consume("mark", "')'", ")")

    bound_column = parser.next_token.column
    bound = parser.parse_threshold(allow_percent=is_probability or outcome.is_fraction)
    if parser.next_token.kind != "end":
        parser.fail(parser.next_token.column, f"unexpected {parser.next_token} after the end of the condition")
    if is_probability and not 0.0 <= bound.value <= 1.0:
        suggestion = f"{bound.value:g}%" if bound.is_bare_share and 1 < bound.value <= 100 else None
        parser.fail(
            bound_column, f"{bound.value:g} is not a probability, which must be in the range 0 to 1", suggestion
        )
    return OutcomeThresholdCondition("P" if is_probability else "MEAN", selected, is_change, event, bound)


def format_inline_outcome_label(selected: ScopedOutcome) -> str:
    """Return an outcome's label for use inside a sentence, such as "side taken at the end (Japan)"."""
    base_label = selected.outcome.base_label
    words = base_label if base_label == selected.outcome.label else f"{base_label} at the end"
    label = replace(selected, outcome=replace(selected.outcome, label=words)).label
    return label[:1].lower() + label[1:]


def _choose_binary_outcome(
    parser: ExpressionParser, resolver: OutcomeResolver, selected: ScopedOutcome, is_change: bool
) -> ScopedOutcome:
    """Return the binary outcome that `P(name)` refers to. Of several, it is the one in the last year."""
    scope = "" if selected.scope == ALL else f".{selected.scope}"
    names = (selected.outcome.name, *selected.alternatives)
    candidates = [resolver.resolve(name + scope, parser.location_at(1)) for name in names]
    events = [candidate for candidate in candidates if _is_binary_outcome(candidate)]
    if is_change or not events:
        term = _format_level_or_change_name(selected.key, is_change)
        message = f"{term} is a number, not true or false; compare it, as in P({term} > 0.4) >= 0.5"
        parser.fail(parser.next_token.column, message)
    chosen = next((event for event in events if event.outcome.when == "end"), events[0])
    return replace(chosen, alternatives=tuple(event.outcome.name for event in events if event is not chosen))


def _is_binary_outcome(selected: ScopedOutcome) -> bool:
    """Return whether an outcome is 0 or 1 in every world, which rules out sums and means over years or units."""
    outcome = selected.outcome
    is_indicator = outcome.equals is not None or RUN_TABLES[outcome.table].column(outcome.column).kind == "flag"
    is_single_event = outcome.when in ("end", "any", "first_ten_years")
    is_single_unit = outcome.across == "only" or len(selected.members) == 1
    return is_indicator and is_single_event and is_single_unit


def _format_level_or_change_name(name: str, is_change: bool) -> str:
    return f"{CHANGE}({name})" if is_change else name
