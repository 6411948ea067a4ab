"""Find how a result depends on the sampled parameters."""
