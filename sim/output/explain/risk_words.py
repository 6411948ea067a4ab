"""The sentences on why crises, wars or the risk of conquest have changed."""

from __future__ import annotations

from collections.abc import Sequence

from sim.common.schema.outcomes import ALL
from sim.common.schema.outcomes.resolver import ScopedOutcome
from sim.common.schema.risk_causes import is_risk
from sim.common.utils.formatting import ZERO_MARK, format_outcome_difference
from sim.common.utils.messages import Message, join_list, translatable
from sim.output.explain.split_effects import SplitEffect, find_last_year, round_parts
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.scenario_facts import differs_only_by_pact, find_offered_pact, has_pact

_COUNTS = translatable(
    {
        "severity": ("there are {size} fewer crises by {year}", "there are {size} more crises by {year}"),
        "expected_wars": (
            "there are {size} fewer expected wars by {year}",
            "there are {size} more expected wars by {year}",
        ),
    }
)
_MAX_CAUSES = 3
_MIN_SHARE = 0.15  # of the largest cause


def covers_all_flashpoints(selected: ScopedOutcome) -> bool:
    """Return whether an outcome is measured by flashpoint, and is taken for the whole region."""
    return selected.outcome.table == "flashpoints" and selected.scope == ALL


def add_region(results: StudyResults, effect: SplitEffect, text: str) -> str:
    """Append "in the region" to a text about all flashpoints, if the user has asked about one country."""
    names_country = results.manifest.options.get("country", ALL) != ALL
    return f"{text} in the region" if names_country and covers_all_flashpoints(effect.selected) else text


def state_count(results: StudyResults, effect: SplitEffect) -> str:
    """State a clear effect on the number of crises or wars. Empty for any other."""
    outcome = effect.outcome
    if not is_risk(outcome) or outcome.column not in _COUNTS or outcome.when != "sum" or not effect.is_changed:
        return ""  # such as counted wars, which read the same column as crises
    template = _COUNTS[outcome.column][effect.total.size > 0]
    finding: str = Message(
        template, size=_format_size(effect, effect.total.size), year=find_last_year(results, effect.selected)
    )
    if effect.selected.members:
        return Message("{label} ({details})", label=finding, details=effect.selected.scope_name)
    finding = add_region(results, effect, finding)
    scenario, baseline = _order_scenarios(results)
    is_imposed = has_pact(results, scenario) and not find_offered_pact(results, scenario)
    if is_imposed and differs_only_by_pact(results, scenario, baseline):
        return Message("if all join, {finding}", finding=finding)
    return finding


def add_causes_of_risk(finding: str, effect: SplitEffect) -> str:
    """Follow a finding with its largest clear causes, also if they cancel out."""
    # The parts of one cause share a phrase. Their sum is that of the table, so it is the sum of their rounded sizes.
    sums: dict[str, float] = {}
    for part in effect.causes:
        if part.phrase and part.is_clear:
            sums[part.phrase] = sums.get(part.phrase, 0) + part.rounded
    main = sorted(sums, key=lambda phrase: -abs(sums[phrase]))[:_MAX_CAUSES]
    clauses = []
    for phrase in main:
        if abs(sums[phrase]) > _MIN_SHARE * abs(sums[main[0]]) + 1e-12:
            size = _format_size(effect, sums[phrase])
            clauses.append(
                Message(
                    "{cause} adds {size}" if sums[phrase] > 0 else "{cause} removes {size}", cause=phrase, size=size
                )
            )
    return Message("{setting}: {values}", setting=finding, values=join_list(clauses)) if clauses else finding


def _format_size(effect: SplitEffect, size: float) -> str:
    return format_outcome_difference(effect.outcome, abs(size)).removeprefix("+")


def _order_scenarios(results: StudyResults) -> Sequence[str]:
    """Return the scenario and the baseline. An explanation lists them in this order, unlike the page's comparison."""
    return results.scenarios if results.manifest.kind == "explain" else results.scenarios[::-1]


def describe_places(lead: SplitEffect, effects: Sequence[SplitEffect]) -> str:
    """Give the effect at each flashpoint or in each country, with the decimals of the total."""
    places = [effect for effect in effects if effect.selected.members]
    places.sort(key=lambda effect: -abs(effect.total.size))
    if lead.selected.members or lead.outcome.across == "mean":
        parts = [round_parts(lead.outcome, effect.rows[:1], effect.total.size)[0] for effect in places]
    else:
        parts = round_parts(lead.outcome, [effect.rows[0] for effect in places], lead.total.size)
    shown = [(effect, part) for effect, part in zip(places, parts, strict=True) if part.text != ZERO_MARK]
    texts = [f"{effect.selected.scope_name} {part.text}" for effect, part in shown]
    return f"Where: {', '.join(texts)}" if texts and len(places) > 1 else ""


def list_risk_notes(results: StudyResults, effect: SplitEffect) -> list[str]:
    """Say that deterrence is disputed if it is a cause, and that a pact on offer acts only in some runs."""
    notes: list[str] = []
    if any(part.name.startswith("deterrence.") for part in effect.causes):
        notes.append(Message("The size of deterrence is disputed (parameters.deterrence)."))
    scenario, baseline = _order_scenarios(results)
    if find_offered_pact(results, scenario) and not has_pact(results, baseline):
        notes.append(Message("The means include the runs in which no pact forms."))
    return notes
