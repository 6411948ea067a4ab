"""Fixtures for the tests of `sim.extras.analyses.coalitions`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from sim.evidence.loader import Evidence
from sim.extras.analyses.coalitions.context import PactNegotiationContext, build_pact_negotiation_context
from sim.scenario.models import Scenario

ScenarioReader = Callable[..., Scenario]
ContextFactory = Callable[..., PactNegotiationContext]


@pytest.fixture
def make_context(read_scenario: ScenarioReader, evidence: Evidence) -> ContextFactory:
    """Return a function that builds the context of a scenario, by default `asian_nato`, with overrides."""

    def build(*sets: str, name: str = "asian_nato", **options: Any) -> PactNegotiationContext:
        return build_pact_negotiation_context(evidence, read_scenario(name, *sets), **options)

    return build
