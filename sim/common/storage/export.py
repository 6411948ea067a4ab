"""Export the tables of a study as CSV, Parquet, Stata or Excel files, with a codebook."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import astuple
from datetime import datetime
from pathlib import Path
from typing import Literal

import pyarrow as pa
import pyarrow.parquet as pq

from sim.common.parsing.files import display_path
from sim.common.storage.codebook import CODEBOOK_COLUMNS, CodebookEntry, build_codebook, format_codebook_markdown
from sim.common.storage.data_notice import write_study_data_notice
from sim.common.storage.excel import write_excel_workbook
from sim.common.storage.output_files import check_output_folder
from sim.common.storage.sheets import Sheet, write_sheets_csv, write_sheets_workbook
from sim.common.storage.staging import stage_output_files
from sim.common.storage.stata import make_stata_variable_names, write_stata_file
from sim.common.storage.studies import StoredStudy
from sim.common.storage.study_writer import write_text_files
from sim.common.storage.table_reader import StudyTableExportReader
from sim.common.utils.csv_writer import add_bom_if_needed, write_csv_frame, write_csv_rows
from sim.errors import InputError, InputProblem, SourceLocation, log_warning, suggest_similar_name

ExportFormat = Literal["csv", "parquet", "stata", "excel"]
Progress = Callable[[str, int, int], None]

EXPORT_FORMATS: dict[ExportFormat, str] = {
    "csv": "Missing values are empty; Booleans are True and False; "
    "texts that a spreadsheet would read as formulas begin with an apostrophe.",
    "parquet": "Missing values are NaN; label, unit and definition are in each field's metadata.",
    "stata": "Missing and infinite values are stored as missing (.); true is 1 and false 0.",
    "excel": "Missing and infinite values are empty cells; the first sheet is this codebook.",
}
"""The supported formats, each with the codebook's note on how it represents values."""

MAIN_TABLES = "main"
"""The name that selects the tables of a study's screen."""

KINDS_WITH_MAIN_TABLES = ("compare", "run", "ranking", "sweep")

FORMATS_BY_EXTENSION: dict[str, ExportFormat] = {"csv": "csv", "parquet": "parquet", "dta": "stata", "xlsx": "excel"}

_TABLE_SUFFIXES = (".csv", ".parquet", ".dta")

STATA_MAX_CELLS = 200_000_000
"""Largest table that is exported to Stata, which requires loading it into memory in full."""

EXCEL_MAX_ROWS = 1_048_576
"""Number of rows in an Excel sheet, including the header."""


def export_study(
    study: StoredStudy,
    target: Path,
    file_format: ExportFormat = "csv",
    tables: Sequence[str] = (),
    progress: Progress | None = None,
) -> list[Path]:
    """Export the tables of a study, together with `codebook.csv`, `codebook.md` and the notice on the data's terms.

    The same study always gives the same bytes. Existing files are replaced only when all new files are ready, and
    those that differ are kept under other names. A warning names the tables that another study may have left.

    Args:
        study: The study.
        target: Output folder, which is created if necessary; or a single file, which gets no separate codebook.
        file_format: Format of the tables.
        tables: Names of the tables to export. By default, all that have rows.
        progress: Called before each table with a description, the number of tables done, and their total.

    Returns:
        The paths of the tables and the codebook.
    """
    _check_export_arguments(study, file_format, tables)
    folder = target.parent if is_single_file(target) else target
    check_output_folder(folder, "tables")
    readers = [StudyTableExportReader(study, name) for name in tables or study.table_names]
    if not tables:
        readers = [reader for reader in readers if reader.row_count]
    _check_export_size_limits(file_format, readers)
    if is_single_file(target) and file_format != "excel" and len(readers) != 1:
        raise InputError.at(target, "takes one table; choose it, or give a folder or a workbook that ends in .xlsx")

    exported_names = {}
    if file_format == "stata":
        exported_names = {reader.name: make_stata_variable_names(reader.schema.names) for reader in readers}
    entries = build_codebook(study, {reader.name: reader.schema for reader in readers}, exported_names)

    if is_single_file(target):
        with stage_output_files(folder, "the tables") as staging:
            shown_readers = _iter_tables_with_progress(readers, progress)
            (name,) = _write_table_files(study, staging, file_format, shown_readers, entries)
            (staging / name).replace(staging / target.name)
        write_study_data_notice(study.manifest, folder)
        return [target]

    with stage_output_files(folder, "the tables") as staging:
        files = _write_table_files(study, staging, file_format, _iter_tables_with_progress(readers, progress), entries)
        write_csv_rows(staging / "codebook.csv", CODEBOOK_COLUMNS, map(astuple, entries))
        markdown = format_codebook_markdown(study, entries, EXPORT_FORMATS[file_format])
        write_text_files(staging, {"codebook.md": markdown})
    write_study_data_notice(study.manifest, folder)
    if leftovers := sorted(_find_files_of_other_studies(study, folder).difference(files)):
        names = ", ".join(leftovers)
        log_warning(f"not part of this export, and possibly from another study, in {display_path(folder)}: {names}")
    return [folder / name for name in (*files, "codebook.csv", "codebook.md")]


def is_single_file(target: Path) -> bool:
    """Return whether the target of an export names a file instead of a folder."""
    return target.suffix.lower().removeprefix(".") in FORMATS_BY_EXTENSION and not target.is_dir()


def has_main_tables(study: StoredStudy) -> bool:
    """Return whether `main` selects the tables of a study's screen. A stored table of that name comes first."""
    kind = study.manifest.kind
    is_analysed = study.has_table("summary" if kind == "sweep" else "levels")
    return kind in KINDS_WITH_MAIN_TABLES and is_analysed and not study.has_table(MAIN_TABLES)


def export_sheets(study: StoredStudy, target: Path, file_format: ExportFormat, sheets: Sequence[Sheet]) -> list[Path]:
    """Export the main tables as one file, or as a CSV file each. Their headings make a codebook unnecessary."""
    folder = target.parent if is_single_file(target) else target
    check_output_folder(folder, "tables")
    if file_format == "excel" and sum(len(sheet.rows) for sheet in sheets) >= EXCEL_MAX_ROWS:
        raise InputError.at(MAIN_TABLES, "has too many rows for Excel; export it as csv")
    stem = f"{MAIN_TABLES}-{study.manifest.study.rpartition('-')[2]}"
    with stage_output_files(folder, "the tables") as staging:
        if file_format == "excel":
            files = [target.name if is_single_file(target) else f"{stem}.xlsx"]
            write_sheets_workbook(staging / files[0], sheets, _read_creation_time(study))
        elif is_single_file(target):
            files = [target.name]
            write_sheets_csv(staging / target.name, sheets)
        else:
            files = [f"{stem}-{sheet.name.lower()}.csv" for sheet in sheets]
            for name, sheet in zip(files, sheets, strict=True):
                write_sheets_csv(staging / name, [sheet])
    write_study_data_notice(study.manifest, folder)
    return [folder / name for name in files]


def _read_creation_time(study: StoredStudy) -> datetime:
    return datetime.strptime(study.manifest.created, "%Y-%m-%dT%H:%M:%SZ")


def _find_files_of_other_studies(study: StoredStudy, folder: Path) -> set[str]:
    """Return the names of the files in a folder whose tables are listed in the kept codebook of another study."""
    tables = set()
    for codebook in folder.glob("codebook_old*.md"):
        with suppress(OSError):
            text = codebook.read_text(encoding="utf-8", errors="replace")
            if not text.startswith(f"# Codebook of {study.manifest.study}\n"):
                tables.update(re.findall(r"^## (\w+)$", text, re.MULTILINE))
    return {path.name for path in folder.iterdir() if path.stem in tables and path.suffix in _TABLE_SUFFIXES}


def write_table_csv(path: Path, reader: StudyTableExportReader) -> None:
    """Write a table as a CSV file. Missing values are left empty and numbers keep full precision."""
    with path.open("w", encoding="utf-8", newline="") as file:
        for index, chunk in enumerate(reader.iter_chunks()):
            write_csv_frame(file, chunk.to_pandas(), header=index == 0)


def _write_table_files(
    study: StoredStudy,
    folder: Path,
    file_format: ExportFormat,
    readers: Iterable[StudyTableExportReader],
    entries: Sequence[CodebookEntry],
) -> list[str]:
    """Write one workbook, or one file for each table, and return the file names."""
    created = _read_creation_time(study)
    if file_format == "excel":
        name = f"{study.manifest.study}.xlsx"
        write_excel_workbook(folder / name, readers, entries, created)
        return [name]

    extension = "dta" if file_format == "stata" else file_format
    names = []
    for reader in readers:
        path = folder / f"{reader.name}.{extension}"
        table_entries = [entry for entry in entries if entry.table == reader.name]
        if file_format == "stata":
            write_stata_file(path, reader, table_entries, created)
        elif file_format == "parquet":
            _write_labelled_parquet(path, reader, table_entries)
        else:
            write_table_csv(path, reader)
            add_bom_if_needed(path)
        names.append(path.name)
    return names


def _write_labelled_parquet(path: Path, reader: StudyTableExportReader, entries: Sequence[CodebookEntry]) -> None:
    """Write a Parquet file with the label, unit and definition of each column in its field metadata."""
    fields = [
        field.with_metadata({"label": entry.label, "unit": entry.unit, "definition": entry.definition})
        for field, entry in zip(reader.schema, entries, strict=True)
    ]
    schema = pa.schema(fields)
    with pq.ParquetWriter(path, schema, version="2.6", compression="zstd", compression_level=3) as writer:
        for chunk in reader.iter_chunks():
            writer.write_table(chunk.cast(schema))


def _iter_tables_with_progress(
    readers: Sequence[StudyTableExportReader], progress: Progress | None
) -> Iterator[StudyTableExportReader]:
    """Yield each reader after reporting that its table is being written."""
    for index, reader in enumerate(readers):
        if progress is not None:
            progress(f"writing {reader.name}", index, len(readers))
        yield reader


def _check_export_arguments(study: StoredStudy, file_format: str, tables: Sequence[str]) -> None:
    """Raise an `InputError` for an unknown format or table."""
    problems = []
    if file_format not in EXPORT_FORMATS:
        message = f"unknown format '{file_format}'; choose from {', '.join(EXPORT_FORMATS)}"
        problems.append(
            InputProblem(SourceLocation("format"), "", message, suggest_similar_name(file_format, EXPORT_FORMATS))
        )
    known_names = list(study.table_names)
    if (study.has_table("worlds") or study.has_table("draws")) and not study.has_table("tidy"):
        known_names.append("tidy")  # it is derived from the runs when it is asked for
    if has_main_tables(study):
        known_names.append(MAIN_TABLES)
    for name in tables:
        if name not in study.table_names:
            others = [known for known in known_names if known != name]
            message = f"the study has no table '{name}'; it has {', '.join(others)}"
            problems.append(InputProblem(SourceLocation("tables"), "", message, suggest_similar_name(name, others)))
    if problems:
        raise InputError(problems)


def _check_export_size_limits(file_format: ExportFormat, readers: Sequence[StudyTableExportReader]) -> None:
    """Raise an `InputError` for tables that are too large for the format."""
    problems = []
    for reader in readers:
        column_count = len(reader.schema)
        if file_format == "excel" and reader.row_count >= EXCEL_MAX_ROWS:
            message = f"has {reader.row_count:,} rows, but an Excel sheet holds {EXCEL_MAX_ROWS - 1:,}"
        elif file_format == "stata" and reader.row_count * column_count > STATA_MAX_CELLS:
            message = f"has {reader.row_count:,} rows of {column_count} variables, too many for a Stata file"
        else:
            continue
        message += "; select other tables with --table, or export as csv or parquet"
        problems.append(InputProblem(SourceLocation(reader.name), "", message))
    if problems:
        raise InputError(problems)
