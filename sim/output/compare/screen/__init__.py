"""Lay out the screen of a run or comparison."""
