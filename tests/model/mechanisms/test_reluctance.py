"""What keeps a country from a partnership with the US also weighs against a treaty or pact with it."""

from __future__ import annotations

import numpy as np
import pytest
from model_runs import IMPOSED_PACT, build_model, get_row, run_until

import sim
from sim.model.mechanisms.offers import compute_reluctance, negotiate_pact, offer_treaties

PACT = IMPOSED_PACT | {"in_force": False, "invited": ["JPN", "VNM"], "quorum": 2}
TREATY = {"type": "treaty_offer", "start": 2027, "countries": ["VNM", "TWN"]}
TERMS = ["security", "yielding", "trade", "market", "demands", "home", "threat", "unexplained"]
SKIP = np.log(10) / 8  # the cost of skipping one posture, at central values


@pytest.mark.parametrize(("code", "signs"), [("VNM", [False, True]), ("TWN", [True, True])])
def test_hedger_needs_a_gain_above_the_residual_of_a_partnership(code, signs):
    """Vietnam hedges, so it needs 0.6 - 0.1 = 0.5, and ln(10) / 8 = 0.288 for skipping a partnership.

    Taiwan is a partner already. The alliance's 2 counts for neither.
    """
    model = run_until(build_model(TREATY), 2027, offer_treaties)
    row = get_row(model, code)
    model.residual[:, row] = [[0], [0.1], [0.6], [2]]
    model.utility[:, row] = [[0, 0], [0, 0], [0, 0], [0.78, 0.79]]
    offer_treaties(model)
    assert model.state.treaty[row].tolist() == signs


@pytest.mark.parametrize(("led", "cost"), [(True, 0.6), (False, 0)])
def test_residual_counts_only_against_a_pact_with_the_us(led, cost):
    model = run_until(build_model(PACT | {"led": led}), 2027, negotiate_pact)
    row = get_row(model, "VNM")
    model.residual[model.inputs.evidence.partner, row] = [0, 0.6]
    negotiate_pact(model)
    without_residual, with_residual = model.state.signing_gain[row]
    assert without_residual - with_residual == pytest.approx(cost)
    assert model.signing_terms[:, row].sum(0) == pytest.approx(model.state.signing_gain[row])


@pytest.mark.parametrize(
    ("parameters", "cost"), [({}, 0.2878), ({"heed": 4}, 0.5756), ({"further_rung": 1}, 0), ({"heed": 0}, 10)]
)
def test_each_skipped_posture_has_a_cost(parameters, cost):
    """A country that accommodates China skips two postures, a hedger one, and a partner or an ally none.

    Cambodia starts on China's side, Vietnam hedges and Japan is an ally. The way back to the start is free.
    """
    model = build_model(PACT, worlds=4, parameters=parameters, add=["KHM"])
    model.residual = np.zeros_like(model.residual)
    postures = np.broadcast_to(np.arange(4), model.state.posture.shape)
    for offered in (model.inputs.evidence.ally, model.inputs.evidence.member):
        reluctance = compute_reluctance(model, offered, postures)
        for code, skipped in {"KHM": [2, 1, 0, 0], "VNM": [1, 1, 0, 0], "JPN": [0, 0, 0, 0]}.items():
            assert reluctance[get_row(model, code)] == pytest.approx(cost * np.array(skipped), abs=1e-3)


def make_scenario(policy):
    return {"extends": "status_quo", "horizon": 2028, "draws": "central", "policies": [policy]}


@pytest.fixture(scope="module")
def residual():
    """The lead of a partnership over hedging for Vietnam in the base year."""
    model = build_model()
    lead = model.residual[model.inputs.evidence.partner, get_row(model, "VNM"), 0]
    assert lead > 0.1
    return lead


@pytest.mark.slow
@pytest.mark.parametrize(("policy", "posture", "event"), [(PACT, "pact", "refusal"), (TREATY, "ally", "treaty_offer")])
def test_events_and_explanations_show_it_as_unexplained(residual, policy, posture, event):
    events = sim.run(make_scenario(policy), replicates=1).table("events")
    answer = events[(events["country"] == "VNM") & (events["event"] == event)].iloc[0]
    assert answer["gain_unexplained"] == pytest.approx(-residual - SKIP)

    terms = sim.explain(make_scenario(policy), "VNM", 2027, replicates=1).table("choice_terms")
    means = terms.set_index(["posture", "term"])["mean"]
    gains = [means[posture, term] - means["hedge", term] for term in TERMS]
    assert gains == pytest.approx([answer[f"gain_{term}"] for term in TERMS], abs=1e-5)


@pytest.mark.slow
def test_votes_and_coalitions_show_it_as_unexplained(residual):
    japan, vietnam = sim.answer({"scenario": make_scenario(PACT), "worlds": 1, "explain": False})["votes"]
    assert (japan["unexplained"], vietnam["unexplained"]) == pytest.approx((0, -residual - SKIP))
    assert sum(vietnam[term] for term in TERMS) == pytest.approx(vietnam["worth"])

    reasons = sim.ask("coalitions", make_scenario(PACT)).table("reasons")
    assert np.abs(reasons.query("term == 'unexplained'")["change"]).tolist() == pytest.approx([0, residual + SKIP])
