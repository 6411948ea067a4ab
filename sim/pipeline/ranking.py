"""Rank scenarios: run a ranking on the job runner of sweeps, and tabulate the ranking of any comparison."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from sim.common.parsing.country_names import to_country_code
from sim.common.schema.outcome_catalogue import build_outcome_catalogue
from sim.common.schema.outcomes import ALL, Array
from sim.common.utils.formatting import format_count
from sim.errors import InputError, SourceLocation
from sim.output.text.ranking import list_ranking_outcomes, select_ranking_results
from sim.pipeline.answer import Answer, AnswerBasis
from sim.studies.analysis.ranking import build_ranking_rows, get_ranked_column
from sim.studies.sweeps.outcomes import resolve_swept_outcome_name

if TYPE_CHECKING:
    from sim.pipeline.question import QuestionSession
    from sim.scenario.models import Scenario
    from sim.studies.analysis.results import StudyResults
    from sim.studies.analysis.stored_worlds import StoredWorldTrajectories
    from sim.studies.sweeps.dask_runner import DaskSweepExecutor
    from sim.studies.sweeps.job import SweepJob


def resolve_ranked_outcome(text: str, baseline: Scenario) -> str:
    """Return the full name of the outcome that a user means, such as `crises.sum` or `alignment.end.JPN`.

    A country alone means its utility.
    """
    location = SourceLocation(f"--rank {text}")
    catalogue = build_outcome_catalogue(baseline.evidence.postures)
    try:
        name, scope = resolve_swept_outcome_name(text, catalogue, baseline.include, location)
    except InputError as error:
        for code in (text.upper(), to_country_code(text.replace("_", " "))):
            if code in baseline.include:
                return f"utility.mean.{code}"
        message = "is not an outcome of the region or of a simulated country, such as crises, wars or alignment.Japan"
        raise InputError.at(f"--rank {text}", message, error.problems[0].nearest) from None
    return name if scope == ALL else f"{name}.{scope}"


def run_ranking_job(session: QuestionSession, job: SweepJob, cluster: DaskSweepExecutor | None = None) -> Answer:
    """Simulate what a new or unfinished ranking lacks, and return its answer."""
    from sim.studies.sweeps.job import execute_sweep

    session.warn(job.notes)
    plan = job.sweep.plan
    with session.progress_bar(plan.worlds, f"simulating {len(plan.bases)} scenarios") as bar:
        execution = execute_sweep(
            job,
            session.evidence,
            workers=session.workers,
            table_format=session.table_format or "parquet",
            progress=bar.advance,
            cluster=cluster,
        )
        # The job's lock and temporary tables are needed until the study is saved.
        manifest, tables = session.resources.enter_context(execution)

    notes = []
    if manifest.failures:
        notes.append(f"{format_count(manifest.failures, 'run')} failed and had to be excluded; see the table 'failed'")
    return Answer(
        heading="",
        basis=AnswerBasis(),
        tables=tables,
        data={
            "asked": plan.replicates,
            "interrupted": False,
            "seconds": manifest.wall_seconds,
            "modes": manifest.modes,
        },
        notes=notes,
        kind="ranking",
        manifest=manifest,
        results_dir=job.store.folder.parent,
    )


def tabulate_ranking(results: StudyResults, run_values: Mapping[str, Array]) -> list[dict[str, Any]]:
    """Return the rows of the `ranking` table, given the result of `read_ranked_values`."""
    results = select_ranking_results(results)
    return build_ranking_rows(results, [item.column for item in list_ranking_outcomes(results)], run_values)


def read_ranked_values(worlds: StoredWorldTrajectories) -> dict[str, Array]:
    """Return the outcome to rank by in each scenario, shape (requested worlds,). Unfinished worlds are NaN."""
    import numpy as np

    from sim.studies.analysis.stored_worlds import open_outcome_source

    study = worlds.study
    column = get_ranked_column(study.manifest, build_outcome_catalogue(worlds.postures))
    if study.has_table("worlds"):
        by_scenario = study.table("worlds").groupby("scenario", observed=True)[column.key]
        return {str(name): values.to_numpy(dtype=np.float64) for name, values in by_scenario}

    source = open_outcome_source(worlds, names=[column.outcome])
    (measured,) = source.read([column.outcome])
    values = np.full((len(study.scenarios), study.manifest.replicates), np.nan)
    if column.scope == ALL:
        values[:, source.replicates] = measured.total
    else:
        values[:, source.replicates] = measured.by_unit[:, source.units("countries").index(column.scope)]
    return dict(zip(study.scenarios, values, strict=True))
