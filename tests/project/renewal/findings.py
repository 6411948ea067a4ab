"""The figures of the README, and the checks of its findings in sim/docs/evidence.md."""

from __future__ import annotations

PARTS = ()
