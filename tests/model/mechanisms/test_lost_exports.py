"""Each export is lost once, and a barrier never lowers the total loss."""

import numpy as np
import pytest
from paired_runs import Runs, policy

from sim.model.mechanisms.lost_exports import loss_from_blocked_exports

SETTINGS = [
    "JPN.exports_gdp=20",
    "JPN.export_share_challenger=50",
    "JPN.export_share_hub=25",
    "trade_trend_sd=0",
    "goodwill=0",
    "sanction_rate=0",
]
"""Japan sells 10% of its GDP to China and 5% to the US. Its side costs it none of that."""

BARRIERS = {
    "closed China": ("challenger", policy("trade_access", power="challenger", change=-1, countries=["JPN"])),
    "half of China": ("challenger", policy("trade_access", power="challenger", change=-0.5, countries=["JPN"])),
    "embargo": ("challenger", policy("embargo", share=1, countries=["JPN"])),
    "closed US": ("hub", policy("trade_access", power="hub", change=-1, countries=["JPN"])),
    "tariff": ("hub", policy("tariff", rate=60, countries=["JPN"])),
}


def grow(power, change):
    """Return a policy that changes a power's output by some per cent in 2027."""
    return policy("growth", power=power, change=change, end=2027)


def read_losses(*policies, spillover):
    runs = Runs(*policies, sets=[*SETTINGS, f"spillover={spillover}"], end=2027)
    return {name: runs.path(name, "JPN")[-1] for name in ("trade_loss", "demand_loss", "war_loss")}


def test_blocked_exports_cost_the_higher_of_two_prices():
    """A barrier costs 2. The output falls by 30%, so 0.6 of that is for exports that are lost either way."""
    losses = loss_from_blocked_exports(np.array(2.0), np.array(0.7), demand_loss=np.array([3.0, 0.1]))
    assert losses == pytest.approx([1.4 + 3, 1.4 + 0.6])


@pytest.mark.parametrize(("barrier", "exports", "markets"), [("closed China", 10, 0.9), ("closed US", 5, 0.95)])
def test_closed_market_is_charged_on_the_exports_that_a_slowdown_leaves(barrier, exports, markets):
    """At a `spillover` of 5, output falls as the export markets do."""
    power, closure = BARRIERS[barrier]
    losses = read_losses(grow(power, -20), closure, spillover=5)
    assert losses["demand_loss"] == pytest.approx(0)
    assert losses["trade_loss"] == pytest.approx(100 * (1 - markets) + 0.25 * 0.8 * exports)


@pytest.mark.parametrize(("barrier", "exports"), [("closed China", 10), ("closed US", 5)])
def test_faster_growth_of_a_closed_market_changes_nothing(barrier, exports):
    power, closure = BARRIERS[barrier]
    assert read_losses(grow(power, 20), closure, spillover=1)["trade_loss"] == pytest.approx(0.25 * exports)


@pytest.mark.slow
@pytest.mark.parametrize("spillover", [0, 0.25, 4])
@pytest.mark.parametrize(("power", "barrier"), BARRIERS.values(), ids=BARRIERS)
def test_both_losses_exceed_each_but_not_their_sum(power, barrier, spillover):
    changes = [barrier], [grow(power, -20)], [barrier, grow(power, -20)]
    blocked, slowed, both = (read_losses(*policies, spillover=spillover)["trade_loss"] for policies in changes)
    assert (both > slowed).all()
    assert (both >= blocked - 1e-9).all()
    assert (both <= blocked + slowed + 1e-9).all()


@pytest.mark.parametrize(
    ("change", "remaining"),
    [(BARRIERS["closed China"][1], 20 - 0.25 * 10), (BARRIERS["closed US"][1], 20 - 0.25 * 5), (grow("hub", -20), 19)],
)
def test_war_halts_only_the_exports_that_remain(change, remaining):
    blockade = policy("war", flashpoints=["taiwan_strait"], severity="blockade")
    before, after = (read_losses(blockade, *added, spillover=1)["war_loss"] for added in ([], [change]))
    assert after / before == pytest.approx(remaining / 20)
