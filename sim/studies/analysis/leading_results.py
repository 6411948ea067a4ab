"""Choose the results of a study whose dependence on the sampled assumptions is analysed."""

from __future__ import annotations

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.builtin import ALIGNMENT, CONQUERED_AT_END
from sim.common.schema.outcomes.lists import FIXED_OUTCOMES, names_of
from sim.studies.analysis.main_outcomes import choose_stored_outcomes, list_side_outcomes
from sim.studies.analysis.results import OutcomeAndScope, StudyResults
from sim.studies.analysis.scenario_facts import get_pact_formation_outcome, list_scenarios_needing_own_answer
from sim.studies.analysis.uncertainty.assumptions import ScenarioHeadlineQuantity


def choose_headline_results(results: StudyResults) -> dict[str, ScenarioHeadlineQuantity]:
    """Return the result that each scenario's headline leads with. A run has one only if it offers a pact."""
    chosen = {name: _choose_headline_result(results, name) for name in list_scenarios_needing_own_answer(results)}
    return {name: headline for name, headline in chosen.items() if headline is not None}


def choose_main_differences(results: StudyResults) -> dict[str, list[OutcomeAndScope]]:
    """Return the differences whose sign is tested in each scenario: its headline result and the main outcomes."""
    if not results.is_comparison:
        return {}
    in_details = choose_stored_outcomes(results)
    chosen = {}
    for scenario in results.scenarios[1:]:
        names = names_of([ALIGNMENT, *list_side_outcomes(results, scenario), *FIXED_OUTCOMES])
        in_summary = [(name, ALL) for name in names if results.level_rows(results.scenarios[0], name)]
        headline = _choose_headline_result(results, scenario)
        leading = [(headline.outcome, headline.scope)] if headline and headline.measure == "difference" else []
        chosen[scenario] = list(dict.fromkeys([*leading, *in_summary, *in_details]))
    return chosen


def _choose_headline_result(results: StudyResults, scenario: str) -> ScenarioHeadlineQuantity | None:
    """Choose the outcome of a war, the formation of a pact that is in doubt, or else the change in mean alignment."""
    wars = results.scenario_rows("wars", scenario)
    if wars and results.is_comparison:
        return ScenarioHeadlineQuantity(CONQUERED_AT_END.name, wars[0]["attacked"], "difference")
    if results.scenario_rows("pact_votes", scenario):
        outcome, _ = get_pact_formation_outcome(results, scenario)
        if 0 < results.level_rows(scenario, outcome)[ALL]["mean"] < 1:
            return ScenarioHeadlineQuantity(outcome, ALL, "level")
    if not results.is_comparison:
        return None
    return ScenarioHeadlineQuantity(ALIGNMENT.name, ALL, "difference")
