"""Call the countries' methods in the phases in which they decide.

In `sim.PactModel` every stage calls the agents. In a study, a stage that the rule inherits is left to the arrays.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import numpy as np

from sim.agents.country import Country, adjust_cooperation
from sim.agents.rule_warnings import warn_once_per_rule
from sim.agents.situation import YearlyChoice, get_options
from sim.agents.stages import overrides_stage
from sim.agents.user_code import inspect_rule
from sim.agents.world_array import unwrap_rule_result
from sim.model.choice import decide_postures, draw_all_postures
from sim.model.mechanisms.cooperation import decide_drift
from sim.model.mechanisms.trust import TrustSignals, decide_trust
from sim.model.numerics import Flags, Floats, Ints, expit, logit

AgentModel = Any
"""A `MesaBatchModel`, whose module imports this one."""


def activate_agents_in(model_class: type) -> None:
    """Let the agents of a class of models take the decisions that the arrays otherwise take."""
    decide_trust.register(model_class, _ask_for_trust)
    decide_drift.register(model_class, _ask_for_drift)
    decide_postures.register(model_class, _ask_for_postures)


def warn_if_copies_differ(name: str, array_file: str, by_agents: Floats, by_arrays: Floats) -> None:
    """Warn if only one of the two copies of a built-in rule has been edited."""
    if not np.allclose(by_agents, by_arrays, rtol=1e-9, atol=1e-12, equal_nan=True):
        problem = f"`{name}` in sim/agents/country.py differs from sim/model/{array_file}"
        warn_once_per_rule(Country, f"{problem}; PactModel uses the first, but commands and studies use the second")


def _ask_for_trust(model: AgentModel, signals: TrustSignals) -> Floats:
    by_arrays = decide_trust.dispatch(object)(model, signals)
    is_custom = overrides_stage(model.rule, "update_trust")
    if not (is_custom or model._sim_calls_every_stage):
        return by_arrays
    trust = np.empty(model.state.posture.shape)
    arrays = {name: np.broadcast_to(values, trust.shape) for name, values in vars(signals).items()}

    def select_signals(country: Country) -> TrustSignals:
        return TrustSignals(**{name: country.model.to_rule_value(country._row(each)) for name, each in arrays.items()})

    def call_rule(country: Country) -> Floats:
        return _validate_trust(country, model.rule.update_trust(country, select_signals(country)))

    if is_custom:
        for view in model.views:
            for country in view.countries:
                trust[country.index, view._sim_worlds] = view.rule_context.call(call_rule, country, " update_trust")
    else:
        for country in model.countries:
            trust[country.index] = Country.update_trust(country, select_signals(country))
        warn_if_copies_differ("update_trust", "mechanisms/trust.py", trust, expit(by_arrays))

    # `logit` rounds and clips, so the built-in value and an unchanged one keep the log odds that they came from.
    known = [by_arrays, model.state.trust]
    return np.select([trust == expit(log_odds) for log_odds in known], known, logit(trust))


def _validate_trust(country: Country, result: Any) -> Floats:
    if "trust" in country._assigned:
        raise ValueError("update_trust must return the new trust instead of assigning `self.trust`")
    trust = np.asarray(unwrap_rule_result(result, country.model.rule_context))
    if trust.dtype.kind not in "iuf" or not ((trust >= 0) & (trust <= 1)).all():
        raise ValueError(f"update_trust must return a probability from 0 to 1, not {trust.squeeze()}")
    return trust


def _ask_for_drift(model: AgentModel, gain: Floats) -> Floats:
    by_arrays = decide_drift.dispatch(object)(model, gain)
    if not model._sim_calls_every_stage:
        return by_arrays
    drift = np.array([adjust_cooperation(*own) for own in zip(model.countries, model.state.drift, gain, strict=True)])
    warn_if_copies_differ("adjust_cooperation", "mechanisms/cooperation.py", drift, by_arrays)
    return drift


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
        drawn = draw_all_postures(model, available, moving_log_odds, fixed)
        if model._sim_calls_every_stage or shares_draw:
            with _running_builtin_rule(model):
                for country in model.countries:
                    drawn[country.index] = model.parse_postures(Country.choose(country), model.worlds)
            warn_if_copies_differ("choose", "choice.py", choice.probabilities, model.probabilities)
            model.probabilities = choice.probabilities.copy()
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
