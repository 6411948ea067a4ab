"""Run the tutorial, and update the outputs that it shows: `python tests/project/tutorial.py`."""

from __future__ import annotations

import os
import tempfile
from contextlib import chdir

from manual import ROOT, insert_outputs, read_page, run_examples

PAGE = "sim/docs/tutorial.md"


def main() -> None:
    """Update the page in this checkout."""
    os.environ["COLUMNS"] = "80"
    page = read_page(PAGE)
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        outputs = run_examples(page)
    (ROOT / PAGE).write_text(insert_outputs(page, outputs), encoding="utf-8")
    print(f"Updated {PAGE}")


if __name__ == "__main__":
    main()
