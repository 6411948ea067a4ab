"""The `pactsim explore` command."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Annotated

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
    SeedsOption,
    StudyArgument,
)
lazy from sim.common.storage.studies import find_study_folder, open_study
lazy from sim.evidence.loader import load_evidence
lazy from sim.extras.web.explorer.publish import write_explorer_page
lazy from sim.extras.web.explorer.runtime import download_runtime
lazy from sim.policy.plugins import load_plugins

EXAMPLES = {
    "explore": (
        "pactsim explore compare-status_quo-us_retreat-1a2b3c4d -o retreat.html",
        "pactsim explore compare-status_quo-us_retreat-1a2b3c4d \\",
        "    --address https://example.org/retreat.html",
    )
}
_DEFAULT_OUTPUT = Path("explorer.html")


def write_interactive_page(
    study: StudyArgument = DEFAULT_STUDY,
    output: Annotated[Path, typer.Option("--output", "-o", metavar="FILE", help="File to write.")] = _DEFAULT_OUTPUT,
    address: Annotated[
        str | None,
        typer.Option("--address", metavar="URL", help="The page's public URL; adds an image for link previews."),
    ] = None,
    runtime: Annotated[
        str,
        typer.Option(
            "--runtime", metavar="URL", help="Folder from which browsers load Python. [default: Pyodide's CDN]"
        ),
    ] = "",
    runtime_folder: Annotated[
        Path | None,
        typer.Option("--download-runtime", metavar="DIR", help="Only download the files for --runtime to a folder."),
    ] = None,
    words: Annotated[
        Path | None, typer.Option("--words", metavar="FILE", help="CSV file with your own translations.")
    ] = None,
    results: ResultsOption = None,
    levers: LeversOption = None,
    json: JsonOption = False,
    seeds: SeedsOption = None,
) -> int:
    """Write an interactive HTML page for a comparison.

    The page is a single file. It shows the summary and a map of who moves, and
    updates them when the reader chooses values for the disputed parameters. Another
    map shows what each country does in every run and year, and why.

    The comparison must have two to five scenarios. Its runs are repeated to record
    the reasons for each choice, which takes a few seconds.

    Readers can also edit the scenarios, and the model then runs in their browser.
    Only this needs a download: 14 MB for Python, once. To work without internet
    access, create a folder with --download-runtime, put it on your own web server
    and pass its URL to --runtime.

    The page is available in English, Japanese, Korean and Chinese. To add a
    language, add a column to a copy of its translation table and pass the copy
    to --words.

    Link previews need an image with its own URL. --address writes one next to the
    page; upload both files.
    """
    if runtime_folder is not None:
        _print_files(download_runtime(runtime_folder), as_json=json)
        return EXIT_OK

    stored_study = open_study(find_study_folder(study, results or DEFAULT_RESULTS_DIR, "compare"))
    with TerminalProgressBar(1, "reading the study", silent=json) as bar:
        load_plugins(levers or ())
        evidence = load_evidence(seeds)
        print_warnings(evidence.notes)
        files = write_explorer_page(
            stored_study, output, evidence, print_warnings, bar.set_stage, address, runtime, words
        )
    _print_files(files, as_json=json)
    return EXIT_OK


def _print_files(files: Iterable[Path], *, as_json: bool) -> None:
    if as_json:
        print_json({"files": [{"path": display_path(path), "bytes": path.stat().st_size} for path in files]})
    else:
        for path in files:
            print(f"{display_path(path)} ({path.stat().st_size / 1e3:.0f} kB)")
