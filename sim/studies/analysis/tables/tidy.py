"""Build the `tidy` table for regressions: one row per world, with its settings, parameter draws and outcomes."""

from __future__ import annotations

import numpy as np
import pandas as pd

from sim.common.schema.columns import ExtraColumnInfo
from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.catalogue import get_custom_outcomes
from sim.common.schema.tables import list_custom_country_columns
from sim.common.storage.codebook import describe_parameter_column
from sim.common.storage.studies import StoredStudy
from sim.common.utils.formatting import format_count
from sim.common.utils.quoting import format_shell_command
from sim.studies.analysis.runs.samples import iter_outcome_samples
from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories
from sim.studies.simulation.parameter_table import (
    compute_parameter_values,
    get_scenario_value,
    iter_overridden_parameter_paths,
    load_study_parameter_table,
)

TIDY_TABLE = "tidy"
TIDY_KEYS = ["scenario", "point", "replicate"]
MEAN_OVER_YEARS = "mean over the years"

MAX_DRAWN_VALUES = 2**25
"""Largest number of parameter draws (256 MB) that is added to the worlds of a sweep."""

MAX_LISTED_COLUMNS = 3
"""Number of columns that a warning names."""

DescribedColumns = tuple[pd.DataFrame, dict[str, ExtraColumnInfo]]
"""Some columns of the table, and their descriptions by column name."""


def add_tidy_table(study: StoredStudy) -> tuple[StoredStudy, list[str]]:
    """Return a view of a study that includes the `tidy` table, and warnings about what the table lacks.

    A study without worlds is returned unchanged.
    """
    if study.has_table("points") and study.has_table("worlds"):
        worlds = study.table("worlds")
        warnings = []
    elif study.has_table("countries") and study.has_table("draws"):
        worlds = _build_outcome_columns(study)
        warnings = _warn_of_missing_outcomes(study)
    else:
        return study, []

    keys = worlds[TIDY_KEYS].astype({"scenario": object})
    inputs, input_descriptions = _build_model_input_columns(study, keys, warnings)
    records, record_descriptions = _average_custom_recorded_values(study, keys)
    outcomes = worlds.drop(columns=TIDY_KEYS)
    frame = pd.concat([keys.assign(seed=study.manifest.seed), inputs, outcomes, records], axis=1)
    descriptions = {**input_descriptions, **record_descriptions}
    return StoredStudy(study.path, study.manifest, {TIDY_TABLE: frame}, descriptions), warnings


def _build_outcome_columns(study: StoredStudy) -> pd.DataFrame:
    """Return the outcomes of each finished world, for the region and for each country or flashpoint."""
    columns = {}
    for samples in iter_outcome_samples(StoredWorldTrajectories(study)):
        replicates = samples.replicates
        for row, series in enumerate(samples.series):
            name = series.outcome if series.scope == ALL else f"{series.outcome}.{series.scope}"
            columns[name] = samples.values[:, row].reshape(-1)
    index = pd.MultiIndex.from_product([study.scenarios, [0], replicates], names=TIDY_KEYS)
    frame = pd.DataFrame(columns, index).reset_index()
    finished = frame[next(iter(columns))].notna()
    return frame[finished].reset_index(drop=True)


def _build_model_input_columns(study: StoredStudy, keys: pd.DataFrame, warnings: list[str]) -> DescribedColumns:
    """Return the settings and parameter draws of each world, and append any warnings to `warnings`."""
    parameters = load_study_parameter_table(study)
    points = pd.DataFrame(index=keys.index)
    if study.has_table("points"):
        points = study.table("points").set_index("point").reindex(keys["point"]).set_index(keys.index)
        parameters = parameters[parameters["value"].notna() | parameters["path"].isin(points.columns)]
        if len(keys) * parameters["path"].nunique() > MAX_DRAWN_VALUES:
            parameters = parameters[parameters["path"].isin(points.columns)]
            warnings.append(
                f"{TIDY_TABLE} omits the drawn parameters because there are {format_count(len(keys), 'run')}"
            )

    text_inputs = _build_text_setting_columns(study, keys, points)
    inputs = pd.concat([text_inputs, compute_parameter_values(study, parameters, keys)], axis=1)
    operators = study.manifest.options.get("operators", {})
    for path in points:
        # A scenario keeps its own value where the design has an empty cell, or varies another scenario only.
        is_set = points[path].notna() & keys["scenario"].isin(study.manifest.locate_dimension(str(path)))
        own_values = np.nan if path in operators else inputs.get(path, np.nan)
        inputs[path] = points[path].where(is_set, own_values)
    warnings += _warn_of_missing_values(inputs, parameters)

    unit_and_meaning = {str(row.path): (str(row.unit), str(row.meaning)) for row in parameters.itertuples()}
    if operators:  # these columns hold factors or shifts
        dimensions = study.table("dimensions").set_index("path")
        unit_and_meaning |= {path: (dimensions["unit"][path], dimensions["meaning"][path]) for path in operators}
    descriptions = {}
    for path in map(str, inputs):
        unit, meaning = unit_and_meaning.get(path, ("", ""))
        descriptions[path] = describe_parameter_column(path, unit, meaning)
    means = _time_averaged_inputs(study, parameters, keys, inputs)
    for path in map(str, means):
        descriptions[f"{path}.mean"] = descriptions[path]._replace(aggregation=MEAN_OVER_YEARS)

    # Put the settings before the much longer list of drawn parameters.
    fixed_paths = parameters.loc[parameters["low"] == parameters["high"], "path"]
    column_order = dict.fromkeys([*points, *fixed_paths, *inputs])
    return pd.concat([inputs[list(column_order)], means.add_suffix(".mean")], axis=1), descriptions


def _build_text_setting_columns(study: StoredStudy, keys: pd.DataFrame, points: pd.DataFrame) -> pd.DataFrame:
    """Return the settings whose values are text, such as initial postures."""
    manifest = study.manifest
    paths = [str(path) for path in points]
    for overrides in manifest.overrides.values():
        paths += [override.path for override in overrides]
    for scenario in manifest.scenarios.values():
        paths += iter_overridden_parameter_paths(scenario)

    columns = {}
    for path in dict.fromkeys(paths):
        by_scenario = {
            name: get_scenario_value(scenario, path) or _initial_posture_or_treaty(study, path)
            for name, scenario in manifest.scenarios.items()
        }
        if any(isinstance(value, str) for value in by_scenario.values()):
            columns[path] = keys["scenario"].map(by_scenario)
    return pd.DataFrame(columns, keys.index)


def _initial_posture_or_treaty(study: StoredStudy, path: str) -> str | None:
    """Return the observed value for a path such as `countries.JPN.posture`, or None for any other kind of path."""
    section, _, rest = path.partition(".")
    code, _, name = rest.partition(".")
    if section != "countries" or name not in ("posture", "treaty"):
        return None
    return getattr(study.manifest.facts.countries.get(code), name, None)


def _time_averaged_inputs(
    study: StoredStudy, parameters: pd.DataFrame, keys: pd.DataFrame, inputs: pd.DataFrame
) -> pd.DataFrame:
    """Return the means over the years of parameters that a policy sets, unless a sweep varies that policy."""
    swept_parameters = set()
    if study.has_table("dimensions"):
        for policy in study.table("dimensions")["path"].str.rpartition(".")[0]:
            for scenario in study.manifest.scenarios.values():
                swept_parameters.add(get_scenario_value(scenario, f"{policy}.parameter"))

    set_by_policy = parameters[(parameters["set_for"] > 0) & ~parameters["path"].isin(swept_parameters)]
    means = pd.DataFrame(index=keys.index)
    for path, rows in set_by_policy.groupby("path"):
        by_scenario = rows.set_index("scenario")
        share_of_years = keys["scenario"].map(by_scenario["set_for"]).fillna(0)
        policy_value = keys["scenario"].map(by_scenario["set_to"]).fillna(0)
        means[path] = (1 - share_of_years) * inputs[path] + share_of_years * policy_value
    return means


def _average_custom_recorded_values(study: StoredStudy, keys: pd.DataFrame) -> DescribedColumns:
    """Return the means over the years of what a custom `Country` class recorded, overall and by country."""
    frame = pd.DataFrame(index=keys.index)
    descriptions: dict[str, ExtraColumnInfo] = {}
    for column in list_custom_country_columns(study.manifest.options):
        grouped = study.table("countries").groupby(["scenario", "replicate", "country"], observed=True)
        world_index = pd.MultiIndex.from_frame(keys[["scenario", "replicate"]])
        by_country = grouped[column.name].mean().unstack().reindex(world_index)
        means = {"": by_country.mean(axis=1)}
        means |= {str(code): by_country[code] for code in by_country}
        for code, values in means.items():
            name = f"{column.name}.mean.{code}" if code else f"{column.name}.mean"
            frame[name] = values.to_numpy()
            descriptions[name] = ExtraColumnInfo(column.unit, column.meaning, column.name, code, MEAN_OVER_YEARS)
    return frame, descriptions


def _warn_of_missing_outcomes(study: StoredStudy) -> list[str]:
    """Return a warning if the study has custom outcomes whose Python file is not loaded."""
    loaded = get_custom_outcomes()
    missing = [outcome["name"] for outcome in study.manifest.facts.outcomes if outcome["name"] not in loaded]
    if not missing:
        return []
    files = [record.file for record in study.manifest.levers if not set(missing).isdisjoint(record.types)]
    options = " ".join(format_shell_command(["--levers", file]) for file in files)
    return [f"{', '.join(missing)}: omitted from the table {TIDY_TABLE}; to include it, add {options}"]


def _warn_of_missing_values(inputs: pd.DataFrame, parameters: pd.DataFrame) -> list[str]:
    """Return a warning if the values of some parameters could not be recovered for every world."""
    unrecorded = parameters.loc[parameters["value"].isna(), "path"].unique()
    missing = [path for path in unrecorded if inputs[path].isna().any()]
    if not missing:
        return []
    names = ", ".join(missing[:MAX_LISTED_COLUMNS])
    if len(missing) > MAX_LISTED_COLUMNS:
        names += f" and {len(missing) - MAX_LISTED_COLUMNS} others"
    reason = "they are not stored, and cannot be drawn again"
    return [f"{TIDY_TABLE} lacks values of {names}: {reason}"]
