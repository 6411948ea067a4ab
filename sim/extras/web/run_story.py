"""The story of one run and its reasons, as the page shows them. This module is part of the browser bundle."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

import numpy as np

from sim.common.schema.events import RunEvent
from sim.common.schema.manifest import Manifest
from sim.common.utils.formatting import format_year
from sim.model.events import list_events_of_world
from sim.output.compare.answer.standings import MEMBER
from sim.output.story.story_events import describe_how_to_read_reasons, tell_events
from sim.scenario.models import Scenario
from sim.studies.explanation.utility_breakdown import UtilityBreakdown, step_and_explain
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


def break_down_each_year(scenario: Scenario, ids: WorldIds) -> list[dict[str, UtilityBreakdown]]:
    """Simulate the only world in `ids` and return the countries' utilities in each step, by country code.

    An explained step records an offer as if it were the first, so the events need a simulation of their own.
    """
    (model,) = ModelFactory(scenario.evidence, (scenario,)).build_models(ids)
    try:
        with np.errstate(all="ignore"):  # extreme parameters may overflow
            steps = [step_and_explain(model, model.inputs.grid.countries) for _ in range(model.inputs.steps)]
    finally:
        model.release()
    return [{code: _compare_with_pact(breakdown) for code, breakdown in step.items()} for step in steps]


def _compare_with_pact(breakdown: UtilityBreakdown) -> UtilityBreakdown:
    """Make the pact the only alternative of a country that is invited and stays out, in the breakdown of one world."""
    is_pact = np.array(breakdown.postures)[:, None] == MEMBER
    is_held = np.arange(len(breakdown.postures))[:, None] == breakdown.held
    stays_out = (breakdown.available & is_pact & ~is_held).any()
    return replace(breakdown, available=is_pact | is_held) if stays_out else breakdown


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
