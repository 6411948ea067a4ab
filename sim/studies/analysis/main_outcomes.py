"""The main outcomes of a study: those of its summary, and those that the tables `ranking` and `reversals` hold."""

from __future__ import annotations

from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.outcomes.builtin import (
    ATTACK_RISK,
    COUNTED_WARS,
    CRISES,
    DEFENDERS_WIN,
    EFFORT,
    EXPECTED_WARS,
    MEAN_TRUST,
    MEMBERS,
    NUCLEAR,
    TRADE_LOSS,
    WAR_LOSS,
)
from sim.common.schema.outcomes.lists import SIDES, names_of
from sim.studies.analysis.caveats import list_imposed_conquests
from sim.studies.analysis.results import OutcomeAndScope, StudyResults
from sim.studies.analysis.scenario_facts import (
    get_pact_formation_outcome,
    has_conditional_war,
    has_pact,
    imposes_war,
    offers_pact,
)


def list_side_outcomes(results: StudyResults, scenario: str) -> tuple[Outcome, ...]:
    """List the counts of countries. Two pacts with the same chance can differ in size, so their members count too."""
    if results.is_comparison and has_pact(results, results.scenarios[0]) and has_pact(results, scenario):
        return (*SIDES, MEMBERS)
    return SIDES


def choose_stored_outcomes(results: StudyResults) -> list[OutcomeAndScope]:
    """List the user's own outcomes, the pact, and then the region's outcomes, as far as the study has them."""
    scenarios = results.scenarios
    outcomes = [DEFENDERS_WIN, CRISES, COUNTED_WARS, EXPECTED_WARS]
    if any(imposes_war(results, scenario) for scenario in scenarios):  # otherwise the losses are too noisy
        outcomes.append(WAR_LOSS)
    builtin = [(name, ALL) for name in (*_choose_pact_outcome(results), *names_of(outcomes), EFFORT.name)]
    # The yearly risk of attack does not include a war that a scenario starts, so it would mislead beside one.
    is_misleading = results.rows("wars") or any(has_conditional_war(results, name) for name in scenarios)
    target = None if is_misleading else _find_most_threatened_country(results)
    if target is not None and not _has_imposed_conquest(results, target):
        builtin.append((ATTACK_RISK.name, target))
    builtin += [(outcome.name, ALL) for outcome in (MEAN_TRUST, TRADE_LOSS, NUCLEAR)]

    own = results.custom_outcomes
    chosen = [(name, ALL) for name in own if all(results.level_rows(scenario, name) for scenario in scenarios)]
    return chosen + [(name, scope) for name, scope in builtin if results.level_rows(scenarios[0], name)]


def find_first_pact_chance(results: StudyResults) -> tuple[str, str] | None:
    """Return the outcome and the deadline of the first scenario whose pact ever forms."""
    for scenario in results.scenarios:
        name, deadline = get_pact_formation_outcome(results, scenario)
        if any(row["mean"] for row in results.level_rows(scenario, name).values()):
            return name, deadline
    return None


def _choose_pact_outcome(results: StudyResults) -> list[str]:
    """Choose the chance of a pact, unless none ever forms or it is the subject of the whole study."""
    if len(results.scenarios) <= 2 and offers_pact(results, results.scenarios[-1]):
        return []
    chance = find_first_pact_chance(results)
    return [chance[0]] if chance else []


def _has_imposed_conquest(results: StudyResults, code: str) -> bool:
    """Return whether a scenario imposes a country's conquest. A ranking omits the risk for each such scenario."""
    scenarios = results.manifest.scenarios.values()
    return results.manifest.kind != "ranking" and any(code in list_imposed_conquests(item) for item in scenarios)


def _find_most_threatened_country(results: StudyResults) -> str | None:
    """Return the country with the highest yearly risk of attack in any scenario, if any country has a risk."""
    rows = [row for name in results.scenarios for row in results.level_rows(name, ATTACK_RISK.name, "country").values()]
    highest = max(rows, key=lambda row: float(row["mean"]), default=None)
    return str(highest["scope"]) if highest and highest["mean"] > 0 else None
