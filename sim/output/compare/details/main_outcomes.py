"""The labels under which `sim.answer` returns the main outcomes. Scripts select rows by them."""

from __future__ import annotations

from dataclasses import dataclass, replace

from sim.common.schema.labels import replace_roles_with_power_names
from sim.common.schema.outcomes import ALL, Outcome
from sim.common.schema.outcomes.lists import PACT_CHANCES, names_of
from sim.common.schema.outcomes.wording import Caption
from sim.output.shared.phrases import format_country_name
from sim.output.shared.terminal_layout import shorten_to_width
from sim.studies.analysis.main_outcomes import choose_stored_outcomes, find_first_pact_chance
from sim.studies.analysis.results import StudyResults

_MAX_LABEL_LENGTH = 34


@dataclass(frozen=True)
class MainOutcome:
    """An outcome of the region (`all`) or of one country. Its label includes any unit but the per cent sign."""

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
        label = shorten_to_width(outcome.label, _MAX_LABEL_LENGTH - len(suffix))
        return replace(outcome, label=label if unit == "%" else label + suffix)
    caption = outcome.wording.answer_row or Caption(outcome.label, outcome.decimals)
    if name in names_of(PACT_CHANCES) and (chance := find_first_pact_chance(results)):
        caption = Caption(f"Pact by {chance[1]}, % of runs", 0)
    label = caption.label if scope == ALL else caption.label.format(country=format_country_name(results, scope))
    label = replace_roles_with_power_names(label, results.manifest.facts)
    return replace(outcome, label=label, decimals=caption.decimals)
