"""What `run` and `compare` print."""
