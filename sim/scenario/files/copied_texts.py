"""Recognise the texts of a built-in scenario in an edited copy of it, which they no longer describe."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from sim.common.parsing.yaml_reader import read_yaml
from sim.common.parsing.yaml_tree import YamlNode
from sim.common.utils.formatting import join_words
from sim.evidence.custom_actors import entry_adds_country
from sim.scenario.files.search import list_built_in_scenario_folders
from sim.scenario.models import NARRATIVE_KEYS, OVERRIDE_SECTIONS, Scenario, ScenarioOverride

PROSE_KEYS = (*NARRATIVE_KEYS, "subject", "description")
"""Keys that say what a scenario does and asks."""

_DISTINCTIVE_KEYS = ("sentence", "description")
"""Those that are too long to be the same by chance."""


class CopiedTexts(NamedTuple):
    """The keys under which a scenario has the same text as the built-in scenario in `file`."""

    file: Path
    keys: tuple[str, ...]

    def describe_omission(self, name: str) -> str:
        """Tell the author of the scenario `name` that these texts are not shown."""
        return (
            f"{name} differs from {self.file.stem}, so the {join_words(self.keys)} copied from it "
            f"{'is' if len(self.keys) == 1 else 'are'} not shown; rewrite or delete the text"
        )


def find_copied_texts(tree: YamlNode) -> CopiedTexts | None:
    """Return the texts that a scenario shares with a built-in one, or None if it is no copy."""
    texts = {key: _normalise(node.data) for key in PROSE_KEYS if (node := tree.child(key))}
    for key in _DISTINCTIVE_KEYS:
        if not texts.get(key):
            continue
        # Searching the files as text is much faster than parsing all of them.
        for file in (file for file, content in _read_built_in_files().items() if texts[key] in content):
            original = read_yaml(file).data
            keys = tuple(name for name, text in texts.items() if text == _normalise(original.get(name)))
            if key in keys:
                return CopiedTexts(file, keys)
    return None


def is_described_by(copy: Scenario, original: Scenario) -> bool:
    """Return whether the texts of a scenario hold for its copy. The copy may have further countries and postures."""
    fields = ("policies", "start", "end", "powers", "flashpoints", "institutions", "parameters")
    countries = {
        code: entry
        for code, entry in copy.countries.items()
        if code in original.countries or not entry_adds_country(entry)
    }
    return (
        all(getattr(copy, field) == getattr(original, field) for field in fields)
        and countries == original.countries
        and set(copy.include) >= set(original.include)
    )


def drop_outdated_description(scenario: Scenario, overrides: Iterable[ScenarioOverride]) -> Scenario:
    """Return a scenario without its description if overrides have changed its policies, and have not rewritten it."""
    sections = {override.path.partition(".")[0] for override in overrides if override.before != override.after}
    if "policies" in sections and "description" not in sections:
        return scenario.model_copy(update={"description": ""})
    return scenario


def drop_outdated_question(scenario: Scenario, overrides: Iterable[ScenarioOverride]) -> Scenario:
    """Return a built-in scenario without its question and label if it has no policy, and its values were changed."""
    sections = {override.path.partition(".")[0] for override in overrides if override.before != override.after}
    if scenario.policies or sections.isdisjoint(OVERRIDE_SECTIONS):
        return scenario
    return scenario.model_copy(update={key: None for key in ("question", "label") if key not in sections})


@cache
def _read_built_in_files() -> dict[Path, str]:
    files = [file for folder in list_built_in_scenario_folders() for file in sorted(folder.glob("[!.]*.yaml"))]
    return {file: _normalise(file.read_text(encoding="utf-8")) for file in files}


def _normalise(value: Any) -> str:
    """Return a value as text that does not depend on how its lines were wrapped."""
    return " ".join(str(value or "").split())
