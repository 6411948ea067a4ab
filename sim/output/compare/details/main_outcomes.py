"""The labels under which `sim.answer` returns the main outcomes. Scripts select rows by them."""

from __future__ import annotations

from dataclasses import dataclass, replace

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.outcomes import ALL, Outcome
from sim.output.shared.phrases import format_country_name
from sim.output.shared.terminal_layout import shorten_to_width
from sim.studies.analysis.main_outcomes import choose_stored_outcomes, find_first_pact_chance
from sim.studies.analysis.results import StudyResults

_MAX_LABEL_LENGTH = 34

_MAIN_OUTCOMES = {
    "flashpoint_deterrence.mean": ("Defenders prevail, %", 1),
    "crises.sum": ("Crises, total", 2),
    "wars.sum": ("Wars, total", 3),
    "expected_wars.sum": ("Expected wars, total", 3),
    "war_loss.sum": ("First-year war losses, % of a year's GDP", 1),
    "effort.mean": ("Defence spending, % of GDP", 3),
    "trust.mean": ("Trust in the hub, 0 to 1", 3),
    "trade_loss.mean": ("Trade loss, % of GDP a year", 3),
    "nuclear.end": ("Nuclear-armed countries, end", 2),
}
"""The label and the decimals of each."""


@dataclass(frozen=True)
class MainOutcome:
    """An outcome, whose label includes its unit, of the whole region (`all`) or of the country with a code."""

    outcome: Outcome
    scope: str = ALL


def list_stored_main_outcomes(results: StudyResults) -> list[MainOutcome]:
    """List the user's own outcomes, the pact, and then the region's outcomes."""
    return [MainOutcome(_label(results, name, scope), scope) for name, scope in choose_stored_outcomes(results)]


def _label(results: StudyResults, name: str, scope: str) -> Outcome:
    outcome = results.outcomes[name]
    if name in results.custom_outcomes:
        unit = "%" if outcome.display == "percent" else shorten_to_width(outcome.unit, _MAX_LABEL_LENGTH // 2)
        suffix = f", {unit}" if unit else ""
        return replace(outcome, label=shorten_to_width(outcome.label, _MAX_LABEL_LENGTH - len(suffix)) + suffix)
    if scope != ALL:
        label, decimals = f"Attack on {format_country_name(results, scope)}, % a year", 3
    elif name not in _MAIN_OUTCOMES and (chance := find_first_pact_chance(results)):
        label, decimals = f"Pact by {chance[1]}, % of runs", 0
    else:
        label, decimals = _MAIN_OUTCOMES[name]
    return replace(outcome, label=replace_roles_with_power_names(label, results.manifest.facts), decimals=decimals)
