"""A case: a policy, the option of it that is tested, and the rest of its scenario."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from sim.policy.base import Policy, get_condition, get_overlap_rule
from sim.policy.builtin import offers_pact
from sim.policy.overlap_rules import OverlapRule

from .options import Entry, get_schema, list_parameters
from .runs import Variant

MID_YEAR = "2028-07-01"
"""A start that lies within a yearly step."""


@dataclass(frozen=True)
class Case:
    """A policy in a scenario, from which the relations derive the scenarios that they compare.

    Attributes:
        entry: the policy under test.
        option: the field of it that is tested.
        background: the scenario's other policies.
        settings: other keys of the scenario file, such as `step`.
    """

    entry: Entry
    option: str
    background: Sequence[Entry] = ()
    settings: dict[str, Any] = field(default_factory=dict)

    # --- Scenarios like this one ----------------------------------------------------------------------------------
    def edit(self, **fields: Any) -> Entry:
        """Return the policy with other values in some fields. None removes a field."""
        edited = self.entry | fields
        return {name: value for name, value in edited.items() if value is not None}

    def with_policies(self, *entries: Entry, **settings: Any) -> Variant:
        """Return the scenario with other policies, or none, in place of the one under test."""
        return Variant([*self.background, *entries], self.settings | settings)

    def with_fields(self, **fields: Any) -> Variant:
        """Return the scenario with other values in some fields of the policy."""
        return self.with_policies(self.edit(**fields))

    def with_value(self, value: Any) -> Variant:
        """Return the scenario with another value of the tested option."""
        return self.with_fields(**{self.option: value})

    @property
    def as_drawn(self) -> Variant:
        """The scenario itself."""
        return self.with_policies(self.entry)

    @property
    def without_policy(self) -> Variant:
        """The scenario without the policy under test."""
        return self.with_policies()

    # --- Facts that decide which relations apply ------------------------------------------------------------------
    @property
    def kind(self) -> str:
        """The name of the policy's type."""
        return self.entry["type"]

    @property
    def value(self) -> Any:
        """The value of the tested option."""
        return self.entry[self.option]

    @property
    def step(self) -> float:
        """The length of a step, in years."""
        return self.settings.get("step", 1)

    @cached_property
    def policy(self) -> Policy:
        """The policy under test, as loaded."""
        return self.as_drawn.load().policies[-1]

    @cached_property
    def other_policies(self) -> Sequence[Policy]:
        """The background, as loaded."""
        return self.as_drawn.load().policies[:-1]

    @property
    def overlap_rule(self) -> OverlapRule:
        """How two policies of this type combine."""
        return get_overlap_rule(type(self.policy))

    @cached_property
    def rivals(self) -> list[Policy]:
        """The policies of the background that may override this one, or give way to it.

        Rivals are ranked by their starts, countries and conditions, so the way of writing those matters.
        """
        overrides_own_type = self.overlap_rule.later_holds or "us_response" in self.entry
        rivals = []
        for other in self.other_policies:
            fixes_the_same = not self.policy.fixes().keys().isdisjoint(other.fixes())
            if fixes_the_same or (overrides_own_type and other.type == self.kind):
                rivals.append(other)
        return rivals

    @property
    def overrides_all_rivals(self) -> bool:
        """Whether it has no rivals, or certainly starts after them."""
        if not self.rivals:
            return True
        if any(get_condition(policy) for policy in (self.policy, *self.rivals)):
            return False
        return all(rival.span[0] < self.policy.span[0] for rival in self.rivals)

    @cached_property
    def neutral_sizes(self) -> dict[str, float]:
        """The values of its numbers at which the policy does nothing. Empty if it acts at any size, as a pact does."""
        if self.kind == "set_parameter":
            return self._find_neutral_parameter_value()
        if self.policy.fixes() or offers_pact(self.policy) or self.entry.get("invite"):
            return {}
        sizes = {}
        for name in self.policy.numbers:
            if name not in ("rate", "coverage"):
                is_factor = get_schema(self.kind, name)["unit"] in ("multiplier", "ratio")
                sizes[name] = 1.0 if is_factor else 0.0
        return sizes

    def _find_neutral_parameter_value(self) -> dict[str, float]:
        path = self.entry["parameter"]
        is_central_in_every_run = self.settings.get("draws") == "central" and "countries" not in self.settings
        is_event = self.policy.sets_state or "inauguration" in path  # it sets a new state, or a date
        if is_event or not is_central_in_every_run:
            return {}
        return {"value": list_parameters()[path].central}
