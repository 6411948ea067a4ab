"""Put the worlds of a scenario and of its baseline into one batch.

With a few dozen worlds, most of a step's time is overhead that does not depend on the size of the batch. One batch of
both scenarios is then much faster than one of each.
"""

from __future__ import annotations

from dataclasses import replace

import numpy as np

from sim.model.batch_model import BatchModel
from sim.model.inputs import ScenarioArrays
from sim.studies.simulation.factory import ModelFactory, PerWorldOverrides, WorldIds

OFFER_COLUMNS = ("pact_offered", "hub_willing")


def build_paired_model(factory: ModelFactory, baseline_factory: ModelFactory, ids: WorldIds) -> BatchModel | None:
    """Build a model that holds the worlds `ids` twice: first under a scenario, then under its baseline.

    Each half has the results of a separate model, except that the `OFFER_COLUMNS` are the scenario's in both.

    Args:
        factory: The factory of the scenario.
        baseline_factory: The factory of the baseline, with the same seed and the same `cache`.
        ids: World ids.

    Returns:
        The model, or None if the baseline has a pact, either has a condition, or the two cannot share a batch.
    """
    (scenario,) = factory.scenario_arrays
    (baseline,) = baseline_factory.scenario_arrays
    if baseline.pact is not None or baseline.reactions is not None or scenario.reactions is not None:
        return None

    # A batch has a pact in all its worlds or in none. An offer that nobody signs has no effect.
    pact = scenario.pact
    if pact is not None and not pact.in_force and pact.minimum > 0:
        baseline = _add_refused_pact(baseline, scenario)
    if baseline.batch_key != scenario.batch_key:
        return None

    paired = replace(
        factory,
        scenarios=(*factory.scenarios, *baseline_factory.scenarios),
        prebuilt_arrays=(scenario, baseline),
    )
    variation = PerWorldOverrides(np.tile(ids, 2), np.repeat(np.arange(2, dtype=np.int64), len(ids)), changes={})
    (model,) = paired.build_models(variation.world_ids, scenario_indices=[0], variation=variation)
    return model


def _add_refused_pact(baseline: ScenarioArrays, scenario: ScenarioArrays) -> ScenarioArrays:
    """Return the baseline with the offer of the scenario's pact, which every country must refuse."""
    offer = scenario.levers
    levers = replace(
        baseline.levers,
        pact=offer.pact,
        pact_invited=offer.pact_invited,
        pact_open=offer.pact_open,
        only_if=offer.only_if,
        signature=np.zeros_like(offer.signature),
    )
    return replace(baseline, levers=levers)
