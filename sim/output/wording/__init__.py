"""Phrases that several screens, figures and pages share."""
