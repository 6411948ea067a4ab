"""What all other packages build on: declarations, parsers, storage and utilities."""
