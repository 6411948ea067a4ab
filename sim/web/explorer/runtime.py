"""The command `python -m sim.web.explorer.runtime FOLDER`."""

import runpy

if __name__ == "__main__":
    runpy.run_module("sim.extras.web.explorer.runtime", run_name="__main__")
