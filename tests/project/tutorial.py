"""Run the guides, and update the outputs that they show: `python tests/project/tutorial.py [PAGE ...]`."""

from __future__ import annotations

import os
import sys
import tempfile
from contextlib import chdir

from manual import PAGES, ROOT, extract_examples, insert_outputs, read_page, run_examples


def main() -> None:
    """Update the pages in this checkout."""
    os.environ["COLUMNS"] = "80"
    for name in sys.argv[1:] or PAGES:
        page = read_page(name)
        if any(example.output_span for example in extract_examples(page)):
            with tempfile.TemporaryDirectory() as folder, chdir(folder):
                outputs = run_examples(page)
            (ROOT / name).write_text(insert_outputs(page, outputs), encoding="utf-8")
            print(f"Updated {name}")


if __name__ == "__main__":
    main()
