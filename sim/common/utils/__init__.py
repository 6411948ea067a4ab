"""General utilities: processes, locks, hashing, statistics and formatting."""
