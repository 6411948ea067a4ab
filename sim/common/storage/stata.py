"""Write a table as a Stata .dta file with variable labels."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import datetime
from pathlib import Path

import numpy as np
import pandas as pd

from sim.common.schema.registry import get_table_schema
from sim.common.storage.codebook import CodebookEntry, shorten_label
from sim.common.storage.table_reader import StudyTableExportReader

_MAX_NAME_LENGTH = 32

_MAX_FIXED_TEXT_BYTES = 2045
"""Longest fixed-width string. Columns with longer text are stored as `strL`."""

_RESERVED_WORDS = re.compile(
    r"str\d+|_all|_b|_coef|_cons|_n|_N|_pi|_pred|_rc|_se|_skip|aggregate|array|boolean|break|byte|case|catch|class|"
    "colvector|complex|const|continue|default|delegate|delete|do|double|else|eltypedef|end|enum|explicit|export|"
    "external|float|for|friend|function|global|goto|if|in|inline|int|local|long|NULL|pragma|protected|quad|rowvector|"
    "short|strL|typedef|typename|using|virtual|with"
)
"""Words that Stata and Mata do not allow as variable names."""


def make_stata_variable_names(columns: Iterable[str]) -> dict[str, str]:
    """Map column names to unique Stata variable names of at most 32 letters, digits and underscores."""
    names: dict[str, str] = {}
    for column in columns:
        stem = re.sub(r"[^A-Za-z0-9_]", "_", column)
        if not re.match(r"[A-Za-z_]", stem):
            stem = f"_{stem}"
        if _RESERVED_WORDS.fullmatch(stem):
            stem = f"{stem}_"
        name = stem[:_MAX_NAME_LENGTH]
        number = 1
        while name in names.values():
            number += 1
            suffix = f"_{number}"
            name = stem[: _MAX_NAME_LENGTH - len(suffix)] + suffix
        names[column] = name
    return names


def write_stata_file(
    path: Path, reader: StudyTableExportReader, entries: Sequence[CodebookEntry], created: datetime
) -> None:
    """Write a table for Stata, with Booleans as 0 and 1 and infinite values as missing.

    Args:
        path: Output file.
        reader: The table, which is loaded into memory in full.
        entries: Codebook entries that give the Stata name and label of each column.
        created: Time stamp to record in the file.
    """
    frame = pd.concat([chunk.to_pandas() for chunk in reader.iter_chunks()], ignore_index=True)
    names = {entry.variable: entry.name for entry in entries}
    long_text_columns = []
    for column in frame.columns:
        values = frame[column]
        if values.dtype == np.bool_:
            frame[column] = values.astype(np.int8)
        elif values.dtype == np.float64:
            frame[column] = values.where(np.isfinite(values))
        elif not pd.api.types.is_numeric_dtype(values):
            texts = values.astype(object).where(values.notna(), "")
            frame[column] = texts
            if any(len(text.encode()) > _MAX_FIXED_TEXT_BYTES for text in texts.unique()):
                long_text_columns.append(names[column])
    frame.rename(columns=names).to_stata(
        path,
        version=118,
        write_index=False,
        time_stamp=created,
        data_label=shorten_label(get_table_schema(reader.name).meaning),
        variable_labels={entry.name: entry.label for entry in entries},
        convert_strl=long_text_columns,
    )
