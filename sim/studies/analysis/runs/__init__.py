"""Read, measure and select the individual runs of a study."""
