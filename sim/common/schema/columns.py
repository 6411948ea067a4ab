"""Classes and helper functions for describing the columns of a stored table."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal, NamedTuple

ColumnKind = Literal["text", "flag", "integer", "number", "year", "cell"]
"""Data type of a column.

A `flag` is a Boolean, an `integer` has 32 bits and a `number` is a 64-bit float. A `year` is stored as an integer if
all its values are whole. A `cell` column is stored as text or as numbers, depending on its content.
"""


@dataclass(frozen=True, slots=True)
class ColumnSpec:
    """Description of one column of a table.

    Attributes:
        name: Column name in the file.
        kind: Data type.
        unit: Key of the unit in the codebook. Empty for text and flags.
        meaning: Short description of the values.
        low: Smallest allowed value, or None.
        high: Largest allowed value, or None.
        missing: Whether values may be missing.
    """

    name: str
    kind: ColumnKind
    unit: str
    meaning: str
    low: float | None = None
    high: float | None = None
    missing: bool = False


class ExtraColumnInfo(NamedTuple):
    """Description of a column that is not in the schema because it is named after a parameter or a custom record.

    Attributes:
        unit: Key of the unit in the codebook.
        meaning: Short description of the values. May be empty.
        name: Short name, for labels that are too narrow for the description.
        owner: The country, posture or policy that the parameter belongs to, if any.
        aggregation: How the values were aggregated over the years, if they were.
    """

    unit: str
    meaning: str
    name: str
    owner: str = ""
    aggregation: str = ""


@dataclass(frozen=True, slots=True)
class TableSpec:
    """Description of one table of a study.

    Attributes:
        name: File name without its extension.
        meaning: What one row represents.
        key: Columns that identify a row. Rows are sorted by them.
        columns: Columns in file order.
        extra_columns: Template for any additional columns, such as one per outcome. None if none are allowed.
    """

    name: str
    meaning: str
    key: tuple[str, ...]
    columns: tuple[ColumnSpec, ...]
    extra_columns: ColumnSpec | None = None

    def column(self, name: str) -> ColumnSpec:
        """Return the column with a given name, or raise `KeyError`."""
        for column in self.columns:
            if column.name == name:
                return column
        raise KeyError(f"table {self.name} has no column {name}")


def define_table(
    name: str, meaning: str, key: str, *columns: ColumnSpec, extra_columns: ColumnSpec | None = None
) -> TableSpec:
    """Define a table. `key` lists the key columns, separated by spaces."""
    return TableSpec(name, meaning, tuple(key.split()), columns, extra_columns)


def define_text_column(name: str, meaning: str) -> ColumnSpec:
    """Define a column of strings."""
    return ColumnSpec(name, "text", "", meaning)


def define_boolean_column(name: str, meaning: str) -> ColumnSpec:
    """Define a Boolean column."""
    return ColumnSpec(name, "flag", "", meaning)


def define_integer_column(name: str, meaning: str, low: float = 0, high: float | None = None) -> ColumnSpec:
    """Define an integer column."""
    return ColumnSpec(name, "integer", "count", meaning, low, high)


def define_float_column(
    name: str,
    meaning: str,
    unit: str = "own",
    low: float | None = None,
    high: float | None = None,
    *,
    missing: bool = True,
) -> ColumnSpec:
    """Define a floating-point column that may have missing values. The unit `own` means that it varies by row."""
    return ColumnSpec(name, "number", unit, meaning, low, high, missing)


def define_required_float_column(
    name: str,
    meaning: str,
    unit: str = "own",
    low: float | None = None,
    high: float | None = None,
) -> ColumnSpec:
    """Define a floating-point column that has no missing values."""
    return define_float_column(name, meaning, unit, low, high, missing=False)


def define_fraction_column(name: str, meaning: str, *, missing: bool = False) -> ColumnSpec:
    """Define a column of fractions between 0 and 1."""
    return define_float_column(name, meaning, "share", 0, 1, missing=missing)


def define_probability_column(name: str, meaning: str) -> ColumnSpec:
    """Define a column of probabilities."""
    return define_required_float_column(name, meaning, "probability", 0, 1)


def define_interval_columns(name: str, of: str, unit: str = "own") -> tuple[ColumnSpec, ColumnSpec]:
    """Define the columns `NAME_low` and `NAME_high` for the interval that `of` describes.

    If `name` is empty, the columns are called `low` and `high`.
    """
    prefix = f"{name}_" if name else ""
    return (
        define_float_column(f"{prefix}low", f"lower end of {of}", unit),
        define_float_column(f"{prefix}high", f"upper end of {of}", unit),
    )
