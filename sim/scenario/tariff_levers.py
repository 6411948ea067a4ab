"""Keep the mean tariff and the tariffs on its parts in agreement, and within their limits.

`sim.policy.tariff_parts` describes the parts. A *stack* holds a tariff without any exemption, and then under each
posture, along the axis before the countries.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

import numpy as np

from sim.policy.builtin import TARIFF_LIMITS
from sim.policy.levers import Floats, Levers, TimeGrid


def _stack(tariff: Floats, waiver: Floats) -> Floats:
    full = tariff[..., None, :]
    return np.concatenate([full, full - waiver], axis=-2)


def _add_stack(tariff: Floats, waiver: Floats, change: Floats) -> None:
    """Add a stack to a tariff and its waivers, in place."""
    tariff += change[..., 0, :]
    waiver += change[..., :1, :] - change[..., 1:, :]


# --- Limits -------------------------------------------------------------------------------------------------------
def _find_added_tariff_limits(grid: TimeGrid) -> tuple[Floats, Floats]:
    """Return the fewest and the most points that can be added to each country's tariff, shape (N,)."""
    duties = np.array(grid.duties)
    return TARIFF_LIMITS[0] - duties, TARIFF_LIMITS[1] - duties


def _compute_added_rates(levers: Levers) -> tuple[Floats, Floats]:
    """Return two stacks: the points that all exports pay, and those that each part pays in all."""
    parts, shares = _stack(levers._part_tariff, levers._part_waiver), levers._part_share[:, :, None]
    general = _stack(levers.tariff, levers.waiver)[:, None] - parts.sum(axis=1, keepdims=True)
    return general, general + np.divide(parts, shares, out=np.zeros_like(parts), where=shares != 0)


def clip_tariffs(levers: Levers, grid: TimeGrid) -> None:
    """Keep the tariff on each part within its limits, and then their mean."""
    lowest, highest = _find_added_tariff_limits(grid)
    if levers._part_tariff.any() or levers._part_waiver.any():
        general, in_parts = (rates.clip(lowest, highest) - rates for rates in _compute_added_rates(levers))
        correction = levers._part_share[:, :, None] * (in_parts - general)
        _add_stack(levers._part_tariff, levers._part_waiver, correction)
        _add_stack(levers.tariff, levers.waiver, general[:, 0] + correction.sum(axis=1))

    tariff = levers.tariff.clip(lowest, highest)
    paid = levers.tariff[:, None] - levers.waiver
    paid_within_limits = paid.clip(lowest, highest)
    is_clipped = (tariff != levers.tariff)[:, None] | (paid_within_limits != paid)
    levers.waiver = np.where(is_clipped, tariff[:, None] - paid_within_limits, levers.waiver)
    levers.tariff = tariff


def measure_tariff_excesses(levers: Levers, grid: TimeGrid) -> dict[str, Floats]:
    """Return how far the tariffs pass each limit before they are clipped, by a description of it; shape (T, N)."""
    lowest, highest = _find_added_tariff_limits(grid)
    rates = _compute_added_rates(levers)[1][:, :, 0]
    by_period = (len(grid.starts), grid._parts.periods, grid._parts.goods, len(grid.countries))
    by_goods, shares = rates[:, 1:].reshape(by_period), levers._part_share[:, 1:].reshape(by_period)
    other_goods = by_goods[:, :, -1]

    excesses = {}  # a sector is named only where the tariff on all other goods is within the limit
    for limit, sign, bound in zip(TARIFF_LIMITS, (-1, 1), (lowest, highest), strict=True):
        general = (sign * (other_goods - bound)).max(axis=1)
        anywhere = (sign * (rates - bound)).max(axis=1)
        excesses[f"the tariff is clipped to the limit of {limit:g}%"] = general
        excesses[f"the tariff on a sector is clipped to the limit of {limit:g}%"] = anywhere * (general <= 1e-9)

    # If the taxed sectors overlap, the share of the goods that pay no tariff of their own is negative.
    outside_sectors = (shares * np.isclose(by_goods, other_goods[:, :, None])).sum(axis=2)
    overlap = (levers._part_share[:, :1] * shares.sum(axis=2) - outside_sectors).max(axis=1)
    return excesses | {"the sectors cover more than all exports, so the loss is only approximate": overlap}


# --- Custom policies ----------------------------------------------------------------------------------------------
@contextmanager
def follow_custom_tariffs(levers: Levers) -> Iterator[None]:
    """Carry over to the parts what a custom policy does to the mean tariff and to the three `sector_*` totals."""
    mean = _stack(levers.tariff, levers.waiver)
    totals, share = _stack(levers.sector_tariff, levers.sector_waiver), levers.sector_share.copy()
    parts = levers._part_tariff.copy()
    yield
    added, added_share = _stack(levers.sector_tariff, levers.sector_waiver) - totals, levers.sector_share - share
    wrote_parts = (levers._part_tariff != parts).any(axis=1)  # through the built-in tariff, as a subclass does
    adds_sector = (added_share > 0) & (added[:, 0] != 0) & ~wrote_parts
    edits_totals = ((added_share != 0) | added.any(axis=1)) & ~(adds_sector | wrote_parts)

    # Part 0 takes a new sector. After any other edit only the totals are known, so it takes those instead of all parts.
    levers._part_tariff *= ~edits_totals[:, None]
    levers._part_waiver *= ~edits_totals[:, None, None]
    pooled_share = levers._part_share[:, 0]
    pooled_share[:] = np.where(edits_totals, levers.sector_share, pooled_share + adds_sector * added_share).clip(0, 1)
    pooled = np.where(edits_totals[:, None], totals + added, adds_sector[:, None] * added)
    _add_stack(levers._part_tariff[:, 0], levers._part_waiver[:, 0], pooled * (pooled_share[:, None] > 0))

    # Where the policy lowers the mean tariff in another way, the tariff on each part falls in proportion.
    kept = np.divide(_stack(levers.tariff, levers.waiver), mean, out=np.ones_like(mean), where=mean != 0).clip(0, 1)
    change = np.where((adds_sector | wrote_parts)[:, None], 0, kept - 1)
    _add_stack(levers.sector_tariff, levers.sector_waiver, change * (totals + added))
    in_parts = _stack(levers._part_tariff, levers._part_waiver)
    _add_stack(levers._part_tariff, levers._part_waiver, change[:, None] * in_parts)
