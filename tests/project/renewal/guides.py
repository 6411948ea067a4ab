"""The figures in the prose of the guides and reference pages."""

from __future__ import annotations

from renewal.parts import Quote
from renewal.runs import read_figures

PARAMETERS = "sim/docs/parameters.md"


def read_baseline_alignments() -> list[float]:
    """Return Japan's alignment in the baselines of the first two examples. Only the first fixes its trust."""
    return read_figures(PARAMETERS, r"(?s)instead of (\d\.\d+).*?instead of (\d\.\d+)")


PARTS = (Quote(PARAMETERS, '"Before" is {:.2f} here and {:.2f} below', read_baseline_alignments),)
