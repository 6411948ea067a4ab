"""Hand a country its own part of the model's arrays, and take its results back.

These are functions rather than methods, so that a user's subclass keeps every name for itself.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np

from sim.agents.country_attributes import DIRECT_CHOICE, CountryAttributes
from sim.agents.ignored_attributes import warn_once_per_caller
from sim.agents.world_array import unwrap_rule_result
from sim.model.choice import apply_fixed_postures, pick_postures
from sim.model.equations import Coefficients, Conditions, PostureTable
from sim.model.numerics import Flags, Floats, Ints
from sim.model.utility import PostureEffects

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch


class _ConvertedCoefficients:
    """The coefficients in force, each passed through a function when it is read."""

    def __init__(self, coefficients: Coefficients, convert: Callable[[Floats], Any]) -> None:
        self._coefficients = coefficients
        self._convert = convert

    def __getattr__(self, name: str) -> Any:
        return self._convert(getattr(self._coefficients, name))


def get_coefficients(country: CountryAttributes) -> Any:
    """Return the coefficients in the same form as a country's attributes: numbers, in a single world."""
    model = country.model
    return _ConvertedCoefficients(
        country._batch.coefficients, lambda each: model.to_rule_value(model.select_worlds(each))
    )


def get_trust_log_odds(country: CountryAttributes) -> Any:
    """Return a country's trust as the model stores it."""
    return country.model.to_rule_value(country._row(country._batch.state.trust))


def _get_coefficient_arrays(country: CountryAttributes) -> Any:
    batch = country._batch
    if country.model.rule_context.worlds == batch.worlds:
        return batch.coefficients
    return _ConvertedCoefficients(batch.coefficients, country.model.select_worlds)


# --- Seeing and weighing ------------------------------------------------------------------------------------------
def get_conditions(country: CountryAttributes) -> Conditions:
    """Return a country's row of the conditions that are being assessed."""
    batch = country._batch
    own: Conditions = batch.visible_conditions.select_countries([country.index], len(batch.inputs.evidence.countries))
    return own if country.model is batch else country.model.expose(own)


def get_utility_inputs(
    country: CountryAttributes, view: Conditions
) -> tuple[Coefficients, Conditions, PostureTable, PostureEffects]:
    """Return the arguments of the terms of the utility, under the conditions that a country perceives."""
    batch = country._batch
    context = country.model.rule_context
    coefficients = _get_coefficient_arrays(country)
    postures = batch.posture_table
    if context.worlds < batch.worlds:
        postures = postures.select_worlds(country.model.select_worlds)
    if not (type(view) is Conditions and (context.is_single_world or country.model is batch)):
        view = Conditions(**{name: unwrap_rule_result(value, context) for name, value in vars(view).items()})
    return coefficients, view, postures, PostureEffects(coefficients, view, postures)


def drop_country_axis(country: CountryAttributes, values: Floats) -> Floats:
    """Return one country's values by posture in the shape (postures, worlds)."""
    return np.broadcast_to(values, (len(country._batch.posture_names), 1, country.model.rule_context.worlds))[:, 0]


def keep_utility(country: CountryAttributes, utility: Floats) -> Any:
    """Return a country's utilities in the form that a rule sees, and let the rule read them as `self.utility`."""
    utility = drop_country_axis(country, utility)
    if country._batch._sim_runs_builtin:  # a rule that does not weigh may have a `worth` of its own
        return utility
    country.worth = country._copy_utility(utility)
    return country.worth


# --- Choosing -----------------------------------------------------------------------------------------------------
class PostureOptions(NamedTuple):
    """What a country knows of each posture when it chooses; the arrays have the shape (postures, worlds).

    Attributes:
        coefficients: the coefficients in force.
        utility: what `weigh` returned, % of GDP a year.
        passed_up: the posture's advantage in the base year, which the country did not take.
        too_new: the part of the gain from moving that is due to recent tariffs, embargoes, gifts or demands.
        moving_log_odds: the log odds of moving there at equal utility. They are lower for long moves and treaties.
        is_open: whether the country can take the posture without an offer.
        is_current: whether it holds the posture.
    """

    coefficients: Coefficients
    utility: Floats
    passed_up: Floats
    too_new: Floats
    moving_log_odds: Floats
    is_open: Flags
    is_current: Flags

    def at_current(self, values: Floats) -> Floats:
        """Return the value of the posture that the country holds; shape (worlds,)."""
        return values.T[self.is_current.T]


class YearlyChoice:
    """The options of all countries, as they are before any is asked; arrays of shape (postures, countries, worlds)."""

    def __init__(self, batch: WorldBatch, available: Flags, moving_log_odds: Floats, fixed: Flags | None) -> None:
        shape = available.shape
        current = batch.state.posture[None]
        from_current = np.take_along_axis(moving_log_odds, current, 1)
        is_current = batch.posture_table.index == current
        options = (batch.utility, batch.residual, batch.state.unproven_gain, from_current, available, is_current)
        self.options = [np.broadcast_to(values, shape).copy() for values in options]
        self.fixed = fixed
        self.draws: Floats = batch.draws.yearly["choice"][batch.t]
        self.probabilities: Floats = np.full(shape, np.nan)


def get_options(country: CountryAttributes) -> PostureOptions | None:
    """Return a country's options while its yearly posture is to be drawn, and None at any other time."""
    choice = country._batch._sim_yearly_choice
    if choice is None:
        return None
    own = slice(None), country.index, country.model._sim_worlds
    return PostureOptions(_get_coefficient_arrays(country), *[values[own] for values in choice.options])


def draw_posture(country: CountryAttributes, probabilities: Floats) -> Any:
    """Draw a posture with the country's random number for the year, unless a policy fixes the posture."""
    choice = country._batch._sim_yearly_choice
    own = ..., country.index, country.model._sim_worlds
    if choice.fixed is not None:
        probabilities = apply_fixed_postures(probabilities, choice.fixed[own])
    choice.probabilities[own] = probabilities
    return _name_postures(country, pick_postures(probabilities, choice.draws[own]))


def get_proposal(country: CountryAttributes) -> Any:
    """Return the posture that the model proposes, or the current one if the country is not being asked."""
    proposals = country._batch._sim_proposals
    if proposals is not None:
        return _name_postures(country, country._row(proposals))
    if not country.model.rule_context.is_active:
        warn_once_per_caller(country.model, DIRECT_CHOICE)
    return country.declared


def _name_postures(country: CountryAttributes, indices: Ints) -> Any:
    if country._batch._sim_runs_builtin:
        return indices
    return country._sim_name_postures(country.model.to_rule_value(indices))
