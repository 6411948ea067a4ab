"""With `crisis_foresight`, signatories count the crises that a pact provokes or deters."""

import numpy as np
import pytest

import sim
from sim.model.mechanisms.foresight import CrisisForesight, foreseen_pressure

SMALL = {"replicates": 40, "until": 2028, "workers": 1}


def read_votes(scenario, **parameters):
    sets = {f"parameters.{name}": value for name, value in parameters.items()}
    return sim.run(scenario, sets=sets, quick=True, **SMALL).table("pact_votes").set_index("country")


def test_foreseen_pressure_follows_the_ratio_of_crises():
    # 0.36 crises a year instead of 0.25 are 44% more. Half the foresight takes the root, which is 20% more.
    assert foreseen_pressure(1.5, 0.36, 0.25, np.array([0, 0.5, 1])) == pytest.approx([0, 0.3, 0.66])


def test_outsider_foresees_by_joining_what_a_member_foresees_by_staying(factory, read_scenario):
    (batch,) = factory(read_scenario("pact_with_foresight", "parameters.deterrence=0")).build_models(range(3))
    batch.step()
    codes = np.broadcast_to(np.array(batch.inputs.evidence.countries)[:, None], batch.state.posture.shape)
    japan, others = codes == "JPN", np.isin(codes, ["AUS", "PHL"])
    foresight = CrisisForesight(batch, batch.state.posture)
    joining = foresight.compute_pressure(others, japan, lambda members: members)
    staying = foresight.compute_pressure(others | japan, japan, lambda members: members)
    assert (joining[japan] > 0).all()  # without deterrence, a signature only provokes
    assert joining == pytest.approx(staying)


@pytest.mark.slow
@pytest.mark.release
def test_provocation_is_a_cost_and_deterrence_a_gain():
    assert (read_votes("pact_with_foresight", deterrence=0)["foreseen_crises"] < 0).all()
    assert (read_votes("pact_with_foresight", provocation=0)["foreseen_crises"] > 0).all()
    on, off = (read_votes(name, provocation=0, deterrence=0) for name in ("pact_with_foresight", "asian_nato"))
    assert on.drop(columns="scenario").equals(off.drop(columns="scenario"))


@pytest.mark.slow
@pytest.mark.release
def test_screen_and_explanations_name_the_foreseen_crises():
    sets = {"parameters.provocation": 2, "parameters.america_first_consent": 1, "all.ratification_rate": 5}
    study = sim.compare("asian_nato", "pact_with_foresight", sets=sets, quick=True, **SMALL | {"replicates": 100})
    assert "foreseen crises" in str(study)
    assert set(sim.explain(study).table("pact_parts")["cause"]) - {""} == {"foreseen_crises"}
    choice = sim.explain("pact_with_foresight", "Philippines", sets=sets, **SMALL)
    assert "Its largest cost is foreseen crises" in " ".join(choice.answer())


@pytest.mark.slow
@pytest.mark.release
def test_swept_coefficient_is_known_like_one_that_is_set():
    sweep = sim.sweep("pact_with_foresight", vary={"parameters.provocation": [0, 2]}, **SMALL | {"until": 2035})
    study = sim.run("pact_with_foresight", sets={"parameters.provocation": 0}, quick=True, **SMALL | {"until": 2035})
    formed = study.table("theatre").groupby("replicate")["pact_in_force"].max().mean()
    chances = sweep.table("worlds").groupby("point")["pact_in_force.ever"].mean()
    assert chances[0] == pytest.approx(formed)
    assert chances[1] < formed


@pytest.mark.slow
def test_foresight_in_an_imposed_pact_gets_a_note(caplog):
    sim.run("asian_nato", sets=["pact.in_force=true", "crisis_foresight=1"], replicates=1, until=2027)
    assert "nobody is asked to sign" in caplog.text
