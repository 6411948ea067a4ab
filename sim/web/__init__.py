"""Holds the command `python -m sim.web.explorer.runtime`. The web page itself is in `sim.extras.web`."""
