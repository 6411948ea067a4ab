"""Build the result tables of a finished sweep."""
