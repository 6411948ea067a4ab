"""Jimbo's objections to a pact: it alienates the partners left outside, and China tests it."""

from __future__ import annotations

import math

import numpy as np
import pytest
from model_runs import IMPOSED_PACT, build_model, get_column, get_hazard, get_row, run_model, run_until

from sim.model.conditions import compute_conditions_inside_pact
from sim.model.equations import Coefficients
from sim.model.mechanisms.cooperation import adjust_cooperation
from sim.model.mechanisms.deterrence import pact_probing_factor
from sim.model.mechanisms.offers import negotiate_pact


def test_only_partners_outside_a_pact_lose_leaning():
    content, alienated = (
        run_until(build_model(IMPOSED_PACT, parameters={"pact_alienation": share}), 2028, adjust_cooperation)
        for share in (0, 0.4)
    )
    lost = (content.conditions.leaning - alienated.conditions.leaning)[:, 0]
    expected = {"IND": 0.4, "KOR": 0.4, "JPN": 0, "VNM": 0}
    assert {code: lost[get_row(content, code)] for code in expected} == pytest.approx(expected)


def test_members_foresee_losing_the_help_of_outsiders():
    """Without other members all help comes from outsiders, and 0.4 of it is lost."""
    model = run_until(build_model(IMPOSED_PACT, parameters={"pact_alienation": 0.4}), 2027, negotiate_pact)
    conditions = compute_conditions_inside_pact(model, model.conditions, members=np.zeros_like(model.is_member))
    help_left = 0.6 * conditions.partner_forces
    attack = model.coefficients.offence_share * conditions.challenger_forces
    assert conditions.member_defence == pytest.approx(help_left / (help_left + attack))


def test_alienation_lowers_the_alignment_of_india_and_korea():
    content, alienated = (run_model(IMPOSED_PACT, end=2035, parameters={"pact_alienation": s}) for s in (0, 0.3))
    for code in ("IND", "KOR"):
        assert get_column(alienated, "alignment", code)[-1, 0] < get_column(content, "alignment", code)[-1, 0] - 0.02


def test_neither_assumption_matters_without_a_pact():
    assumed = run_model(calm=False, parameters={"pact_alienation": 0.6, "pact_probing": 2})
    plain = run_model(calm=False, parameters={"pact_alienation": 0, "pact_probing": 0})
    assert np.array_equal(assumed.record.countries, plain.record.countries)


def test_probing_factor():
    coef = Coefficients(pact_probing=2, recovery=math.log(2))
    assert pact_probing_factor(coef, np.array(0.5), np.array([0, 1, 2])) == pytest.approx([2, 1.5, 1.25])


def test_probing_raises_crises_over_members_claims_and_fades():
    """The pact enters into force at the end of 2027. Japan has 0.95 of the claims in the East China Sea."""
    # Without a cost of others' wars, the added crises do not feed back into cooperation.
    parameters = {"recovery": 0.2, "war_cost": 0}
    default = run_model(IMPOSED_PACT, parameters=parameters)
    probed = run_model(IMPOSED_PACT, parameters=parameters | {"pact_probing": 2})
    ratio = get_hazard(probed, "east_china_sea")[:, 0] / get_hazard(default, "east_china_sea")[:, 0]
    assert ratio == pytest.approx([1, 1, *(1 + 2 * 0.95 * math.exp(-0.2 * age) for age in range(3))])
    for flashpoint in ("taiwan_strait", "korea"):
        assert get_hazard(probed, flashpoint) == pytest.approx(get_hazard(default, flashpoint))


def test_pact_without_the_us_does_not_turn_outsiders_from_the_us():
    pact = {**IMPOSED_PACT, "led": False}
    alienated, neutral = (run_model(pact, end=2028, parameters={"pact_alienation": value}) for value in (0.6, 0))
    assert alienated.state.pact.all()
    assert np.array_equal(alienated.conditions.leaning, neutral.conditions.leaning)
