"""Track the attributes of agents that stand for a whole batch of worlds.

A method such as `choose` may be called because some worlds of the batch need it. Whatever it stores on an agent must
not reach the other worlds.
"""

from __future__ import annotations

from types import FunctionType
from typing import TYPE_CHECKING, Any

import numpy as np

from sim.agents.country import Country
from sim.agents.snapshot import MutableObjectContentsSnapshot, is_same_value
from sim.agents.world_array import WorldArray, unwrap_rule_result
from sim.model.numerics import Flags

if TYPE_CHECKING:
    from sim.agents.scalar_view import BatchView


def _get_agent_attributes(value: Any) -> Any:
    return value._values if isinstance(value, WorldArray) else None


class AgentAttributeSnapshot:
    """The attributes of a batch's agents before a rule is called."""

    def __init__(self, view: BatchView) -> None:
        self._context = view.rule_context
        self._countries = view.countries
        self._attributes = [dict(vars(country)) for country in view.countries]
        self._contents = MutableObjectContentsSnapshot(self._attributes, _get_agent_attributes)
        for value in self._contents.others:
            if value is not view and not isinstance(value, Country | FunctionType | type):
                self._context.refuse(f"an agent holds a {type(value).__name__}", array_style=True)

    def _find_assigned(self) -> list[tuple[Country, str, Any]]:
        """Return the agent, name and previous value of every attribute that was assigned."""
        if self._contents.has_changed():
            self._context.refuse("the rule modifies a container on an agent", array_style=True)
        assigned = []
        for country, saved in zip(self._countries, self._attributes, strict=True):
            if saved.keys() - vars(country).keys():
                self._context.refuse("the rule deletes an attribute", array_style=True)
            for name, value in vars(country).items():
                if name not in saved or not is_same_value(saved[name], value):
                    assigned.append((country, name, saved.get(name, getattr(type(country), name, None))))
        return assigned

    def check_unchanged(self) -> None:
        """Refuse the call if it changed any attribute."""
        if self._find_assigned():
            self._context.refuse("see() or weigh() stores something on an agent")

    def keep_changes_in(self, worlds: Flags) -> None:
        """Keep new attribute values in some worlds, and put the previous values back in the others."""
        for country, name, previous in self._find_assigned():
            new = np.asarray(unwrap_rule_result(vars(country)[name], self._context))
            old = np.asarray(unwrap_rule_result(previous, self._context))
            kinds = {new.dtype.kind, old.dtype.kind}
            if not (kinds <= {"i", "f"} or kinds in ({"b"}, {"U"})) or max(new.ndim, old.ndim) > 1:
                self._context.refuse(f"the attribute {name} changes its type", array_style=True)
            if isinstance(previous, list | tuple) or isinstance(vars(country)[name], list | tuple):
                self._context.refuse(f"the attribute {name} is a sequence", array_style=True)
            object.__setattr__(country, name, WorldArray(np.where(worlds, new, old), self._context))
