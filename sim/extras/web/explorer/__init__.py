"""Build the interactive page as a single HTML file."""
