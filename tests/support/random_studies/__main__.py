"""Check generated studies. Exits with 1 if any has a fault."""

from __future__ import annotations

import argparse
import json
import sys
import textwrap
import time
from collections import Counter
from pathlib import Path

from .cases import draw_case
from .runner import LEVELS, shrink, try_case
from .trial import Trial


def print_faults(trial: Trial) -> None:
    """Print a case, and the first fault of each oracle."""
    print(f"seed {trial.case.seed}: {json.dumps(trial.case.to_file())}")
    first_faults = {fault.oracle: fault for fault in reversed(trial.faults)}
    for fault in first_faults.values():
        print(f"  FAILS {fault.oracle} | {fault.command}\n{textwrap.indent(fault.detail.strip(), '    ')}", flush=True)


def main() -> int:
    """Run the seeds that the command line names."""
    parser = argparse.ArgumentParser(prog="python -m random_studies", description=__doc__)
    levels = "check the stated changes, compare recorded arrays, run chains of commands, or sweep a table of points"
    parser.add_argument("level", choices=LEVELS, help=levels)
    parser.add_argument("--seed", type=int, nargs="+", default=[0], help="the first seed, or several")
    parser.add_argument("--count", type=int, default=1, help="number of cases from each seed on")
    parser.add_argument("--shrink", action="store_true", help="reduce each failed case")
    parser.add_argument("--keep", type=Path, help="folder in which to keep each case's files and log")
    options = parser.parse_args()

    checks: Counter[str] = Counter()
    seeds = [first + offset for first in options.seed for offset in range(options.count)]
    failed = []
    for seed in seeds:
        trial = try_case(draw_case(seed), options.level, options.keep and options.keep.resolve() / str(seed))
        checks.update(trial.checks.keys())
        if trial.faults:
            failed.append(seed)
            print_faults(shrink(trial, options.level) if options.shrink else trial)
    print("Cases for each oracle:", json.dumps(checks, sort_keys=True))
    print(f"{len(seeds)} cases, {checks['accepted']} accepted, {time.process_time():.0f} CPU s; faults in {failed}")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
