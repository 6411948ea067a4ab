"""The `pactsim export` command."""

from __future__ import annotations

from collections.abc import Collection
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.terminal import TerminalProgressBar, print_json, print_warnings
from sim.common.parsing.files import display_path
from sim.errors import EXIT_OK
from sim.pipeline.options import (
    DEFAULT_RESULTS_DIR,
    DEFAULT_STUDY,
    JsonOption,
    LeversOption,
    ResultsOption,
    StudyArgument,
)
lazy from sim.common.storage.export import has_main_tables, is_single_file
lazy from sim.common.storage.studies import is_unfinished_sweep, open_study
lazy from sim.evidence.loader import load_evidence
lazy from sim.pipeline.saved.export import can_export_tables, choose_export_format, export_tables
lazy from sim.pipeline.saved.latest import find_named_study
lazy from sim.pipeline.saved.skipped_tables import add_skipped_tables
lazy from sim.policy.plugins import load_plugins
lazy from sim.studies.analysis.tables.tidy import TIDY_TABLE, add_tidy_table
lazy from sim.studies.sweeps.job import open_partial_sweep

if TYPE_CHECKING:
    from sim.common.storage.export import ExportFormat
    from sim.common.storage.studies import StoredStudy

EXAMPLES = {
    "export": (
        "pactsim export --table main --format excel",
        "pactsim export --table comparison",
        "pactsim export compare-status_quo-asian_nato-1a2b3c4d --format stata",
        "pactsim export results/run-us_retreat-1a2b3c4d -o for_excel \\",
        "    --format excel --table levels --table countries",
    )
}


_FIRST_TABLES = {
    "comparison": "the differences between scenarios, with confidence intervals",
    "levels": "the mean of each outcome by scenario",
    "outcomes": "the outcomes of each run",
    "countries": "each country's state in every year and run, and is large",
}
"""What the most useful tables contain, in the order in which to open them."""


class ExportFormatChoice(StrEnum):
    """Values of `--format` for `pactsim export`."""

    csv = "csv"
    parquet = "parquet"
    stata = "stata"
    excel = "excel"


def export_study_tables(
    study: StudyArgument = DEFAULT_STUDY,
    export_format: Annotated[
        ExportFormatChoice | None,
        typer.Option("--format", metavar="FORMAT", help="csv, parquet, stata or excel. [default: csv]"),
    ] = None,
    output: Annotated[
        Path | None,
        typer.Option("--output", "-o", metavar="PATH", help="Folder, or a single file. [default: ./STUDY-FORMAT]"),
    ] = None,
    tables: Annotated[
        list[str] | None, typer.Option("--table", metavar="NAME", help="Table to export (repeatable). [default: all]")
    ] = None,
    levers: LeversOption = None,
    results: ResultsOption = None,
    json: JsonOption = False,
) -> int:
    """Export a study's tables with a codebook.

    --table main writes only the tables of the screen, with plain headings, intervals
    and what was simulated, as Excel or CSV. They need no codebook.

    codebook.csv and codebook.md give the label, unit, definition, type and range
    of every variable, and say whether it can be missing. PACTSIM_NOTICE.txt gives
    the terms of the input data.

    CSV and Parquet can hold any study; Parquet stores the labels as field
    metadata. Stata files (version 14 and later) include the labels. Their variable
    names are limited to 32 letters, digits and underscores, and the codebook lists
    the original names. Excel output is one workbook with the codebook and a sheet
    per table; tables with more than 1,048,575 rows are rejected.

    A file that ends in .xlsx takes any tables. One that ends in .csv, .parquet or
    .dta takes one table, without the codebook. In a .csv file, the main tables
    follow each other.

    --table tidy writes a single table for regression analysis, with one row per
    run that holds its settings, its random draws and its outcomes.

    For an interrupted sweep, the finished runs are exported. The same study always
    produces identical files.
    """
    table_names = tables or []
    results_dir = results or DEFAULT_RESULTS_DIR
    stored_study = _open_possibly_unfinished_study(
        find_named_study(study, results_dir, partial(can_export_tables, names=table_names))
    )
    given_format: ExportFormat | None = export_format.value if export_format else None
    target = output or Path(f"{stored_study.manifest.study}-{given_format or 'csv'}").absolute()
    file_format = choose_export_format(target, given_format)
    with TerminalProgressBar(1, "reading the study", silent=json) as bar:
        add_skipped_tables(stored_study, bar.set_stage, table_names or None)
    if TIDY_TABLE in table_names:
        load_plugins(levers or ())
        stored_study, warnings = add_tidy_table(stored_study)
        print_warnings(warnings)

    if has_main_tables(stored_study) and not table_names and not json:
        print_warnings(["exporting all tables; for the main results only, use --table main --format excel"])
    with TerminalProgressBar(1, "reading the study", silent=json) as bar:
        files = export_tables(stored_study, target, file_format, table_names, bar.set_stage)

    if json:
        print_json({"folder": display_path(files[0].parent), "files": [path.name for path in files]})
    else:
        for path in files:
            print(display_path(path))
        if is_single_file(target):
            return EXIT_OK
        if not table_names:
            print_warnings(_describe_first_tables(stored_study.table_names))
        elif TIDY_TABLE in table_names:
            print_warnings(["codebook.csv defines every column; an outcome's name has a suffix, as in crises.sum"])
    return EXIT_OK


def _describe_first_tables(table_names: Collection[str]) -> list[str]:
    """Return notes that say which of the exported tables to open first."""
    notes = [f"table '{name}' has {content}" for name, content in _FIRST_TABLES.items() if name in table_names]
    return [*notes, "codebook.csv defines every column; --table NAME exports a single table"]


def _open_possibly_unfinished_study(folder: Path) -> StoredStudy:
    """Open a finished study, or the finished part of an interrupted sweep."""
    if not is_unfinished_sweep(folder):
        return open_study(folder)

    study = open_partial_sweep(folder, load_evidence())
    print_warnings([f"{display_path(folder)} is unfinished; only its finished runs are exported"])
    return study
