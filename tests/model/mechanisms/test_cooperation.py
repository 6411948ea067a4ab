"""Graded cooperation: an ally can drift without leaving its treaty."""

from __future__ import annotations

import math

import numpy as np
import pytest
from model_runs import build_model, get_column, get_row, run_model, run_until

from sim.model.mechanisms.cooperation import (
    Cooperation,
    adjust_cooperation,
    help_success_with_cooperation,
)
from sim.model.mechanisms.war import war_support_probabilities

HEDGE, NETWORK, ALLY = 1, 2, 3
DISTRUST = {"JPN": {"hub_trust": 0.05}}


@pytest.mark.parametrize(
    ("side", "odds_ratio", "cooperation", "alignment"),
    [
        (0.8, 1 / 4, 0.5, 0.5),  # odds of 4 fall to 1
        (0.8, 9 / 4, 0.9, 0.9),
        (0, 19, 0.5, 0.45),  # a hedger starts from 0.05
        (1, 1 / 19, 0.5, 0.55),  # a member starts from 0.95
        (-1, 1 / 19, 1 / 362, -1),  # the alignment is clipped
    ],
)
def test_drift_multiplies_the_odds_of_cooperation(side, odds_ratio, cooperation, alignment):
    drifted = Cooperation(np.array(side, float), np.log(odds_ratio))
    assert drifted.level == pytest.approx(cooperation)
    assert drifted.alignment == pytest.approx(alignment)


def test_extreme_drift_does_not_overflow():
    with np.errstate(all="raise"):
        assert Cooperation(np.array(0.8), np.array([-1e6, 1e6])).level == pytest.approx([0, 1], abs=1e-9)


def test_cooperation_scales_the_forces_beyond_the_floor():
    """Cooperation of 0.5 instead of 0.8 leaves 0.6 + 0.4 x 0.5 / 0.8 = 0.85 of the forces. A hedger hosts none."""
    cooperation = Cooperation(np.array([0.8, 0]), np.log(1 / 4))
    success = help_success_with_cooperation(np.array(0.8), cooperation, np.array(0.6))
    assert success == pytest.approx([1 - 0.2**0.85, 0.8])


@pytest.mark.parametrize(("code", "posture"), [("JPN", ALLY), ("IND", NETWORK), ("VNM", NETWORK)])
def test_drift_approaches_the_change_in_the_gain_over_hedging(code, posture):
    parameters = {"cooperation_response": 2, "adjustment": 0.5}
    model = build_model(parameters=parameters, countries={code: {"hub_trust": 0.05}})
    row = get_row(model, code)
    base_utility = model.compute_terms(model.base_conditions, model.posture_table)
    base_gain = sum(term[posture, row, 0] - term[HEDGE, row, 0] for term in base_utility)

    run_until(model, 2027, adjust_cooperation)
    before = model.state.drift[row, 0]
    gain = model.utility[posture, row, 0] - model.utility[HEDGE, row, 0]
    adjust_cooperation(model)
    assert gain < base_gain
    assert model.state.drift[row, 0] == pytest.approx(before + (2 * (gain - base_gain) - before) * (1 - math.exp(-0.5)))


def compute_final_alignment(code: str, **parameters: float) -> float:
    """Return the alignment in 2045 of a country that is made to remain an ally."""
    stays = {"type": "decision", "start": 2027, "country": code, "posture": "ally"}
    model = run_model(stays, end=2045, countries={code: parameters})
    assert (get_column(model, "side", code) == 0.8).all()
    return get_column(model, "alignment", code)[-1, 0]


def test_trust_moves_the_alignment_of_japan():
    assert compute_final_alignment("JPN", hub_trust=0.95) - compute_final_alignment("JPN", hub_trust=0.05) > 0.4


def test_exports_to_china_lower_the_alignment_of_korea():
    independent = compute_final_alignment("KOR", export_share_challenger=2)
    assert compute_final_alignment("KOR", export_share_challenger=60) < independent - 0.02


def test_ageing_raises_the_alignment_of_korea():
    young = compute_final_alignment("KOR", median_age=25, working_age_change=20)
    assert compute_final_alignment("KOR", median_age=55, working_age_change=-30) > young + 0.02


def test_drift_lowers_deterrence_and_base_access():
    drifting = run_model(countries=DISTRUST)
    steady = run_model(countries=DISTRUST, parameters={"cooperation_response": 0})
    assert get_column(drifting, "deterrence", "JPN")[-1, 0] < get_column(steady, "deterrence", "JPN")[-1, 0]

    posture = drifting.state.posture
    cooperation = Cooperation(drifting.side_of(posture), drifting.state.drift)
    lends_bases, _ = war_support_probabilities(drifting, posture, cooperation, np.zeros(1), covered=False)
    assert lends_bases[get_row(drifting, "JPN")] == pytest.approx(get_column(drifting, "alignment", "JPN")[-1])


def test_alignment_equals_side_without_cooperation_response():
    model = run_model(countries=DISTRUST, parameters={"cooperation_response": 0}, calm=False, worlds=20)
    is_free = get_column(model, "fallen") == 0
    side = get_column(model, "side")
    assert np.array_equal(get_column(model, "alignment"), side)
    assert np.array_equal(get_column(model, "cooperation")[is_free], np.clip(side, 0.05, 0.95)[is_free])


def test_conquered_country_does_not_cooperate():
    model = run_model({"type": "conquest", "start": 2028, "countries": ["TWN"]})
    assert (get_column(model, "cooperation", "TWN")[2:] == 0).all()
    assert (get_column(model, "alignment", "TWN")[2:] == -1).all()
