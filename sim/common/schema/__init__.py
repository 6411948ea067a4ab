"""Definitions of the stored tables, outcomes, figures and manifest."""
