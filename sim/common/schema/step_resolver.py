"""Resolve the names that a policy's condition can read, such as `member`, `alignment.Japan` or `war.taiwan`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, NoReturn

from sim.common.parsing.flashpoint_names import find_flashpoint
from sim.common.schema.columns import ColumnSpec, define_boolean_column
from sim.common.schema.outcome_resolver import OUTCOME_ALIASES, split_outcome_name, standardise_outcome_spelling
from sim.common.schema.outcomes import YEAR_SEPARATOR
from sim.common.schema.tables import RUN_TABLES
from sim.errors import InputError, InputProblem, SourceLocation, suggest_similar_name

if TYPE_CHECKING:
    from sim.common.parsing.country_resolver import CountryResolver

YEAR = "year"

CRISIS_SEVERITIES = {"crisis": 1, "serious_crisis": 2, "war": 3}
"""The events that a condition can name, each with the lowest `severity` that counts."""

_BINARY_NUMBERS = ("nuclear", "fallen", "hub_fights", "hub_blocks", "war")
"""Columns of numbers that can stand without a comparison, and then mean `> 0`."""

_OUTCOME_SUFFIXES = ("end", "mean", "sum", "ever", "ten_years")
_EXAMPLES = "member, alignment.Japan, pact_in_force or serious_crisis"


@dataclass(frozen=True)
class StepValue:
    """A value of one recorded step.

    Attributes:
        table: `countries`, `theatre` or `flashpoints`.
        column: The column of that table, or one of `CRISIS_SEVERITIES`.
        units: The countries whose mean is meant, or the flashpoint. Empty for each country, or for any flashpoint.
    """

    table: str
    column: ColumnSpec
    units: tuple[str, ...] = ()

    @property
    def is_event(self) -> bool:
        """Whether it is one of `CRISIS_SEVERITIES`."""
        return self.table == "flashpoints" and self.column.name in CRISIS_SEVERITIES

    @property
    def recorded_column(self) -> str:
        """The column from which it is read."""
        return "severity" if self.is_event else self.column.name

    @property
    def is_for_each_country(self) -> bool:
        """Whether it is a country's column without the name of a country."""
        return self.table == "countries" and not self.units

    @property
    def is_binary(self) -> bool:
        """Whether it can stand without a comparison."""
        return self.column.kind == "flag" or self.column.name in _BINARY_NUMBERS


def _list_step_values() -> dict[str, list[StepValue]]:
    """Return the meanings of each name. `war` and `deterrence` have two, and the first is preferred."""
    values = {
        name: [StepValue("flashpoints", define_boolean_column(name, name.replace("_", " ")))]
        for name in CRISIS_SEVERITIES
    }
    values[YEAR] = [StepValue("theatre", RUN_TABLES["theatre"].column(YEAR))]
    for name in ("countries", "theatre", "flashpoints"):
        table = RUN_TABLES[name]
        for column in table.columns:
            if column.name not in table.key and not column.legacy:
                values.setdefault(column.name, []).append(StepValue(name, column))

    values["flashpoint_deterrence"] = [value for value in values["deterrence"] if value.table == "flashpoints"]
    values["conquered"] = values["fallen"]
    for alias, outcome in OUTCOME_ALIASES.items():
        values.setdefault(alias, values[outcome.partition(".")[0]])
    return values


_STEP_VALUES = _list_step_values()


@dataclass(frozen=True)
class StepValueResolver:
    """The values that a condition can read in a scenario. Scopes are written as for outcomes.

    Attributes:
        countries: The countries and groups.
        flashpoints: The names of the flashpoints, by key.
    """

    countries: CountryResolver
    flashpoints: Mapping[str, str]

    def resolve(self, text: str, location: SourceLocation) -> StepValue:
        """Return the value that a name refers to.

        Raises:
            InputError: If the name is unknown, or its scope does not fit it.
        """
        name, scope, year = split_outcome_name(text, lambda stem: standardise_outcome_spelling(stem) in _STEP_VALUES)
        if not name:
            _fail_unknown(text, location)
        if year is not None:
            _fail(location, f"a condition reads the last step; instead of '{YEAR_SEPARATOR}', set 'start' or 'end'")
        suffix, dot, rest = scope.partition(".")
        if suffix in _OUTCOME_SUFFIXES:
            _fail(location, f"a condition reads the last step, so it takes no '.{suffix}'", f"{name}{dot}{rest}")

        meanings = _STEP_VALUES[standardise_outcome_spelling(name)]
        first = meanings[0]
        if not scope:
            if first.table == "flashpoints" and not first.is_event:
                _fail(location, f"{name} needs a flashpoint", f"{name}.{next(iter(self.flashpoints), '')}")
            return first
        for value in meanings:
            if units := self._find_units(value.table, scope):
                return replace(value, units=units)
        raise InputError([InputProblem(location, "", *self._explain_scope(name, first.table, scope))])

    def _explain_scope(self, name: str, table: str, scope: str) -> tuple[str, str | None]:
        """Return why a scope does not fit a column, and a suggestion."""
        if table == "theatre":
            return f"{name} is recorded only for the whole region", name
        if table == "countries":
            return self.countries.explain(scope)
        message = f"{name} is recorded by flashpoint ({', '.join(self.flashpoints)}), not for '{scope}'"
        return message, suggest_similar_name(scope, self.flashpoints)

    def _find_units(self, table: str, scope: str) -> tuple[str, ...] | None:
        if table == "countries":
            return self.countries.find_members(scope)
        flashpoint = find_flashpoint(scope, self.flashpoints) if table == "flashpoints" else None
        return (flashpoint,) if flashpoint else None


def _fail_unknown(text: str, location: SourceLocation) -> NoReturn:
    message = f"unknown name '{text}'"
    first, dot, rest = text.partition(".")
    if standardise_outcome_spelling(rest) in _STEP_VALUES:  # the column was written last, as in `Japan.alignment`
        _fail(location, message, f"{rest}.{first}")
    if suggestion := suggest_similar_name(first, _STEP_VALUES):
        _fail(location, message, f"{suggestion}{dot}{rest}")
    _fail(location, f"{message}; a condition reads a yearly column or an event, such as {_EXAMPLES}")


def _fail(location: SourceLocation, message: str, suggestion: str | None = None) -> NoReturn:
    raise InputError([InputProblem(location, "", message, suggestion)])
