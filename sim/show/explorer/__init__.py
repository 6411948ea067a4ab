"""Forwards to `sim.extras.web.explorer`."""
