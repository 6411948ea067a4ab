"""Statistics over finished runs: outcomes, paired differences and conditions."""
