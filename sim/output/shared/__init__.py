"""Phrases and terminal layouts that several commands share."""
