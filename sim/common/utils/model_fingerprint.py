"""The fingerprint of the model that this process runs."""

from pathlib import Path

from sim.common.utils.hashing import hash_folder

MODEL_FINGERPRINT = hash_folder(Path(__file__).parents[2] / "model", "*.py")
"""The SHA-256 of the model's code. It is taken on import, because a later edit does not reach a running process."""
