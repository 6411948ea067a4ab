"""What `countries` and `evidence` print."""
