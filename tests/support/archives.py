"""Archives of stored studies."""

from __future__ import annotations

import tarfile
from pathlib import Path

import pandas as pd

import sim


def extract_archive(archive: Path, folder: Path) -> None:
    """Extract a tar archive into a folder, with the `data` filter if Python has it (3.11.4 and later)."""
    options = {"filter": "data"} if hasattr(tarfile, "data_filter") else {}
    with tarfile.open(archive) as tar:
        tar.extractall(folder, **options)


def assert_table_is_complete(study: sim.Study, file: Path) -> None:
    """Check that a study gives every value of one of its stored tables. CSV does not tell missing from empty."""
    stored = pd.read_csv(file) if file.suffix == ".csv" else pd.read_parquet(file)
    opened = study.table(file.stem)[list(stored.columns)]
    if file.suffix == ".csv":
        stored = stored.replace(r"^'(?=[-+=@])", "", regex=True)  # the apostrophe tells spreadsheets that it is text
        opened, stored = (frame.astype(object).where(frame.notna(), "") for frame in (opened, stored))
    pd.testing.assert_frame_equal(opened, stored, check_dtype=False)
