"""Give the page what it needs to compare two answers run by run; see `RunPair` in `scripts/types.d.ts`.

A preview adds the paired difference between two answers to the map on display.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np

from sim.common.schema.outcomes.builtin import ALIGNMENT, CONQUERED_AT_END
from sim.common.utils.statistics import CONFIDENCE_LEVEL, student_t_quantile
from sim.model.numerics import Floats
from sim.studies.analysis.runs.in_memory import InMemoryOutcomes

_FINAL_OUTCOMES = (ALIGNMENT.name, CONQUERED_AT_END.name)
_DECIMALS = 4

FinalAlignments = Mapping[str, list[float | None]]
"""By country code, the final alignment in each run, or None if the country ends conquered."""


def serialize_paired_runs(outcomes: InMemoryOutcomes) -> dict[str, Any]:
    """Return the final alignments of the baseline and of the scenario, from which an answer's map is drawn."""
    codes = outcomes.units("countries")
    alignment, conquered = (values.by_unit for values in outcomes.read(_FINAL_OUTCOMES))
    finals = [list_final_alignments(codes, alignment[side], conquered[side]) for side in (0, 1)]

    freedom = alignment.shape[-1] - 1
    quantile = student_t_quantile((1 + CONFIDENCE_LEVEL) / 2, freedom) if freedom else None
    return {"finals": finals, "tQuantile": quantile}


def list_final_alignments(
    codes: Iterable[str], alignments: Iterable[Floats], conquests: Iterable[Floats]
) -> FinalAlignments:
    """Round each country's final alignments, and blank those of the runs in which it ends conquered."""
    finals = {}
    for code, alignment, conquered in zip(codes, alignments, conquests, strict=True):
        values = alignment.astype(np.float64).round(_DECIMALS).astype(object)
        values[conquered > 0] = None
        finals[code] = values.tolist()
    return finals
