"""The tables and paragraphs of `--details`, `summary.md` and the report, with one module for each subject."""
