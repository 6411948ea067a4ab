"""Measure what a run costs outside the main commands, in about half a minute.

python tests/benchmarks/cost_per_run.py
"""

from __future__ import annotations

import shlex
import sys
import time
from collections.abc import Callable
from functools import partial

import mesa
import numpy as np
from commands import format_table, measure_command

import sim

SCENARIO = "asian_nato"
ADVISE = f'advise {SCENARIO} --goal "higher defenders_prevail" --cost "lower trade_loss" --levers us'
CANDIDATES = 80


class Unforgiving(sim.Country):
    """The first rule of rules.md."""

    def update_trust(self, signals):
        return np.minimum(self.trust, super().update_trust(signals))


def run_study(runs: int, country: type[sim.Country] | None = None) -> None:
    sim.run(SCENARIO, runs=runs, country=country, quick=True, workers=1)


def run_mesa_batch(runs: int) -> None:
    mesa.batch_run(sim.PactModel, {"scenario": SCENARIO, "world": range(runs)}, display_progress=False)


def measure_function(function: Callable[[int], None], runs: int) -> tuple[int, float]:
    """Return the number of runs and their CPU seconds, without the imports of a first call."""
    function(2)
    start = time.process_time()
    function(runs)
    return runs, time.process_time() - start


def measure_cost_per_run(*, is_trial: bool) -> str:
    """Measure each way of simulating, and format the results."""
    runs, mesa_runs, search_runs = (4, 2, 2) if is_trial else (1000, 10, 200)
    advise = f"{ADVISE} --evaluations {CANDIDATES} --runs {search_runs} --front 1 --verify {search_runs} --no-figures"
    advice = measure_command(shlex.split(advise))
    costs = {
        "`sim.run`": measure_function(run_study, runs),
        "`sim.run` with a custom rule": measure_function(partial(run_study, country=Unforgiving), runs),
        "Mesa's `batch_run`": measure_function(run_mesa_batch, mesa_runs),
        # It also runs the baseline, and verifies that and one candidate.
        f"`advise` with {CANDIDATES} candidates": ((CANDIDATES + 3) * search_runs, advice.cpu),
    }
    per_run = {label: 1000 * seconds / count for label, (count, seconds) in costs.items()}
    rows = [
        (label, f"{count:,}", f"{per_run[label]:.2f}", f"{per_run[label] / per_run['`sim.run`']:.1f}")
        for label, (count, _) in costs.items()
    ]
    return f"""\
## The cost of a run

Each line simulates `{SCENARIO}` and was measured once. The custom rule is `Unforgiving` of [rules.md](../sim/docs/rules.md).

{format_table(("Work", "Runs", "CPU per run, ms", "Ratio to the first"), rows)}

`sim.run` includes its analysis and saving. `advise` includes its start-up, and kept {advice.cpu / advice.wall:.1f} cores busy on average.
"""  # noqa: E501


if __name__ == "__main__":
    sys.stdout.write(measure_cost_per_run(is_trial=False))
