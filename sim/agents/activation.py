"""Call the countries' methods in the phases in which they decide.

In `sim.PactModel` every stage calls the agents. In a study, a stage that the rule inherits is left to the arrays.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import numpy as np

from sim.agents.country import Country
from sim.agents.situation import YearlyChoice, get_options
from sim.agents.stages import overrides_stage
from sim.agents.user_code import inspect_rule
from sim.agents.world_array import unwrap_rule_result
from sim.model.choice import decide_postures, draw_all_postures
from sim.model.mechanisms.cooperation import decide_drift
from sim.model.mechanisms.trust import TrustSignals, decide_trust
from sim.model.numerics import Flags, Floats, Ints

AgentModel = Any
"""A `MesaBatchModel`, whose module imports this one."""


def activate_agents_in(model_class: type) -> None:
    """Let the agents of a class of models take the decisions that the arrays otherwise take."""
    decide_trust.register(model_class, _ask_for_trust)
    decide_drift.register(model_class, _ask_for_drift)
    decide_postures.register(model_class, _ask_for_postures)


def _ask_for_trust(model: AgentModel, signals: TrustSignals) -> Floats:
    if not (model._sim_calls_every_stage or overrides_stage(model.rule, "update_trust")):
        return decide_trust.dispatch(object)(model, signals)
    inputs = (model.state.trust, *signals)
    return _run_stage(model, "update_trust", inputs, lambda own: (own[0], TrustSignals(*own[1:])))


def _ask_for_drift(model: AgentModel, gain: Floats) -> Floats:
    if not (model._sim_calls_every_stage or overrides_stage(model.rule, "adjust_cooperation")):
        return decide_drift.dispatch(object)(model, gain)
    return _run_stage(model, "adjust_cooperation", (model.state.drift, gain), tuple)


def _run_stage(
    model: AgentModel, name: str, inputs: tuple[Floats, ...], arrange: Callable[[list[Any]], tuple[Any, ...]]
) -> Floats:
    """Call a method of every country with its own values of some arrays; return the shape (countries, worlds)."""
    results = np.empty(model.state.posture.shape)
    arrays = [np.broadcast_to(values, results.shape) for values in inputs]

    def call(rule: type[Country], country: Country) -> Any:
        view = country.model
        own = [view.to_rule_value(values[country.index, view._sim_worlds]) for values in arrays]
        return getattr(rule, name)(country, *arrange(own))

    def call_rule(country: Country) -> Any:
        result = np.asarray(unwrap_rule_result(call(model.rule, country), country.model.rule_context))
        if result.dtype.kind not in "iuf" or not np.isfinite(result).all():
            raise ValueError(f"{name} must return the new value as a finite number, in log odds")
        return result

    if overrides_stage(model.rule, name):
        for view in model.views:
            for country in view.countries:
                results[country.index, view._sim_worlds] = view.rule_context.call(call_rule, country, f" {name}")
    else:
        for country in model.countries:
            results[country.index] = call(Country, country)
    return results


def ask_for_utilities(model: AgentModel, indices: Ints | None = None) -> Floats:
    """Let all or some countries see and weigh by the built-in rule; shape (postures, countries, worlds)."""
    utilities = np.zeros((len(model.posture_names), *model.state.posture.shape))
    with _running_builtin_rule(model):
        for country in model.countries:
            if indices is None or country.index in indices:
                utilities[:, country.index] = Country.weigh(country, Country.see(country))
    return utilities


def _ask_for_postures(
    model: AgentModel, available: Flags, moving_log_odds: Floats, fixed: Flags | None, may_choose: Flags
) -> tuple[Ints, Ints]:
    """Draw by the built-in rule first, because a custom one may read the draw, and the log says if it overrules it."""
    model._sim_yearly_choice = choice = YearlyChoice(model, available, moving_log_odds, fixed)

    # A rule that goes run by run would take twice as long if each `super().choose()` drew again. `Country.choose` then
    # runs once for all runs, and its result is proposed, unless the rule reads the options itself.
    shares_draw = len(model.views) > 1 and get_options.__name__ not in inspect_rule(model.rule).read
    try:
        if model._sim_calls_every_stage or shares_draw:
            drawn = model.state.posture.copy()
            with _running_builtin_rule(model):
                for country in model.countries:
                    drawn[country.index] = model.parse_postures(Country.choose(country), model.worlds)
            model.probabilities = choice.probabilities.copy()
        else:
            drawn = draw_all_postures(model, available, moving_log_odds, fixed)
        if not model.has_custom_choice:
            return drawn, drawn
        if shares_draw:
            model._sim_yearly_choice = None
        return drawn, model.reject_unavailable(model.ask_countries(drawn, may_choose), may_choose)
    finally:
        model._sim_yearly_choice = None


@contextmanager
def _running_builtin_rule(model: AgentModel) -> Iterator[None]:
    model._sim_runs_builtin = True
    try:
        yield
    finally:
        model._sim_runs_builtin = False
