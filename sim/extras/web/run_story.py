"""The story of one run in the form that the page shows. This module is part of the browser bundle."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import numpy as np

from sim.common.schema.events import RunEvent
from sim.common.utils.formatting import format_year
from sim.model.events import list_events_of_world
from sim.output.text.story import StoryLine, describe_how_to_read_reasons
from sim.scenario.models import Scenario
from sim.studies.simulation.factory import ModelFactory, WorldIds


def simulate_events(scenario: Scenario, ids: WorldIds) -> list[RunEvent]:
    """Simulate the only world in `ids` and return its events."""
    (model,) = ModelFactory(scenario.evidence, (scenario,)).build_models(ids)
    try:
        model.record_events()
        with np.errstate(all="ignore"):  # extreme parameters may overflow
            for _ in range(model.inputs.steps):
                model.step()
        assert model.events is not None
        return list_events_of_world(model.events.to_array(None), 0, model.inputs.grid)
    finally:
        model.release()


def serialize_story(lines: Iterable[StoryLine]) -> dict[str, Any]:
    """Return a story without its minor events; see `Story` in `types.d.ts`."""
    return {
        "lines": [[format_year(line.year), line.text, line.reason] for line in lines if not line.is_minor],
        "note": describe_how_to_read_reasons(),
    }
