"""Results do not depend much on the length of a step."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest

from sim.model.recorder import COUNTRY_COLUMNS, FLASHPOINT_COLUMNS
from sim.scenario.models import Scenario
from sim.studies.simulation.batches import simulate_world_batch
from sim.studies.simulation.factory import ModelFactory

WORLDS = np.arange(300)


def _measure_rates(factory: ModelFactory, parts: int) -> dict[str, float]:
    """Return the yearly rates of events, and the final trust, effort and alignment."""
    batch, _ = simulate_world_batch(factory, WORLDS)
    rows, flashpoint_rows = batch.countries[0], batch.flashpoints[0]
    columns = {name: rows[..., COUNTRY_COLUMNS.index(name)] for name in ("changed", "trust", "effort", "side")}
    return {
        "changes": columns["changed"][:, parts:].mean() * parts,
        "crises": (flashpoint_rows[:, parts:, :, FLASHPOINT_COLUMNS.index("severity")] > 0).mean() * parts,
        "trust": columns["trust"][:, -1].mean(),
        "effort": columns["effort"][:, -1].mean(),
        "side": columns["side"][:, -1].mean(),
    }


@pytest.mark.slow
@pytest.mark.parametrize("name", ["status_quo", "us_retreat"])
def test_quarterly_steps_agree_with_yearly_steps(
    factory: Callable[..., ModelFactory], read_scenario: Callable[..., Scenario], name: str
) -> None:
    short = "horizon.end=2037"
    years = _measure_rates(factory(read_scenario(name, short)), 1)
    quarters = _measure_rates(factory(read_scenario(name, short, "step=0.25")), 4)
    assert quarters["changes"] == pytest.approx(years["changes"], rel=0.2)
    assert quarters["crises"] == pytest.approx(years["crises"], rel=0.2)  # a year hides the second of two crises
    for end in ("trust", "effort", "side"):
        assert quarters[end] == pytest.approx(years[end], abs=0.06), end
