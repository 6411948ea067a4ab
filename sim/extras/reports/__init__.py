"""The HTML report and the one-page brief."""
