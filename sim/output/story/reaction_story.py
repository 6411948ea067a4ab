"""Describe the starts and ends of policies with a condition in one run, from its events."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sim.common.schema.events import RunEvent
from sim.common.utils.messages import Message
from sim.model.mechanisms.threats import ONLY_THREATS_FORESEEN, UNFORESEEN_REACTIONS
from sim.policy.base import Policy, copy_for_countries, copy_with_span, get_condition
from sim.policy.builtin import is_announced
from sim.scenario.wording.description import describe_change_in_run, find_reacting_policies
from sim.scenario.wording.reaction_phrases import label_reaction, name_reaction
from sim.scenario.wording.timeline import PolicyChange


def list_reaction_changes(resolved: Mapping[str, Any], events: Sequence[RunEvent]) -> list[tuple[PolicyChange, str]]:
    """List the starts and ends, each with a clause that names the condition. The countries of one step share it."""
    groups: dict[tuple[float, bool, int], list[str]] = {}
    for event in events:
        if event.event in ("policy_start", "policy_end") and event.value is not None:
            key = (event.year, event.event == "policy_start", int(event.value))
            groups.setdefault(key, []).extend(filter(None, [event.country]))
    policies = find_reacting_policies(resolved) if groups else {}

    changes = []
    for (year, is_start, index), codes in groups.items():
        if index not in policies:
            continue
        policy = copy_for_countries(policies[index], codes) if codes else policies[index]
        change = PolicyChange(year, year, is_start, policy)
        if is_start:
            step = resolved.get("step", 1)
            change = change._replace(policy=copy_with_span(policy, year, year + step))
        clause = describe_change_in_run(resolved, change, events)
        changes.append((change._replace(policy=policy), _name_condition(clause, change, policy)))
    return changes


def _name_condition(clause: str, change: PolicyChange, policy: Policy) -> str:
    condition = get_condition(policy)
    assert condition is not None
    name = name_reaction(policy).replace("_", " ")
    if change.is_start:
        clause = clause or Message("the policy {policy} starts, without an immediate effect", policy=name)
        return Message("as “{condition}” held, {change}", condition=condition.text, change=clause)
    clause = clause or Message("the policy {policy} ends", policy=name)
    if condition.keyword == "while" and change.year < policy.span[1]:
        return Message("as “{condition}” no longer held, {change}", condition=condition.text, change=clause)
    return Message("{change} (begun when “{condition}” held)", condition=condition.text, change=clause)


def list_reaction_notes(resolved: Mapping[str, Any], events: Sequence[RunEvent]) -> list[str]:
    """Return a sentence for each policy with a condition that does not start in a run, and what countries foresee."""
    policies = find_reacting_policies(resolved)
    started = {event.value for event in events if event.event == "policy_start"}
    sentences = []
    for index, policy in policies.items():
        if index not in started and (condition := get_condition(policy)):
            outcome = "announced, and not carried out" if is_announced(policy) else "does not start"
            sentences.append(f"{label_reaction(name_reaction(policy), *condition)}: {outcome} in this run.")
    omission = ONLY_THREATS_FORESEEN if any(map(is_announced, policies.values())) else UNFORESEEN_REACTIONS
    return [*sentences, Message(omission.sentence)]
