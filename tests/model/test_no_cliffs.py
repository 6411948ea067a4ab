"""No policy has a cliff: the last 1% of its main field's range has at most a quarter of the whole range's effect."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np
import pytest
from paired_runs import Runs
from policy_cases import ALLIES, POLICY_CASES, Scan
from sampling import release_except

from sim.policy.builtin import BUILTIN_TYPES, get_policy_type_name
from sim.scenario.loader import load_scenario
from sim.scenario.validation.ambiguity import accept_resolved_input
from sim.studies.simulation.factory import ModelFactory
from sim.studies.simulation.measurement import OutcomeToMeasure, simulate_and_measure_outcomes
from sim.studies.simulation.output import Floats

RUNS = 150
EDGE = 0.01
LARGEST_SHARE = 0.25
STANDARD_ERRORS = 3

OTHERS = ("IDN", "IND", "MYS", "NZL", "SGP", "THA", "VNM")


class MainOutcome(NamedTuple):
    """An outcome, and the smallest effect on it that counts as clear."""

    quantity: OutcomeToMeasure
    smallest_effect: float


OUTCOMES = {
    "allies": MainOutcome(OutcomeToMeasure("alignment.end", ALLIES), 0.02),
    "others": MainOutcome(OutcomeToMeasure("alignment.end", OTHERS), 0.02),
    "Taiwan": MainOutcome(OutcomeToMeasure("alignment.end", ("TWN",)), 0.03),
    "pact": MainOutcome(OutcomeToMeasure("pact_in_force.ten_years", ()), 0.04),
    "crises": MainOutcome(OutcomeToMeasure("hazard.mean", ()), 0.004),
    "spending": MainOutcome(OutcomeToMeasure("effort.end", ()), 0.03),
}


SCANS = {kind: case.scan for kind, case in POLICY_CASES.items() if isinstance(case.scan, Scan)}

EXCEPTIONS: dict[str, dict[tuple[str, str], str]] = {
    "hub_exit": {("high", "pact"): "unprotected members value each other's help, but a full exit ends the US's pact"},
}
"""The known cliffs of each policy, by the end of the range and the outcome, with their reasons."""

POLICY_CLASSES = {get_policy_type_name(policy): policy for policy in BUILTIN_TYPES}


def read_range(kind: str) -> tuple[float, float]:
    """Return the lowest and the highest value that a policy's main field accepts."""
    schema = POLICY_CLASSES[kind].model_json_schema()["properties"][SCANS[kind].field]
    (number,) = [option for option in schema.get("anyOf", [schema]) if "minimum" in option]
    return number["minimum"], number["maximum"]


def measure_outcomes(kind: str, value: float) -> dict[str, Floats]:
    """Return the main outcomes of each run, with a policy's main field at a value."""
    field, fixed = SCANS[kind]
    if kind == "formal_pact":  # a scenario has only one pact
        scenario = load_scenario("asian_nato", [f"pact.{field}={value}"])
    else:
        policy = {"id": "scanned", "type": kind, "start": 2027, field: value, **(fixed or {})}
        with accept_resolved_input():
            scenario = load_scenario({"extends": "asian_nato", "policies": [policy]})
    quantities = {outcome.quantity for outcome in OUTCOMES.values()}
    factory = ModelFactory(scenario.evidence, (scenario,))
    values, failures = simulate_and_measure_outcomes(factory, [quantities], range(RUNS), workers=1)
    assert failures == []
    return {name: values[0, outcome.quantity] for name, outcome in OUTCOMES.items()}


def is_clear(differences: Floats, smallest_effect: float) -> bool:
    standard_error = differences.std(ddof=1) / np.sqrt(len(differences))
    return bool(abs(differences.mean()) > max(STANDARD_ERRORS * standard_error, smallest_effect))


def measure_edge_shares(kind: str) -> dict[tuple[str, str], float]:
    """Return the share of each clear effect that arises in the last 1% of the range, by its end and the outcome."""
    low, high = read_range(kind)
    edge = EDGE * (high - low)
    lowest, near_lowest, near_highest, highest = (
        measure_outcomes(kind, value) for value in (low, low + edge, high - edge, high)
    )
    shares = {}
    for name, outcome in OUTCOMES.items():
        whole = highest[name] - lowest[name]
        if is_clear(whole, outcome.smallest_effect):
            shares["low", name] = abs((near_lowest[name] - lowest[name]).mean() / whole.mean())
            shares["high", name] = abs((highest[name] - near_highest[name]).mean() / whole.mean())
    return shares


@pytest.mark.slow
@pytest.mark.parametrize("kind", release_except(SCANS, "hub_exit"))
def test_the_last_per_cent_of_a_range_has_at_most_a_quarter_of_its_effect(kind: str) -> None:
    """A listed exception must still be one."""
    shares = measure_edge_shares(kind)
    assert shares, "the policy has no clear effect, so the scan shows nothing"
    cliffs = {place: round(share, 2) for place, share in shares.items() if share > LARGEST_SHARE}
    assert cliffs.keys() == EXCEPTIONS.get(kind, {}).keys(), cliffs


@pytest.mark.slow
def test_last_us_forces_make_no_jump_in_alignment() -> None:
    """An effort of 0.02% of GDP leaves under 1% of the forces."""
    few, none = (Runs(sets=[f"US.defence_effort={effort}%"], runs=RUNS, end=2045) for effort in (0.02, 0))
    difference = few.read("alignment", 2045) - none.read("alignment", 2045)
    assert np.abs(difference.mean(1)).max() < 0.03
