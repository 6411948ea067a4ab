"""Parse outcome names such as `side.end.JPN` and conditions such as `P(pact_in_force) >= 0.5`."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Literal

import numpy as np
from numpy.typing import NDArray

from sim.common.parsing.country_names import to_country_code
from sim.common.schema.expressions import (
    CHANGE,
    ComparisonWithConstant,
    ExpressionParser,
    ExpressionToken,
    list_outcome_names_without_suffix,
    match_outcome_names,
    resolve_outcome_name,
)
from sim.common.schema.manifest import Manifest, find_common_year_range
from sim.common.schema.outcome_catalogue import build_outcome_catalogue
from sim.common.schema.outcomes import UNIT_COLUMNS, YEAR_SEPARATOR, Outcome
from sim.common.schema.tables import RUN_TABLES
from sim.common.utils.formatting import (
    format_fixed_decimals,
    format_outcome_difference,
    format_percent,
    format_with_thousands_separator,
    join_words,
)
from sim.common.utils.statistics import mean_with_confidence_interval, wilson_interval
from sim.errors import SourceLocation, suggest_similar_name
from sim.evidence.loader import Evidence
from sim.scenario.models import Scenario
from sim.studies.simulation.measurement import OutcomeToMeasure
from sim.studies.simulation.provenance import extract_evidence_for_analysis

_EXAMPLE = 'as "P(pact_in_force) >= 0.5" or "MEAN(side.end.JPN) > 0.4"'

_MAX_LISTED_OUTCOMES = 6
"""An error about an unknown outcome lists the valid ones if there are at most this many."""

_SCOPE_SUFFIX = re.compile(r"(?<=\w)(?:\s+of\s+(?:the\s+)?|\s*\[\s*)([^\W\d][^<>=()\[\],%]*?)\s*\]?\s*(?=[<>=),]|$)")


def normalise_outcome_scope_syntax(text: str) -> str:
    """Rewrite `side.end of JPN` and `side.end[JPN]` as `side.end.JPN`."""
    return _SCOPE_SUFFIX.sub(lambda match: f".{'_'.join(match[1].split())} ", text).rstrip()


@dataclass(frozen=True)
class ExpressionNameResolver:
    """Resolves the names in an expression to the outcomes, countries and flashpoints of a scenario or sweep.

    Attributes:
        scenario: Scenario name, or "the sweep", for error messages.
        years: First and last year of the scenario. None for a sweep, whose outcome names include their years.
        outcomes: Valid outcomes by name.
        scope_names: For each table, the names of its countries or flashpoints by code.
    """

    scenario: str
    years: tuple[int, int] | None
    outcomes: Mapping[str, Outcome]
    scope_names: Mapping[str, Mapping[str, str]]

    @classmethod
    def for_scenario(cls, scenario: Scenario, evidence: Evidence) -> ExpressionNameResolver:
        """Create a resolver for all outcomes of a scenario."""
        years = (scenario.start, scenario.end)
        outcomes = build_outcome_catalogue(
            evidence.postures, extract_evidence_for_analysis(evidence, scenario.include), years
        )
        countries = {code: evidence.countries[code].name for code in scenario.include}
        flashpoints = {code: evidence.flashpoints[code].name for code in sorted(evidence.flashpoints)}
        return cls(scenario.name, years, outcomes, {"countries": countries, "flashpoints": flashpoints, "theatre": {}})

    @classmethod
    def for_sweep(cls, manifest: Manifest) -> ExpressionNameResolver:
        """Create a resolver for the outcomes and countries that a sweep measured."""
        postures = [posture.name for posture in manifest.facts.postures]
        catalogue = build_outcome_catalogue(postures, manifest.facts, find_common_year_range(manifest))
        outcomes = {name: catalogue[name] for name in manifest.options["outcomes"]}
        countries = {code: manifest.country(code) for code in manifest.options["countries"]}
        return cls("the sweep", None, outcomes, {"countries": countries, "flashpoints": {}, "theatre": {}})

    def split_name(
        self, parser: ExpressionParser, name: ExpressionToken, others: Collection[str] = ()
    ) -> tuple[str, str]:
        """Split a name into an outcome, which may lack its suffix, and the code of a country or flashpoint.

        Args:
            parser: Parser that reports errors.
            name: The name as written.
            others: Additional names to suggest if this one is unknown.

        Returns:
            The outcome and the code, which is empty for the whole region.
        """
        if match_outcome_names(name.text, self.outcomes):
            return name.text, ""
        head, _, tail = name.text.rpartition(".")
        matches = match_outcome_names(head, self.outcomes)
        stems = list_outcome_names_without_suffix(self.outcomes)
        if tail in stems:  # The outcome was written last, as in `JPN.side`.
            parser.fail(name.column, self._describe_unknown(name.text, tail), tail)
        if not matches:
            candidates = [*self.outcomes, *stems, *others]
            if "@" in name.text and (dated := [other for other in candidates if "@" in other]):
                candidates = dated  # a suggestion should not drop the year
                head = name.text.partition("@")[0]
            suggestion = suggest_similar_name(name.text, candidates) or suggest_similar_name(head, candidates)
            parser.fail(name.column, self._describe_unknown(name.text, suggestion), suggestion)
        scope = name._replace(text=tail, column=name.column + len(head) + 1)
        return head, self.resolve_scope(parser, scope, self.outcomes[matches[0]], head)

    def resolve_scope(self, parser: ExpressionParser, token: ExpressionToken, outcome: Outcome, stem: str = "") -> str:
        """Return the code of the country or flashpoint that a token names.

        Args:
            parser: Parser that reports errors.
            token: A code in any case, or a country name with underscores for spaces.
            outcome: The outcome that the scope applies to.
            stem: The text before the token, if the token could also be a misspelt outcome suffix.
        """
        scopes = self.scope_names[outcome.table]
        if not scopes:
            parser.fail(token.column, f"{outcome.name} describes the whole region; remove '{token.text}'")
        codes = {code.casefold(): code for code in scopes}
        if token.text.casefold() in codes:
            return codes[token.text.casefold()]
        country_code = to_country_code(token.text.replace("_", " "))
        if country_code not in scopes:
            message = f"'{token.text}' is not a {UNIT_COLUMNS[outcome.table]} in {self.scenario}"
            candidates = list(scopes)
            if stem:
                message += f", nor a suffix of {stem}"
                candidates += [name.removeprefix(f"{stem}.") for name in self.outcomes if name.startswith(f"{stem}.")]
            parser.fail(token.column, message, suggest_similar_name(token.text, candidates))
        return country_code

    def resolve_outcome(self, parser: ExpressionParser, name: ExpressionToken, stem: str) -> Outcome:
        """Return the outcome that `stem` names. Errors point to the token `name`."""
        full_name = resolve_outcome_name(stem, self.outcomes, parser.location_at(name.column), self.years)
        return self.outcomes[full_name or stem]

    def _describe_unknown(self, name: str, suggestion: str | None) -> str:
        """Return the error message for an unknown outcome, listing the valid ones if nothing can be suggested."""
        message = f"unknown outcome '{name}'"
        valid_names = [outcome for outcome in self.outcomes if YEAR_SEPARATOR not in outcome]
        if not suggestion and len(valid_names) <= _MAX_LISTED_OUTCOMES:
            message += f"; {self.scenario} has {join_words(valid_names)}"
        return message


@dataclass(frozen=True)
class OutcomeThresholdCondition:
    """A threshold on the probability or the mean of an outcome, such as `P(side.end.JPN > 0.4) >= 0.5`.

    Attributes:
        statistic: `P` for the share of worlds in which `event` occurs, or `MEAN` for the mean over worlds.
        quantity: The outcome and scope to read from each world.
        outcome: Definition of that outcome.
        scope_name: Name of the country or flashpoint. Empty for the region.
        is_change: Whether the value is the difference from the same world in another scenario.
        event: Test applied to each world. None if the outcome is already 0 or 1, and for a mean.
        bound: Test applied to the probability or mean.
        note: Says which outcome was chosen if the name was ambiguous, and is otherwise empty.
    """

    statistic: Literal["P", "MEAN"]
    quantity: OutcomeToMeasure
    outcome: Outcome
    scope_name: str
    is_change: bool
    event: ComparisonWithConstant | None
    bound: ComparisonWithConstant
    note: str = field(default="", compare=False)

    def __str__(self) -> str:
        term = _format_level_or_change_name(".".join((self.quantity.outcome, *self.quantity.scopes)), self.is_change)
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

    @property
    def is_percentage(self) -> bool:
        """Whether the statistic is displayed in per cent."""
        return self.statistic == "P" or self.outcome.display == "percent"

    @property
    def axis_label(self) -> str:
        """Description of the statistic, for the axis of a figure."""
        phrase = format_inline_outcome_label(self.outcome, self.scope_name)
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


def parse_outcome_condition(text: str, resolver: ExpressionNameResolver) -> OutcomeThresholdCondition:
    """Parse the condition given to `--until`.

    Raises:
        InputError: If the condition is invalid. The error gives the column.
    """
    parser = ExpressionParser(normalise_outcome_scope_syntax(text), SourceLocation("--until", 1), _EXAMPLE)
    statistic = parser.consume("name", "P or MEAN")
    if statistic.text not in ("P", "MEAN"):
        message = f"must begin with P or MEAN, not '{statistic.text}'; write {_EXAMPLE}"
        parser.fail(statistic.column, message, suggest_similar_name(statistic.text, ("P", "MEAN")))
    is_probability = statistic.text == "P"

    # Inside the brackets: an outcome and, for a probability, an optional comparison.
    parser.consume("mark", "'('", "(")
    name, is_change = parser.parse_term()
    stem, scope = resolver.split_name(parser, name)
    has_event = is_probability and parser.next_token.kind == "operator"
    note = ""
    if is_probability and not has_event:
        stem, note = _resolve_binary_outcome(parser, resolver, stem, scope, is_change)
    outcome = resolver.resolve_outcome(parser, name, stem)
    event = parser.parse_threshold(allow_percent=outcome.is_fraction) if has_event else None
    parser.consume("mark", "')'", ")")

    bound_column = parser.next_token.column
    bound = parser.parse_threshold(allow_percent=is_probability or outcome.is_fraction)
    if parser.next_token.kind != "end":
        parser.fail(parser.next_token.column, f"unexpected {parser.next_token} after the end of the condition")
    if is_probability and not 0.0 <= bound.value <= 1.0:
        parser.fail(bound_column, f"{bound.value:g} is not a probability, which must be in the range 0 to 1")

    return OutcomeThresholdCondition(
        statistic="P" if is_probability else "MEAN",
        quantity=OutcomeToMeasure(outcome.name, (scope,) if scope else ()),
        outcome=outcome,
        scope_name=resolver.scope_names[outcome.table][scope] if scope else "",
        is_change=is_change,
        event=event,
        bound=bound,
        note=note,
    )


def format_inline_outcome_label(outcome: Outcome, scope_name: str) -> str:
    """Return an outcome's label for use inside a sentence, such as "side taken at the end (Japan)"."""
    label = outcome.label.replace(", end", " at the end")
    phrase = label[:1].lower() + label[1:]
    return f"{phrase} ({scope_name})" if scope_name else phrase


def _resolve_binary_outcome(
    parser: ExpressionParser, resolver: ExpressionNameResolver, stem: str, scope: str, is_change: bool
) -> tuple[str, str]:
    """Return the binary outcome that `P(stem)` refers to, and a note if there were several candidates."""
    matches = match_outcome_names(stem, resolver.outcomes)
    events = [name for name in matches if _is_binary_outcome(resolver.outcomes[name], scope)]
    if is_change or not events:
        example = _format_level_or_change_name(f"{matches[0]}.{scope}" if scope else matches[0], is_change)
        term = _format_level_or_change_name(stem, is_change)
        message = f"{term} is a number, not true or false; compare it, as in P({example} > 0.4) >= 0.5"
        parser.fail(parser.next_token.column, message)
    if len(events) == 1:
        return events[0], ""
    chosen = next((name for name in events if resolver.outcomes[name].when == "end"), stem)
    others = ", ".join(name for name in events if name != chosen)
    return chosen, f"{stem} is read as {chosen} (others: {others})"


def _is_binary_outcome(outcome: Outcome, scope: str) -> bool:
    """Return whether an outcome is 0 or 1 in every world, which rules out sums and means over years or units."""
    is_indicator = outcome.equals is not None or RUN_TABLES[outcome.table].column(outcome.column).kind == "flag"
    is_single_event = outcome.when in ("end", "any", "first_ten_years")
    is_single_unit = outcome.across == "only" or bool(scope)
    return is_indicator and is_single_event and is_single_unit


def _format_level_or_change_name(name: str, is_change: bool) -> str:
    return f"{CHANGE}({name})" if is_change else name
