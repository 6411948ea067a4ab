"""Tell scenario files from the other YAML files that may lie beside them, such as sweeps."""

from __future__ import annotations

from pathlib import Path

from sim.common.parsing.yaml_reader import read_yaml
from sim.errors import InputError
from sim.scenario.models import OVERRIDE_SECTIONS, ScenarioFileSchema
lazy from sim.common.schema.registry import discover_question_specs


def infer_file_kind(path: Path) -> str:
    """Infer the kind of a YAML file from its top-level keys: `scenario`, `sweep`, `cards` or that of an analysis."""
    try:
        data = read_yaml(path, []).data
    except InputError:  # reported when the file is loaded as a scenario
        return "scenario"
    keys = set(data) if isinstance(data, dict) else set()
    sets_values = any(isinstance(data[key], dict) for key in keys.intersection(OVERRIDE_SECTIONS))
    if ("design" in keys or ("base" in keys and not sets_values)) and "policies" not in keys:
        return "sweep"
    if keys & {"cards", "rounds"} and "policies" not in keys:
        return "cards"
    if keys <= {*ScenarioFileSchema.model_fields, *OVERRIDE_SECTIONS}:
        return "scenario"
    return next((kind for kind in get_file_readers() if kind in keys), "scenario")


def get_file_readers() -> dict[str, str]:
    """Return the `module:function` reader for each kind of file that a question package defines."""
    readers: dict[str, str] = {}
    for spec in discover_question_specs().values():
        readers.update(spec.file_readers)
    return readers
