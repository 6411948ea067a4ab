"""Read a stored table as Arrow data, in chunks if it is large."""

from __future__ import annotations

from collections.abc import Iterator

import pyarrow as pa
import pyarrow.parquet as pq

from sim.common.schema.migrations.own_names import find_new_names
from sim.common.storage.studies import StoredStudy
from sim.common.storage.tables import verify_table_file
from sim.common.storage.validation import conform_to_schema

STREAMING_MIN_ROWS = 1 << 20
"""Parquet tables with at least this many rows are read in chunks."""


class StudyTableExportReader:
    """Reads one table of a study for export.

    Attributes:
        name: Table name.
        row_count: Number of rows.
        schema: Arrow schema of the table, without dictionary encoding.
    """

    def __init__(self, study: StoredStudy, name: str, *, as_recorded: bool = False) -> None:
        """Open a table. With `as_recorded`, it is that of `StoredStudy.recorded_table`.

        Raises:
            InputError: If its file is missing, damaged, or not the one that the manifest records.
        """
        self.name = name
        self._source: pa.Table | pq.ParquetFile
        record = study.manifest.tables.get(name)
        may_stream = as_recorded or all(study.manifest.facts.defended.values())
        is_large = record is not None and record.rows >= STREAMING_MIN_ROWS and record.file.endswith(".parquet")
        if record is not None and is_large and may_stream and not find_new_names(study.manifest, record):
            self._source = pq.ParquetFile(verify_table_file(study.path, record))
            self.row_count = record.rows
            self.schema = _remove_dictionary_encoding(self._source.schema_arrow)
        else:
            frame = study.recorded_table(name) if as_recorded else study.table(name)
            table = pa.Table.from_pandas(frame, preserve_index=False)
            self._source = conform_to_schema(name, table, is_stored=True)
            self.row_count = self._source.num_rows
            self.schema = _remove_dictionary_encoding(self._source.schema)

    def iter_chunks(self) -> Iterator[pa.Table]:
        """Yield the rows in order, in one or more chunks."""
        if isinstance(self._source, pa.Table):
            yield self._source
            return
        for batch in self._source.iter_batches(STREAMING_MIN_ROWS // 8):
            yield pa.Table.from_batches([batch]).cast(self.schema)


def _remove_dictionary_encoding(schema: pa.Schema) -> pa.Schema:
    """Return a schema in which dictionary-encoded columns have the type of their values."""
    fields = []
    for field in schema:
        is_encoded = pa.types.is_dictionary(field.type)
        fields.append(field.with_type(field.type.value_type) if is_encoded else field)
    return pa.schema(fields)
