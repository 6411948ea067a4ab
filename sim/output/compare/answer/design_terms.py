"""Say what several designs of a pact share, and then only what differs."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain

from sim.common.schema.tables import DESIGNS
from sim.common.utils.messages import Message
from sim.output.compare.answer.context import build_context
from sim.output.compare.answer.simulated import describe_each_scenario
from sim.output.shared.holds import describe_study_holds
from sim.policy.builtin import FormalPact
from sim.scenario.wording.description import PolicyClause, describe_edits, describe_policies, list_policy_clauses
from sim.studies.analysis.results import StudyResults
from sim.studies.analysis.scenario_facts import find_pact

_MAX_DESCRIBED_DESIGNS = 12


def describe_designs(results: StudyResults, *, names_all: bool = False) -> list[str]:
    """Return the lines above the table of designs. With `names_all`, every scenario of a comparison has a line."""
    manifest = results.manifest
    context = build_context(results, after_sentences=True)
    if manifest.kind == "sweep":  # its rows are named after their terms
        return [*describe_each_scenario(results), *context.list_changes(), *describe_study_holds(manifest)]
    if len(results.scenarios) - 1 > _MAX_DESCRIBED_DESIGNS:
        return build_context(results).list_opening()

    pacts: dict[str, PolicyClause] = {}
    others: dict[str, list[PolicyClause]] = {}
    for name, resolved in manifest.scenarios.items():
        clauses = list_policy_clauses(resolved)
        others[name] = [clause for clause in clauses if not _is_pact(clause)]
        if pact := next(filter(_is_pact, clauses), None):
            pacts[name] = pact
    first = next(iter(pacts))
    usual = _find_usual_pact(results, list(pacts)) or pacts[first]
    shared = [one for one in others[first] if all(_has_clause(clauses, one) for clauses in others.values())]

    lines = [f"Unless stated: {describe_policies(manifest.scenarios[first], [usual])}"]
    if shared:
        lines.append(f"With a pact and without: {describe_policies(manifest.scenarios[first], shared)}")
    for name, resolved in manifest.scenarios.items():
        own = [clause for clause in others[name] if not _has_clause(shared, clause)]
        label = manifest.title(name)
        line = ""
        if name in pacts and not _has_clause([usual], pacts[name]):
            edits = describe_edits([pacts[name]], [usual], resolved)
            if isinstance(edits, Message):
                label = f"{label} ({edits.arguments['terms']})"
                line = f"{label}."
            else:
                own.insert(0, pacts[name])
        elif names_all and not (own and name in pacts):
            label = f"{label} ({'as above' if name in pacts else 'no pact'})"
            line = f"{label}."
        if own:
            line = f"{label}: {describe_policies(resolved, own)}"
        if line:
            lines.append(line)
    return [*lines, *context.list_changes(), *context.state_notes()]


def has_rival_designs(results: StudyResults) -> bool:
    """Return whether a study has a table of designs, and not one pact in all scenarios."""
    first, *others = (find_pact(results, name) for name in results.scenarios)
    return DESIGNS in results.tables and any(other != first for other in others)


def _has_clause(clauses: Sequence[PolicyClause], clause: PolicyClause) -> bool:
    return any((other.period, other.text) == (clause.period, clause.text) for other in clauses)


def _find_usual_pact(results: StudyResults, names: Sequence[str]) -> PolicyClause | None:
    """Describe the pact that has the commonest value of each term. None if those values do not fit together."""
    entries = [find_pact(results, name) or {} for name in names]
    usual = {}
    for field in dict.fromkeys(chain(*entries)):
        values = sorted((entry.get(field) for entry in entries), key=lambda value: value is not None)
        usual[field] = max(values, key=values.count)  # a tie goes to the default
    pact = {field: value for field, value in usual.items() if value is not None}
    clauses = list_policy_clauses({**results.manifest.scenarios[names[0]], "policies": [pact]})
    return next(filter(_is_pact, clauses), None)


def _is_pact(clause: PolicyClause) -> bool:
    return isinstance(clause.policy, FormalPact)
