"""Tell what the user wrote in a scenario from what it inherits from the built-in ones."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from sim.common.parsing.yaml_tree import YamlNode
from sim.scenario.files.search import is_built_in_scenario_file
from sim.scenario.models import STUDY_WIDE_SETTINGS, Scenario, ScenarioFileSchema


def iter_own_keys(tree: YamlNode, *, is_file: bool) -> Iterator[str]:
    """Yield those of `include` and the study-wide settings that the user wrote in a merged scenario.

    Outside a file a default value does not count, because a scenario that was loaded earlier states every default.
    """
    for key in ("include", *STUDY_WIDE_SETTINGS):
        entry = tree.child(key)
        if entry is None or is_built_in_scenario_file(Path(entry.value_location.file)):
            continue
        if is_file or entry.data != ScenarioFileSchema.model_fields[key].default:
            yield key


def list_countries_to_add(scenario: Scenario, changed: Scenario) -> list[str]:
    """Return the countries that a changed scenario names but lacks, unless the user has left them out of `scenario`."""
    if "include" in scenario.own_keys:
        return []
    return [code for code in changed.absent(changed.evidence.countries) if code not in scenario.dropped]
