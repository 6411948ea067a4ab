"""Run the README and the tutorial, and update the outputs that they show: `python tests/project/tutorial.py`."""

from __future__ import annotations

import os
import tempfile
from contextlib import chdir

from manual import ROOT, insert_outputs, read_page, run_examples

PAGES = ("README.md", "sim/docs/tutorial.md")


def main() -> None:
    """Update the pages of this checkout."""
    os.environ["COLUMNS"] = "80"
    for name in PAGES:
        page = read_page(name)
        with tempfile.TemporaryDirectory() as folder, chdir(folder):
            outputs = run_examples(page)
        (ROOT / name).write_text(insert_outputs(page, outputs), encoding="utf-8")
        print(f"Updated {name}")


if __name__ == "__main__":
    main()
