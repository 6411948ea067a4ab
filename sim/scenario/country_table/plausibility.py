"""Recognise numbers in a country table that are out of bounds, in another unit, or meant as an increase."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from sim.common.parsing.scalars import is_fraction_unit
from sim.common.parsing.table_numbers import has_plus_sign, read_scale
from sim.common.parsing.unit_check import PlausibleSizes
from sim.evidence.loader import Evidence
from sim.evidence.records import MeasurementUnit
from sim.scenario.country_table.cells import advise_on_relative_change, has_percent_sign
from sim.scenario.country_table.columns import label_parameter_unit
from sim.scenario.country_table.header import CellError, ParameterColumn
from sim.scenario.validation.units import SIGNED_UNITS, find_plausible_sizes

_TROOP_UNIT = "thousand_persons"
_SCALED_UNITS = ("billion_usd", "billion_intl_usd", "km")
_WARNING_FACTOR = 30


class UnitError(CellError):
    """A number is within its bounds, but was probably written in another unit."""


@dataclass(frozen=True)
class EnteredNumber:
    """A number that the user has entered in a cell.

    Attributes:
        number: The number, in the unit of the parameter.
        text: The text of the cell.
        column: The column of the cell.
        default: The country's value in the evidence.
        known: The country's values in the evidence, in the scenario, and in the edition that the table comes from.
        evidence: The evidence of the scenario.
    """

    number: float
    text: str
    column: ParameterColumn
    default: float
    known: Sequence[float]
    evidence: Evidence

    def check(self) -> str:
        """Return a warning if the number is doubtful, and otherwise an empty string.

        Raises:
            CellError: The number is out of bounds, or almost certainly not what the user means.
        """
        self._check_bounds()
        if has_plus_sign(self.text) and self._unit.name not in SIGNED_UNITS:
            raise CellError(f"'{self.text}' looks like an increase; {advise_on_relative_change(self.column.name)}")
        if has_percent_sign(self.text):
            return ""
        if self.column.in_percent:
            doubt = PlausibleSizes("%", low=1).explain_doubt(100 * self.number)
        else:
            doubt = find_plausible_sizes(self.column.name, self.known, self.evidence).explain_doubt(self.number)
        if doubt and not read_scale(self.text):
            raise UnitError(doubt)
        distance = f"{self.number:g} is far from the default, {self.default:g} (unit: {self._label})"
        return f"{distance}; check the unit" if self._is_doubtful() else ""

    @cached_property
    def _unit(self) -> MeasurementUnit:
        return self.evidence.units[self.evidence.definitions[self.column.name].unit]

    @cached_property
    def _label(self) -> str:
        return label_parameter_unit(self.column.name, self.evidence)

    @cached_property
    def _observed(self) -> list[float]:
        """The values of all countries."""
        return [country.parameters[self.column.name].value for country in self.evidence.countries.values()]

    def _exceeds_own(self, factor: float) -> bool:
        return abs(self.number) > factor * max(map(abs, self.known))

    def _exceeds_all(self, factor: float) -> bool:
        return abs(self.number) > factor * max(map(abs, [*self._observed, *self.known]))

    def _is_below_own(self, factor: float) -> bool:
        return 0 < abs(self.number) < min(map(abs, self.known)) / factor

    def _check_bounds(self) -> None:
        number, unit = self.number, self._unit
        if unit.minimum <= number <= unit.maximum:
            return
        message = f"must be between {unit.minimum:g} and {unit.maximum:g}, not {number:g}"
        could_be_percent = is_fraction_unit(unit.name) and unit.minimum <= number / 100 <= unit.maximum
        if could_be_percent and not has_percent_sign(self.text) and not self.column.in_percent:
            raise CellError(f"{message}; for {number:g} per cent, write {number / 100:g} or {number:g}%")
        if number < 0 <= unit.minimum:
            raise CellError(f"{message} (unit: {self._label}); {advise_on_relative_change(self.column.name)}")
        raise CellError(f"{message} (unit: {self._label})")

    def _is_doubtful(self) -> bool:
        """Return whether the number may be in another unit, although it could also be an extreme what-if."""
        if self._unit.name == _TROOP_UNIT:  # in persons or in millions
            return (self.number >= 1 and self._exceeds_own(100)) or self._is_below_own(500)
        if self._unit.name in _SCALED_UNITS:
            return self._exceeds_own(_WARNING_FACTOR) or self._is_below_own(_WARNING_FACTOR)
        if self._exceeds_own(_WARNING_FACTOR) and self._exceeds_all(3):
            return not (is_fraction_unit(self._unit.name) and abs(self.number) <= 1)
        # A small share is an ordinary way to switch something off.
        return not is_fraction_unit(self._unit.name) and self._is_below_own(_WARNING_FACTOR)
