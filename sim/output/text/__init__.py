"""Headlines, summaries and terminal output."""
