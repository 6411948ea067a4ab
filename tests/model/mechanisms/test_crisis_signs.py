"""What provokes crises: a country's own stance towards China, and only while it has a claim."""

from __future__ import annotations

import math

import numpy as np
import pytest
from model_runs import IMPOSED_PACT, get_hazard, get_row, run_model

from sim.model.mechanisms.stance import compute_stance
from sim.model.recorder import FLASHPOINT_COLUMNS

EXIT = {"type": "hub_exit", "start": 2028}
TREATIES_END = {"type": "treaty_offer", "start": 2028, "countries": ["JPN", "KOR"], "ended": True}
ONLY_PROVOCATION = {"deterrence": 0, "appetite": 0}


def get_provocation(model, flashpoint):
    row = model.inputs.evidence.flashpoints.index(flashpoint)
    return model.record.flashpoints[:, row, FLASHPOINT_COLUMNS.index("provocation"), 0]


@pytest.mark.slow
@pytest.mark.parametrize(
    "policy",
    [EXIT, {"type": "credibility_shock", "start": 2027, "size": -1}, TREATIES_END],
    ids=["exit", "lost trust", "ended treaties"],
)
def test_lost_us_backing_does_not_soothe_china(policy):
    assert get_hazard(run_model(policy, parameters=ONLY_PROVOCATION), "east_china_sea") == pytest.approx(
        get_hazard(run_model(parameters=ONLY_PROVOCATION), "east_china_sea")
    )
    for flashpoint in ("east_china_sea", "korea"):
        assert get_hazard(run_model(policy), flashpoint)[-1, 0] > get_hazard(run_model(), flashpoint)[-1, 0]


def test_own_move_away_soothes_china():
    """Japan's stance falls from 0.8 to 0, weighted by its share of the exposure."""
    hedges = {"type": "decision", "start": 2027, "country": "JPN", "posture": "hedge"}
    model = run_model(hedges, parameters=ONLY_PROVOCATION | {"provocation": 2})
    weight = model.exposure_weights[model.inputs.evidence.flashpoints.index("east_china_sea"), get_row(model, "JPN")]
    hazard = get_hazard(model, "east_china_sea")[:, 0]
    assert hazard[-1] / hazard[0] == pytest.approx(math.exp(-2 * 0.8 * weight))


def test_abandoned_ally_gets_no_relief_from_pressure():
    abandoned = run_model(EXIT, parameters={"relief": 0.6, "lesson": 0})
    assert abandoned.conditions.pressure == pytest.approx(run_model().conditions.pressure)


def test_pact_provokes_china_but_not_north_korea():
    with_pact, without = (run_model(*policies, parameters=ONLY_PROVOCATION) for policies in ([IMPOSED_PACT], []))
    assert np.array_equal(get_hazard(with_pact, "korea"), get_hazard(without, "korea"))
    assert (get_hazard(with_pact, "south_china_sea")[-1] > get_hazard(without, "south_china_sea")[-1]).all()


def test_pact_without_the_us_provokes_only_as_a_pact():
    pact = {"type": "formal_pact", "start": 2034, "invited": ["JPN", "KOR"], "led": False, "in_force": True}
    model = run_model(EXIT, pact, end=2040, parameters={"pact_anger": 0}, calm=False, worlds=10)
    japan = get_row(model, "JPN")
    assert model.is_member[japan].all()
    assert compute_stance(model)[japan, model.is_member[japan]].max() == pytest.approx(0.8)


def test_provocation_by_claimants_only():
    """Taiwan has the whole claim to the Strait, so a treaty raises the provocation there from 0.45 to 0.8."""
    treaty = {"type": "treaty_offer", "start": 2027, "countries": ["TWN"]}
    by_claims = get_provocation(run_model(treaty, parameters={"provoke_by_claims": 1}), "taiwan_strait")
    assert by_claims[[0, -1]] == pytest.approx([0.45, 0.8])
    by_exposure = get_provocation(run_model(treaty), "taiwan_strait")
    assert 0 < by_exposure[-1] - by_exposure[0] < 0.2


def test_conquered_claimant_has_no_crises():
    """Taiwan has the whole claim to the Strait and 5% of that to the East China Sea."""
    conquest = {"type": "conquest", "start": 2028, "countries": ["TWN"]}
    model = run_model(conquest, parameters=ONLY_PROVOCATION | {"provocation": 0})
    assert (get_hazard(model, "taiwan_strait")[2:] == 0).all()
    assert get_hazard(model, "east_china_sea")[-1] == pytest.approx(0.95 * get_hazard(model, "east_china_sea")[0])


def test_scripted_war_does_not_break_out_over_a_conquered_country():
    conquest = {"type": "conquest", "start": 2028, "countries": ["TWN"]}
    model = run_model(conquest, {"type": "war", "start": 2030, "flashpoints": ["taiwan_strait"]})
    assert not model.record.flashpoints[:, :, FLASHPOINT_COLUMNS.index("severity")].any()
