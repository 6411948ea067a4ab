"""Compare a custom rule with the built-in one, as a change to one scenario."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from sim.scenario.models import Scenario, ScenarioOverride
from sim.scenario.wording.variant_names import disambiguate_scenario_names

if TYPE_CHECKING:
    from sim.agents.country import Country

_RULE_PATH = "rule"
"""The path under which the change of rule is recorded. It is no key of a scenario, so users cannot set it."""


def pair_with_rule_variant(scenario: Scenario, rule: type[Country]) -> tuple[Scenario, ...]:
    """Return a scenario and a copy that records the rule as its change, and is named and described accordingly."""
    change = ScenarioOverride(_RULE_PATH, "built-in", rule.__name__)
    variant = scenario.model_copy(update={"overrides": (*scenario.overrides, change), "notes": ()})
    return disambiguate_scenario_names((scenario, variant))


def is_rule_comparison(scenarios: Sequence[Scenario]) -> bool:
    """Return whether scenarios come from `pair_with_rule_variant`, so that the first keeps the built-in rule."""
    return any(override.path == _RULE_PATH for override in scenarios[-1].overrides)
