"""Measure what a comparison saves by skipping reruns: `python tests/benchmarks/quick.py [CHECKOUT]`.

The ratios are to the command with `--details`. With a checkout of another version, they are to its default.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path

from commands import ResourceUsage, format_table, measure_command

COMMANDS = ("compare asian_nato --set Japan.trust_in_us=0.3", "compare status_quo asian_nato")


def measure_quick(*, is_trial: bool, checkout: Path | None = None) -> str:
    """Measure each command with `--details`, by default and with `--quick`, and format the ratios."""
    rows = []
    for command in COMMANDS:
        words = command.split() + (["--runs=4", "--until=2028", "--no-figures"] if is_trial else [])
        options = ("--details", "", "--quick")
        usage = {f"{command} {option}".strip(): measure_command([*words, *option.split()]) for option in options}
        base = usage[f"{command} --details"]
        if checkout:
            base = measure_command(words, environment={**os.environ, "PYTHONPATH": str(checkout.resolve())})
        rows += [(f"`{text}`", f"{cost.cpu:.1f}", *format_ratios(cost, base)) for text, cost in usage.items()]
    return f"""\
## Quick answers

Each command ran once. The ratios are to the command {f"in {checkout}" if checkout else "with `--details`"}.

{format_table(("Command", "CPU, s", "Wall-clock ratio", "CPU ratio", "Memory ratio", "Wait for the table"), rows)}
"""


def format_ratios(cost: ResourceUsage, base: ResourceUsage) -> list[str]:
    """Format each quantity as a share of that in `base`."""
    return [f"{value / base_value:.2f}" for value, base_value in zip(cost, base, strict=True)]


if __name__ == "__main__":
    sys.stdout.write(measure_quick(is_trial=False, checkout=Path(sys.argv[1]) if sys.argv[1:] else None))
