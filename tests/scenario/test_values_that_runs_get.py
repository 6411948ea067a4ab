"""Options and changes reach the runs with the values that the user gave."""

from __future__ import annotations

import numpy as np
import pytest

from sim.evidence.loader import Evidence
from sim.scenario.comparison.study import load_and_harmonise_scenarios
from sim.scenario.loader import load_scenario
from sim.studies.simulation.factory import ModelFactory


def test_seed_zero_replaces_the_seed_of_the_scenario(evidence: Evidence) -> None:
    (scenario,) = load_and_harmonise_scenarios([{"extends": "status_quo", "seed": 7}], (), evidence, seed=0)
    assert scenario.seed == 0


def test_second_relative_change_acts_on_the_clipped_value_of_each_run(evidence: Evidence) -> None:
    def draw_japans_trust(*changes: str) -> np.ndarray:
        scenario = load_scenario("status_quo", ["horizon.end=2027", *changes], evidence)
        (model,) = ModelFactory(evidence, (scenario,)).build_models(range(50))
        model.run()
        return model.parameters.countries["hub_trust"][model.inputs.evidence.countries.index("JPN")]

    drawn = draw_japans_trust()
    assert drawn.min() < 0.3 < 0.5 < drawn.max()
    changed = draw_japans_trust("Japan.trust_in_us-=0.3", "Japan.trust_in_us*=2")
    assert changed == pytest.approx(2 * np.maximum(drawn - 0.3, 0))
