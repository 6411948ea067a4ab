"""Run a ranking of scenarios as a sweep without dimensions, and compare each scenario with the baseline."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd
import pyarrow as pa

from sim.common.schema.manifest import Manifest, TableFormat
from sim.common.schema.measurement import split_outcome_into_contributions
from sim.common.schema.outcome_catalogue import build_outcome_catalogue
from sim.common.schema.outcome_columns import outcome_contribution_column_name
from sim.common.schema.outcomes import ALL, UNIT_COLUMNS, Array, Outcome
from sim.common.storage.tables import IncrementalTableWriter
from sim.errors import RunFailed
from sim.evidence.loader import Evidence
from sim.studies.analysis.comparison import (
    build_comparison_table,
    build_country_contributions_table,
    build_outcome_levels_table,
)
from sim.studies.analysis.ranking import get_ranked_column
from sim.studies.analysis.samples import OutcomeSamples, OutcomeSeriesKey
from sim.studies.sweeps.checkpoint import ERROR_COLUMN, SweepCheckpoint
from sim.studies.sweeps.design import SweepDesign, SweepDesignPoints
from sim.studies.sweeps.plan import PreparedSweep, SweepCommandLineOverrides, SweepPlan
from sim.studies.sweeps.responses import Row
from sim.studies.sweeps.runner import list_measured_units
from sim.studies.sweeps.tables import SweepResultChunk, build_worlds_table, iter_checkpoint_chunks, iter_failure_rows
from sim.studies.sweeps.unit_size import MAX_WORLDS_PER_UNIT, choose_worlds_per_unit


def prepare_ranking(manifest: Manifest, evidence: Evidence) -> PreparedSweep:
    """Return the sweep that simulates the scenarios of a ranking, given its manifest and their evidence."""
    points = SweepDesignPoints([])
    plan = SweepPlan(
        name=manifest.study,
        title=manifest.study,
        question="",
        claims=(),
        file="",
        changes=SweepCommandLineOverrides(),
        bases=manifest.scenarios,
        dimensions=(),
        design=SweepDesign(type="grid"),
        points=len(points),
        digest=points.digest,
        replicates=manifest.replicates,
        seed=manifest.seed,
        outcomes=tuple(build_outcome_catalogue(evidence.postures)),
        countries=tuple(sorted(manifest.scenarios[manifest.names[0]]["include"])),
        years=None,
        unit=MAX_WORLDS_PER_UNIT,
        law=manifest.law,
        seeds=manifest.seeds_fingerprint,
        version=manifest.version,
        levers=manifest.levers,
        ranking=manifest,
    )
    unit = choose_worlds_per_unit(plan, points, evidence)
    if unit > plan.replicates:
        unit -= unit % plan.replicates  # whole scenarios have the same batches, whose draws they share
    return PreparedSweep(plan.model_copy(update={"unit": unit}), points)


def build_tables_of_ranking(
    checkpoint: SweepCheckpoint,
    points: SweepDesignPoints,
    table_format: TableFormat,
    folder: Path,
    catalogue: Mapping[str, Outcome],
) -> tuple[dict[str, pa.Table | Path], list[Row]]:
    """Build the tables of a finished ranking, reading one scenario at a time. See `build_sweep_tables`."""
    plan = checkpoint.plan
    assert plan.ranking is not None
    columns = [name for name in checkpoint.read_unit(0).column_names if name != ERROR_COLUMN]
    kept_columns = list(dict.fromkeys([*plan.outcomes, get_ranked_column(plan.ranking, catalogue).key]))
    kept_indices = [columns.index(name) for name in kept_columns]
    baseline_name = plan.ranking.names[0]
    baseline_chunk = next(iter_checkpoint_chunks(checkpoint, columns, [baseline_name]))
    baseline = _to_outcome_samples(plan, catalogue, columns, baseline_chunk)

    parts: dict[str, list[pa.Table]] = {"levels": [], "comparison": [], "contributions": []}

    def add(name: str, frame: pd.DataFrame) -> None:
        parts[name].append(pa.Table.from_pandas(frame, preserve_index=False))

    failures: list[Row] = []
    with IncrementalTableWriter(folder / f"worlds.{table_format}") as worlds:
        for chunk in iter_checkpoint_chunks(checkpoint, columns):
            worlds.write(build_worlds_table(kept_columns, chunk._replace(values=chunk.values[:, :, kept_indices])))
            failures += iter_failure_rows(chunk)
            samples = _to_outcome_samples(plan, catalogue, columns, chunk)
            add("levels", build_outcome_levels_table(samples))
            if chunk.scenario != baseline_name:
                pair = replace(
                    baseline,
                    scenarios=(baseline_name, chunk.scenario),
                    values=np.concatenate([baseline.values, samples.values]),
                    parts=np.concatenate([baseline.parts, samples.parts]),
                )
                contributions = build_country_contributions_table(pair, 0, 1)
                add("comparison", build_comparison_table(pair, 0, 1, contributions))
                add("contributions", contributions)

    tables: dict[str, pa.Table | Path] = {name: pa.concat_tables(chunks) for name, chunks in parts.items()}
    tables |= {"worlds": worlds.path, "points": points.to_table(())}
    if failures:
        tables["failed"] = pa.Table.from_pylist(failures)
    return tables, failures


def _to_outcome_samples(
    plan: SweepPlan, catalogue: Mapping[str, Outcome], columns: Sequence[str], chunk: SweepResultChunk
) -> OutcomeSamples:
    """Arrange the worlds of one scenario as the analysis of a comparison reads them."""
    (by_world,) = chunk.values
    if np.isnan(by_world[:, 0]).all():
        raise RunFailed(f"all runs of {chunk.scenario} failed; first error: {chunk.errors[0, 0]}")
    stored = dict(zip(columns, np.ascontiguousarray(by_world.T), strict=True))
    outcomes = {name: catalogue[name] for name in plan.outcomes}
    values: dict[OutcomeSeriesKey, Array] = {}
    parts: dict[OutcomeSeriesKey, Array] = {}
    for name, outcome in outcomes.items():
        values[OutcomeSeriesKey(name, ALL, ALL)] = stored[name]
        units, stored_parts = list_measured_units(plan, outcome)
        if not units:
            continue
        keys = [OutcomeSeriesKey(name, UNIT_COLUMNS[outcome.table] or ALL, unit) for unit in units]
        by_unit = np.stack([stored[f"{name}.{unit}"] for unit in units])
        contributions = [stored[f"{outcome_contribution_column_name(name)}.{unit}"] for unit in stored_parts]
        values.update(zip(keys, by_unit, strict=True))
        parts.update(zip(keys, contributions or split_outcome_into_contributions(outcome, by_unit), strict=True))
    return OutcomeSamples(
        scenarios=(chunk.scenario,),
        replicates=np.arange(plan.replicates),
        outcomes=outcomes,
        series=tuple(values),
        values=np.stack(list(values.values()))[None],
        part_series=tuple(parts),
        parts=np.stack(list(parts.values()))[None],
    )
