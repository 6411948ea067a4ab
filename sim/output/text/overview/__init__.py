"""The overview of a run or comparison, which fits on one screen. `page` assembles it from the other modules."""
