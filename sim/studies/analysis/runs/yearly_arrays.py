"""`YearlyStudyTableArrays`, which arranges a yearly table as arrays by scenario, world, year and unit.

A unit is a country or a flashpoint. This module is part of the browser bundle, so it must not import pandas.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from sim.common.schema.outcomes import ALL, Array
from sim.common.schema.outcomes.measurement import YearlyTableArrays
from sim.common.schema.outcomes.table_arrays import ALL_YEARS, LAST_YEAR
from sim.errors import InputError, InputProblem, SourceLocation

if TYPE_CHECKING:
    import pandas as pd

    from sim.common.storage.tables import ParquetColumns


@dataclass(frozen=True)
class YearlyStudyTableArrays:
    """One yearly table of a study (`countries`, `theatre` or `flashpoints`) as dense arrays.

    Attributes:
        scenarios: Scenario names in the order of the study.
        replicates: World numbers in ascending order, shape (worlds,).
        present: Whether each world finished, shape (scenarios, worlds).
        arrays: The columns in the layout that `measure_outcome` needs, shape (years, units, scenarios, worlds).
    """

    scenarios: tuple[str, ...]
    replicates: NDArray[Any]
    present: NDArray[np.bool_]
    arrays: YearlyTableArrays

    @classmethod
    def from_frame(
        cls, frame: pd.DataFrame | ParquetColumns, scenarios: Sequence[str], unit_column: str | None, file: str
    ) -> YearlyStudyTableArrays:
        """Create a panel from a stored table.

        Args:
            frame: Table with one row per scenario, world, year and unit.
            scenarios: Scenarios to include, in order.
            unit_column: `country`, `flashpoint`, or None for the regional table.
            file: Location to name in error messages.

        Raises:
            InputError: If a scenario has no worlds, or a world has missing or duplicate rows.
        """
        arrays = _DataFrameBackedArrays(frame, scenarios, unit_column)
        row_counts = arrays.count_rows()
        panel = cls(tuple(scenarios), arrays.replicates, row_counts.sum(axis=(2, 3)) > 0, arrays)
        panel._check_complete(row_counts, file)
        return panel

    @classmethod
    def from_arrays(
        cls, scenarios: Sequence[str], replicates: NDArray[Any], tables: Sequence[YearlyTableArrays]
    ) -> YearlyStudyTableArrays:
        """Create a panel from simulation output, given as one table for each scenario."""
        present = np.ones((len(tables), len(replicates)), np.bool_)
        return cls(tuple(scenarios), replicates, present, _ScenarioStackedArrays(tables))

    @property
    def years(self) -> NDArray[Any]:
        """Years in ascending order."""
        return np.asarray(self.arrays.years)

    @property
    def units(self) -> tuple[str, ...]:
        """Countries or flashpoints in alphabetical order, or `("all",)` for the regional table."""
        return self.arrays.units

    @property
    def shape(self) -> tuple[int, int, int, int]:
        """Number of scenarios, worlds, years and units."""
        return len(self.scenarios), len(self.replicates), len(self.years), len(self.units)

    def has_values(self, column: str) -> bool:
        """Return whether a column has any values."""
        return self.arrays.has_values(column)

    def to_array(self, column: str) -> Array:
        """Return a numeric column with shape (scenarios, worlds, years, units). Unfinished worlds are NaN."""
        return _swap_axis_pairs(self.arrays.get_column(column))

    def indicator(self, column: str, value: str | int) -> Array:
        """Return 1 where a column equals `value` and 0 elsewhere, with shape (scenarios, worlds, years, units)."""
        return _swap_axis_pairs(self.arrays.indicator(column, value))

    def final_indicator(self, column: str, value: str | int) -> Array:
        """Return `indicator` in the last year, with shape (scenarios, worlds, units)."""
        return _swap_axis_pairs(self.arrays.indicator(column, value, LAST_YEAR))[:, :, 0]

    def _check_complete(self, row_counts: NDArray[np.int64], file: str) -> None:
        """Check that each world either has exactly one row per year and unit, or no rows at all."""
        problems = []
        for scenario, present, counts in zip(self.scenarios, self.present, row_counts, strict=True):
            incomplete = present & (counts != 1).any(axis=(1, 2))
            if not present.any():
                problems.append(InputProblem(SourceLocation(file), scenario, "no run of this scenario finished"))
            elif incomplete.any():
                missing = "years" if self.units == (ALL,) else "years, countries or flashpoints"
                message = f"run {int(self.replicates[incomplete][0])} lacks {missing} that other runs have"
                problems.append(InputProblem(SourceLocation(file), scenario, message))
        if problems:
            raise InputError(problems)


class _DataFrameBackedArrays(YearlyTableArrays):
    """Columns of a table in long format, scattered into dense arrays when they are requested."""

    def __init__(self, frame: pd.DataFrame | ParquetColumns, scenarios: Sequence[str], unit_column: str | None) -> None:
        super().__init__()
        self._frame = frame
        self._has_values: dict[str, bool] = {}

        codes, names = _factorize(frame["scenario"])
        positions = {name: index for index, name in enumerate(scenarios)}
        scenario_index = np.array([positions.get(name, -1) for name in names], np.int64)[codes]
        world_index, self.replicates = _factorize(frame["replicate"])
        year_index, self.years = _factorize(frame["year"])
        if unit_column is None:
            unit_index = np.zeros_like(year_index)
            self.units = (ALL,)
        else:
            unit_index, units = _factorize(frame[unit_column])
            self.units = tuple(str(name) for name in units)

        self._shape = (len(scenarios), len(self.replicates), len(self.years), len(self.units))
        self._size = int(np.prod(self._shape))
        self._included = scenario_index >= 0
        indices = [index[self._included] for index in (scenario_index, world_index, year_index, unit_index)]
        self._flat_index = np.ravel_multi_index(tuple(indices), self._shape)

    def count_rows(self) -> NDArray[np.int64]:
        """Return the number of rows for each scenario, world, year and unit."""
        return np.bincount(self._flat_index, minlength=self._size).reshape(self._shape)

    def has_values(self, column: str) -> bool:
        if column not in self._has_values:
            self._has_values[column] = bool(self._frame[column].notna().any())
        return self._has_values[column]

    def get_column(self, column: str) -> Array:
        return self._scatter(self._frame[column].to_numpy(dtype=np.float64))

    def indicator(self, column: str, value: str | int, period: slice = ALL_YEARS) -> Array:
        return self._scatter(np.asarray(self._frame[column] == value, dtype=np.float64))[period]

    def _scatter(self, values: Array) -> Array:
        dense = np.full(self._size, np.nan)
        dense[self._flat_index] = values[self._included]
        return _swap_axis_pairs(dense.reshape(self._shape))


class _ScenarioStackedArrays(YearlyTableArrays):
    """The tables of several scenarios, stacked along a scenario axis when a column is requested."""

    def __init__(self, tables: Sequence[YearlyTableArrays]) -> None:
        super().__init__()
        self._tables = tables
        # As in a stored table, whole years are integers.
        years = np.asarray(tables[0].years)
        self.years = years.astype(np.int32) if (years % 1 == 0).all() else years
        self.units = tables[0].units

    def get_column(self, column: str) -> Array:
        return self._stack([table.get_column(column) for table in self._tables])

    def indicator(self, column: str, value: str | int, period: slice = ALL_YEARS) -> Array:
        return self._stack([table.indicator(column, value, period) for table in self._tables])

    @staticmethod
    def _stack(columns: Sequence[Array]) -> Array:
        return _swap_axis_pairs(np.stack([column.transpose(2, 0, 1) for column in columns]))


def _swap_axis_pairs(values: Array) -> Array:
    """Convert between shapes (scenarios, worlds, years, units) and (years, units, scenarios, worlds), as a view."""
    return values.transpose(2, 3, 0, 1)


def _factorize(column: pd.Series) -> tuple[NDArray[np.int64], NDArray[Any]]:
    """Return the index of each value among the sorted distinct values, and those values."""
    codes, distinct = column.factorize(sort=True)
    return codes.astype(np.int64), np.asarray(distinct)
