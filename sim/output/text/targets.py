"""Find the countries that a scenario singles out, so that summaries never leave them out."""

from __future__ import annotations

from collections.abc import Iterator

from sim.common.utils.formatting import format_fixed_decimals
from sim.common.utils.messages import Message, translatable
from sim.output.text.effects import ScenarioEffect, get_alignment_changes, get_scenario_policies_from_manifest
from sim.output.text.phrases import MIN_REPORTED_EFFECT, format_country_name, is_significant_row
from sim.studies.analysis.results import Row, StudyResults

MAX_TARGETS = 5
"""A scenario that names more countries concerns the region."""

_TARGET_FIELDS = ("country", "countries", "invite", "invited", "members")
"""The fields in which policies name the countries that they act on."""

_COST_TEMPLATES = translatable(
    {
        "effort.mean": "{country} spends {share}% of GDP on defence, instead of {before}%",
        "trade_loss.mean": "{country} loses {share}% of GDP a year in trade, instead of {before}%",
    }
)

COST_OUTCOMES = tuple(_COST_TEMPLATES)
"""Outcomes that are reported for a single country only if it is targeted."""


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


def list_cost_effects(results: StudyResults, scenario: str, code: str) -> list[ScenarioEffect]:
    """List the changes in a country's defence spending and trade losses, sized as those of the region are."""
    effects = []
    for outcome, template in _COST_TEMPLATES.items():
        row = results.comparison_rows(outcome, scenario, "country").get(code)
        if not row or not is_significant_row(row) or min(row["level_a"], row["level_b"]) < 0:
            continue
        size = abs(row["difference"]) / (max(row["level_a"], row["level_b"]) if outcome == "effort.mean" else 1)
        before, after = (format_fixed_decimals(row[level]) for level in ("level_a", "level_b"))
        if size >= MIN_REPORTED_EFFECT and before != after:
            sentence = Message(template, country=format_country_name(results, code), share=after, before=before)
            effects.append(ScenarioEffect(outcome, code, size, sentence.with_highlight(f"{after}%")))
    return effects


def _iter_named_countries(policy: Row) -> Iterator[str]:
    """Yield the texts in a policy's target fields. Those of a custom policy need not be country codes."""
    for field in _TARGET_FIELDS:
        value = policy.get(field)
        items = value if isinstance(value, list | tuple) else [value]
        yield from (item for item in items if isinstance(item, str))
