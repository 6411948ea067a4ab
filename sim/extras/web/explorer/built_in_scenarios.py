"""The scenarios that a published page may hold, besides those of its study."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from sim.scenario.files.catalogue import ScenarioCatalogueEntry, list_scenarios
from sim.scenario.files.search import list_built_in_scenario_folders
from sim.scenario.wording.description import CHECKED_SENTENCES


def list_built_in_scenario_files() -> dict[str, Path]:
    """Return the built-in scenarios by name. A list decides, because users keep their own in the same folder."""
    folder = list_built_in_scenario_folders()[0]
    lines = (folder / CHECKED_SENTENCES).read_text(encoding="utf-8").splitlines()
    return {name: folder / f"{name}.yaml" for name in sorted(line.split()[2] for line in lines)}


def list_built_in_scenarios(comparable_with: Mapping[str, Any] | None = None) -> tuple[ScenarioCatalogueEntry, ...]:
    """List the built-in scenarios as `list_scenarios` lists all."""
    return list_scenarios(comparable_with, list_built_in_scenario_files())
