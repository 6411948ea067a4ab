"""The local web server and the JSON endpoint behind the interactive page."""
