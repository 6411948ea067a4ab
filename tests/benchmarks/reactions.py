"""Measure what policies with a condition cost, in about a minute: `python tests/benchmarks/reactions.py`."""

from __future__ import annotations

import sys
import time
from typing import Any, NamedTuple

import numpy as np
from commands import format_table, measure_command

from sim.scenario.loader import load_scenario
from sim.studies.simulation.batches import BATCH_SIZE, simulate_world_batch
from sim.studies.simulation.factory import ModelFactory

Entry = dict[str, Any]

REPEATS = 3
COMPARISON = "compare status_quo us_punishes_drift --runs"
COMPARISON_RUN_COUNT = 10_000
TRIAL_RUN_COUNT = 4


class Case(NamedTuple):
    """Policies that are added to `asian_nato`."""

    label: str
    policies: list[Entry]


TARIFF = {"type": "tariff", "change": 25}
OFTEN_SWITCHING = TARIFF | {"while": "government < 0"}
CASES = (
    Case("Tariff `when: serious_crisis`", [TARIFF | {"when": "serious_crisis"}]),
    Case("Embargo `when: member`", [{"type": "embargo", "share": 0.3, "when": "member", "duration": 3}]),
    Case("Tariff on all countries `while: alignment < 0.6`", [TARIFF | {"while": "alignment < 0.6"}]),
    Case("Tariff on all countries `while: government < 0`", [OFTEN_SWITCHING]),
    Case(
        "The same, and slower growth `while: crisis`",
        [OFTEN_SWITCHING, {"type": "growth", "power": "challenger", "change": -2, "while": "crisis"}],
    ),
)


def replace_condition_by_date(policy: Entry) -> Entry:
    return {name: value for name, value in policy.items() if name not in ("when", "while")} | {"start": 2030}


def measure_batch(policies: list[Entry], runs: int) -> float:
    """Return the CPU seconds of simulating one batch with its events."""
    scenario = load_scenario({"extends": "asian_nato", "policies": policies})
    factory = ModelFactory(scenario.evidence, (scenario,)).validate()
    start = time.process_time()
    _, failures = simulate_world_batch(factory, np.arange(runs), events=True)
    assert not failures, failures[0].error
    return time.process_time() - start


def measure_ratio(case: Case, runs: int) -> float:
    """Return the CPU time relative to dated policies. The two take turns, so that they meet the same load."""
    dated = [replace_condition_by_date(policy) for policy in case.policies]
    rounds = [(measure_batch(case.policies, runs), measure_batch(dated, runs)) for _ in range(REPEATS)]
    with_conditions, with_dates = np.min(rounds, axis=0)
    return with_conditions / with_dates


def measure_reactions(*, is_trial: bool = False) -> str:
    """Measure the cases and a large comparison, and format the results with their method."""
    runs, compared_runs = (TRIAL_RUN_COUNT, TRIAL_RUN_COUNT) if is_trial else (BATCH_SIZE, COMPARISON_RUN_COUNT)
    rows = [(case.label, f"{measure_ratio(case, runs):.2f}") for case in CASES]
    command = f"{COMPARISON} {compared_runs}"
    return f"""\
## Policies that react

The CPU time of simulating {runs} runs of `asian_nato` with these policies, relative to the same policies with a date. Each time is the least of {REPEATS} repeats.

{format_table(("Policies", "CPU ratio"), rows)}

The cost grows with the number of different histories. In the last row almost every run has its own history of growth, because lost growth lasts.
`{command}` peaks at {measure_command(command.split()).memory:,.0f} MB in its largest process.
"""  # noqa: E501


if __name__ == "__main__":
    sys.stdout.write(measure_reactions())
