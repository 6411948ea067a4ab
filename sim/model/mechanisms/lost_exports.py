"""Each export is lost once: to a barrier, to weaker demand or to a war. No choice depends on these rules.

A barrier is a tariff, an embargo or a closed market. Exports are in % of GDP, and losses in % of GDP a year.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from sim.model.country import CountryRules
from sim.model.equations import hub_export_loss, relative_exports_to_hub
from sim.model.mechanisms.economy import compute_unexpected_growth
from sim.model.mechanisms.membership import compute_sides
from sim.model.mechanisms.trade import compute_share_odds_factor
from sim.model.numerics import Floats, Ints, is_zero, positive_part

if TYPE_CHECKING:
    from sim.model.batch import WorldBatch


class GrowthLosses(NamedTuple):
    """What a country loses because a power grows less than expected.

    Attributes:
        open_exports: the loss on the exports that no barrier blocks.
        blocked_exports: the change in the cost of the barriers.
    """

    open_exports: Floats
    blocked_exports: Floats


class _Barriers(NamedTuple):
    """The share of the exports to a power that is blocked, and the loss as it is charged and at its expected output."""

    share: Floats
    loss: Floats
    expected_loss: Floats


# --- Equations ----------------------------------------------------------------------------------------------------
def loss_from_blocked_exports(expected_loss: Floats, output: Floats, demand_loss: Floats) -> Floats:
    """Return the loss from blocked exports. Those that weaker demand would have ended cost the higher of two prices.

    Args:
        expected_loss: what the barrier costs at the power's expected output.
        output: the power's output, relative to that.
        demand_loss: what these exports would lose to its weaker demand without the barrier.
    """
    return np.maximum(expected_loss, output * expected_loss + demand_loss)


# --- Weaker demand ------------------------------------------------------------------------------------------------
def compute_growth_losses(batch: WorldBatch, role: str) -> GrowthLosses:
    """Return the losses from the unexpected growth of the hub or the challenger. Faster growth makes them negative."""
    output = compute_unexpected_growth(batch, role)
    if is_zero(output - 1):
        return GrowthLosses(np.zeros(1), np.zeros(1))
    elasticity = batch.coefficients.spillover * batch.parameters.countries["exports_gdp"] / 100
    without_barriers = 100 * (1 - _compute_export_markets(batch, role, output) ** elasticity)

    if role == "hub":
        barriers = _assess_hub_barriers(batch, batch.state.posture)
    else:
        barriers = _assess_challenger_barriers(batch, output)
    from_blocked = loss_from_blocked_exports(barriers.expected_loss, output, barriers.share * without_barriers)
    return GrowthLosses((1 - barriers.share) * without_barriers, from_blocked - barriers.loss)


def _compute_export_markets(batch: WorldBatch, role: str, output: Floats) -> Floats:
    """Return the size of all export markets of each country, given a power's output. Both are 1 if as expected."""
    return 1 + batch.parameters.countries[f"export_share_{role}"] / 100 * (output - 1)


def _assess_hub_barriers(batch: WorldBatch, posture: Ints) -> _Barriers:
    coef, conditions = batch.coefficients, batch.conditions
    access = relative_exports_to_hub(coef, conditions, posture)
    loss = positive_part(hub_export_loss(coef, conditions.exports_hub, access))
    return _Barriers(positive_part(1 - access), loss, loss)


def _assess_challenger_barriers(batch: WorldBatch, output: Floats) -> _Barriers:
    posture = batch.state.posture
    embargoed, shut_out = _compute_blocked_exports(batch, posture)
    loss = batch.coefficients.lost_exports * (embargoed * compute_sides(batch, posture) + shut_out)
    open_market = np.minimum(1 + batch.levers.challenger_access[batch.t], 1)
    blocked_share = 1 - open_market * (1 - _compute_embargoed_share(batch, posture))

    # The loss is charged on a share of exports whose odds have followed the challenger's output.
    export_share = CountryRules(batch).direct_exports(compute_share_odds_factor(batch))
    return _Barriers(blocked_share, loss, loss / (1 + (output - 1) * (1 - export_share)))


def _compute_embargoed_share(batch: WorldBatch, posture: Ints) -> Floats:
    """Return the share of exports to the challenger that a policy's embargo blocks under the given postures."""
    embargo = batch.levers.embargo[batch.t]
    return np.zeros(1) if is_zero(embargo) else np.asarray(embargo.clip(0, 1) * (compute_sides(batch, posture) > 0))


def _compute_blocked_exports(batch: WorldBatch, posture: Ints) -> tuple[Floats, Floats]:
    """Return the exports that the challenger's embargo and its closed market block, before any find other buyers."""
    conditions, state = batch.conditions, batch.state
    embargoed = (conditions.exports_challenger + conditions.moved_exports) * _compute_embargoed_share(batch, posture)
    unrestricted = batch.parameters.countries["exports_gdp"] * state.challenger_share
    return embargoed, positive_part(unrestricted - conditions.exports_challenger) / (1 - state.diversified_exports)


# --- Wars ---------------------------------------------------------------------------------------------------------
def compute_exports_at_risk(batch: WorldBatch) -> tuple[Floats, Floats]:
    """Return all exports that a war can still halt, and those to the challenger.

    Barriers and weaker demand have ended some already. Most of the blocked ones have found other buyers.
    """
    conditions = batch.conditions
    assert batch.state.when_weighed is not None
    posture = batch.state.when_weighed.posture
    embargoed, shut_out = _compute_blocked_exports(batch, posture)
    lost = batch.coefficients.lost_exports * (embargoed + shut_out) + _assess_hub_barriers(batch, posture).loss
    all_exports = batch.parameters.countries["exports_gdp"] - lost
    not_embargoed = conditions.exports_challenger + conditions.moved_exports - embargoed
    exports_challenger = np.minimum(conditions.exports_challenger, not_embargoed)

    for role in batch.parameters.powers:
        output = np.minimum(compute_unexpected_growth(batch, role), 1)
        if not is_zero(output - 1):
            remaining = _compute_export_markets(batch, role, output)
            all_exports, exports_challenger = all_exports * remaining, exports_challenger * remaining
    return all_exports, exports_challenger
