"""Deprecated name of `python -m sim.web.explorer.runtime`."""

import runpy
import sys

if __name__ == "__main__":
    print("warning: this command is deprecated; use `python -m sim.web.explorer.runtime`", file=sys.stderr)
    runpy.run_module("sim.extras.web.explorer.runtime", run_name="__main__")
