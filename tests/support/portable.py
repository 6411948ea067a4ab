"""Compare output with the same expected text on every system."""

from __future__ import annotations

import os


def with_slashes(text: object) -> str:
    """Return a message or path with forward slashes where Windows has backslashes."""
    return str(text).replace(os.sep, "/")
