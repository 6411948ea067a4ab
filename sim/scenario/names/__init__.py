"""Resolve what users write for a setting, a country or a posture, and look up its value."""
