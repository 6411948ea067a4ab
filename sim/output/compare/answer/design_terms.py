"""Say what several designs of a pact share, and then only what differs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from sim.common.utils.messages import Message
from sim.output.compare.answer.context import build_context
from sim.output.compare.answer.simulated import describe_each_scenario
from sim.output.shared.holds import describe_study_holds
from sim.policy.builtin import FormalPact
from sim.scenario.wording.description import PolicyClause, describe_edits, describe_policies, list_policy_clauses
from sim.studies.analysis.results import StudyResults

_MAX_DESCRIBED_DESIGNS = 12


def describe_designs(results: StudyResults) -> list[str]:
    """Return the lines above the table of designs. The rows of a sweep are named after their terms."""
    manifest = results.manifest
    context = build_context(results, after_sentences=True)
    if manifest.kind == "sweep":
        return [*describe_each_scenario(results), *context.list_changes(), *describe_study_holds(manifest)]
    if len(results.scenarios) - 1 > _MAX_DESCRIBED_DESIGNS:
        return build_context(results).list_opening()

    pacts, others = {}, {}
    for name, resolved in manifest.scenarios.items():
        clauses = list_policy_clauses(resolved)
        others[name] = [clause for clause in clauses if not isinstance(clause.policy, FormalPact)]
        if pact := next((clause for clause in clauses if isinstance(clause.policy, FormalPact)), None):
            pacts[name] = pact
    usual = _find_usual_design(pacts)
    shared = [one for one in others[usual] if all(_has_clause(clauses, one) for clauses in others.values())]

    lines = [f"Unless stated: {describe_policies(manifest.scenarios[usual], [pacts[usual]])}"]
    if shared:
        lines.append(f"With a pact and without: {describe_policies(manifest.scenarios[usual], shared)}")
    for name, resolved in manifest.scenarios.items():
        own = [clause for clause in others[name] if not _has_clause(shared, clause)]
        label = manifest.title(name)
        line = ""
        if name in pacts and not _has_clause([pacts[usual]], pacts[name]):
            edits = describe_edits([pacts[name]], [pacts[usual]], resolved)
            if isinstance(edits, Message):
                label = f"{label} ({edits.arguments['terms']})"
                line = f"{label}."
            else:
                own.insert(0, pacts[name])
        if own:
            line = f"{label}: {describe_policies(resolved, own)}"
        if line:
            lines.append(line)
    return [*lines, *context.list_changes(), *context.state_notes()]


def _has_clause(clauses: Sequence[PolicyClause], clause: PolicyClause) -> bool:
    return any((other.period, other.text) == (clause.period, clause.text) for other in clauses)


def _find_usual_design(pacts: Mapping[str, PolicyClause]) -> str:
    """Return the design from which the others differ in the fewest terms."""
    terms = {name: dict(clause.policy) for name, clause in pacts.items()}

    def count_differences(name: str) -> int:
        return sum(other[field] != value for other in terms.values() for field, value in terms[name].items())

    return min(terms, key=count_differences)
