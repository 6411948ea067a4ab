"""A multiplayer teaching game in which groups of students play governments."""
