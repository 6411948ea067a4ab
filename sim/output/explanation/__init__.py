"""Say why a country chooses its posture, and tell the story of one run."""
