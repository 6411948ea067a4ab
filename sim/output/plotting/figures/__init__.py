"""The figures of runs, comparisons, explanations and sweeps.

Each `draw_NAME(results)` function returns Matplotlib figures by file stem, or an empty dictionary if the study lacks
the data. These functions are registered in `sim.common.schema.figures`.
"""
