"""The commands `run`, `compare`, `explain` and `sweep`: read their arguments, and choose how to simulate."""
