"""Upgrade the plain data of a story that an earlier release pickled."""

from __future__ import annotations

from typing import Any

from sim.common.schema.manifest import Manifest
from sim.common.schema.tables import CONQUERED


def upgrade_pickled_history(history: dict[str, Any], manifest: Manifest) -> dict[str, Any]:
    """Add `final_sides` to a run that lacks them. The postures then gave the sides that its story counted."""
    if "final_sides" in history:
        return history
    sides = {posture.name: posture.side for posture in manifest.facts.postures}
    if manifest.has_hubless_pact(history["scenario"]):
        sides["pact"] = 0
    final_sides = tuple(sides.get(posture, 0) for posture in history["postures"].iloc[-1] if posture != CONQUERED)
    return history | {"final_sides": final_sides}
