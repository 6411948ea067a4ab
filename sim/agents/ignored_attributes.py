"""Refuse an attribute that is named after a part of the model, but that the model does not read."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import fields
from typing import Any

from sim.agents.assignments import FLASHPOINT_STATE, STATE_LIMITS, THEATRE_STATE, list_meaningful_words
from sim.agents.recorded_row import MODEL_COLUMNS
from sim.agents.stages import UNCALLED_METHODS
from sim.common.schema.parameter_names import find_parameters_by_search_word, to_stored_parameter_name
from sim.model.recorder import COUNTRY_COLUMNS
from sim.policy.builtin import registry
from sim.policy.levers import Levers

_TARIFF_WORDS = {"tariff", "tariffs", "hub", "rate"}
_LEVERS = {field.name for field in fields(Levers) if field.name[0] != "_"} - {"offers", "bodies", "numbers"}
_COMPUTED = {*COUNTRY_COLUMNS, *MODEL_COLUMNS, *THEATRE_STATE, *FLASHPOINT_STATE, "barred"}
_ARGUMENTS = {"seed": "seed=", "world": "world=", "horizon": 'sets={"horizon.end": YEAR}'}
_POLICY_ADVICE = "add a policy to the scenario; sim.levers() lists the types"
_PACT_ADVICE = "the pact follows from the scenario; add or change its `formal_pact` policy"


def refuse_ignored_attribute(model: Any, name: str, code: str | None = None) -> None:
    """Raise `AttributeError` if a new attribute seems meant to change the simulation.

    Args:
        model: the model or view.
        name: the attribute.
        code: the code of the country on which it is assigned; None if it is assigned on the model.
    """
    advice = advise_on_ignored_attribute(model._batch, name, code)
    if advice is None:
        return
    usages = model._batch._sim_user_code
    is_read = any(name in usage.read for usage in usages)
    is_assigned = any(name in (usage.assigned_on_agents if code else usage.assigned_on_model) for usage in usages)
    if is_read and is_assigned:
        return  # the user's code both assigns and reads it
    owner = "the model" if code is None else "a country"
    raise AttributeError(
        f"assigning `{name}` on {owner} has no effect on the simulation: {advice}. "
        "For an attribute of your own, declare it in a subclass"
    )


def refuse_ignored_members(rule: type, names_read: Collection[str], parameter_names: Collection[str]) -> None:
    """Raise `TypeError` if a rule defines a method or a parameter's value that neither it nor the model uses.

    Args:
        rule: a subclass of `Country`.
        names_read: the names that the user's classes read. A member that they use has a purpose of its own.
        parameter_names: the stored names of the countries' parameters.
    """
    for name in sorted(set(dir(rule)).difference(names_read)):
        member = getattr(rule, name, None)
        if name in UNCALLED_METHODS and callable(member):
            advice = "to change that rule, edit sim/model/country.py"
            raise TypeError(f"the model does not call {rule.__name__}.{name}; {advice}")
        if isinstance(member, int | float) and to_stored_parameter_name(name) in parameter_names:
            advice = f"to change the parameter, remove it and assign `self.{name}` in __init__() or step()"
            raise TypeError(f"{rule.__name__}.{name} is a class attribute, which the model does not read; {advice}")


def advise_on_ignored_attribute(batch: Any, name: str, code: str | None) -> str | None:
    """Return how to change what an attribute is named after; None if the model has nothing of that name."""
    parameters = batch.parameters
    words = set(list_meaningful_words(name))
    if words <= _TARIFF_WORDS and words & {"tariff", "tariffs"}:
        path = "tariff" if code is None else "COUNTRY.tariff"
        return f'pass sets={{"{path}": RATE}} when creating the model, or add a `tariff` policy to the scenario'
    if code is None and name in _ARGUMENTS:
        return f"pass {_ARGUMENTS[name]} when creating the model"
    if code is None and (name in STATE_LIMITS or to_stored_parameter_name(name) in parameters.countries):
        return "it belongs to each country, so assign it on the agents"
    if name == "troops":
        return "assign a country's `hub_troops`, or add a `troop_change` policy to the scenario"
    if name in ("pact", "pact_offered", "pact_in_force", "members", "signatories", "quorum"):
        return _PACT_ADVICE
    if name in registry():
        return f"add a `{name}` policy to the scenario"
    if name in vars(parameters.coefficients):
        return f'pass sets={{"parameters.{name}": VALUE}} when creating the model'
    if name in parameters.flashpoints:
        return f'pass sets={{"flashpoints.FLASHPOINT.{name}": VALUE}} when creating the model'
    if name in _COMPUTED:
        return f"the model computes it every year, so assign a country's parameters, or {_POLICY_ADVICE}"
    if name in _LEVERS:
        return _POLICY_ADVICE
    return None if code is None else _suggest_parameters_on_topic(words, parameters.countries)


def _suggest_parameters_on_topic(words: set[str], parameter_names: Collection[str]) -> str | None:
    """Suggest what `--set` would for a name such as `defence_spending`. Any other word marks it as the user's own."""
    topic = words - {"hub", "challenger"}
    if not all(map(find_parameters_by_search_word, topic)):
        return None
    related = find_parameters_by_search_word(" ".join(topic))
    names = [f"`{name}`" for name in related if to_stored_parameter_name(name) in parameter_names]
    return f"you may mean {' or '.join(names)}" if names else None
