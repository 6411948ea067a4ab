"""`ChunkedTable`, a large table that is built only when it is needed, and never has to be in memory at once."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass

lazy import pyarrow as pa

ROWS_PER_CHUNK = 60_000
"""Rows in a row group of a Parquet file. A chunk of this size is written without being copied."""


@dataclass(frozen=True)
class ChunkedTable:
    """A table whose rows are built on demand.

    Attributes:
        iter_chunks: Yields one or more tables with the same columns. Together they are in the order of the table's key.
    """

    iter_chunks: Callable[[], Iterator[pa.Table]]

    def to_table(self) -> pa.Table:
        """Build the whole table."""
        return pa.concat_tables(self.iter_chunks())
