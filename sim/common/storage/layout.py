"""Names of study folders and of the files in them."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from pathlib import Path

MANIFEST_FILE = "manifest.json"
UNFINISHED_FILE = "unfinished.json"
"""File that takes the place of the manifest while a sweep is incomplete."""
SAVED_TIME_FILE = ".saved"
"""File with the time at which a study was last saved, repeated or added to. It decides which is the `latest`."""
CHECKPOINT_POINTS_FILE = "points.parquet"
"""File with the points of an incomplete sweep."""
CHECKPOINT_PARTS_FOLDER = "parts"
"""Folder with the finished units of an incomplete sweep."""
BASELINE_PART_PREFIX = "baseline-"
"""Marks the units of a sweep's baseline."""
CHECKPOINT_PART_NAME = re.compile(
    rf"(?P<partial>\.)?(?P<prefix>{BASELINE_PART_PREFIX}|)(?P<unit>\d{{6,}})\.parquet(?(partial)-[0-9a-f]+)"
)
"""Name of a finished unit of a sweep, or of one that a killed process was writing."""
SCORECARD_FILE = "scorecard.json"
"""File in which `pactsim validate` saves its scores."""

MAX_NAME_LENGTH = 60
"""Maximum length of a generated study name, not counting its fingerprint. Windows allows 259 for a whole path."""
_VALID_STUDY_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,199}")


def make_study_name(kind: str, scenarios: Sequence[str], fingerprint: str) -> str:
    """Build a study's folder name from its kind, its scenarios and the first eight digits of its fingerprint."""
    safe_parts = [re.sub(r"[^A-Za-z0-9._-]+", "_", part) for part in (kind, *scenarios)]
    prefix = "-".join(safe_parts)[:MAX_NAME_LENGTH].removesuffix("-")
    return f"{prefix}-{fingerprint[:8]}"


def is_valid_study_name(name: str) -> bool:
    """Return whether a name is allowed for a study folder or another file in the results folder."""
    return _VALID_STUDY_NAME.fullmatch(name) is not None


def is_study_folder(folder: Path) -> bool:
    """Return whether a folder holds a finished or unfinished study."""
    # `Path.is_file` raises if the folder cannot be read, as `lost+found` cannot.
    return any(os.path.isfile(folder / file) for file in (MANIFEST_FILE, UNFINISHED_FILE))  # noqa: PTH113


LATEST_STUDY = "latest"
"""The name that stands for the most recently saved study."""
