"""Experiments that test published claims against the model."""
