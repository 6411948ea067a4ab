"""Global sensitivity analysis of a finished sweep. This module declares the tables and figures."""

from __future__ import annotations

from sim.common.schema.columns import (
    define_boolean_column,
    define_float_column,
    define_integer_column,
    define_interval_columns,
    define_table,
    define_text_column,
)
from sim.common.schema.figures import FigureSpec
from sim.common.schema.registry import QuestionSpec
from sim.common.schema.tables import OUTCOME, SCENARIO, SWEPT_SCOPE

PAGE = "sensitivity.md"

METHOD = define_text_column("method", "sobol, morris, pawn, or swing where one dimension moved at a time")

TABLES = (
    define_table(
        "indices",
        "one index of one dimension for one outcome of one scenario",
        "scenario outcome scope method index dimension other",
        SCENARIO,
        OUTCOME,
        SWEPT_SCOPE,
        METHOD,
        define_text_column("index", "first, total or second; mu_star, mu or sigma; median or maximum; swing"),
        define_text_column("dimension", "path of the dimension"),
        define_text_column("other", "path of the dimension that it interacts with; only for second-order indices"),
        define_float_column(
            "value",
            "share of the variance over points (sobol), of the outcome (morris, swing), or distance of "
            "distributions (pawn)",
        ),
        *define_interval_columns("", "its 90% interval"),
        define_float_column(
            "least", "threshold at which the dimension is influential; missing if the index is not used for screening"
        ),
        define_text_column("matters", "'yes', 'no' or 'unsure'; empty if the index is not used for screening"),
    ),
    define_table(
        "convergence",
        "an index computed from the first part of the sample",
        "scenario outcome scope method index dimension samples",
        SCENARIO,
        OUTCOME,
        SWEPT_SCOPE,
        METHOD,
        define_text_column("index", "first, total or second; mu_star, mu or sigma; median or maximum; swing"),
        define_text_column("dimension", "path of the dimension"),
        define_integer_column("samples", "base points of a Sobol' design, trajectories, or else points", 1),
        define_float_column("value", "value of the index"),
        *define_interval_columns("", "its 90% interval"),
    ),
    define_table(
        "sufficiency",
        "whether the sample was large enough for one outcome of one scenario",
        "scenario outcome scope method",
        SCENARIO,
        OUTCOME,
        SWEPT_SCOPE,
        METHOD,
        define_integer_column("samples", "base points of a Sobol' design, trajectories, or else points", 1),
        define_integer_column("dropped", "samples left out because every run of a point failed"),
        define_float_column(
            "centre", "the outcome at the centre of a one-at-a-time design, otherwise its mean", "outcome"
        ),
        define_float_column("spread", "standard deviation of the outcome over points", "outcome"),
        define_float_column("chance", "share of the variance over points that is Monte Carlo noise", "ratio"),
        define_float_column(
            "half",
            "half the widest interval, as a share of all the variance (sobol), of one (pawn) or of the largest index",
            "ratio",
        ),
        define_boolean_column("steady", "half and a quarter of the sample give the same dimensions in the same order"),
        define_boolean_column("enough", "the widest interval is narrow, or the ranking is stable"),
        define_float_column(
            "needed", "samples at which the widest interval would be narrow; for swings, runs per point", "count"
        ),
    ),
)

SPEC = QuestionSpec(
    tables=TABLES,
    figures=(
        FigureSpec(
            "indices",
            "sim.extras.analyses.sensitivity.figures:draw_sensitivity_indices",
            "how much each outcome depends on each dimension of a sweep",
            kinds=("sweep",),
            page=PAGE,
        ),
        FigureSpec(
            "indices_by_year",
            "sim.extras.analyses.sensitivity.figures:draw_sensitivity_by_year",
            "how much each outcome depends on each dimension, by end year",
            kinds=("sweep",),
            page=PAGE,
        ),
        FigureSpec(
            "tornado",
            "sim.extras.analyses.sensitivity.figures:draw_tornado",
            "each outcome at the low and the high end of each dimension of a sweep",
            kinds=("sweep",),
            page=PAGE,
        ),
    ),
    pages={PAGE: "What it hangs on"},
)
