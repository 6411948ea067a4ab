"""List the available scenarios and sweeps without validating them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sim.common.parsing.yaml_reader import read_yaml
from sim.common.parsing.yaml_tree import YamlNode
from sim.errors import InputError
from sim.evidence.custom_actors import entry_adds_country, iter_added_countries
from sim.scenario.files.copied_texts import find_copied_texts
from sim.scenario.files.inheritance import get_yaml_list_values, list_parent_scenarios, merge_scenario_with_ancestors
from sim.scenario.files.search import find_scenario_files, is_built_in_scenario_file, resolve_built_in_name
from sim.scenario.guesses import resolve_free_name


@dataclass(frozen=True, slots=True)
class ScenarioCatalogueEntry:
    """One row in a list of scenarios or sweeps.

    Attributes:
        name: The name that commands accept.
        title: One-line title, or an error message if the file cannot be read.
        summary: The question, or else the first sentence of the description; may be empty.
        group: Heading under which it is listed; may be empty.
        extends: Names of the parent scenarios, separated by commas; may be empty.
        path: The file.
        description: The whole description; may be empty.
    """

    name: str
    title: str
    summary: str
    group: str
    extends: str
    path: Path
    description: str = ""


def list_scenarios(
    comparable_with: Mapping[str, Any] | None = None, files: Mapping[str, Path] | None = None
) -> tuple[ScenarioCatalogueEntry, ...]:
    """List the scenarios that can be run by name, including files that cannot be read.

    Args:
        comparable_with: A resolved scenario. If given, only scenarios that appear comparable with it are listed.
        files: The files to list instead, by name.
    """
    entries = [_read_catalogue_entry(name, path) for name, path in (files or find_scenario_files()).items()]
    if comparable_with is not None:
        entries = [entry for entry in entries if _is_comparable_scenario(entry.path, comparable_with)]
    return tuple(entries)


def list_sweeps() -> tuple[ScenarioCatalogueEntry, ...]:
    """List the sweeps that can be run by name, including files that cannot be read."""
    return tuple(_read_catalogue_entry(name, path) for name, path in find_scenario_files("sweeps").items())


def _read_catalogue_entry(name: str, path: Path) -> ScenarioCatalogueEntry:
    """Read the title, summary, group and parents of a scenario or sweep file."""
    try:
        tree = resolve_free_name(read_yaml(path))
    except InputError as error:
        title = f"cannot be read: {error.problems[0]}"
        return ScenarioCatalogueEntry(name, title, summary="", group="", extends="", path=path)

    content = tree.data if tree.is_mapping else {}
    if not is_built_in_scenario_file(path) and (copied := find_copied_texts(tree)):
        content = tree.without_keys(*copied.keys).data  # they may describe only the original
    description = str(content.get("description") or "").strip()
    parents = [str(parent.value) for parent in list_parent_scenarios(tree)]
    first_sentence = re.split(r"(?<=[.!?])\s", description, maxsplit=1)[0]
    return ScenarioCatalogueEntry(
        name=name,
        title=str(content.get("title") or name),
        summary=str(content.get("question") or first_sentence),
        group=str(content.get("group") or ""),
        extends=", ".join(resolve_built_in_name(parent, path.parent, path) for parent in parents),
        path=path,
        description=description,
    )


def _is_comparable_scenario(path: Path, other: Mapping[str, Any]) -> bool:
    """Return whether a scenario file has the same edition, powers, horizon and countries as a resolved scenario."""
    try:
        tree = merge_scenario_with_ancestors(read_yaml(path), path, [])
    except InputError:
        return False

    edition = tree.child("edition")
    if (edition.value if edition else None) != other.get("edition"):
        return False

    powers = {code for code, power in tree.get_mapping("powers").items() if power.child("role")}
    other_powers = {code for code, power in other.get("powers", {}).items() if "role" in power}
    if powers != other_powers:
        return False

    horizon = {key: year.value for key, year in tree.get_mapping("horizon").items()}
    if not horizon.items() <= other.get("horizon", horizon).items():
        return False
    return _has_same_countries(tree, other)


def _has_same_countries(tree: YamlNode, other: Mapping[str, Any]) -> bool:
    """Return whether two scenarios simulate the same countries, apart from custom ones, which a study shares."""
    included = get_yaml_list_values(tree, "include")
    if not included:
        return True
    countries = (included | get_yaml_list_values(tree, "add")) - get_yaml_list_values(tree, "drop")
    other_countries = set(other.get("include", countries))
    custom_countries = set(iter_added_countries(tree))
    custom_countries.update(code for code, entry in other.get("countries", {}).items() if entry_adds_country(entry))
    return countries.symmetric_difference(other_countries) <= custom_countries


def group_scenarios_by_heading(
    entries: Sequence[ScenarioCatalogueEntry],
) -> list[tuple[str, list[ScenarioCatalogueEntry]]]:
    """Group scenarios by heading: first those without one, then groups that others extend, then alphabetically."""
    groups: dict[str, list[ScenarioCatalogueEntry]] = {}
    for entry in entries:
        groups.setdefault(entry.group, []).append(entry)

    def is_extended_by_others(group: str) -> bool:
        roots = {entry.name for entry in groups[group] if not entry.extends}
        return any(roots.intersection(entry.extends.split(", ")) for entry in entries if entry.group != group)

    headings = sorted(groups, key=lambda group: (group != "", not is_extended_by_others(group), group))
    return [(heading, groups[heading]) for heading in headings]
