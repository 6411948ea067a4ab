"""Say why a country chooses its posture, and why a comparison came out as it did."""
