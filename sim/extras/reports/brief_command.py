"""The `pactsim brief` command."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from sim.cli.terminal import print_json, stdout_console
from sim.common.parsing.files import display_path
from sim.errors import EXIT_OK
from sim.pipeline.options import DEFAULT_RESULTS_DIR, DEFAULT_STUDY, JsonOption, ResultsOption, StudyArgument
lazy from sim.common.storage.output_files import check_output_file
lazy from sim.common.storage.studies import open_study
lazy from sim.common.utils.formatting import wrap_paragraph
lazy from sim.extras.reports.brief import build_brief_from_study, has_brief
lazy from sim.pipeline.saved.latest import find_named_study

EXAMPLES = {
    "brief": (
        "pactsim brief compare-status_quo-asian_nato-1a2b3c4d",
        "pactsim brief compare-status_quo-asian_nato-1a2b3c4d -o brief.html",
    )
}


def summarise_comparison_for_brief(
    study: StudyArgument = DEFAULT_STUDY,
    output: Annotated[
        Path | None,
        typer.Option("--output", "-o", metavar="FILE", help="HTML or Markdown file. [default: print the text]"),
    ] = None,
    results: ResultsOption = None,
    json: JsonOption = False,
) -> int:
    """Summarise a comparison on one page.

    The brief has up to about 500 words. It gives what was simulated, the answer, a
    figure, the outcomes, what would change the answer and the
    limitations. If FILE ends in .md, it is written as Markdown with the chart in
    a separate file; otherwise it is written as HTML.
    """
    folder = find_named_study(study, results or DEFAULT_RESULTS_DIR, has_brief)
    if output is not None:
        check_output_file(output, "the brief", "brief.html")
    page = build_brief_from_study(open_study(folder))
    files = [] if output is None else page.save(output)

    if json:
        print_json(
            {
                "question": page.question,
                "answer": page.answer,
                "happens": page.happens,
                "parts": page.parts,
                "again": page.again,
                "files": [display_path(path) for path in files],
            }
        )
    elif files:
        for path in files:
            print(display_path(path))
    else:
        _print_markdown(page.markdown())
    return EXIT_OK


def _print_markdown(text: str) -> None:
    """Print Markdown, wrapped to the terminal's width. Indented commands stay on one line so they can be copied."""
    console = stdout_console()
    for line in text.splitlines():
        should_wrap = console.is_terminal and not line.startswith(" ")
        print(wrap_paragraph(line, console.width) if should_wrap else line)
