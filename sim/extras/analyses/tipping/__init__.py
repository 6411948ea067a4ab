"""Search for the parameter values at which a condition tips. This module declares the tables and figures."""

from __future__ import annotations

from sim.common.schema.columns import (
    define_boolean_column,
    define_float_column,
    define_integer_column,
    define_interval_columns,
    define_table,
)
from sim.common.schema.figures import FigureSpec
from sim.common.schema.registry import QuestionSpec
from sim.common.schema.tables import WORLDS

TABLES = (
    define_table(
        "response",
        "the result at one value of the varied parameter",
        "line value",
        define_integer_column("line", "index of the value of the second parameter, from 0; 0 if only one is varied"),
        define_float_column("second", "value of the second parameter; absent if only one is varied"),
        define_float_column("value", "value of the varied parameter"),
        define_float_column("estimate", "share of runs in which the event occurs, or mean over runs", "outcome"),
        *define_interval_columns("ci", "its 90% interval", "outcome"),
        define_boolean_column("holds", "the condition holds"),
        define_boolean_column("decided", "the limit of the condition lies outside the interval"),
        WORLDS,
    ),
    define_table(
        "thresholds",
        "one value of the varied parameter at which the condition starts or stops holding",
        "line number",
        define_integer_column("line", "index of the value of the second parameter, from 0; 0 if only one is varied"),
        define_float_column("second", "value of the second parameter; absent if only one is varied"),
        define_integer_column("number", "number of the threshold within the line, from 1", 1),
        define_float_column("threshold", "last value at which the condition holds"),
        define_boolean_column("above", "whether it holds above that value rather than below"),
        *define_interval_columns("", "the threshold's 90% interval"),
        define_boolean_column("low_open", "the interval reaches the lower end of the range examined"),
        define_boolean_column("high_open", "the interval reaches the upper end of the range examined"),
    ),
)

SPEC = QuestionSpec(
    tables=TABLES,
    figures=(
        FigureSpec(
            "tipping",
            "sim.extras.analyses.tipping.figures:draw_tipping_point_figure",
            "the response to a parameter, and where a condition starts or stops holding",
            kinds=("tipping",),
            table="response",
        ),
    ),
)
