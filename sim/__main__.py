"""Entry point for `python -m sim`, which is equivalent to `pactsim`."""

import sys

from sim.cli import main

if __name__ == "__main__":
    sys.exit(main())
