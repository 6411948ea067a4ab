"""Test that the main effects of every present-day scenario have the signs in `expected_signs.yaml`."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from sampling import release_except

from sim.common.parsing.yaml_reader import read_yaml
from sim.common.schema.outcomes.catalogue import build_outcome_catalogue
from sim.common.utils.statistics import mean_with_confidence_interval
from sim.evidence.loader import Evidence
from sim.scenario.files.catalogue import list_scenarios
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes
from sim.studies.simulation.output import Floats

ODD = Path(__file__).parents[2] / "sim" / "model" / "ODD.md"
EXPECTED: dict[str, dict[str, Any]] = read_yaml(Path(__file__).with_name("expected_signs.yaml")).data

SIGNS_OF_CHANGES = {"up": 1, "down": -1, "unclear": None}
SIGNS_OF_LEVELS = {"positive": 1, "negative": -1}

RUN_COUNTS = (100, 1000, 5000)
"""A larger number is run only if the smaller one leaves a sign in doubt. Dialogue saves only 0.001% of GDP."""

CONFIDENCE = 0.99
"""High, because there are many effects, and some are examined repeatedly."""


class ExpectedEffect(NamedTuple):
    """An entry under `effects`. `sign` is 1 or -1, or None if there is no clear expectation."""

    name: str
    quantity: OutcomeToMeasure
    sign: int | None
    reason: str


def read_effects(scenario: str) -> list[ExpectedEffect]:
    entry = EXPECTED[scenario]
    signs = SIGNS_OF_CHANGES if "baseline" in entry else SIGNS_OF_LEVELS
    effects = []
    for name, text in entry["effects"].items():
        outcome, *places = name.split()
        sign, _, reason = text.partition(", because ")
        effects.append(ExpectedEffect(name, OutcomeToMeasure(outcome, tuple(places)), signs[sign], reason))
    return effects


Measure = Callable[[str, int], dict[OutcomeToMeasure, Floats]]


@pytest.fixture(scope="module")
def measure(factory: Callable[..., ModelFactory]) -> Measure:
    """Return a function that runs a scenario once, for its own effects and for those of which it is the baseline."""

    @cache
    def run(scenario: str, runs: int) -> dict[OutcomeToMeasure, Floats]:
        users = [name for name, entry in EXPECTED.items() if scenario in (name, entry.get("baseline"))]
        quantities = {effect.quantity for name in users for effect in read_effects(name)}
        values, failures = simulate_and_measure_outcomes(factory(scenario), [quantities], range(runs), workers=1)
        assert failures == []
        return {quantity: values[0, quantity] for quantity in quantities}

    return run


def find_sign(measure: Measure, scenario: str, quantity: OutcomeToMeasure) -> tuple[int, str]:
    """Return the sign of an effect, or 0 if it cannot be told from noise, and its interval as text."""
    baseline = EXPECTED[scenario].get("baseline")
    for runs in RUN_COUNTS:
        values = measure(scenario, runs)[quantity]
        if baseline is not None:
            values = values - measure(baseline, runs)[quantity]
        _, low, high = mean_with_confidence_interval(values, CONFIDENCE)
        sign = int(low > 0) - int(high < 0)
        if sign:
            break
    return sign, f"{low:+.3g} to {high:+.3g} in {runs} runs"


@pytest.mark.slow
def test_every_present_day_scenario_has_expectations() -> None:
    assert set(EXPECTED) == {entry.name for entry in list_scenarios({})}


def test_expectations_are_complete(evidence: Evidence) -> None:
    outcomes = build_outcome_catalogue(evidence.postures)
    for scenario, entry in EXPECTED.items():
        effects = read_effects(scenario)
        assert set(entry) <= {"baseline", "effects", "surprises"}, scenario
        assert all(effect.quantity.outcome in outcomes and effect.reason for effect in effects), scenario
        clear = {effect.name for effect in effects if effect.sign}
        assert clear, scenario
        assert set(entry.get("surprises", ())) <= clear, scenario


def test_known_limits_name_exactly_the_scenarios_with_surprises() -> None:
    known_limits = ODD.read_text(encoding="utf-8").partition("\n## Known limits\n")[2]
    explanations = known_limits.partition("\n### Surprises\n")[2]
    headings = " ".join(re.findall(r"^- \*\*(.+?)\*\*", explanations, re.MULTILINE))
    surprising = {scenario for scenario, entry in EXPECTED.items() if "surprises" in entry}
    assert set(re.findall(r"`(\w+)`", headings)) == surprising


@pytest.mark.slow
@pytest.mark.parametrize("scenario", release_except(EXPECTED, "status_quo", "tariffs_rise", "china_presses"))
def test_effects_have_the_expected_signs(scenario: str, measure: Measure) -> None:
    """A listed surprise must still be one, so that the known limits stay true."""
    surprises = {}
    for effect in read_effects(scenario):
        if effect.sign is not None:
            sign, interval = find_sign(measure, scenario, effect.quantity)
            if sign != effect.sign:
                surprises[effect.name] = interval
    assert set(surprises) == set(EXPECTED[scenario].get("surprises", ())), surprises
