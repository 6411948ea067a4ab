"""Test that the documented comparisons of Jimbo's and Ratner's views make the same assumptions on both sides."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest

from sim.evidence.loader import Evidence
from sim.scenario.comparison.input_warnings import describe_scenario_warnings
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes

Read = Callable[..., Scenario]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["jimbo_view", "ratner_view"])
def test_documented_command_is_a_fair_comparison(name: str, read_scenario: Read, evidence: Evidence) -> None:
    command = read_scenario(name).description.partition(f"pactsim compare network_alone {name}")
    assert command[1]
    sets = command[2].split()[1::2]
    view = read_scenario(name, *sets)
    network = read_scenario("network_alone", *sets)
    assert list(describe_scenario_warnings([network, view], evidence)) == []

    # Giving the network all of the view's assumptions changes nothing.
    assumptions = [f"parameters.{key}={value}" for key, value in view.parameters.items()]
    assumed = read_scenario("network_alone", *assumptions)
    outcomes = {OutcomeToMeasure(outcome) for outcome in ("hazard.mean", "deterrence.mean", "alignment.mean")}
    factory = ModelFactory(evidence, (network, assumed))
    values, _ = simulate_and_measure_outcomes(factory, [outcomes, outcomes], range(8), 1, None)
    assert all(np.array_equal(values[0, outcome], values[1, outcome]) for outcome in outcomes)


def test_assumption_on_one_side_only_is_reported(read_scenario: Read, evidence: Evidence) -> None:
    view = read_scenario("ratner_view")
    (warning,) = describe_scenario_warnings([read_scenario("network_alone"), view], evidence)
    assert warning.startswith("pact_anger is fixed in ratner_view")
    assert list(describe_scenario_warnings([read_scenario("status_quo"), view], evidence)) == []
