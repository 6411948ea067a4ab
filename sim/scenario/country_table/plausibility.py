"""Recognise numbers in a country table that are out of bounds, in another unit, or meant as an increase."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from sim.common.parsing.scalars import is_fraction_unit
from sim.common.parsing.table_numbers import has_plus_sign, read_scale
from sim.common.parsing.unit_check import PlausibleSizes, find_doubts
from sim.evidence.loader import Evidence
from sim.evidence.records import CountryRecord
from sim.scenario.country_table.cells import DISTANCE_UNIT, advise_on_relative_change, has_percent_sign
from sim.scenario.country_table.columns import label_parameter_unit
from sim.scenario.country_table.header import CellError, ParameterColumn
from sim.scenario.validation.units import SIGNED_UNITS, find_plausible_sizes


@dataclass(frozen=True)
class EnteredNumber:
    """A number that the user has entered in a cell.

    Attributes:
        number: The number, in the unit of the parameter.
        text: The text of the cell.
        column: The column of the cell.
        country: The country of the cell.
        known: The country's values in the evidence, in the scenario, and in the edition that the table comes from.
        evidence: The evidence of the scenario.
    """

    number: float
    text: str
    column: ParameterColumn
    country: CountryRecord
    known: Sequence[float]
    evidence: Evidence

    def check(self) -> None:
        """Raise a `CellError` if the number is out of bounds, or is written like an increase."""
        number, name = self.number, self.column.name
        unit = self.evidence.units[self.evidence.definitions[name].unit]
        if unit.minimum <= number <= unit.maximum:
            if has_plus_sign(self.text) and unit.name not in SIGNED_UNITS:
                raise CellError(f"'{self.text}' looks like an increase; {advise_on_relative_change(name)}")
            return
        message = f"must be between {unit.minimum:g} and {unit.maximum:g}, not {number:g}"
        could_be_percent = is_fraction_unit(unit.name) and unit.minimum <= number / 100 <= unit.maximum
        if could_be_percent and not has_percent_sign(self.text) and not self.column.in_percent:
            raise CellError(f"{message}; for {number:g} per cent, write {number / 100:g} or {number:g}%")
        advice = f"; {advise_on_relative_change(name)}" if number < 0 <= unit.minimum else ""
        raise CellError(f"{message} (unit: {label_parameter_unit(name, self.evidence)}){advice}")

    @property
    def has_unit(self) -> bool:
        """Whether the cell states its unit, as `0.3%` and `4.2 billion` do."""
        return has_percent_sign(self.text) or bool(read_scale(self.text)) or self.text.endswith(DISTANCE_UNIT)


def find_ambiguous_cells(cells: Sequence[EnteredNumber]) -> Iterator[tuple[int, CellError]]:
    """Judge the numbers without a unit in the columns of one parameter. Yield each refused one's position and error."""
    numbers = []
    for cell in cells:
        if cell.column.in_percent:
            numbers.append((100 * cell.number, PlausibleSizes("%", low=1)))
        else:
            sizes = find_plausible_sizes(cell.column.name, cell.known, cell.evidence, cell.country)
            numbers.append((cell.number, sizes))
    for index, doubt in find_doubts(numbers).items():
        yield index, CellError(doubt.explain([numbers[index][0]]))
