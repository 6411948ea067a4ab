"""Questions to a saved study: find it, show it again, repeat it, explain it and export it."""
