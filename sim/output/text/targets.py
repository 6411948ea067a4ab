"""Find the countries that a scenario singles out, so that summaries never leave them out."""

from __future__ import annotations

from collections.abc import Iterator

from sim.output.text.effects import get_alignment_changes, get_scenario_policies_from_manifest
from sim.studies.analysis.results import Row, StudyResults

MAX_TARGETS = 5
"""A scenario that names more countries concerns the region."""

_TARGET_FIELDS = ("country", "countries", "invite", "invited", "members")
"""The fields in which policies name the countries that they act on."""


def list_targeted_countries(results: StudyResults, scenario: str) -> list[str]:
    """List the countries whose policies or parameters differ from the baseline's, those that move most first."""
    baseline = results.scenarios[0] if results.is_comparison else None
    policies = get_scenario_policies_from_manifest(results, scenario)
    baseline_policies = get_scenario_policies_from_manifest(results, baseline) if baseline else ()
    changed = [policy for policy in policies if policy not in baseline_policies]
    changed += [policy for policy in baseline_policies if policy not in policies]
    named = {code for policy in changed for code in _iter_named_countries(policy)}

    settings = results.manifest.scenarios[scenario].get("countries") or {}
    baseline_settings = (results.manifest.scenarios[baseline].get("countries") if baseline else None) or {}
    codes = [code for code in results.countries if code in named or settings.get(code) != baseline_settings.get(code)]
    if len(codes) > MAX_TARGETS:
        return []
    moves = get_alignment_changes(results, scenario) if baseline else {}
    return sorted(codes, key=lambda code: -round(abs(moves[code]["difference"]), 9) if code in moves else 0)


def _iter_named_countries(policy: Row) -> Iterator[str]:
    """Yield the texts in a policy's target fields. Those of a custom policy need not be country codes."""
    for field in _TARGET_FIELDS:
        value = policy.get(field)
        items = value if isinstance(value, list | tuple) else [value]
        yield from (item for item in items if isinstance(item, str))
