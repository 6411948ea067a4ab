"""The phases of a year, each of which updates the state of a batch of worlds.

Start with `PHASES` and `iter_year_phases` at the end of this file, which give the order. Phases that belong to a larger
mechanism are defined in that mechanism's module.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from itertools import accumulate
from typing import TYPE_CHECKING

import numpy as np

from sim.model.conditions import compute_available_hub_share, compute_country_conditions
from sim.model.equations import choice_probabilities, log_odds_of_moving
from sim.model.mechanisms.armament import update_defence_effort, update_nuclear_status
from sim.model.mechanisms.cooperation import adjust_cooperation
from sim.model.mechanisms.crises import draw_crises
from sim.model.mechanisms.deterrence import assess_security
from sim.model.mechanisms.economy import follow_demographic_paths, grow_economies, update_output_and_forces
from sim.model.mechanisms.offers import (
    deepen_ties,
    end_pact_with_too_few_members,
    is_pact_still_possible,
    mask_postures_open_without_offer,
    negotiate_pact,
    offer_treaties,
)
from sim.model.mechanisms.reliability import compute_promise_credibility, get_reputation
from sim.model.mechanisms.sanctions import impose_sanctions
from sim.model.mechanisms.trade import update_export_shares
from sim.model.mechanisms.trust import update_trust
from sim.model.numerics import Flags, Floats, Ints, approx_normal_ppf, is_zero, rate_to_probability, replace_where
from sim.model.state import INITIAL_VALUES

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch

Phase = Callable[["WorldBatch"], None]

CONQUERED_POSTURE = 0
"""A conquered country holds the posture closest to the challenger."""


# --- The environment ----------------------------------------------------------------------------------------------
def apply_parameter_changes(batch: WorldBatch) -> None:
    """Apply the parameter values that policies and custom rules set for this step."""
    batch.begin_step()
    if changed := batch.inputs.changed_settings[batch.t]:
        batch.parameters = batch.scenario_parameters.replace(batch.inputs.evidence, batch.policy_settings[batch.t])
        if batch.t > 0:
            _reset_state_variables(batch, changed)
    batch.apply_assigned_parameters()
    batch.update_proximity()
    batch.update_posture_table()


def _reset_state_variables(batch: WorldBatch, changed: Collection[str]) -> None:
    """Reset the state variables whose initial values are among the changed parameters, given by full name."""
    for parameter, variable in INITIAL_VALUES.items():
        rows = np.array([f"countries.{code}.{parameter}" in changed for code in batch.inputs.evidence.countries])
        values = np.where(rows[:, None], batch.parameters.countries[parameter], getattr(batch.state, variable))
        setattr(batch.state, variable, values)


def update_governments(batch: WorldBatch) -> None:
    """Replace governments at their turnover rate, unless a policy fixes them."""
    t = batch.t
    spread = batch.parameters.countries["government_spread"]
    turnover = rate_to_probability(batch.parameters.countries["government_turnover"], batch.dt)
    draws = batch.draws.yearly

    replaced = np.flatnonzero(draws["turnover"][t] < turnover)
    new_leaning = spread.take(replaced) * approx_normal_ppf(draws["leaning"][t].take(replaced))
    leaning = batch.state.government.copy()
    leaning.put(replaced, new_leaning.clip(-1, 1))

    # A government set by policy overrides the random draw.
    batch.state.government = replace_where(batch.levers.government_fixed[t], batch.levers.government[t], leaning)


def update_hub_administration(batch: WorldBatch) -> None:
    """Draw the hub's next administration if one takes office during this step, unless a policy fixes it."""
    state = batch.state
    coef = batch.coefficients

    # The calendar is the same in all worlds of a batch; see `can_vary_by_world`.
    first_inauguration = coef.inauguration_year[0]
    cycle = coef.inauguration_cycle[0]
    next_inauguration = first_inauguration + np.ceil((batch.year - first_inauguration) / cycle - 1e-9) * cycle
    if next_inauguration >= first_inauguration and batch.year <= next_inauguration < batch.year + batch.dt:
        state.internationalist = (batch.draws.yearly["election"][batch.t] >= coef.america_first_wins).astype(float)

    fixed = batch.levers.administration[batch.t]
    state.internationalist = np.where(fixed >= 0, fixed, state.internationalist)


# --- Assessment ---------------------------------------------------------------------------------------------------
def apply_conquests_and_treaty_ends(batch: WorldBatch) -> None:
    """Update the countries that are conquered or lose their treaty, and each country's proximity to them."""
    state = batch.state
    state.fallen = state.fallen | batch.levers.conquered[batch.t]
    state.treaty = state.treaty & ~state.fallen & (batch.levers.treaty[batch.t] != 0)

    # A country whose posture has no legal basis is at most a partner, or a hedger once the hub has left.
    has_basis = state.treaty | (batch.is_member & is_pact_still_possible(batch))
    is_bound = (batch.needs_signature[state.posture] > 0) & has_basis
    closest_free = batch.closest_free_posture
    state.posture = replace_where(~is_bound & (state.posture > closest_free), closest_free, state.posture)
    state.posture = replace_where(state.fallen, CONQUERED_POSTURE, state.posture)

    abandoned = np.array(batch.initial_treaty)[:, None] & ~state.treaty & ~batch.is_member
    state.fallen_near = batch.sum_nearby(state.fallen.astype(float))
    if is_zero(abandoned & ~state.fallen):
        state.deserted = state.fallen_near
    else:
        state.deserted = batch.sum_nearby((state.fallen | abandoned).astype(float))


def evaluate_postures(batch: WorldBatch) -> None:
    """Compute the utility of every posture for every country."""
    batch.hub_forces = batch.hub_capability * compute_available_hub_share(batch)
    batch.update_utilities(compute_country_conditions(batch))


def update_deterrence(batch: WorldBatch) -> None:
    """Compute the deterrence and the provocation that the current postures produce."""
    batch.public_credibility = compute_promise_credibility(batch, get_reputation(batch))
    security = assess_security(batch, batch.conditions, batch.state.posture)
    batch.intervention = security.intervention
    batch.deterrence = security.deterrence
    batch.survival = security.survival
    batch.flashpoint_deterrence = security.flashpoint_deterrence
    batch.provocation = security.provocation


# --- Choice (the offers are in `offers.py`) -----------------------------------------------------------------------
def choose_postures(batch: WorldBatch) -> None:
    """Draw each country's next posture, unless a policy fixes it or a custom rule chooses it."""
    t = batch.t
    state = batch.state
    coef = batch.coefficients
    available = mask_postures_open_without_offer(batch)

    utility = batch.utility - batch.residual
    moving_log_odds = _compute_log_odds_of_moving(batch, batch.closest_free_posture)
    batch.probabilities = choice_probabilities(coef, utility, state.posture, available, moving_log_odds, batch.dt)
    may_choose = ~state.fallen
    fixed = _find_postures_fixed_by_policy(batch, available)
    if fixed is not None:
        is_free = ~fixed.any(0)
        batch.probabilities = np.where(is_free, batch.probabilities, fixed)
        may_choose = may_choose & is_free

    draw = batch.draws.yearly["choice"][t]
    chosen = np.zeros(draw.shape, np.intp)
    for cumulative_probability in accumulate(batch.probabilities[:-1]):
        chosen += draw > cumulative_probability

    if batch.has_custom_choice:
        chosen = batch.reject_unavailable(batch.ask_countries(chosen, may_choose), may_choose)
    if batch.pact is not None and batch.pact.in_force:
        chosen = np.where(batch.is_member, state.posture, chosen)

    # Leaving a treaty or pact earns mistrust, which fades.
    breaks_treaty = (batch.needs_signature[state.posture] > 0) & (chosen < state.posture) & ~state.fallen
    remaining_breach = state.breach * (1 - rate_to_probability(coef.recovery, batch.dt))
    state.breach = np.maximum(remaining_breach, coef.breach * breaks_treaty)
    state.posture = replace_where(state.fallen, CONQUERED_POSTURE, chosen)
    if batch.pact is not None:
        end_pact_with_too_few_members(batch)


def _compute_log_odds_of_moving(batch: WorldBatch, closest_free_posture: Ints) -> Floats:
    # Once the hub has left there is no partnership with it, so hedging is a single step from an alliance.
    table = batch.posture_table
    exists = (table.index <= closest_free_posture) | (table.needs_signature > 0)
    return log_odds_of_moving(batch.coefficients, table.needs_signature, rank=exists.cumsum(0))


def _find_postures_fixed_by_policy(batch: WorldBatch, available: Flags) -> Flags | None:
    """Return the postures that policies impose, in the shape of `available`; None if they impose none this year.

    A policy can keep a member in the pact, or fix any posture that is available.
    """
    must_sign = batch.levers.signature[batch.t] > 0
    fixed_posture = batch.levers.posture[batch.t]
    if is_zero(must_sign) and is_zero(fixed_posture >= 0):
        return None
    index = batch.posture_table.index
    must_stay = batch.is_member & must_sign
    fixed: Flags = np.where(must_stay, index == batch.inputs.evidence.member, available & (index == fixed_posture))
    return fixed


def record_year(batch: WorldBatch) -> None:
    """Write the year's results to the batch's record."""
    batch.record_step()


# --- The schedule -------------------------------------------------------------------------------------------------
PHASES: tuple[Phase, ...] = (
    # The environment changes.
    apply_parameter_changes,
    grow_economies,
    follow_demographic_paths,
    update_output_and_forces,
    update_governments,
    update_hub_administration,
    # Countries adapt and assess their situation.
    apply_conquests_and_treaty_ends,
    update_trust,
    update_defence_effort,
    update_export_shares,
    impose_sanctions,
    evaluate_postures,
    adjust_cooperation,
    update_deterrence,
    # Random events occur.
    draw_crises,
    update_nuclear_status,
    # Countries answer offers and choose their postures.
    offer_treaties,
    deepen_ties,
    negotiate_pact,
    choose_postures,
    record_year,
)

BASE_YEAR_PHASES: tuple[Phase, ...] = (
    apply_conquests_and_treaty_ends,
    evaluate_postures,
    update_deterrence,
    draw_crises,
    record_year,
)
"""The base year is only evaluated, without random events or choices."""


def iter_year_phases(batch: WorldBatch) -> Iterator[Phase]:
    """Simulate one step, yielding each phase just before it runs, and then advance the clock.

    This is the only loop over the phases. A caller can read or change the state between two phases. If it stops
    iterating, the year stays unfinished and the batch must not be stepped further.
    """
    for phase in PHASES if batch.t > 0 else BASE_YEAR_PHASES:
        yield phase
        phase(batch)
    batch.t += 1
