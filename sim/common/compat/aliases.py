"""Aliases for the names that custom rules written for earlier releases may use. Each table maps alias to name."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import wraps
from operator import attrgetter
from typing import Any, TypeVar

Class = TypeVar("Class", bound=type[Any])

CONDITIONS_ALIASES = {
    "but": "replace",
    "of": "select_countries",
    "other": "other_threat",
    "own": "own_forces",
    "arriving": "challenger_forces",
    "alone": "self_defence",
    "helps": "help_success",
    "given": "guarantee",
    "kept": "credibility",
    "to_challenger": "exports_challenger",
    "to_hub": "exports_hub",
    "access": "hub_access",
    "cost": "effort_cost",
    "wish": "desired_effort",
    "demand": "effort_demand",
    "wars": "others_wars_cost",
    "members_wars": "members_wars_cost",
    "nonaligned": "nonalignment",
    "ceiling": "duty_ceiling",
    "tied": "partner_forces",
    "fellows": "member_defence",
    "woven": "tie_depth",
    "mistrusted": "member_mistrust",
    "doubted": "partner_mistrust",
    "apart": "outside_promise",
    "waiver": "tariff_waiver",
}

MODEL_ALIASES = {
    "alone": "is_single_world",
    "c": "coefficients",
    "chances": "probabilities",
    "first": "base_parameters",
    "frame": "inputs",
    "hub_near": "hub_forces",
    "ladder": "postures",
    "names": "posture_names",
    "numbers": "parameters",
    "rung": "posture_index",
    "safe": "deterrence",
    "view": "visible_conditions",
    "worth": "utility",
}

PARAMETER_VALUES_ALIASES = {"c": "coefficients", "of": "countries", "at": "flashpoints"}
SCENARIO_ARRAYS_ALIASES = {"base": "evidence"}
EVIDENCE_ARRAYS_ALIASES = {"km": "distance_km", "places": "flashpoints"}

DRAWS_ALIASES = {
    "sanction": ("yearly", "sanction"),
    "election": ("yearly", "election"),
    "intervention": ("yearly", "hub"),
    "crisis": ("yearly", "crisis"),
    "severity": ("yearly", "level"),
    "reliability": ("permanent", "reliability"),
}


def add_attribute_aliases(aliases: Mapping[str, str]) -> Callable[[Class], Class]:
    """Return a class decorator that makes attributes available under their aliases too."""

    def decorate(cls: Class) -> Class:
        for alias, name in aliases.items():
            setattr(cls, alias, _make_alias_property(name))
        return cls

    return decorate


def add_item_aliases(aliases: Mapping[str, tuple[str, str]]) -> Callable[[Class], Class]:
    """Return a class decorator that makes items of mappings, given by attribute and key, readable as attributes."""

    def decorate(cls: Class) -> Class:
        for alias, (name, key) in aliases.items():
            setattr(cls, alias, _make_item_property(name, key))
        return cls

    return decorate


def accept_keyword_aliases(aliases: Mapping[str, str]) -> Callable[[Class], Class]:
    """Return a class decorator that makes the constructor accept aliases as keywords."""

    def decorate(cls: Class) -> Class:
        original_init = cls.__init__

        @wraps(original_init)
        def init(self: Any, *args: Any, **kwargs: Any) -> None:
            # The alias takes precedence, because dataclasses.replace() also passes the field's previous value.
            for alias in kwargs.keys() & aliases.keys():
                kwargs[aliases[alias]] = kwargs.pop(alias)
            original_init(self, *args, **kwargs)

        cls.__init__ = init
        return cls

    return decorate


def _make_item_property(name: str, key: str) -> property:
    return property(lambda self: getattr(self, name)[key], doc=f"Alias of `{name}[{key!r}]`.")


def _make_alias_property(name: str) -> property:
    def set_value(self: Any, value: Any) -> None:
        setattr(self, name, value)

    return property(attrgetter(name), set_value, doc=f"Alias of `{name}`.")
