"""Write a new study, or additions to an existing one, in a temporary folder.

The modules that need pandas are imported on use, because a command prints its headline before it saves anything.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING

from sim.common.schema.manifest import Manifest, ManifestTableEntry, TableFormat
from sim.common.storage.layout import (
    MANIFEST_FILE,
    MAX_NAME_LENGTH,
    is_study_folder,
    is_valid_study_name,
)
from sim.common.storage.output_files import (
    convert_write_errors,
    create_results_folder,
    write_atomically,
)
from sim.common.storage.staging import (
    is_temporary_folder,
    list_files,
    study_write_lock,
    temporary_folder,
)
from sim.common.storage.studies import StoredStudy, commit_files_to_study, move_pending_files_into_place, read_manifest
from sim.common.utils.hashing import hash_file_content
from sim.errors import InputError
lazy from sim.common.storage.table_comparison import do_tables_agree
lazy from sim.common.storage.tables import TABLES_FOLDER, write_study_tables

if TYPE_CHECKING:
    from sim.common.storage.tables import TableData


@contextmanager
def stage_study(
    root: Path,
    name: str,
    manifest: Manifest,
    tables: Mapping[str, TableData],
    table_format: TableFormat = "parquet",
    texts: Mapping[str, str] = MappingProxyType({}),
) -> Iterator[Path]:
    """Write a study to a temporary folder in `root`, and yield that folder.

    The block can add tables, figures and pages, and ends by calling `publishing.publish_study`. If it
    raises before that, nothing is left behind and an existing study of the same name is unchanged.

    Args:
        root: The results folder.
        name: Name of the study's folder.
        manifest: The manifest. Its name, format and table records are filled in here.
        tables: Tables by name.
        table_format: File format of the tables.
        texts: Contents of text files, by file name.

    Raises:
        InputError: The name is invalid, or the target exists and is not a study.
        RunFailed: A file could not be written.
    """
    if not is_valid_study_name(name):
        raise InputError.at(root, f"'{name[:MAX_NAME_LENGTH]}' is not a valid folder name")
    create_results_folder(root)
    target = root / name
    if target.exists() and not is_study_folder(target):
        raise InputError.at(target, "exists and is not a Pactsim study, so it was not replaced")

    with convert_write_errors(root, "the study"), temporary_folder(root, name) as staging_dir:
        staging_dir.mkdir()
        records = write_study_tables(staging_dir, tables, table_format)
        entries = {"study": name, "format": table_format, "tables": records, "generated_files": {}}
        write_manifest(staging_dir, manifest.model_copy(update=entries))
        write_text_files(staging_dir, texts)
        yield staging_dir


@dataclass(frozen=True)
class StudyExtension:
    """Tables that are being added to a study.

    Attributes:
        study: The study as it will be with the new tables.
        staging_dir: Temporary folder for pages and figures, which are added together with the tables.
        is_repeat: Whether the study already has the same tables.
    """

    study: StoredStudy
    staging_dir: Path
    is_repeat: bool


@contextmanager
def extend_study(
    folder: Path, tables: Mapping[str, TableData], *, instead_of: Iterable[str] = (), earlier_files: Iterable[str] = ()
) -> Iterator[StudyExtension]:
    """Add tables to a study, together with the files that the block writes. If it raises, the study is unchanged.

    If the study has an earlier answer with different tables, its tables and files are kept under other names.

    Args:
        folder: The study's folder.
        tables: New or replacement tables, by name.
        instead_of: Names of further tables that an earlier answer may have.
        earlier_files: Relative paths of the pages and figures that an earlier answer may have.
    """
    answer_names = {*instead_of, *tables}
    written = (folder.parent, "the study") if is_temporary_folder(folder) else (folder, "tables")
    with (
        convert_write_errors(*written),
        study_write_lock(folder),
        temporary_folder(folder.resolve().parent, "added") as staging_dir,
    ):
        move_pending_files_into_place(folder)
        manifest = read_manifest(folder)
        earlier = {name: record for name, record in manifest.tables.items() if name in answer_names}
        others = {name: record for name, record in manifest.tables.items() if name not in answer_names}
        added = write_study_tables(staging_dir, tables, manifest.format)

        without_earlier = manifest.model_copy(update={"tables": others})
        extended = StoredStudy(folder, view_with_tables(without_earlier, added, staging_dir))
        is_repeat = earlier.keys() == added.keys() and do_tables_agree(StoredStudy(folder, manifest), extended)
        yield StudyExtension(extended, staging_dir, is_repeat)

        outdated_files = set() if is_repeat else {*earlier_files, *(record.file for record in earlier.values())}
        hashes = {file: sha256 for file, sha256 in manifest.generated_files.items() if file not in outdated_files}
        entries = {
            "tables": others | added,
            "missing_tables": tuple(name for name in manifest.missing_tables if name not in tables),
            "skipped_tables": tuple(name for name in manifest.skipped_tables if name not in tables),
            "generated_files": hashes | _hash_non_table_files(staging_dir),
        }
        write_manifest(staging_dir, manifest.model_copy(update=entries))
        obsolete_files = outdated_files.difference(list_files(staging_dir))
        commit_files_to_study(staging_dir, folder, outdated_files)
        for file in obsolete_files:
            if (folder / file).is_file():
                (folder / file).unlink()


def view_with_tables(manifest: Manifest, records: Mapping[str, ManifestTableEntry], folder: Path) -> Manifest:
    """Return a manifest that also has some tables in another folder, which it names by absolute paths."""
    added = {name: entry.model_copy(update={"file": str(folder / entry.file)}) for name, entry in records.items()}
    skipped = tuple(name for name in manifest.skipped_tables if name not in added)
    return manifest.model_copy(update={"tables": manifest.tables | added, "skipped_tables": skipped})


def add_tables_to_study(folder: Path, tables: Mapping[str, TableData]) -> None:
    """Add tables to an existing study and record them in its manifest. If writing fails, the study is unchanged."""
    with extend_study(folder, tables):
        pass


def record_generated_files(staging_dir: Path) -> None:
    """Record the checksums of a new study's pages and figures in its manifest, so that edits can be recognised."""
    manifest = read_manifest(staging_dir)
    write_manifest(staging_dir, manifest.model_copy(update={"generated_files": _hash_non_table_files(staging_dir)}))


def list_non_table_files(staging_dir: Path) -> list[str]:
    """Return the relative paths of the files in a temporary folder, apart from the manifest and the tables."""
    return [file for file in list_files(staging_dir) if file.partition("/")[0] not in (MANIFEST_FILE, TABLES_FOLDER)]


def _hash_non_table_files(staging_dir: Path) -> dict[str, str]:
    """Return the checksums of the pages and figures in a temporary folder, by relative path."""
    return {file: hash_file_content((staging_dir / file).read_bytes()) for file in list_non_table_files(staging_dir)}


def write_manifest(staging_dir: Path, manifest: Manifest) -> None:
    """Write the manifest into a temporary folder."""
    write_atomically(staging_dir / MANIFEST_FILE, manifest.to_json().encode())


def write_text_files(staging_dir: Path, texts: Mapping[str, str]) -> None:
    """Write text files, given by name, into a temporary folder. Lines end in LF on all platforms."""
    for name, text in texts.items():
        (staging_dir / name).write_bytes(text.encode())
