"""The outcomes that the stored tables `ranking` and `reversals` hold, in order, with their labels."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.outcomes import ALL, Outcome
from sim.output.terminal_layout import shorten_to_width
from sim.output.wording.phrases import format_country_name
from sim.output.wording.scenario_facts import get_pact_formation_outcome, has_conditional_war, imposes_war, offers_pact
from sim.studies.analysis.caveats import list_imposed_conquests
from sim.studies.analysis.results import StudyResults

WAR_LOSS = "war_loss.sum"

_MAX_LABEL_LENGTH = 34

_MAIN_OUTCOMES = {
    "flashpoint_deterrence.mean": ("Defenders prevail, %", 1),
    "crises.sum": ("Crises, total", 2),
    "wars.sum": ("Wars, total", 3),
    "expected_wars.sum": ("Expected wars, total", 3),
    WAR_LOSS: ("First-year war losses, % of a year's GDP", 1),
    "effort.mean": ("Defence spending, % of GDP", 3),
}
"""Label and decimals of the main outcomes. Losses from wars are too noisy unless a scenario imposes a war."""

_FURTHER_OUTCOMES = {
    "trust.mean": ("Trust in the hub, 0 to 1", 3),
    "trade_loss.mean": ("Trade loss, % of GDP a year", 3),
    "nuclear.end": ("Nuclear-armed countries, end", 2),
}


@dataclass(frozen=True)
class MainOutcome:
    """An outcome, whose label includes its unit, of the whole region (`all`) or of the country with a code."""

    outcome: Outcome
    scope: str = ALL


def list_stored_main_outcomes(results: StudyResults) -> list[MainOutcome]:
    """List the user's own outcomes, the pact, and then the region's outcomes."""
    rows = [*_list_custom_outcomes(results), *_list_builtin_outcomes(results, _define_pact_outcome(results))]
    has_war = any(imposes_war(results, scenario) for scenario in results.scenarios)
    rows += [row for row in _list_builtin_outcomes(results, _MAIN_OUTCOMES) if has_war or row.outcome.name != WAR_LOSS]
    # The yearly risk of attack does not include a war that a scenario starts, so it would mislead beside one.
    is_misleading = results.rows("wars") or any(has_conditional_war(results, name) for name in results.scenarios)
    target = None if is_misleading else _find_most_threatened_country(results)
    if target is not None and not _has_imposed_conquest(results, target):
        label = f"Attack on {format_country_name(results, target)}, % a year"
        rows += _list_builtin_outcomes(results, {"attack_risk.mean": (label, 3)}, target)
    return rows + _list_builtin_outcomes(results, _FURTHER_OUTCOMES)


def _list_custom_outcome_names(results: StudyResults) -> list[str]:
    return [outcome["name"] for outcome in results.manifest.facts.outcomes]


def _list_builtin_outcomes(
    results: StudyResults, definitions: Mapping[str, tuple[str, int]], scope: str = ALL
) -> list[MainOutcome]:
    """List those of some built-in outcomes that the study has, given the label and the decimals of each."""
    rows = []
    for name, (label, decimals) in definitions.items():
        label = replace_roles_with_power_names(label, results.manifest.facts)
        if name not in _list_custom_outcome_names(results):
            rows.append(MainOutcome(replace(results.outcomes[name], label=label, decimals=decimals), scope))
    return [row for row in rows if results.level_rows(results.scenarios[0], row.outcome.name)]


def _list_custom_outcomes(results: StudyResults) -> list[MainOutcome]:
    """List the user's own outcomes, with their units in their labels."""
    rows = []
    for name in _list_custom_outcome_names(results):
        outcome = results.outcomes[name]
        unit = "%" if outcome.display == "percent" else shorten_to_width(outcome.unit, _MAX_LABEL_LENGTH // 2)
        suffix = f", {unit}" if unit else ""
        label = shorten_to_width(outcome.label, _MAX_LABEL_LENGTH - len(suffix)) + suffix
        rows.append(MainOutcome(replace(outcome, label=label)))
    return [row for row in rows if all(results.level_rows(name, row.outcome.name) for name in results.scenarios)]


def _define_pact_outcome(results: StudyResults) -> dict[str, tuple[str, int]]:
    """Define the row on whether a pact forms, unless none ever does or the summary's part on the pact says so."""
    if len(results.scenarios) <= 2 and offers_pact(results, results.scenarios[-1]):
        return {}
    for scenario in results.scenarios:
        name, deadline = get_pact_formation_outcome(results, scenario)
        if any(row["mean"] for row in results.level_rows(scenario, name).values()):
            return {name: (f"Pact by {deadline}, % of runs", 0)}
    return {}


def _has_imposed_conquest(results: StudyResults, code: str) -> bool:
    """Return whether a scenario imposes a country's conquest. A ranking omits the risk for each such scenario."""
    scenarios = results.manifest.scenarios.values()
    return results.manifest.kind != "ranking" and any(code in list_imposed_conquests(item) for item in scenarios)


def _find_most_threatened_country(results: StudyResults) -> str | None:
    """Return the country with the highest yearly risk of attack in any scenario, if any country has a risk."""
    rows = [
        row for name in results.scenarios for row in results.level_rows(name, "attack_risk.mean", "country").values()
    ]
    highest = max(rows, key=lambda row: float(row["mean"]), default=None)
    return str(highest["scope"]) if highest and highest["mean"] > 0 else None
