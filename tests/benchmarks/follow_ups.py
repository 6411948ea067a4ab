"""Measure the commands that follow a comparison, relative to that comparison."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from commands import format_table, measure_command

FIVE_CHANGES = """\
extends: asian_nato
countries: {Japan: {trust_in_us: 0.3}, Australia: {trade_dependence: 20}}
policies:
  - {type: tariff, start: 2027, rate: 25%}
  - {type: burden_demand, start: 2027, target: 3.5}
"""


def measure_follow_ups(*, is_trial: bool) -> str:
    """Measure the commands in one folder, and format the results."""
    compare = "compare status_quo five.yaml" + (" --runs 4 --no-figures" if is_trial else "")
    commands = (
        compare,
        f"{compare} --outcome member",
        "export --table main --format excel",
        "story",
        "brief",
        "explore",
        "explain latest Japan",
    )
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "five.yaml").write_text(FIVE_CHANGES, encoding="utf-8")
        usage = {command: measure_command(command.split(), folder) for command in commands}
    rows = [
        (f"`{command}`", f"{cost.cpu:.1f}", f"{cost.cpu / usage[compare].cpu:.2f}", f"{cost.memory:,.0f}")
        for command, cost in usage.items()
    ]
    return f"""\
## Follow-up questions

The commands ran once, in this order. `five.yaml` has a pact, two changed values, a tariff and a demand for spending.

{format_table(("Command", "CPU, s", "Ratio to the first", "Memory, MB"), rows)}
"""


if __name__ == "__main__":
    sys.stdout.write(measure_follow_ups(is_trial=False))
