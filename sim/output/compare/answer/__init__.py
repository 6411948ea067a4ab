"""The one summary of a run or comparison, which the terminal, the lead figure, the reports and the page all render.

The scenario decides which parts and rows it has; the results never do. The package is part of the browser bundle, so it
must import neither pandas nor Matplotlib, and its texts are translatable messages.
"""
