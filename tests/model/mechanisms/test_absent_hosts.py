"""Hosts that are not simulated keep their US troops, unless a policy for the whole region moves them."""

import pytest
from paired_runs import Runs, policy

WITHOUT_JAPAN = ["drop=[JPN]"]


def read_bases(*policies):
    return Runs(*policies, sets=WITHOUT_JAPAN, end=2027).path("usable_bases", "all", "theatre")[-1]


@pytest.mark.parametrize("withdrawal", [policy("hub_exit"), policy("troop_change", change=-1)])
def test_regional_withdrawal_leaves_no_base(withdrawal):
    assert read_bases(withdrawal) == pytest.approx(0)


def test_withdrawal_from_korea_leaves_the_bases_in_japan():
    assert (read_bases(policy("troop_change", change=-1, countries=["KOR"])) > 0.4).all()


@pytest.mark.slow
@pytest.mark.parametrize(
    "change", [policy("hub_exit", share=0.8), policy("base_veto", countries=["KOR"], share=1)], ids=["exit", "veto"]
)
def test_strait_loses_as_much_with_or_without_japan(change):
    def measure_loss(sets):
        before, after = (Runs(*added, sets=sets, runs=40, end=2029) for added in ([], [change]))
        odds = [runs.path("deterrence", "taiwan_strait", "flashpoints")[-1].mean() for runs in (before, after)]
        return odds[0] - odds[1]

    assert measure_loss(WITHOUT_JAPAN) == pytest.approx(measure_loss([]), abs=0.02)
