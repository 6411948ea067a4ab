"""The public import path `sim.engine.ensemble.simulate`. The work is done in `sim.studies.simulation`."""
