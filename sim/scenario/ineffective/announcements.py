"""Find the announced policies that cannot enter a country's choice of posture."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np

from sim.policy import builtin
from sim.policy.base import get_condition
from sim.scenario.context import ScenarioContext
from sim.scenario.ineffective.findings import IneffectiveSetting, format_no_effect_warning
from sim.scenario.ineffective.obstacles import list_open_postures
from sim.scenario.models import Scenario
from sim.scenario.names.setting_paths import get_policy_path_in_scenario
from sim.scenario.reactions import Reaction, find_open_steps, iter_reactions, list_policy_countries


def find_idle_announcements(scenario: Scenario) -> Iterator[IneffectiveSetting]:
    """Yield a finding for each announced policy that countries have no way or no reason to avoid."""
    if not any(map(builtin.is_announced, scenario.policies)):
        return
    context = ScenarioContext(scenario, [policy for policy in scenario.policies if get_condition(policy)])
    for reaction in iter_reactions(scenario, context.grid):
        if builtin.is_announced(reaction.policy) and (message := _explain_idle_announcement(reaction, context)):
            yield IneffectiveSetting(f"{get_policy_path_in_scenario(scenario, reaction.index)}.announced", message)


def _explain_idle_announcement(reaction: Reaction, context: ScenarioContext) -> str:
    """Return why an announced policy changes no choice of some countries, or the wrong one; empty if it works."""
    codes = list_policy_countries(reaction.policy, context.grid) or []
    triggers = _list_triggering_postures(reaction, context)
    choices = [_list_choices(code, reaction, context) for code in codes]
    avoidable = [triggers & postures for postures in choices if postures - triggers]
    if not any(avoidable):
        who = context.name(*codes) if len(codes) < len(context.grid.countries) else "any country"
        return format_no_effect_warning(f"no posture that {who} can choose changes whether the condition holds")

    if isinstance(reaction.policy, builtin.Embargo) and not any(map(context.sides_with_hub, triggers)):
        hub = context.name(context.evidence.hub.iso3)
        reason = f"an embargo applies only to countries that side with {hub}, and the condition holds for none of them"
        return f"deters nobody: {reason}; export_controls apply under every posture"

    hit = [code for code in codes if context.starting_posture(code) in triggers]
    if hit and reaction.keyword == "when":
        advice = "and no posture ends a 'when'; use 'while' to let a country escape it"
        if find_open_steps(reaction.policy, context.grid)[1]:
            return f"has no effect on {context.name(*hit)}: the condition holds from the start, {advice}"
        year = int(reaction.policy.span[0])
        return f"does not move {context.name(*hit)} beforehand: a threat counts only from its start in {year}, {advice}"

    lowest_posture = context.grid.postures[0]
    spares_lowest = lowest_posture not in triggers and not all(map(context.sides_with_hub, triggers))
    if isinstance(reaction.policy, builtin.Tariff) and _is_penalty(reaction.policy) and spares_lowest:
        challenger = context.name(context.evidence.challenger.iso3)
        advice = f"to prevent that, add 'or posture == {lowest_posture}'"
        return f"can be escaped by siding with {challenger}, which brings no such tariff; {advice}"
    return ""


def _is_penalty(tariff: builtin.Tariff) -> bool:
    return bool(tariff.rate or (tariff.change or 0) > 0)


def _list_triggering_postures(reaction: Reaction, context: ScenarioContext) -> set[str]:
    """Return the postures under which the condition of an announced policy holds."""
    names = np.array(context.grid.postures)
    is_pact = [context.evidence.postures[name].needs == "pact" for name in context.grid.postures]
    columns = {"posture": np.arange(len(names), dtype=np.float64), "member": np.array(is_pact, np.float64)}
    holds = reaction.condition.evaluate(lambda value: columns[value.column.name])
    return set(names[holds].tolist())


def _list_choices(code: str, reaction: Reaction, context: ScenarioContext) -> set[str]:
    """Return the postures between which a country may have to choose."""
    levers = context.levers
    is_imposed = levers.pact.in_force and levers.pact_invited[:, context.grid.countries.index(code)].any()
    open_postures = list_open_postures(code, context)
    if is_imposed and reaction.keyword == "when":  # nobody chooses to enter an imposed pact
        open_postures = [name for name in open_postures if context.evidence.postures[name].needs != "pact"]
    return {*open_postures, context.starting_posture(code)}
