"""Parse conditions and expressions about outcomes. Nothing is evaluated as Python."""
