"""Expected conquests are computed for whatever reads them."""

from dataclasses import replace

from sim.model.recorder import NO_COLUMNS
from sim.studies.simulation.factory import load_scenario_as_model_factory


def test_condition_reads_them_even_if_the_model_does_not_record_them():
    policy = {"type": "tariff", "change": 50, "when": "expected_conquests.TWN > 0"}
    factory = load_scenario_as_model_factory("status_quo", None, {"policies.threat": policy, "horizon.end": 2029})
    (model,) = replace(factory, columns=NO_COLUMNS).build_models([0, 1])
    assert model.run().reaction_steps.tolist() == [[2, 2]]
