"""The figures in the prose of the pages on results and their validation."""

from __future__ import annotations

PARTS = ()
