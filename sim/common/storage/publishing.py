"""Move a finished study into the results folder without losing anything of a study that has the same name.

If the tables of the two agree, the new files are merged into the existing folder, so whatever was added to it stays.
Otherwise both studies are kept, and one gets another name.
"""

from __future__ import annotations

import os
from contextlib import suppress
from itertools import count
from pathlib import Path

from sim.common.parsing.files import display_path
from sim.common.storage.kept_copies import move_folder_aside
from sim.common.storage.layout import (
    CHECKPOINT_PART_NAME,
    CHECKPOINT_PARTS_FOLDER,
    CHECKPOINT_POINTS_FILE,
    UNFINISHED_FILE,
)
from sim.common.storage.output_files import move_output_files
from sim.common.storage.staging import (
    keep_finished_study,
    rescue_finished_studies,
    study_write_lock,
    sync_files_to_disk,
)
from sim.common.storage.studies import (
    StoredStudy,
    commit_files_to_study,
    have_same_description,
    is_unfinished_sweep,
    move_pending_files_into_place,
    open_study,
)
from sim.common.storage.study_writer import list_non_table_files, write_manifest
from sim.common.storage.table_comparison import do_tables_agree
from sim.common.utils.interrupts import stop_if_interrupted
from sim.common.utils.retry import rename_folder
from sim.errors import InputError, RunFailed, log_warning


def publish_study(staging_dir: Path, *, keep_existing: bool = False) -> Path:
    """Move a study from the folder that `stage_study` yields into the results folder, and return its new path.

    Args:
        staging_dir: The temporary folder.
        keep_existing: Whether an existing study of the same name takes precedence, as it does over an interrupted
            study or a repeat with `run --from`. It then keeps its name and only gains the files that it lacks.

    Raises:
        StudyNotMovedError: The study could not be moved. The message says where it is.
    """
    stop_if_interrupted()
    study = open_study(staging_dir)
    target = staging_dir.with_name(study.manifest.study)
    with keep_finished_study(staging_dir, target):
        sync_files_to_disk(staging_dir)
        with study_write_lock(target):
            folder = _move_or_merge(study, target, keep_existing=keep_existing)
    with suppress(OSError, RunFailed):  # the study is saved, and the next command tries again
        rescue_finished_studies(target)
    return folder


def _move_or_merge(study: StoredStudy, target: Path, *, keep_existing: bool) -> Path:
    """Put a study at `target` or, if a different study must stay there, next to it. Return its folder."""
    if _fill_folder(study, target, keep_existing=keep_existing):
        _remove_checkpoint(target)
        return target

    if keep_existing:
        candidates = (target.with_name(f"{target.name}_repeat{number}") for number in count(1))
        folder = next(path for path in candidates if _fill_folder(study, path, keep_existing=True))
        _remove_checkpoint(target)
        log_warning(f"{display_path(target)} has other results and is unchanged; the new study is {folder.name}")
        return folder

    old_folder = move_folder_aside(target, like=target)
    try:
        rename_folder(study.path, target)
    except BaseException:
        with suppress(OSError):
            rename_folder(old_folder, target)
        raise
    _remove_checkpoint(old_folder)
    log_warning(f"the earlier {display_path(target)} has other results and is kept as {old_folder.name}")
    return target


def _fill_folder(study: StoredStudy, folder: Path, *, keep_existing: bool) -> bool:
    """Move a study to `folder`, or merge it with the same study there. Return False if that holds something else."""
    if not os.path.lexists(folder):
        rename_folder(study.path, folder)
        return True
    move_pending_files_into_place(folder)
    if is_unfinished_sweep(folder):
        commit_files_to_study(study.path, folder)
        return True
    try:
        existing = open_study(folder)
    except InputError:
        return False
    if not do_tables_agree(existing, study):
        return False

    if _is_existing_study_preferred(existing, study, keep_existing=keep_existing):
        _add_missing_files(existing, study)
    else:
        _update_study(existing, study)
    return True


def _is_existing_study_preferred(existing: StoredStudy, study: StoredStudy, *, keep_existing: bool) -> bool:
    """Return whether the manifest and the summary of an existing study are at least as complete as the new ones."""
    old, new = existing.manifest, study.manifest
    if not new.tables.keys() <= old.tables.keys():
        return False
    if new.missing_tables:
        return True
    if new.format != old.format:
        return False
    omits_figures = _has_figures(existing) and not _has_figures(study)
    return keep_existing or (have_same_description(old, new) and omits_figures)


def _has_figures(study: StoredStudy) -> bool:
    """Return whether a study was saved with figures, which its summary then lists."""
    return any(file.endswith(".png") for file in study.manifest.generated_files)


def _add_missing_files(existing: StoredStudy, study: StoredStudy) -> None:
    """Give an existing study the pages and figures that it lacks, and restore its damaged tables."""
    files = [file for file in list_non_table_files(study.path) if not os.path.lexists(existing.path / file)]
    for name, record in study.manifest.tables.items():
        if existing.manifest.tables[name].sha256 == record.sha256:
            files.append(record.file)
    move_output_files(study.path, existing.path, files)


def _update_study(existing: StoredStudy, study: StoredStudy) -> None:
    """Put the new files into an existing study, keeping copies of those that would be lost. Its other files stay."""
    old, new = existing.manifest, study.manifest
    tables = old.tables | new.tables
    merged = {
        "created": old.created,  # exported files hold this date, and a repeat must not change them
        "tables": tables,
        "missing_tables": tuple(name for name in new.missing_tables if name not in tables),
        "skipped_tables": tuple(name for name in new.skipped_tables if name not in tables),
        "generated_files": old.generated_files | new.generated_files,
    }
    write_manifest(study.path, new.model_copy(update=merged))
    try:
        commit_files_to_study(study.path, existing.path)
    except OSError:
        if study.path.exists():  # it stays a study of its own
            write_manifest(study.path, new)
        raise


def _remove_checkpoint(folder: Path) -> None:
    """Delete the files of a sweep's checkpoint, once its finished study is in place."""
    if not (folder / UNFINISHED_FILE).is_file():
        return
    parts_folder = folder / CHECKPOINT_PARTS_FOLDER
    parts = [path for path in parts_folder.glob("*") if CHECKPOINT_PART_NAME.fullmatch(path.name)]
    for path in (folder / UNFINISHED_FILE, folder / CHECKPOINT_POINTS_FILE, *parts):
        with suppress(OSError):
            path.unlink()
    with suppress(OSError):  # the user has put files there
        parts_folder.rmdir()
