"""Renew what scripts write in the manual: tables, the output of examples, and the figures in sentences.

Reread the text around whatever changes, because no script renews a conclusion.
"""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from collections.abc import Iterable
from contextlib import chdir
from pathlib import Path

sys.path.append(str(Path(__file__).parents[1] / "support"))  # as pytest does

from manual import PAGES, ROOT, extract_examples, insert_outputs, read_page, run_examples
from renewal import (
    answers,
    drivers,
    effect_sizes,
    essay_table,
    findings,
    limits,
    odd_tables,
    outcome_list,
    scenario_list,
)
from renewal.parts import Block, Quote

FROM_INPUTS = (*odd_tables.PARTS, *essay_table.PARTS, *outcome_list.PARTS, *scenario_list.PARTS)
"""The parts that need no runs. Plain `pytest` checks them."""

FROM_RUNS = (*drivers.PARTS, *effect_sizes.PARTS, *findings.PARTS, *answers.PARTS, *limits.PARTS)
"""The parts that the stage `results` checks."""


def renew_examples(name: str) -> None:
    """Run a page's examples, and save the output that it shows."""
    page = read_page(name)
    if any(example.output_span for example in extract_examples(page)):
        print(f"Running the examples of {name}")
        outputs = run_examples(page)
        save_page(name, insert_outputs(page, outputs))


def renew_parts(name: str, parts: Iterable[Block | Quote]) -> str:
    """Return a page with its own parts renewed."""
    page = read_page(name)
    for part in parts:
        if part.page == name:
            page = part.renew(page)
    return page


def save_page(name: str, page: str) -> None:
    """Save a page if it has changed, and say so."""
    if page != read_page(name):
        (ROOT / name).write_text(page, encoding="utf-8", newline="\n")
        print(f"Updated {name}")


def main() -> None:
    """Update the pages in this checkout."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", nargs="*", default=PAGES, help="paths from the root of the repository; by default all")
    parser.add_argument("--no-runs", action="store_true", help="renew only the tables that need no simulation")
    options = parser.parse_args()
    for name in set(options.pages) - set(PAGES):
        parser.error(f"{name} is not a page of the manual")

    os.environ["COLUMNS"] = "80"
    parts = FROM_INPUTS if options.no_runs else FROM_INPUTS + FROM_RUNS
    # Examples come first, because a sentence can quote the output of another page.
    for name in () if options.no_runs else options.pages:
        with tempfile.TemporaryDirectory() as folder, chdir(folder):
            renew_examples(name)
    for name in options.pages:
        save_page(name, renew_parts(name, parts))


if __name__ == "__main__":
    main()
