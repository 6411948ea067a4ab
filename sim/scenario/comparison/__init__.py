"""Load the scenarios of a study together, make them comparable and say how they differ."""
