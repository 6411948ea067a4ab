"""Write the `outcomes` table while worlds are being simulated. The module `outcome_table` describes and reads it.

PyArrow is imported only when the first rows are written, so that worker processes can start without waiting for it.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Self

import numpy as np
from numpy.typing import NDArray
lazy import pyarrow as pa

from sim.common.schema.outcomes import Array
from sim.common.schema.outcomes.stored_columns import OutcomeColumns
from sim.common.storage.output_files import convert_write_errors
lazy from sim.common.storage.tables import IncrementalTableWriter

WORLDS_PER_ROW_GROUP = 2048
"""Number of worlds buffered before they are written, about 30 MB before compression."""


class OutcomeWriter:
    """Appends worlds to the `outcomes` table as they finish, using constant memory. Use it as a context manager."""

    def __init__(self, path: Path, scenarios: Sequence[str]) -> None:
        self._path = path
        self._file: IncrementalTableWriter | None = None
        self._scenarios = tuple(scenarios)
        self._scenario_order = np.argsort(np.array(scenarios))  # Rows are sorted by scenario name.
        self._scopes: list[tuple[str, str]] = []
        self._buffers: dict[str, Array] = {}  # By column, shape (worlds, scenarios, scopes).
        self._replicates = np.empty(WORLDS_PER_ROW_GROUP, dtype=np.int32)
        self._buffered_count = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self._close()

    def add(self, replicates: NDArray[np.int64], outcomes: Sequence[OutcomeColumns]) -> None:
        """Append the outcomes of a batch of worlds.

        Args:
            replicates: World numbers in ascending order, all greater than those added before.
            outcomes: The outcomes of these worlds in each scenario.

        Raises:
            RunFailed: If the file cannot be written.
        """
        if not self._buffers:
            self._allocate_buffers(outcomes[0])
        added = 0
        while added < len(replicates):
            count = min(WORLDS_PER_ROW_GROUP - self._buffered_count, len(replicates) - added)
            source = slice(added, added + count)
            target = slice(self._buffered_count, self._buffered_count + count)
            self._replicates[target] = replicates[source]
            for position, scenario in enumerate(self._scenario_order):
                for block in outcomes[scenario].blocks:
                    self._buffers[block.column][target, position, block.scopes] = block.values[:, source].T
            self._buffered_count += count
            added += count
            if self._buffered_count == WORLDS_PER_ROW_GROUP:
                self._flush()

    def finish(self) -> Path:
        """Write the remaining worlds, close the file and return its path."""
        if self._buffered_count:
            self._flush()
        self._close()
        return self._path

    def _close(self) -> None:
        self._buffers = {}
        if self._file is not None:
            self._file.close()

    def _allocate_buffers(self, outcomes: OutcomeColumns) -> None:
        self._scopes = outcomes.scopes
        shape = (WORLDS_PER_ROW_GROUP, len(self._scenarios), len(self._scopes))
        columns = dict.fromkeys(block.column for block in outcomes.blocks)
        self._buffers = {column: np.full(shape, np.nan) for column in columns}

    def _flush(self) -> None:
        if self._file is None:
            self._file = IncrementalTableWriter(self._path)
        with convert_write_errors(self._path.parent.parent, "the runs"):
            self._file.write(self._buffers_to_arrow())
        self._buffered_count = 0

    def _buffers_to_arrow(self) -> pa.Table:
        world_count = self._buffered_count
        # The scenario and scope of each row of one world.
        scopes = self._scopes * len(self._scenarios)
        scenarios = [self._scenarios[index] for index in np.repeat(self._scenario_order, len(self._scopes))]
        columns = {
            "replicate": pa.array(np.repeat(self._replicates[:world_count], len(scopes))),
            "scenario": _repeat_as_dictionary_array(scenarios, world_count),
            "kind": _repeat_as_dictionary_array([kind for kind, _ in scopes], world_count),
            "scope": _repeat_as_dictionary_array([scope for _, scope in scopes], world_count),
        }
        for name, buffer in self._buffers.items():
            columns[name] = pa.array(buffer[:world_count].reshape(-1), from_pandas=True)
        return pa.table(columns)


def _repeat_as_dictionary_array(values: Sequence[str], times: int) -> pa.DictionaryArray:
    """Return a dictionary-encoded array that repeats a sequence of strings."""
    distinct, codes = np.unique(np.array(values), return_inverse=True)
    return pa.DictionaryArray.from_arrays(np.tile(codes.astype(np.int32), times), pa.array(distinct.tolist()))
