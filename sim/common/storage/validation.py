"""Check Arrow tables against their schema and convert them to a canonical form."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from sim.common.schema.columns import ColumnSpec, TableSpec
from sim.common.schema.migrations.retired import add_retired_columns
from sim.common.schema.registry import find_table_schema, get_table_schema


class TableSchemaError(ValueError):
    """A table does not match its schema. The message lists every violation."""


def arrow_type(column: ColumnSpec, *, whole_years: bool = True) -> pa.DataType:
    """Return the Arrow type in which a column is stored."""
    types = {
        "text": pa.string(),
        "flag": pa.bool_(),
        "integer": pa.int32(),
        "number": pa.float64(),
        "year": pa.int32() if whole_years else pa.float64(),
    }
    return types[column.kind]


def make_empty_table(name: str) -> pa.Table:
    """Return a table that has the columns of the named schema and no rows."""
    return pa.table({column.name: pa.array([], arrow_type(column)) for column in get_table_schema(name).columns})


def conform_to_schema(name: str, table: pa.Table, *, is_stored: bool = False) -> pa.Table:
    """Return a table with the column order, types and row order of its schema, so equal content gives equal bytes.

    A table that has no schema is returned with the same content.

    Args:
        name: Name of the table.
        table: Its content.
        is_stored: Whether the table was read from a study. It may then have retired columns, and an absent column
            outside the key is filled with missing values. A new table must have exactly today's columns.

    Raises:
        TableSchemaError: If the table does not match its schema.
    """
    schema = find_table_schema(name)
    if schema is None:
        return table.combine_chunks()
    if is_stored:
        schema = add_retired_columns(schema, table.column_names)
        table = _fill_absent_columns(schema, table)
    schema = _add_extra_columns_to_schema(schema, table)
    if is_stored:
        schema = _allow_missing_values(schema)

    expected = dict.fromkeys(column.name for column in schema.columns)
    present = set(table.column_names)
    errors = [f"column '{column}' is missing" for column in expected if column not in present]
    errors += [f"column '{column}' is unknown" for column in table.column_names if column not in expected]
    columns: list[pa.ChunkedArray] = []
    for column in schema.columns:
        if column.name not in present:
            continue
        try:
            values = _cast_column(column, table[column.name])
        except (pa.ArrowInvalid, pa.ArrowNotImplementedError) as error:
            errors.append(f"column '{column.name}' is not {column.kind}: {error}")
            continue
        columns.append(values)
        errors += _find_invalid_column_values(column, values)
    if errors:
        raise TableSchemaError("\n".join(f"table {name}: {error}" for error in errors))

    result = pa.table(columns, names=list(expected))
    if not _is_strictly_sorted(result, schema.key):
        result = result.sort_by([(key, "ascending") for key in schema.key])
        if not _is_strictly_sorted(result, schema.key):
            raise TableSchemaError(f"table {name}: two rows have the same {', '.join(schema.key)}")
    return result.combine_chunks()


def conform_stored_column(name: str, column: str, table: pa.Table) -> pa.ChunkedArray:
    """Return one column as `conform_to_schema` would, but in the order of `table`, which may lack the other columns.

    Raises:
        KeyError: If neither the schema nor the table has the column.
        TableSchemaError: If the column does not match its schema.
    """
    schema = add_retired_columns(get_table_schema(name), table.column_names)
    schema = _allow_missing_values(_add_extra_columns_to_schema(schema, table))
    spec = {spec.name: spec for spec in schema.columns}[column]
    values = _cast_column(
        spec, table[column] if column in table.column_names else _make_absent_column(spec, len(table))
    )
    if errors := _find_invalid_column_values(spec, values):
        raise TableSchemaError(f"table {name}: {errors[0]}")
    return values


def _make_absent_column(column: ColumnSpec, n_rows: int) -> pa.ChunkedArray:
    """Return a column without values. A missing text is empty, as in a CSV file."""
    value = pa.scalar("" if column.kind == "text" else None, arrow_type(column))
    return pa.chunked_array([pa.repeat(value, n_rows)])


def _fill_absent_columns(schema: TableSpec, table: pa.Table) -> pa.Table:
    """Return a table with each column outside the key that it lacks."""
    present = set(table.column_names)
    for column in schema.columns:
        if column.name not in present and column.name not in schema.key:
            table = table.append_column(column.name, _make_absent_column(column, len(table)))
    return table


def _allow_missing_values(schema: TableSpec) -> TableSpec:
    """Return a schema in which only the columns of the key must have a value in every row."""
    columns = [column if column.name in schema.key else replace(column, missing=True) for column in schema.columns]
    return replace(schema, columns=tuple(columns))


def _add_extra_columns_to_schema(schema: TableSpec, table: pa.Table) -> TableSpec:
    """Extend a schema that allows extra columns with those that a table has."""
    if schema.extra_columns is None:
        return schema
    declared = {column.name for column in schema.columns}
    extra = [replace(schema.extra_columns, name=name) for name in table.column_names if name not in declared]
    extra = [_infer_text_or_number_column(column, table[column.name].type) for column in extra]
    return replace(schema, columns=(*schema.columns, *extra))


def _infer_text_or_number_column(column: ColumnSpec, data_type: pa.DataType) -> ColumnSpec:
    """Turn a `cell` column into a `text` or `number` column, depending on the type of its data."""
    if column.kind != "cell":
        return column
    return replace(column, kind="text" if _is_text(data_type) else "number")


def _is_text(data_type: pa.DataType) -> bool:
    return bool(pa.types.is_string(data_type) or pa.types.is_large_string(data_type))


def _cast_column(column: ColumnSpec, values: pa.ChunkedArray) -> pa.ChunkedArray:
    """Cast values to the stored type of a column, or raise `pa.ArrowInvalid`."""
    if pa.types.is_dictionary(values.type):
        values = values.cast(values.type.value_type)
    if pa.types.is_boolean(values.type) and column.kind in ("integer", "number"):
        values = values.cast(pa.int8())
    if column.kind == "year":
        years = values.cast(pa.float64())
        whole_years = pc.all(pc.equal(years, pc.floor(years))).as_py() in (True, None)  # None if there are no values.
        return years.cast(arrow_type(column, whole_years=whole_years))
    if column.kind == "text" and not _is_text(values.type):
        if pa.types.is_null(values.type):
            return values.cast(pa.string())
        raise pa.ArrowInvalid(f"its type is {values.type}")
    return values.cast(arrow_type(column))


def _find_invalid_column_values(column: ColumnSpec, values: pa.ChunkedArray) -> list[str]:
    """Return messages about missing, infinite or out-of-range values in a column of the correct type."""
    errors = []
    missing_count = values.null_count
    numbers = np.empty(0)
    if column.kind in ("integer", "number"):
        numbers = (values.drop_null() if missing_count else values).to_numpy()
    is_finite = np.isfinite(numbers)
    has_infinite_values = False
    if not is_finite.all():
        missing_count += int(np.isnan(numbers).sum())
        has_infinite_values = bool(np.isinf(numbers).any())
        numbers = numbers[is_finite]

    if missing_count and not column.missing:
        errors.append(f"column '{column.name}' has {missing_count} missing values")
    if has_infinite_values and not column.missing:
        errors.append(f"column '{column.name}' has infinite values")
    low = -math.inf if column.low is None else column.low
    high = math.inf if column.high is None else column.high
    if len(numbers) and (numbers.min() < low or numbers.max() > high):
        value_range = f"{numbers.min()} to {numbers.max()}"
        errors.append(f"column '{column.name}' ranges from {value_range}, but must be from {low} to {high}")
    return errors


def _is_strictly_sorted(table: pa.Table, keys: Sequence[str]) -> bool:
    """Return whether the rows are in ascending order of the key columns, with no duplicate keys."""
    increases = None
    # Compare neighbouring rows lexicographically, starting with the least significant key.
    for key in reversed(keys):
        values = table[key].combine_chunks()
        previous = values.slice(0, max(len(values) - 1, 0))
        current = values.slice(1)
        greater = pc.greater(current, previous)
        if increases is None:
            increases = greater
        else:
            tie_broken_later = pc.and_(pc.equal(current, previous), increases)
            increases = pc.or_(greater, tie_broken_later)
    return bool(pc.all(increases, min_count=0).as_py())
