"""Convert the results of a unit of work to the content of a Parquet file, and back.

A sweep's file has a row for each world. A ranking measures several hundred values in each world, and Parquet spends
more time on a column than on its values. Its file therefore has a row for each measured value.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import NamedTuple

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
from numpy.typing import NDArray

from sim.studies.sweeps.design import Floats

ERROR_COLUMN = "error"
"""Column that holds the error message of each failed world. A transposed file has them in its metadata."""

REACTIONS_LABEL = "reactions"
"""The label that counts when the policies with a condition acted, in a unit that has such a policy."""

_STORED_FLOAT = np.dtype("<f8")

ErrorMessages = NDArray[np.object_]
"""An error message for each world; None where the world finished."""


class UnitResults(NamedTuple):
    """The results of the worlds of one unit.

    Attributes:
        columns: What is measured in each world.
        values: Shape (columns, worlds), with NaN for failed worlds.
        errors: Shape (worlds,).
        labels: The texts that tie the results to their unit and plan, and `REACTIONS_LABEL`.
    """

    columns: tuple[str, ...]
    values: Floats
    errors: ErrorMessages
    labels: Mapping[str, str]

    def to_arrays(self) -> dict[str, pa.Array]:
        """Return the values by column, with nulls for failed worlds."""
        return {name: pa.array(row, from_pandas=True) for name, row in zip(self.columns, self.values, strict=True)}


def encode_unit(results: UnitResults, *, transposed: bool) -> bytes:
    """Return the content of a unit's file."""
    metadata = dict(results.labels)
    if transposed:
        values = np.ascontiguousarray(results.values, _STORED_FLOAT)
        rows = pa.Array.from_buffers(pa.binary(values[0].nbytes), len(values), [None, pa.py_buffer(values)])
        table = pa.table({"column": results.columns, "values": rows})
        metadata[ERROR_COLUMN] = json.dumps(results.errors.tolist())
    else:
        table = pa.table({**results.to_arrays(), ERROR_COLUMN: pa.array(results.errors, type=pa.string())})
    buffer = pa.BufferOutputStream()
    pq.write_table(
        table.replace_schema_metadata(metadata),
        buffer,
        compression="lz4" if transposed else "zstd",  # a ranking has few units, so speed matters more than size
        compression_level=1,
        use_dictionary=[ERROR_COLUMN],
        write_statistics=False,
        write_page_checksum=True,
        data_page_version="1.0",
    )
    return bytes(buffer.getvalue())


def decode_unit(content: bytes) -> UnitResults:
    """Return the results in a unit's file.

    Raises:
        ValueError: The file is damaged.
    """
    try:
        # An Arrow thread that still held the buffer at interpreter exit would abort the process.
        table = pq.ParquetFile(pa.BufferReader(content), page_checksum_verification=True).read(use_threads=False)
        labels = {key.decode(): text.decode() for key, text in (table.schema.metadata or {}).items()}
        if ERROR_COLUMN in labels:
            errors = np.array(json.loads(labels.pop(ERROR_COLUMN)), dtype=object)
            columns = table["column"].to_pylist()
            _, data = table["values"].combine_chunks().buffers()
            values = np.frombuffer(data, _STORED_FLOAT).reshape(len(columns), len(errors))
        else:
            errors = table[ERROR_COLUMN].to_numpy(zero_copy_only=False)
            columns = [name for name in table.column_names if name != ERROR_COLUMN]
            values = np.stack([table[name].to_numpy() for name in columns])
    except (OSError, KeyError, pa.ArrowException) as error:
        raise ValueError(str(error)) from error
    return UnitResults(tuple(columns), values, errors, labels)
