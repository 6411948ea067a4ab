"""Fixture for studies that have a few rows in every known table."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pyarrow as pa
import pytest
from small_study import write_study

from sim.common.schema.columns import ColumnSpec, TableSpec
from sim.common.schema.manifest import Manifest
from sim.common.schema.registry import get_question_table_schemas
from sim.common.schema.tables import CORE_TABLES
from sim.common.storage.studies import StoredStudy, open_study
from sim.common.storage.validation import arrow_type

TABLES = {**CORE_TABLES, **get_question_table_schemas()}

EXTRA_COLUMNS = {
    "outcomes": ("members.end", "part.hub_side.end"),
    "worlds": ("side.end", "side.end.JPN", "side.end@2035"),
    "points": ("policies.tariffs.change",),
    "cases": ("policies.tariffs.change",),
    "landscape": ("frustration.JPN",),
}
StudyFactory = Callable[..., StoredStudy]


def make_value(column: ColumnSpec, row: int) -> Any:
    """Return a valid value for a column that is different in each row."""
    if column.kind == "text":
        return f"{column.name or 'word'} {row}"
    if column.kind == "flag":
        return row % 2 == 0
    if column.kind == "year":
        return 2026 + row
    low = column.low or 0.0
    high = low + 1.0 if column.high is None else column.high
    return int(low) + row if column.kind == "integer" else low + (high - low) * (row + 1) / 7


def make_table(table: TableSpec, rows: int = 2) -> pa.Table:
    """Return a table that matches a schema."""
    columns = {column.name: [make_value(column, row) for row in range(rows)] for column in table.columns}
    types = {column.name: arrow_type(column) for column in table.columns}
    arrays = {name: pa.array(values, types[name]) for name, values in columns.items()}
    for name in EXTRA_COLUMNS.get(table.name, ()):
        arrays[name] = pa.array([0.25 * (row + 1) for row in range(rows)])
    return pa.table(arrays)


@pytest.fixture
def make_study(tmp_path: Path) -> StudyFactory:
    """Return a function that writes a study with the named tables, or all, and any given as keyword arguments."""

    def make(*names: str, **tables: pa.Table) -> StoredStudy:
        manifest = Manifest.model_validate(
            {
                "study": "sweep-calm-1a2b3c4d",
                "kind": "sweep",
                "version": "1.2.3",
                "python": "3.11.9",
                "created": "2026-01-02T03:04:05Z",
                "wall_seconds": 1.5,
                "scenarios": {"calm": {"title": "Calm"}},
                "seed": 7,
                "replicates": 4,
                "seeds_fingerprint": "ab" * 32,
                "inputs_fingerprint": "cd" * 32,
                "facts": {"postures": [{"name": "hedge", "side": 0.0}]},
            }
        )
        content = {name: make_table(TABLES[name]) for name in names or TABLES}
        return open_study(write_study(tmp_path / "studies", manifest.study, manifest, {**content, **tables}))

    return make
