"""Studies that were made without `results`: their folders, their pickles, and their bearing on `latest`."""

from __future__ import annotations

import shutil
import tempfile
import weakref
from collections.abc import Mapping
from pathlib import Path

from sim.common.storage.layout import LATEST_STUDY
from sim.common.storage.staging import list_files
from sim.common.storage.studies import StoredStudy, list_latest_study_folders, open_study, read_time_saved
from sim.errors import InputError

_times_made: list[float] = []
"""When the temporary studies of this process were made. Explanations are left out, because `latest` passes them."""


def register_temporary_study(study: StoredStudy, folder: Path) -> None:
    """Delete a temporary results folder when its study is garbage-collected, and remember when that was made."""
    weakref.finalize(study, shutil.rmtree, folder, ignore_errors=True)
    if study.path.is_relative_to(folder) and study.manifest.kind != "explain":  # an analysis may add to a saved study
        _times_made.append(read_time_saved(study.path))


def refuse_outdated_latest(name: object, results: Path) -> None:
    """Raise `InputError` if an argument is `latest`, and a temporary study is later than all that are in `results`."""
    if not (_times_made and isinstance(name, str | Path) and str(name) == LATEST_STUDY):
        return
    message = "cannot name the temporary study that was made last; pass that study itself, or save it with to_folder()"
    if folders := list_latest_study_folders(results):
        if read_time_saved(folders[0]) >= max(_times_made):
            return
        message += f'; for the study that was saved last, write "{folders[0].name}"'
    raise InputError.at(LATEST_STUDY, message)


def read_study_files(study: StoredStudy) -> dict[str, bytes]:
    """Return the content of all files of a study, by their relative paths."""
    return {file: (study.path / file).read_bytes() for file in list_files(study.path)}


def restore_temporary_study(name: str, files: Mapping[str, bytes]) -> StoredStudy:
    """Write the result of `read_study_files` to a new temporary folder, and open the study."""
    results = Path(tempfile.mkdtemp(prefix="pactsim-"))
    for file, content in files.items():
        path = results / name / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
    study = open_study(results / name)
    register_temporary_study(study, results)
    return study
