"""Hand a country its own part of the model's arrays, and take its results back.

These are functions rather than methods, so that a user's subclass keeps every name for itself.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias, cast

import numpy as np
from numpy.typing import NDArray

from sim.agents.country_attributes import DIRECT_CHOICE, CountryAttributes
from sim.agents.ignored_attributes import warn_once_per_caller
from sim.agents.world_array import unwrap_rule_result
from sim.model.choice import apply_fixed_postures, pick_postures
from sim.model.equations import Coefficients, Conditions, PostureTable
from sim.model.numerics import Flags, Floats, Ints
from sim.model.utility import PostureEffects

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch

# A rule receives plain numbers in a single world, and arrays of shape (worlds,) in a batch.
Probability: TypeAlias = float | Floats
"""A number from 0 to 1."""
LogOdds: TypeAlias = float | Floats
"""`log(p / (1 - p))` for a probability p, or a difference of two such values."""
Utility: TypeAlias = float | Floats
"""A gain or a loss, in % of GDP a year."""
UtilityByPosture: TypeAlias = Floats
"""The utility of every posture; shape (postures, worlds)."""
ChosenPosture: TypeAlias = str | int | Ints | NDArray[np.str_]
"""The name of a posture, or its index in `Country.postures`."""


# --- Coefficients and trust ---------------------------------------------------------------------------------------
class _ConvertedCoefficients:
    """The coefficients in force, each passed through a function when it is read."""

    def __init__(self, coefficients: Coefficients, convert: Callable[[Floats], Any]) -> None:
        self._coefficients = coefficients
        self._convert = convert

    def __getattr__(self, name: str) -> Any:
        return self._convert(getattr(self._coefficients, name))


def get_coefficients(country: CountryAttributes) -> Coefficients:
    """Return the coefficients in the same form as a country's attributes: numbers, in a single world."""
    model = country.model

    def convert(values: Floats) -> Any:
        return model.to_rule_value(model.select_worlds(values))

    return cast(Coefficients, _ConvertedCoefficients(country._batch.coefficients, convert))


def get_trust_log_odds(country: CountryAttributes) -> LogOdds:
    """Return a country's trust as the model stores it."""
    log_odds: LogOdds = country.model.to_rule_value(country._row(country._batch.state.trust))
    return log_odds


def _get_coefficient_arrays(country: CountryAttributes) -> Coefficients:
    """Return the coefficients of the worlds that a country stands for, as NumPy arrays."""
    batch: WorldBatch = country._batch
    if country.model.rule_context.worlds == batch.worlds:
        return batch.coefficients
    return cast(Coefficients, _ConvertedCoefficients(batch.coefficients, country.model.select_worlds))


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
    has_plain_arrays = context.is_single_world or country.model is batch
    if type(view) is not Conditions or not has_plain_arrays:
        view = Conditions(**{name: unwrap_rule_result(value, context) for name, value in vars(view).items()})
    return coefficients, view, postures, PostureEffects(coefficients, view, postures)


def drop_country_axis(country: CountryAttributes, values: Floats) -> Floats:
    """Return one country's values by posture in the shape (postures, worlds)."""
    shape = (len(country._batch.posture_names), 1, country.model.rule_context.worlds)
    return np.broadcast_to(values, shape)[:, 0]


def keep_utility(country: CountryAttributes, utility: Floats) -> UtilityByPosture:
    """Return a country's utilities in the form that a rule sees, and let the rule read them as `self.utility`."""
    utility = drop_country_axis(country, utility)
    if country._batch._sim_runs_builtin:  # a rule that does not weigh may have a `worth` of its own
        return utility
    country.worth = country._copy_utility(utility)
    return cast(UtilityByPosture, country.worth)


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

    def select_current(self, values: Floats) -> Floats:
        """Return the value of the posture that the country holds; shape (worlds,)."""
        return values.T[self.is_current.T]


class YearlyChoice:
    """The options of all countries, as they are before any is asked; arrays of shape (postures, countries, worlds).

    Attributes:
        options: the arrays of `PostureOptions`, by name.
        fixed: the postures that policies impose, if any.
        draws: each country's random number for the year; shape (countries, worlds).
        probabilities: those that the arrays computed, until a country draws with its own.
    """

    def __init__(self, batch: WorldBatch, available: Flags, moving_log_odds: Floats, fixed: Flags | None) -> None:
        shape = available.shape
        current = batch.state.posture[None]
        options = {
            "utility": batch.utility,
            "passed_up": batch.residual,
            "too_new": batch.state.unproven_gain,
            "moving_log_odds": np.take_along_axis(moving_log_odds, current, 1),
            "is_open": available,
            "is_current": batch.posture_table.index == current,
        }
        self.options = {name: np.full(shape, values) for name, values in options.items()}
        self.fixed = fixed
        self.draws: Floats = batch.draws.yearly["choice"][batch.t]
        self.probabilities: Floats = batch.probabilities.copy()


def get_options(country: CountryAttributes) -> PostureOptions | None:
    """Return a country's options while its yearly posture is to be drawn, and None at any other time."""
    choice = country._batch._sim_yearly_choice
    if choice is None:
        return None
    worlds = country.model._sim_worlds
    own = {name: values[:, country.index, worlds] for name, values in choice.options.items()}
    return PostureOptions(_get_coefficient_arrays(country), **own)


def draw_posture(country: CountryAttributes, probabilities: Floats) -> ChosenPosture:
    """Draw a posture with the country's random number for the year, unless a policy fixes the posture."""
    choice = country._batch._sim_yearly_choice
    own = ..., country.index, country.model._sim_worlds
    if choice.fixed is not None:
        probabilities = apply_fixed_postures(probabilities, choice.fixed[own])
    choice.probabilities[own] = probabilities
    return _name_postures(country, pick_postures(probabilities, choice.draws[own]))


def get_proposal(country: CountryAttributes) -> ChosenPosture:
    """Return the posture that the model proposes, or the current one if the country is not being asked."""
    proposals = country._batch._sim_proposals
    if proposals is not None:
        return _name_postures(country, country._row(proposals))
    if not country.model.rule_context.is_active:
        warn_once_per_caller(country.model, DIRECT_CHOICE)
    return cast(ChosenPosture, country.declared)


def _name_postures(country: CountryAttributes, indices: Ints) -> ChosenPosture:
    """Return indices that also equal the names of their postures, if a custom rule is to read them."""
    if country._batch._sim_runs_builtin:
        return indices
    return cast(ChosenPosture, country._sim_name_postures(country.model.to_rule_value(indices)))
