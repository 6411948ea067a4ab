"""Measure the table of designs and the advice to the US against their runs: `python tests/benchmarks/designs.py`."""

from __future__ import annotations

import shlex
import sys

from commands import format_table, measure_command

SCENARIO_COUNTS = {
    # No pact, and each duty as offered and if all join.
    'sweep asian_nato --vary "pact.duty=consult,article 5,full"': 7,
    "compare status_quo asian_nato pact_with_korea pact_with_taiwan pact_us_command": 9,
    "compare status_quo asian_nato tariffs_rise hub_exit --country US": 4,
}
"""For each command, the number of scenarios whose results its table shows."""

RUN_COUNTS = (100, 2000)


def measure_designs(*, is_trial: bool) -> str:
    """Measure each command with few runs and with many, and format the ratios to as many plain runs."""
    rows = []
    for command, scenario_count in SCENARIO_COUNTS.items():
        for runs in (2,) if is_trial else RUN_COUNTS:
            answer = measure_command([*shlex.split(command), f"--runs={runs}"])
            plain = measure_command(["run", "asian_nato", "--quick", "--no-figures", f"--runs={runs * scenario_count}"])
            ratio = answer.cpu / plain.cpu
            rows.append((f"`{command}`", f"{runs:,}", f"{answer.wall:.1f}", f"{answer.cpu:.1f}", f"{ratio:.1f}"))
    return f"""\
## Designs of a pact, and advice to the US

Each command ran once, with its figures. The ratio is to `run asian_nato --quick --no-figures`, with as many runs as the table needs in all.

{format_table(("Command", "Runs", "Wall clock, s", "CPU, s", "CPU ratio"), rows)}
"""  # noqa: E501


if __name__ == "__main__":
    sys.stdout.write(measure_designs(is_trial=False))
