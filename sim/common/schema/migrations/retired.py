"""The tables and columns that are no longer written. No analysis reads them, but an export describes them."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from sim.common.schema import tables
from sim.common.schema.columns import (
    TableSpec,
    define_boolean_column,
    define_float_column,
    define_fraction_column,
    define_integer_column,
    define_interval_columns,
    define_required_float_column,
    define_table,
    define_text_column,
)
from sim.common.schema.tables import CI_HIGH, CI_LOW, KIND, OUTCOME, SCOPE, WORLDS, A, B

RETIRED_PART_PREFIX = "part."
"""Begins the name of a column with a scope's part of an outcome."""

RETIRED_COLUMNS = {
    "flashpoints": [define_boolean_column("helped", "the hub helped in that crisis")],
    "comparison": [define_text_column("drivers", "largest parts of the difference, by country or flashpoint")],
    "scorecard": [
        define_float_column("low", "lower end of the interval that contains 90% of runs"),
        define_float_column("high", "upper end"),
    ],
    "coefficients": [
        define_required_float_column("shift_past", "change of its mean by past postures alone", "ratio"),
        define_required_float_column("shift_surveys", "change of its mean by the surveys alone", "ratio"),
    ],
}

RETIRED_TABLES = tables.index_by_name(
    define_table(
        "conditional",
        "the difference in an outcome within a group of runs",
        "a b outcome kind scope split group",
        A,
        B,
        OUTCOME,
        KIND,
        SCOPE,
        define_text_column("split", "uncertain parameter by whose value the runs are grouped"),
        define_text_column("group", "third of the runs: 1 low, 2 middle or 3 high"),
        define_float_column("group_low", "lowest value of the parameter in the group"),
        define_float_column("group_high", "highest value of the parameter in the group"),
        define_float_column("level_a", "mean over runs of A", "outcome"),
        define_float_column("level_b", "mean over runs of B", "outcome"),
        *define_interval_columns("level_b", "the 90% interval of that mean", "outcome"),
        tables.DIFFERENCE,
        CI_LOW,
        CI_HIGH,
        WORLDS,
    ),
    define_table(
        "trends",
        "the test of a disputed parameter for a trend in an outcome of the region",
        "a b outcome measure parameter",
        A,
        B,
        OUTCOME,
        define_text_column("measure", "'level' of the outcome under B, or paired 'difference' from A"),
        define_text_column("parameter", "full name of the parameter, such as law.heed"),
        define_integer_column("rank", "1 is the largest correlation by size", 1),
        define_boolean_column("significant", "statistically significant at a false discovery rate of 1%"),
        define_float_column(
            "correlation", "correlation of the measure with the parameter's rank", "signed_share", -1, 1
        ),
        define_fraction_column("q_value", "p-value, adjusted for all disputed parameters (Benjamini-Hochberg)"),
        WORLDS,
    ),
    define_table(
        "choice_shifts",
        "how a change to the baseline moves the utility lead of a country's most frequent posture over its best "
        "alternative in the last year; from the first 100 runs, where it holds that posture in the baseline",
        "scenario country",
        tables.SCENARIO,
        tables.COUNTRY,
        tables.YEAR,
        define_text_column("posture", "its most frequent posture in the baseline"),
        define_text_column("alternative", "the available posture with the highest mean utility otherwise"),
        define_required_float_column("lead_before", "mean lead in the baseline", "percent_of_gdp_signed"),
        define_required_float_column("lead_after", "mean lead after the change", "percent_of_gdp_signed"),
        *(
            define_required_float_column(term, f"part of the difference: {meaning}", "percent_of_gdp_signed")
            for term, meaning in tables.GAIN_MEANINGS.items()
        ),
        WORLDS,
    ),
    define_table(
        "contributions",
        "what one country or flashpoint contributes to a difference, where the outcome is a sum or mean over them",
        "a b outcome kind scope",
        A,
        B,
        OUTCOME,
        KIND,
        SCOPE,
        tables.DIFFERENCE,
        CI_LOW,
        CI_HIGH,
        define_integer_column("rank", "1 is the largest part", 1),
    ),
    define_table(
        "beliefs",
        "the difference in an outcome of the region, within a third of the runs by each of two parameters",
        "a b outcome split group other_split other_group",
        A,
        B,
        OUTCOME,
        define_text_column("split", "first uncertain parameter by whose value the runs are grouped"),
        define_text_column("group", "third of the runs by the first parameter: 1 low, 2 middle or 3 high"),
        define_text_column("other_split", "second uncertain parameter"),
        define_text_column("other_group", "third of the runs by the second parameter"),
        define_float_column("level_a", "mean over runs of A", "outcome"),
        define_float_column("level_b", "mean over runs of B", "outcome"),
        tables.DIFFERENCE,
        CI_LOW,
        CI_HIGH,
        WORLDS,
    ),
    define_table(
        "sensitivity",
        "how the difference in an outcome depends on an uncertain parameter",
        "a b outcome parameter",
        A,
        B,
        OUTCOME,
        define_text_column("parameter", "full name of the parameter, such as law.heed"),
        define_float_column(
            "correlation", "rank correlation over runs between the difference and the parameter", "signed_share", -1, 1
        ),
        define_float_column("chance", "critical value of the largest absolute correlation at the 5% level", "share", 0),
        define_integer_column("rank", "1 is the largest correlation by size", 1),
    ),
    define_table(
        "pact_postures",
        "share of the runs that end with a pact in force in which a country ends in a posture",
        "scenario country posture",
        tables.SCENARIO,
        tables.COUNTRY,
        tables.POSTURE,
        define_fraction_column("share", "share of those runs"),
        define_integer_column("worlds", "number of runs that end with a pact in force", 1),
    ),
    define_table(
        "pact_runs",
        "one outcome of scenario B against scenario A, in the paired runs that end with B's pact in force",
        "a b outcome kind scope",
        A,
        B,
        OUTCOME,
        KIND,
        SCOPE,
        define_float_column("level_a", "mean of those runs in A", "outcome"),
        define_float_column("level_b", "mean of those runs in B", "outcome"),
        define_float_column("difference", "mean over paired runs", "outcome"),
        CI_LOW,
        CI_HIGH,
        WORLDS,
    ),
    define_table(
        "pact_ties",
        "the same as ties in the last year, over the runs that end with a pact in force",
        "scenario year first second",
        *tables.TIE_COLUMNS,
    ),
    define_table(
        "baselines",
        "where the model and three simple rules put one country in the last year",
        "scenario country",
        tables.SCENARIO,
        tables.COUNTRY,
        define_text_column("observed", "posture observed at the start"),
        define_text_column(
            "observed_camp", "camp of that posture: 'hub' (the hub), 'challenger' (the challenger) or 'neither'"
        ),
        define_text_column("modal", "posture in most runs at the end"),
        define_fraction_column("modal_share", "share of runs in that posture"),
        define_text_column("modal_camp", "camp in most runs at the end"),
        define_text_column("persistence", "camp if nothing changed"),
        define_text_column(
            "nearest_power", "camp of the power that is nearer, counting the hub's forces in the region"
        ),
        define_text_column("trade_partner", "camp of the power that buys more of its exports"),
        define_boolean_column("model_agrees", "the model's camp is the observed one"),
        define_boolean_column("nearest_agrees", "the nearer power's camp is the observed one"),
        define_boolean_column("trade_agrees", "the bigger customer's camp is the observed one"),
    ),
)


def add_retired_columns(schema: TableSpec, stored_columns: Collection[str]) -> TableSpec:
    """Return a schema with those of its retired columns that a stored table has."""
    retired = [column for column in RETIRED_COLUMNS.get(schema.name, ()) if column.name in stored_columns]
    return replace(schema, columns=(*schema.columns, *retired))
