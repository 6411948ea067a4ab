"""Examine the assumptions behind a request's results. This needs pandas, so only the dashboard's server does it."""

from __future__ import annotations

from dataclasses import replace

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.lists import PACT_REVERSAL_OUTCOMES, names_of
from sim.evidence.loader import Evidence
from sim.studies.analysis.leading_results import choose_main_differences
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.scenario_facts import get_pact_formation_outcome
from sim.studies.analysis.uncertainty.assumptions import (
    find_changed_parameters,
    list_sampled_parameters,
    make_draw_reader,
    rank_assumptions,
    read_outcome_by_scenario,
)
from sim.studies.analysis.uncertainty.reversals import assess_differences, build_pact_reversal_rows
from sim.studies.explanation.pact_terms import OutcomePairs
from sim.studies.simulation.factory import WorldIds
from sim.studies.simulation.parameter_table import tabulate_parameters_from_scenarios


def add_assumption_tables(
    results: StudyResults, evidence: Evidence, ids: WorldIds, imposed: OutcomePairs
) -> StudyResults:
    """Add the tables from which a summary takes its reversals and the range of a pact's chance.

    Args:
        results: The results of the worlds `ids`.
        evidence: Their evidence.
        ids: Ids of the worlds.
        imposed: The outcomes without the scenario's pact and with it in force. Empty if those were not simulated.
    """
    assert results.source is not None
    scenario = results.scenarios[1]
    numbers = tabulate_parameters_from_scenarios(results.manifest.scenarios.values(), evidence, ())
    read_draws = make_draw_reader(results.manifest.seed, ids)
    reversals = assess_differences(results.source, results.manifest, ids, choose_main_differences(results), numbers)
    tables = {"numbers": numbers, "reversals": reversals}

    if imposed:
        effects = {}
        for name in names_of(PACT_REVERSAL_OUTCOMES):
            without, in_force = imposed[name, ALL, ALL]
            effects[name, ALL] = in_force - without
        tables["pact_reversals"] = build_pact_reversal_rows(scenario, effects, numbers, read_draws)

    outcome, _ = get_pact_formation_outcome(results, scenario)
    formed = read_outcome_by_scenario(results.source, outcome, ALL)[1]
    if 0 < formed.mean() < 1:
        changed = find_changed_parameters(numbers, [scenario])
        candidates = [row for row in list_sampled_parameters(numbers, [scenario]) if row["path"] not in changed]
        key = {"scenario": scenario, "outcome": outcome, "scope": ALL, "measure": "level"}
        rows = rank_assumptions(formed, candidates, read_draws, is_event=True)
        tables["assumptions"] = [{**key, **row} for row in rows]
    return replace(results, tables={**results.tables, **tables})
