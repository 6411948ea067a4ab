"""The mechanisms of the model, one in each module. `sim.model.phases` calls them in order."""
