"""States that hedge decide for themselves whether to accept an offer of deeper ties."""

from __future__ import annotations

import math

import numpy as np
import pytest
from model_runs import get_column, get_row, run_model

HEDGE = 1
OFFER = {"type": "minilateral", "start": 2027, "members": ["JPN", "VNM"], "depth": 0.4}
STAYS_HEDGING = {"type": "decision", "start": 2027, "country": "VNM", "posture": "hedge"}


def offer_ties(**parameters):
    """Offer ties to Japan and to a hedging Vietnam with the given parameters."""
    return run_model(OFFER, STAYS_HEDGING, countries={"VNM": parameters})


def test_hedger_accepts_if_it_has_little_trade_to_lose():
    model = offer_ties(export_share_challenger=0, mistrust={"JPN": 0})
    vietnam = get_row(model, "VNM")
    assert (model.state.posture[vietnam] == HEDGE).all()
    assert model.state.joined[vietnam].all()

    alone = run_model(STAYS_HEDGING, countries={"VNM": {"export_share_challenger": 0}})
    assert (get_column(model, "deterrence", "VNM")[-1] > get_column(alone, "deterrence", "VNM")[-1]).all()
    assert (get_column(model, "minilaterals", "VNM")[-1] == get_column(alone, "minilaterals", "VNM")[-1] + 1).all()


def test_hedger_refuses_if_it_depends_on_china():
    assert not offer_ties(export_share_challenger=60, dispute=0).state.joined.any()


def test_hedger_is_helped_through_accepted_ties_only():
    model = offer_ties(export_share_challenger=0, mistrust={"JPN": 0})
    japan, vietnam = get_row(model, "JPN"), get_row(model, "VNM")
    conditions = model.conditions
    coef = {name: values[0] for name, values in vars(model.coefficients).items()}

    depth = model.offered_ties[-1, vietnam, japan]
    reach = math.exp(-model.inputs.evidence.distance_km[vietnam, japan] / coef["distance_scale"])
    forces = coef["informal"] * model.state.lead[0] * depth * reach * conditions.own_forces[japan, 0]
    in_time = coef["readiness"] + (1 - coef["readiness"]) * coef["informal"] * depth
    partner_help = in_time * forces / (forces + coef["offence_share"] * conditions.challenger_forces[vietnam, 0])
    hub_help = in_time * (1 - (1 - conditions.help_success[vietnam, 0]) ** conditions.regional_access[vietnam, 0])
    intervention = 0.1 * conditions.credibility[vietnam, 0]
    no_help = 1 - intervention + intervention * (1 - hub_help) * (1 - partner_help)
    vulnerability = (1 - conditions.self_defence[vietnam, 0]) * no_help
    assert model.effects.vulnerability[HEDGE, vietnam, 0] == pytest.approx(vulnerability)


def test_hedgers_accept_in_some_runs_and_refuse_in_others():
    model = run_model(OFFER, STAYS_HEDGING, worlds=200, draws="prior")
    assert 0 < np.mean(model.state.joined[get_row(model, "VNM")]) < 1
