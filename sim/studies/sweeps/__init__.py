"""Parameter sweeps: designs, resumable jobs and result tables."""
