"""Tests of validating tables against their schema."""

from __future__ import annotations

import numpy as np
import pyarrow as pa
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from sim.common.schema.registry import get_question_table_schemas
from sim.common.schema.tables import CORE_TABLES
from sim.common.storage.validation import TableSchemaError, conform_to_schema, make_empty_table

TABLES = {**CORE_TABLES, **get_question_table_schemas()}


def make_draws_table(**changes):
    content = {"replicate": [1, 0], "parameter": ["law.a", "law.a"], "value": [0.5, 0.25]}
    return pa.table({**content, **changes})


def test_rows_are_sorted_by_key_and_types_are_fixed() -> None:
    table = conform_to_schema("draws", make_draws_table())
    assert table.to_pydict() == {"replicate": [0, 1], "parameter": ["law.a", "law.a"], "value": [0.25, 0.5]}
    assert table.schema.types == [pa.int32(), pa.string(), pa.float64()]
    assert table.schema.metadata is None


def test_integers_and_booleans_are_cast_to_floats() -> None:
    assert conform_to_schema("draws", make_draws_table(value=[1, 2]))["value"].to_pylist() == [2.0, 1.0]
    assert conform_to_schema("draws", make_draws_table(value=[True, False]))["value"].to_pylist() == [0.0, 1.0]


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"value": ["x", "y"]}, "column 'value' is not number"),
        ({"value": [0.5, float("nan")]}, "column 'value' has 1 missing values"),
        ({"value": [0.5, None]}, "column 'value' has 1 missing values"),
        ({"value": [0.5, float("inf")]}, "column 'value' has infinite values"),
        ({"replicate": [1, -1]}, "column 'replicate' ranges from -1 to 1, but must be from 0 to inf"),
        ({"replicate": [0.5, 1.0]}, "column 'replicate' is not integer"),
        ({"parameter": [1, 2]}, "column 'parameter' is not text"),
        ({"replicate": [1, 1]}, "two rows have the same replicate, parameter"),
        ({"extra": [1, 2]}, "column 'extra' is unknown"),
    ],
)
def test_invalid_table_is_rejected(changes, message) -> None:
    with pytest.raises(TableSchemaError, match="table draws: ") as caught:
        conform_to_schema("draws", make_draws_table(**changes))
    assert message in str(caught.value)


def test_table_without_a_schema_is_unchanged() -> None:
    table = pa.table({"b": [2, 1], "a": [True, None]})
    assert conform_to_schema("of_a_question_not_loaded", table).equals(table)


@pytest.mark.parametrize(("years", "kind"), [([2026.0, 2027.0], pa.int32()), ([2026.5, 2027.0], pa.float64())])
def test_years_are_integers_only_if_all_are_whole(years, kind) -> None:
    content = {"scenario": ["a", "a"], "country": ["X", "X"], "posture": ["p", "p"], "share": [0, 1]}
    table = conform_to_schema("postures", pa.table({**content, "year": years}))
    assert table.schema.field("year").type == kind
    assert table["year"].to_pylist() == years


@pytest.mark.parametrize("column", ["alignment", "margin", "trust", "accepts_ties"])
def test_new_table_needs_every_column_and_value(small, column: str) -> None:
    countries = small.to_arrow_tables(small.make_frames())["countries"]
    without_column = countries.drop_columns(column)
    with pytest.raises(TableSchemaError, match=f"column '{column}' is missing"):
        conform_to_schema("countries", without_column)
    with pytest.raises(TableSchemaError, match=f"column '{column}' has {len(countries)} missing values"):
        conform_to_schema("countries", without_column.append_column(column, pa.nulls(len(countries))))


def test_stored_table_needs_only_its_key() -> None:
    assert conform_to_schema("draws", make_draws_table().drop_columns("value"), is_stored=True)["value"].null_count == 2
    with pytest.raises(TableSchemaError, match="column 'parameter' is missing"):
        conform_to_schema("draws", make_draws_table().drop_columns("parameter"), is_stored=True)


def test_empty_table_conforms() -> None:
    for name in TABLES:
        assert conform_to_schema(name, make_empty_table(name)).num_rows == 0


@settings(max_examples=50, deadline=None)
@given(st.permutations(range(12)), st.permutations(["replicate", "parameter", "value"]))
def test_row_and_column_order_do_not_matter(rows, columns) -> None:
    content = {
        "replicate": np.repeat(np.arange(4), 3),
        "parameter": np.tile(["x", "y", "z"], 4),
        "value": np.linspace(0, 1, 12),
    }
    shuffled = pa.table({name: content[name][list(rows)] for name in columns})
    assert conform_to_schema("draws", shuffled).equals(conform_to_schema("draws", pa.table(content)))
