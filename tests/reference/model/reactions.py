"""Policies that react: they start and end according to the results of the previous step."""

from __future__ import annotations

from dataclasses import replace
from math import inf
from typing import TYPE_CHECKING

from .inputs import CountryPolicy, FlashpointPolicy, ReactingPolicy, Year
from .maths import TINY
from .triggers import holds

if TYPE_CHECKING:
    from .region import Region


class Reaction:
    """A policy with a condition, for one of its countries or flashpoints."""

    def __init__(self, model: Region, policy: ReactingPolicy, target: str) -> None:
        self.model = model
        self.policy = policy
        self.target = target
        self.start = self.end = inf  # its latest period in force

    def act(self, year: Year) -> Year:
        """Return a step's inputs with the effect of the policy, if it is in force."""
        policy = self.policy
        is_open = self.share_of_step(year, policy.start, policy.end) > TINY
        may_act = is_open and holds(policy.condition, self.model, self.target)
        starts = may_act and self.start == inf
        if policy.keyword == "while":
            self.start, self.end = (policy.start, policy.end) if may_act else (inf, inf)
        elif starts:
            self.start = max(year.start, policy.start)
            self.end = min(self.start + policy.duration, policy.end)

        share = self.share_of_step(year, self.start, self.end)
        if policy.type == "war" and starts:
            inputs = year.flashpoints[self.target]
            changed = replace(inputs, policy=script_crisis(policy, inputs.policy))
            return replace(year, flashpoints=year.flashpoints | {self.target: changed})
        if policy.type != "war" and share > TINY:
            inputs = year.countries[self.target]
            changed = replace(inputs, policy=apply_to_country(policy, inputs.policy, share))
            return replace(year, countries=year.countries | {self.target: changed})
        return year

    def share_of_step(self, year: Year, start: float, end: float) -> float:
        """Return the share of a step that lies within a period."""
        return max(min(year.start + self.model.dt, end) - max(year.start, start), 0) / self.model.dt


def apply_to_country(policy: ReactingPolicy, before: CountryPolicy, share: float) -> CountryPolicy:
    """Add a policy that is in force for a share of the step."""
    match policy.type:
        case "tariff":
            return replace(before, tariff=before.tariff + policy.terms["change"] * share)
        case "embargo":
            return replace(before, embargo=1 - (1 - before.embargo) * (1 - policy.terms["share"] * share))
        case "troop_change":
            return replace(before, troops=before.troops * (1 + policy.terms["change"] * share))
        case "formal_pact":
            return replace(before, is_invited=True)
    raise NotImplementedError(policy.type)


def script_crisis(policy: ReactingPolicy, before: FlashpointPolicy) -> FlashpointPolicy:
    severity = {"minor": 1, "serious": 2, "war": 3}[policy.terms.get("severity", "war")]
    hub_helps = {"fights": True, "stays_out": False, None: before.hub_helps}[policy.terms.get("us_response")]
    return replace(before, severity=max(before.severity, severity), hub_helps=hub_helps)
