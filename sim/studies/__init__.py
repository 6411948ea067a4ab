"""Simulating many runs, and the statistics, explanations and sweeps over them."""
