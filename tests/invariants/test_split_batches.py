"""The split of an effect by cause is the same to the last digit, however the runs are divided into batches."""

from __future__ import annotations

import numpy as np
import pytest

import sim
from sim.common.utils.shapley import shapley_values
from sim.studies.explanation import effect_causes, pact_parts, yearly_causes
from sim.studies.simulation.batches import split_into_batches

pytestmark = pytest.mark.usefixtures("without_summaries")

PACT_IN_FORCE = {"name": "pact", "extends": "asian_nato", "policies": [{"id": "pact", "in_force": True}]}
TWO_SUFFICE = {"name": "two", "extends": "asian_nato", "policies": [{"id": "pact", "quorum": 2}]}
TARIFFS = {"name": "tariffs", "extends": "asian_nato", "policies": [{"type": "tariff", "change": 30}]}


@pytest.mark.parametrize("n_worlds", [1, 5])
@pytest.mark.parametrize("position", range(5))
def test_idle_player_changes_no_digit(position, n_worlds):
    values = np.random.default_rng(0).normal(size=(16, 5))
    by_player = np.expand_dims(values.reshape(2, 2, 2, 2, 5), 4 - position)
    with_idle_player = by_player.repeat(2, 4 - position).reshape(32, 5)[:, :n_worlds]
    expected = np.insert(shapley_values(values), position, 0, axis=0)[:, :n_worlds]
    np.testing.assert_array_equal(shapley_values(with_idle_player), expected)


@pytest.mark.slow
@pytest.mark.sample(6)
@pytest.mark.parametrize(
    ("baseline", "scenario", "options", "table"),
    [
        ("status_quo", TWO_SUFFICE, {"country": "PHL"}, "effect_parts"),
        ("status_quo", "us_retreat", {"country": "VNM"}, "effect_parts"),
        ("status_quo", "pact_under_threat", {"country": "AUS"}, "effect_parts"),
        ("asian_nato", TARIFFS, {"outcome": "pact_in_force"}, "pact_parts"),
        ("status_quo", PACT_IN_FORCE, {"outcome": "crises"}, "effect_parts"),
        ("status_quo", "us_retreat", {"outcome": "defenders_prevail"}, "effect_parts"),
    ],
)
def test_split_does_not_depend_on_the_batch_size(baseline, scenario, options, table, monkeypatch):
    study = sim.compare(baseline, scenario, replicates=40, until=2032, workers=1)
    whole = sim.explain(study, workers=1, **options).table(table)
    for module in (effect_causes, pact_parts, yearly_causes):
        monkeypatch.setattr(module, "split_into_batches", lambda ids, *_: split_into_batches(ids, 3))
    in_batches = sim.explain(study, workers=1, **options).table(table)
    assert len(whole) > 2
    assert in_batches.equals(whole)
