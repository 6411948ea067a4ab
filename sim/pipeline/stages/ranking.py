"""Rank scenarios: run a ranking on the job runner of sweeps, and tabulate the ranking of any comparison."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np

from sim.common.schema.outcomes import YEAR_SEPARATOR, Array
from sim.common.schema.outcomes.resolver import split_outcome_name
from sim.common.utils.formatting import format_count
from sim.errors import SourceLocation
from sim.pipeline.answer import Answer, AnswerBasis
from sim.pipeline.stages.designs import PactDesigns, has_designs
from sim.pipeline.stages.pact_reruns import PactReruns
from sim.scenario.comparison.held_values import add_holds
from sim.scenario.loader import override_resolved_scenario
from sim.studies.analysis.main_outcomes import choose_stored_outcomes
from sim.studies.analysis.outcome_resolvers import build_scenario_outcome_resolver
from sim.studies.analysis.tables.ranking import build_ranking_rows, get_ranked_outcome, select_ranking_results
from sim.studies.explanation.counterfactuals import tabulate_pact_politics
from sim.studies.explanation.pact_terms import (
    MAX_PACT_WORLDS,
    Offers,
    PactInviteeResponses,
    scenario_offers_pact,
    simulate_offers,
    tabulate_pact_votes,
)
from sim.studies.explanation.reruns import make_rerun_factory
from sim.studies.simulation.factory import ModelFactory, WorldIds
lazy from sim.studies.analysis.runs.scoped_values import read_scoped_values
lazy from sim.studies.sweeps.job import execute_sweep

if TYPE_CHECKING:
    from sim.common.storage.tables import TableData
    from sim.pipeline.question import QuestionSession
    from sim.scenario.models import Scenario
    from sim.studies.analysis.results import StudyResults
    from sim.studies.analysis.runs.stored_worlds import StoredWorldTrajectories
    from sim.studies.sweeps.execution.dask_runner import DaskSweepExecutor
    from sim.studies.sweeps.job import SweepJob


def resolve_ranked_outcome(text: str, baseline: Scenario) -> str:
    """Return the full name of the outcome that a user means, such as `crises.sum` or `alignment.end.JPN`.

    A country or group alone means its utility.
    """
    location = SourceLocation(f"--rank {text}")
    resolver = build_scenario_outcome_resolver(baseline)
    name, _, _ = split_outcome_name(text, resolver.match)
    scope = text.partition(YEAR_SEPARATOR)[0].strip()
    is_group = resolver.countries.find_group(scope) and not resolver.labels.read(scope, location)
    if not name and (is_group or resolver.countries.find_actor(scope)):
        text = f"utility.mean.{text}"
    return resolver.resolve(text, location).key


def has_baseline_per_row(rank: str, baseline: Scenario) -> bool:
    """Return whether each row of a ranking by an outcome is compared with a baseline that has only its own holds."""
    outcome = resolve_ranked_outcome(rank, baseline)
    # A group's difference is computed from the stored runs, which include only one baseline.
    return not build_scenario_outcome_resolver(baseline).resolve(outcome, SourceLocation("--rank")).is_group


def run_ranking_job(session: QuestionSession, job: SweepJob, cluster: DaskSweepExecutor | None = None) -> Answer:
    """Simulate what a new or unfinished ranking lacks, and return its answer."""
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
    designs = None
    if manifest.failures:
        notes.append(f"{format_count(manifest.failures, 'run')} failed and had to be excluded; see the table 'failed'")
    else:  # the votes could not leave out failed runs
        resolved = manifest.scenarios.values()
        scenarios = tuple(override_resolved_scenario(scenario, (), session.evidence) for scenario in resolved)
        ids = np.arange(manifest.replicates)
        votes, offers = _tabulate_votes(session, scenarios, ids)
        tables = {**tables, **votes}
        if has_designs(scenarios) and _share_baseline(scenarios):
            factory = make_rerun_factory(ModelFactory(session.evidence.for_scenarios(*scenarios), scenarios))
            designs = PactDesigns(PactReruns(factory, ids[:MAX_PACT_WORLDS], offers))
            designs.limit_reruns(session)
            manifest = manifest.model_copy(update={"skipped_tables": designs.skipped_tables})
    return Answer(
        heading="",
        basis=AnswerBasis(),
        tables=tables,
        design_tables=designs.tabulate if designs else None,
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


def _share_baseline(scenarios: Sequence[Scenario]) -> bool:
    """Return whether all rows have one baseline. Otherwise their chances of a pact differ by what is held fixed."""
    baseline, *rows = scenarios
    first, *others = (add_holds(baseline, row.held).held for row in rows)
    return all(holds == first for holds in others)


def _tabulate_votes(
    session: QuestionSession, scenarios: Sequence[Scenario], ids: WorldIds
) -> tuple[dict[str, TableData], Offers]:
    """Return the tables on who refuses each pact and why, which the job runner does not record, and the responses."""
    offers = {index: scenario for index, scenario in enumerate(scenarios) if scenario_offers_pact(scenario)}
    responses: dict[int, PactInviteeResponses] = {}
    tables: dict[str, list[dict[str, Any]]] = {"pact_votes": [], "politics": []}
    with session.progress_bar(len(offers), "asking who would sign") as bar:
        for index, scenario in offers.items():
            factory = make_rerun_factory(ModelFactory(session.evidence.for_scenarios(scenario), (scenario,)))
            offer = simulate_offers(factory, ids)
            if offer:
                responses[index] = offer[0]
            tables["pact_votes"] += tabulate_pact_votes(factory, offer)
            tables["politics"] += tabulate_pact_politics(factory, ids)
            bar.advance(1)
    return {name: rows for name, rows in tables.items() if rows}, responses


def tabulate_ranking(results: StudyResults, run_values: Mapping[str, Array]) -> list[dict[str, Any]]:
    """Return the rows of the `ranking` table, given the result of `read_ranked_values`."""
    results = select_ranking_results(results)
    columns = [get_ranked_outcome(results.manifest)]
    for name, scope in choose_stored_outcomes(results):
        column = results.outcome_resolver.resolve(f"{name}.{scope}", SourceLocation("ranking"))
        if column.key != columns[0].key:
            columns.append(column)
    return build_ranking_rows(results, columns, run_values)


def read_ranked_values(worlds: StoredWorldTrajectories) -> dict[str, Array]:
    """Return the outcome to rank by in each scenario, shape (requested worlds,). Unfinished worlds are NaN."""
    study = worlds.study
    values = read_scoped_values(worlds, get_ranked_outcome(study.manifest), "--rank")
    return dict(zip(study.scenarios, values, strict=True))
