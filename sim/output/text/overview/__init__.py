"""Overviews that fit on one screen. `page` assembles that of a run or comparison, `explanation` that of a choice."""
