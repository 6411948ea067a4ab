"""Matplotlib style, chart elements and rendering.

The figures themselves are in `figures`. They are built from the layouts and marks in `charts`, and `renderer` draws and
saves all figures of a study.
"""
