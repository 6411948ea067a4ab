"""Parse the condition given to `--where`, such as `hazard > 1 and CHANGE(side.end) <= 0`."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from sim.common.schema.expressions import ComparisonWithConstant, ExpressionParser
from sim.common.schema.outcomes import ALL, Outcome
from sim.common.utils.formatting import MINUS, PERCENT, format_number
from sim.errors import InputError, SourceLocation, collect_input_errors
from sim.model.numerics import Flags, Floats
from sim.studies.analysis.conditions import (
    ExpressionNameResolver,
    format_inline_outcome_label,
    normalise_outcome_scope_syntax,
)

WHERE_OPTION = "--where"


class OutcomeThresholdTerm(NamedTuple):
    """One comparison in a condition, such as `hub_side.end.JPN > 0.4`.

    Attributes:
        outcome: The outcome that is compared.
        scope: "all", or the code of a country or flashpoint.
        is_change: Whether the outcome's difference from the first scenario is compared, instead of its level.
        threshold: The operator and the value to compare with.
        scope_name: Name of the country or flashpoint. Empty for the whole region.
    """

    outcome: Outcome
    scope: str
    is_change: bool
    threshold: ComparisonWithConstant
    scope_name: str = ""

    def is_met_by(self, values: Floats) -> Flags:
        """Return whether each value satisfies the comparison. Missing values never do."""
        return np.asarray(self.threshold.is_met_by(values))

    def describe(self, baseline_title: str) -> str:
        """Return the comparison as a clause, given the title of the first scenario."""
        subject = format_inline_outcome_label(self.outcome, self.scope_name)
        if self.is_change:
            subject = f"the change of {subject} from {baseline_title}"
        value = f"{self._display_factor * self.threshold.value:g}".replace("-", MINUS)
        return f"{subject} is {self.threshold.operator_text} {value}{self._display_unit}"

    def format_range(self, values: Floats) -> str:
        """Format the smallest and largest of the values, in the unit of the threshold."""
        low = format_number(float(self._display_factor * values.min()), 4)
        high = format_number(float(self._display_factor * values.max()), 4)
        return f"{low} to {high}{self._display_unit}"

    @property
    def _display_factor(self) -> int:
        return 100 if self.outcome.display == "percent" else 1

    @property
    def _display_unit(self) -> str:
        if self.outcome.display != "percent":
            return ""
        return " points" if self.is_change else PERCENT


def parse_run_condition(text: str, resolver: ExpressionNameResolver) -> tuple[OutcomeThresholdTerm, ...]:
    """Parse comparisons joined by "and".

    Raises:
        InputError: If the condition is invalid. Each problem is reported with its column.
    """
    parser = ExpressionParser(normalise_outcome_scope_syntax(text), SourceLocation(WHERE_OPTION, 1))
    terms = []
    while True:
        term = _parse_threshold_term(parser, resolver)
        if term is not None:
            terms.append(term)
        if parser.next_token.kind == "end":
            break
        if parser.next_token.text.casefold() != "and":
            parser.fail_expected("'and' or the end")
        parser.consume("name", "and")
    if parser.problems:
        raise InputError(parser.problems)
    return tuple(terms)


def _parse_threshold_term(parser: ExpressionParser, resolver: ExpressionNameResolver) -> OutcomeThresholdTerm | None:
    """Parse one comparison. If its outcome is unknown, record the problem in the parser and return None."""
    name, is_change = parser.parse_term()
    outcome = None
    code = ""
    with collect_input_errors(parser.problems):
        stem, code = resolver.split_name(parser, name)
        outcome = resolver.resolve_outcome(parser, name, stem)
    threshold = parser.parse_threshold(allow_percent=outcome is None or outcome.is_fraction)
    if outcome is None:
        return None
    if not code:
        return OutcomeThresholdTerm(outcome, ALL, is_change, threshold)
    return OutcomeThresholdTerm(outcome, code, is_change, threshold, resolver.scope_names[outcome.table][code])
