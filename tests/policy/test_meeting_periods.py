"""A lever's value in a step is the mean over the step's parts, so two periods that meet act like one."""

import numpy as np
import pytest
from paired_runs import Runs, build_factory, policy

FIRST_HALF = 181 / 365
"""The share of 2029 before 1 July."""

LASTING_POLICIES = [
    policy("troop_change", change=-1),
    policy("commitment", change=-0.8),
    policy("hub_exit"),
    policy("hub_exit", share=0.6),
    policy("security_guarantee", countries=["TWN"], change=0.5),
    policy("base_veto", countries=["JPN"], share=1),
    policy("arms_and_technology", countries=["AUS"], change=2),
    policy("grand_bargain", reassurance=0.5, restraint=0.5, guarantee=-0.5, trust=0),
    policy("coercion", strength=3),
    policy("inducement", strength=3),
    policy("assertiveness", strength=3),
    policy("embargo", share=0.8),
    policy("export_controls", share=0.8),
    policy("reassurance", challenger=0.8, allies=0.2),
    policy("dialogue", strength=0.8),
    policy("minilateral", members=["JPN", "PHL"], depth=0.8),
    policy("minilateral", members=["JPN", "PHL"], depth=-0.8),
    policy("institution", institution="quad", depth=2, invite=["KOR"]),
    policy("growth", power="challenger", change=-10),
    policy("trade_access", power="challenger", change=-0.8),
    policy("regime_change", change=-0.3),
    policy("tariff", rate=60),
]


def read_levers(*policies):
    """Return the levers of some policies. Step 3 is 2029."""
    (arrays,) = build_factory(policies, "status_quo", 2031).scenario_arrays
    return arrays.levers


@pytest.mark.generated(6)
@pytest.mark.parametrize(("end", "start"), [("2029-06-30", "2029-07-01"), (2028, 2029)], ids=["July", "January"])
@pytest.mark.parametrize("whole", LASTING_POLICIES, ids=lambda entry: entry["type"])
def test_two_periods_that_meet_equal_one(whole, end, start):
    whole = whole | {"start": "2028-12-01"}
    assert Runs(whole | {"end": end}, whole | {"start": start}, end=2030).equals(Runs(whole, end=2030))


def test_different_values_count_by_their_days():
    levers = read_levers(
        policy("troop_change", change=-1, end="2029-06-30"), policy("hub_exit", "2029-07-01", share=0.5)
    )
    assert levers.troops[3] == pytest.approx(0.5 * (1 - FIRST_HALF))


def test_policies_in_the_same_part_of_a_step_act_together():
    levers = read_levers(*(policy("commitment", "2029-07-01", change=change) for change in (-0.5, -0.2)))
    assert levers.commitment[3] == pytest.approx(FIRST_HALF + 0.4 * (1 - FIRST_HALF))


def test_level_from_july_follows_two_that_combine():
    earlier = [policy("coercion", strength=strength, combines=True, end="2029-06-30") for strength in (2, 1.5)]
    assert read_levers(*earlier, policy("coercion", "2029-07-01", strength=3)).coercion[3] == pytest.approx(3)


def test_date_of_another_policy_leaves_a_gradual_change_as_it_is():
    gradual = policy("hub_exit", years=2.25)
    beside = read_levers(gradual, policy("dialogue", "2029-07-01", strength=0.5))
    np.testing.assert_array_equal(beside.commitment, read_levers(gradual).commitment)
