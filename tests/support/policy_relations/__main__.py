"""Check the relations between runs on the cases of some seeds. Exits with 1 if it finds a fault."""

from __future__ import annotations

import argparse
import json
import sys
import time
from collections import Counter
from itertools import product

from sim.scenario.validation.ambiguity import accept_resolved_input

from .options import POLICY_TYPES, list_options
from .runner import check_option


def parse_arguments() -> argparse.Namespace:
    """Read the command line."""
    parser = argparse.ArgumentParser(prog="python -m policy_relations", description=__doc__)
    parser.add_argument("--seed", type=int, nargs="+", default=[0], help="the first seed, or several")
    parser.add_argument("--count", type=int, default=1, help="number of seeds from each of those on")
    parser.add_argument(
        "--type", nargs="+", choices=POLICY_TYPES, default=list(POLICY_TYPES), metavar="TYPE", help="policy types"
    )
    return parser.parse_args()


@accept_resolved_input()
def main() -> int:
    """Check one case for each seed and option, and print every violation with its scenarios."""
    arguments = parse_arguments()
    seeds = [first + offset for first in arguments.seed for offset in range(arguments.count)]
    options = [(kind, option) for kind in arguments.type for option in list_options(kind)]

    checks: Counter[str] = Counter()
    failed_seeds = set()
    for seed, (kind, option) in product(seeds, options):
        for result in check_option(kind, option, seed):
            checks[result.relation.__name__] += 1
            if result.violation:
                failed_seeds.add(seed)
                print(f"seed {seed}: {result.describe_violation()}", flush=True)

    print("Checks of each relation:", json.dumps(checks, sort_keys=True))
    totals = f"{len(seeds) * len(options)} cases, {checks.total()} checks, {time.process_time():.0f} CPU s"
    print(f"{totals}; faults in {sorted(failed_seeds)}")
    return int(bool(failed_seeds))


if __name__ == "__main__":
    sys.exit(main())
