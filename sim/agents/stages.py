"""Methods that `Country` gained after its first release. A subclass overrides one only if it says so.

An older rule may have a method of the same name for a purpose of its own. The model must neither call nor hide it.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar, cast

Method = TypeVar("Method", bound=Callable[..., Any])

STAGES = ("update_trust",)
_BUILTIN_MODULE = "sim.agents.country"
_MARK = "_sim_is_stage"


def stage(method: Method) -> Method:
    """Mark a country's `update_trust` as the method that the model calls every year.

    Args:
        method: The method, in a subclass of `Country`.

    Example:
        >>> import sim
        >>> class Unforgiving(sim.Country):
        ...     @sim.stage
        ...     def update_trust(self, signals):
        ...         return min(self.trust, super().update_trust(signals))
        >>> sim.PactModel("tariffs_rise", country=Unforgiving).step()
    """
    if method.__name__ not in STAGES:
        raise TypeError(f"@sim.stage is for {' and '.join(STAGES)}, not {method.__name__}")
    if method.__module__ == _BUILTIN_MODULE:
        return cast(Method, _BuiltinStage(method))
    setattr(method, _MARK, True)
    return method


def overrides_stage(rule: type, name: str) -> bool:
    """Return whether a rule, or a class that it inherits from, has marked its method of a name."""
    return any(hasattr(vars(cls).get(name), _MARK) for cls in rule.__mro__)


def list_unmarked_stage_warnings(rule: type, names_read: set[str]) -> list[str]:
    """Return a warning for each unmarked method that looks like an override, or that the user's classes never call."""
    warnings = []
    for name in STAGES:
        code = getattr(getattr(rule, name, None), "__code__", None)
        if code is None or rule.__module__ == _BUILTIN_MODULE or overrides_stage(rule, name):
            continue
        if name not in names_read or {"super", name} <= set(code.co_names):
            warnings.append(f"the model does not call {rule.__name__}.{name}; if it should, mark it with @sim.stage")
    return warnings


class _BuiltinStage:
    """A method of `Country` that a subclass has only if it overrides that stage."""

    def __init__(self, method: Any) -> None:
        self.method = method

    def __set_name__(self, owner: type, name: str) -> None:
        self.owner = owner
        self.name = name

    def __get__(self, country: Any, rule: type) -> Any:
        if rule is self.owner or overrides_stage(rule, self.name):
            return self.method.__get__(country, rule)
        return getattr(super(self.owner, rule if country is None else country), self.name)
