"""Call the countries' methods in the phases in which they decide.

In `sim.PactModel` every stage calls the agents. In a study, a stage that the rule inherits is left to the arrays.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, Protocol

import numpy as np
from numpy.typing import NDArray

from sim.agents.country import Country, adjust_cooperation
from sim.agents.rule_warnings import warn_once_per_rule
from sim.agents.situation import YearlyChoice, get_options
from sim.agents.stages import StageResultError, TrustMethod, find_marked_trust_method
from sim.agents.user_code import inspect_rule
from sim.agents.world_array import WorldArray, unwrap_rule_result
from sim.model.choice import decide_postures, draw_all_postures
from sim.model.mechanisms.cooperation import compute_next_drift, decide_drift
from sim.model.mechanisms.trust import TrustSignals, compute_next_belief, decide_trust
from sim.model.numerics import Flags, Floats, Ints, expit, logit

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch


class AgentModel(Protocol):
    """What this module needs of a `MesaBatchModel`, which describes the attributes."""

    rule: type[Country]
    countries: list[Country]
    views: list[Any]
    _sim_calls_every_stage: bool
    _sim_runs_builtin: bool
    _sim_yearly_choice: YearlyChoice | None

    @property
    def _batch(self) -> WorldBatch:
        """The model as the phases know it."""

    def parse_postures(self, chosen: object, worlds: int) -> Ints | int:
        """Convert postures given by name or by index to indices."""

    def reject_unavailable(self, chosen: Ints, may_choose: Flags) -> Ints:
        """Return a custom rule's postures, with the current posture in place of any that is not available."""


def activate_agents_in(model_class: type[AgentModel]) -> None:
    """Let the agents of a class of models take the decisions that the arrays otherwise take.

    The decisions are generic functions, because a new method of the model could displace one of a user's subclass.
    """
    decide_trust.register(model_class, _ask_for_trust)
    decide_drift.register(model_class, _ask_for_drift)
    decide_postures.register(model_class, _ask_for_postures)


def warn_if_copies_differ(name: str, array_file: str, by_agents: NDArray[Any], by_arrays: NDArray[Any]) -> None:
    """Warn if only one of the two copies of a built-in rule has been edited."""
    if not np.allclose(by_agents, by_arrays, rtol=1e-9, atol=1e-12, equal_nan=True):
        problem = f"`{name}` in sim/agents/country.py differs from sim/model/{array_file}"
        warn_once_per_rule(Country, f"{problem}; PactModel uses the first, but commands and studies use the second")


@contextmanager
def _running_builtin_rule(model: AgentModel) -> Iterator[None]:
    """Enclose the model's own calls to the methods of `Country`, whose results no custom rule reads."""
    model._sim_runs_builtin = True
    try:
        yield
    finally:
        model._sim_runs_builtin = False


# --- Trust --------------------------------------------------------------------------------------------------------
def _ask_for_trust(model: AgentModel, signals: TrustSignals) -> Floats:
    """Return each country's new trust, in log odds; shape (countries, worlds)."""
    previous = model._batch.state.trust
    by_arrays = compute_next_belief(model._batch, previous, signals)
    if method := find_marked_trust_method(model.rule):
        trust = _call_trust_method(model, method, signals)
    elif model._sim_calls_every_stage:
        trust = np.empty(by_arrays.shape)
        for country in model.countries:
            trust[country.index] = Country.update_trust(country, _select_signals(country, signals))
        warn_if_copies_differ("update_trust", "mechanisms/trust.py", trust, expit(by_arrays))
    else:
        return by_arrays

    # `logit` rounds and clips, so the built-in value and an unchanged one keep the log odds that they came from.
    log_odds = np.where(trust == expit(previous), previous, logit(trust))
    return np.where(trust == expit(by_arrays), by_arrays, log_odds)


def _select_signals(country: Country, signals: TrustSignals) -> TrustSignals:
    """Return a country's own signals, in the same form as its attributes."""
    view = country.model
    own = {}
    for name, values in vars(signals).items():
        row = values[country.index] if values.ndim == 2 else values  # the others are the same for all countries
        own[name] = view.to_rule_value(view.select_worlds(row))
    return TrustSignals(**own)


def _call_trust_method(model: AgentModel, method: TrustMethod, signals: TrustSignals) -> Floats:
    """Return the probabilities that a custom `update_trust` gives; shape (countries, worlds)."""
    name = f"{model.rule.__name__}.update_trust"

    def ask(country: Country) -> Floats:
        result = method(country, _select_signals(country, signals))
        if "trust" in country._assigned:
            raise StageResultError(f"{name} must return the new trust instead of assigning `self.trust`")
        if isinstance(result, WorldArray | np.ndarray):
            result = unwrap_rule_result(result, country.model.rule_context)
        if not _is_probability(result, country.model.rule_context.worlds):
            shown = result.tolist() if isinstance(result, np.ndarray | np.generic) else result
            raise StageResultError(f"{name} must return one probability from 0 to 1, not {shown!r}")
        return np.asarray(result, np.float64).ravel()

    trust = np.empty(model._batch.state.posture.shape)
    for view in model.views:
        for country in view.countries:
            trust[country.index, view._sim_worlds] = view.rule_context.call(ask, country, stream=" update_trust")
    return trust


def _is_probability(result: object, worlds: int) -> bool:
    """Return whether a result is a number from 0 to 1: one for all worlds, or one for each."""
    if not isinstance(result, int | float | np.number | np.ndarray):
        return False
    values = np.asarray(result)
    is_one_row = math.prod(values.shape[:-1]) == 1 and values.size in (1, worlds)
    return is_one_row and values.dtype.kind in "iuf" and bool(values.min() >= 0 and values.max() <= 1)


# --- Utility and cooperation --------------------------------------------------------------------------------------
def ask_for_utilities(model: AgentModel, indices: Ints | None = None) -> Floats:
    """Let all or some countries see and weigh by the built-in rule; shape (postures, countries, worlds)."""
    batch = model._batch
    utilities = np.zeros((len(batch.posture_names), *batch.state.posture.shape))
    with _running_builtin_rule(model):
        for country in model.countries:
            if indices is None or country.index in indices:
                utilities[:, country.index] = Country.weigh(country, Country.see(country))
    return utilities


def _ask_for_drift(model: AgentModel, gain: Floats) -> Floats:
    """Return each country's new drift, in log odds; shape (countries, worlds)."""
    batch = model._batch
    by_arrays = compute_next_drift(batch, gain)
    if not model._sim_calls_every_stage:
        return by_arrays
    drift = np.empty(by_arrays.shape)
    for country in model.countries:
        drift[country.index] = adjust_cooperation(country, batch.state.drift[country.index], gain[country.index])
    warn_if_copies_differ("adjust_cooperation", "mechanisms/cooperation.py", drift, by_arrays)
    return drift


# --- Postures -----------------------------------------------------------------------------------------------------
def _ask_for_postures(
    model: AgentModel, available: Flags, moving_log_odds: Floats, fixed: Flags | None, may_choose: Flags
) -> tuple[Ints, Ints]:
    """Return the postures that the built-in rule draws, and those that the countries choose.

    The draw is made under a custom rule too: the rule may read it, and the log of events says where they differ.
    """
    batch = model._batch
    drawn = draw_all_postures(batch, available, moving_log_odds, fixed)
    if not (model._sim_calls_every_stage or batch.has_custom_choice):
        return drawn, drawn

    # A rule that goes run by run would take twice as long if each `super().choose()` drew again. `Country.choose` then
    # runs once for all runs, and its result is proposed, unless the rule has its own copy of those lines.
    shares_draw = len(model.views) > 1 and get_options.__name__ not in inspect_rule(model.rule).read
    model._sim_yearly_choice = choice = YearlyChoice(batch, available, moving_log_odds, fixed)
    try:
        if model._sim_calls_every_stage or shares_draw:
            by_agents = _call_builtin_choose(model, choice, drawn)
            is_open = np.take_along_axis(available, by_agents[None], 0)[0]
            allowed = np.where(is_open, by_agents, batch.state.posture)
            drawn = np.where(may_choose, allowed, drawn)
        if not batch.has_custom_choice:
            return drawn, drawn
        if shares_draw:
            model._sim_yearly_choice = None
        return drawn, model.reject_unavailable(batch.ask_countries(drawn, may_choose), may_choose)
    finally:
        model._sim_yearly_choice = None


def _call_builtin_choose(model: AgentModel, choice: YearlyChoice, by_arrays: Ints) -> Ints:
    """Return the postures that `Country.choose` draws, and adopt its probabilities."""
    batch = model._batch
    postures = np.empty_like(by_arrays)
    with _running_builtin_rule(model):
        for country in model.countries:
            postures[country.index] = model.parse_postures(Country.choose(country), batch.worlds)
    warn_if_copies_differ("choose", "choice.py", choice.probabilities, batch.probabilities)
    warn_if_copies_differ("choose", "choice.py", postures, by_arrays)
    batch.probabilities = choice.probabilities.copy()
    return postures
