"""Archives of what releases stored."""

from __future__ import annotations

import tarfile
from pathlib import Path

import pandas as pd
from pyarrow import csv, parquet

import sim


def extract_archive(archive: Path, folder: Path) -> None:
    """Extract a tar archive into a folder."""
    with tarfile.open(archive) as tar:
        tar.extractall(folder)


def read_folder(folder: Path) -> dict[Path, bytes]:
    """Return the content of every file below a folder."""
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def read_stored_table(file: Path) -> pd.DataFrame:
    """Read a table with pyarrow alone."""
    if file.suffix == ".parquet":
        return parquet.read_table(file).to_pandas()
    table = csv.read_csv(file, parse_options=csv.ParseOptions(newlines_in_values=True)).to_pandas()
    return table.replace(r"^'(?=[-+=@])", "", regex=True)  # the apostrophe tells spreadsheets that it is text


def assert_table_is_complete(study: sim.Study, file: Path) -> None:
    """Check that a study gives every row and value of one of its stored tables."""
    stored = read_stored_table(file)
    opened = study.table(file.stem)[list(stored.columns)]
    is_csv = file.suffix == ".csv"
    if is_csv:  # it does not tell missing from empty
        opened, stored = (frame.astype(object).where(frame.notna(), "") for frame in (opened, stored))
    pd.testing.assert_frame_equal(opened, stored, check_dtype=False, check_exact=not is_csv, obj=file.name)
