"""The story of one run in the form that the page shows. This module is part of the browser bundle."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import numpy as np

from sim.common.schema.events import RunEvent
from sim.common.schema.manifest import Manifest
from sim.common.utils.formatting import format_year
from sim.model.events import list_events_of_world
from sim.output.story.story_events import describe_how_to_read_reasons, tell_events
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


def serialize_story(
    manifest: Manifest, scenario: str, events: Iterable[RunEvent], baseline_events: Iterable[RunEvent]
) -> dict[str, Any]:
    """Return a run's story without its minor events, and how it differs from the baseline's; see `types.d.ts`."""
    lines = tell_events(events, manifest.facts, manifest.scenarios[scenario])
    baseline_lines = tell_events(baseline_events, manifest.facts, manifest.scenarios[manifest.names[0]])
    shared = {(line.year, line.text) for line in lines} & {(line.year, line.text) for line in baseline_lines}
    return {
        "lines": [
            [format_year(line.year), line.text, line.reason, (line.year, line.text) not in shared]
            for line in lines
            if not line.is_minor
        ],
        "onlyInBaseline": [
            [format_year(line.year), line.text, "", False]
            for line in baseline_lines
            if (line.year, line.text) not in shared and (not line.is_minor or line.event == "crisis")
        ],
        "note": describe_how_to_read_reasons(),
    }
