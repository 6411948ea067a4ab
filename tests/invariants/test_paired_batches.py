"""A scenario and its baseline have the same results in one batch as in two."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest

from sim.common.utils.resumable import run_to_completion
from sim.extras.web.single_pass import (
    ExplainedSimulationResult,
    iter_paired_simulation_steps,
    iter_simulation_steps,
)
from sim.model.recorder import ALL_COLUMNS
from sim.scenario.files.catalogue import list_scenarios
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.model_cache import ModelCache

IDS = np.array([0, 1, 2, 5, 8, 13, 21, 34])
ASSUMPTIONS = ["countries.JPN.hub_trust=0.9", "countries.AUS.export_share_challenger=5"]


def build_factories(*sources: Any) -> list[ModelFactory]:
    cache = ModelCache()
    scenarios = [load_scenario(source, ASSUMPTIONS) for source in sources]
    return [ModelFactory(scenario.evidence, (scenario,), cache=cache) for scenario in scenarios]


def assert_equals_separate_run(paired: ExplainedSimulationResult, factory: ModelFactory) -> None:
    separate = run_to_completion(iter_simulation_steps(factory, IDS, explain=False))
    for table, columns in ALL_COLUMNS._asdict().items():
        for column in columns:
            np.testing.assert_array_equal(paired.tables[table][column], separate.tables[table][column], column)
    np.testing.assert_array_equal(paired.ratified, separate.ratified)
    assert paired.pact_votes == separate.pact_votes
    assert paired.notes == separate.notes


@pytest.mark.slow
@pytest.mark.sample(4)
@pytest.mark.parametrize(
    "policy",
    [
        {"type": "formal_pact", "invited": ["JPN", "AUS", "PHL"]},
        {"type": "formal_pact", "invited": ["JPN", "AUS", "PHL", "KOR"], "quorum": 2, "replaces": "treaties"},
        {"type": "formal_pact", "invited": ["JPN", "PHL"], "led": False, "defends": ["TWN"]},
        {"type": "tariff", "rate": 30},
    ],
)
def test_policy_shares_a_batch_with_the_status_quo(policy: dict[str, Any]) -> None:
    factories = build_factories({"name": "changed", "extends": "status_quo", "policies": [policy]}, "status_quo")
    runs = run_to_completion(iter_paired_simulation_steps(*factories, IDS))
    assert runs is not None
    for run, factory in zip(runs, factories, strict=True):
        assert_equals_separate_run(run, factory)


def test_baseline_with_a_pact_is_not_paired() -> None:
    factories = build_factories("asian_nato", "asian_nato")
    assert run_to_completion(iter_paired_simulation_steps(*factories, IDS)) is None


@pytest.mark.release
def test_bundled_scenarios_are_unchanged_by_pairing() -> None:
    paired_names = []
    for entry in list_scenarios({}):
        scenario = load_scenario(entry.name)
        baseline = scenario.model_copy(update={"policies": ()})
        cache = ModelCache()
        factories = [ModelFactory(scenario.evidence, (one,), cache=cache) for one in (scenario, baseline)]
        runs = run_to_completion(iter_paired_simulation_steps(*factories, IDS))
        if runs is not None:
            paired_names.append(entry.name)
            for run, factory in zip(runs, factories, strict=True):
                assert_equals_separate_run(run, factory)
    assert {"asian_nato", "pact_with_korea"} <= set(paired_names)
