"""Collect the warnings about valid scenarios that are shown before a study runs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from sim.evidence.loader import Evidence
from sim.scenario.effective import EffectiveValues
from sim.scenario.held_values import describe_one_sided_ranges
from sim.scenario.ineffective import describe_ineffective_settings
from sim.scenario.models import Scenario
from sim.scenario.shadowing import describe_shadowed_scenarios
from sim.scenario.value_warnings import describe_combined_values


def describe_scenario_warnings(scenarios: Sequence[Scenario], evidence: Evidence) -> Iterator[str]:
    """Yield all warnings about the scenarios of a study."""
    yield from describe_input_warnings(scenarios, evidence)
    yield from describe_ineffective_settings(scenarios)
    yield from describe_one_sided_ranges(scenarios)


def describe_input_warnings(scenarios: Sequence[Scenario], evidence: Evidence) -> Iterator[str]:
    """Yield warnings about how scenarios were read, values outside their ranges, and absent countries."""
    notes = list(evidence.notes)
    for scenario in scenarios:
        notes += scenario.evidence.notes
        notes += scenario.notes
    yield from dict.fromkeys(notes)
    yield from describe_shadowed_scenarios(scenarios)
    for scenario in scenarios:
        yield from _warn_out_of_range_coefficients(scenario)
        yield from describe_unsimulated_actors(scenario)
        yield from (f"{scenario.name}: {warning}" for warning in describe_combined_values(scenario))


def _warn_out_of_range_coefficients(scenario: Scenario) -> Iterator[str]:
    """Yield a warning for each coefficient that a scenario sets outside its range in the evidence."""
    if scenario.roles:
        return  # the ranges apply only to the great powers of the evidence
    values = EffectiveValues(scenario)
    for name in scenario.parameters:
        value = values[f"parameters.{name}"].value
        coefficient = scenario.evidence.law[name]
        has_range = coefficient.low < coefficient.high
        if has_range and not coefficient.low <= value <= coefficient.high:
            expected = f"the evidence puts it between {coefficient.low:g} and {coefficient.high:g}"
            yield f"{scenario.name}: parameters.{name} is {value:g}, but {expected}"


def describe_unsimulated_actors(scenario: Scenario) -> Iterator[str]:
    """Yield a warning for the countries and institutions that a scenario changes although they are not in it."""
    evidence = scenario.evidence
    absent = scenario.absent(evidence.countries)
    if absent:
        problem = "is not included, so its" if len(absent) == 1 else "are not included, so their"
        remedy = f"to include {absent[0]}, use --set add+={absent[0]}"
        yield f"{scenario.name}: {', '.join(absent)} {problem} settings have no effect; {remedy}"
    for name in scenario.bodies():
        if name in evidence.bodies and not evidence.bodies[name].exists_in(scenario.start):
            yield f"{scenario.name}: {name} does not exist in {scenario.start}, so its settings have no effect"
