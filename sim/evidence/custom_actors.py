"""Extend the evidence with the countries, powers, flashpoints and postures that a scenario defines.

This module selects the entries that define something, and `sim.evidence.region_builder` turns them into records.
"""

from __future__ import annotations

import json
from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any

from sim.common.parsing.country_groups import INSTITUTION_GROUPS, RESERVED_GROUPS
from sim.common.parsing.yaml_tree import YamlNode, yaml_node_from_data
from sim.errors import InputError, InputProblem, SourceLocation
from sim.evidence.records import ALL_COUNTRIES, COORDINATES, RegionActorsAndRelations
from sim.evidence.region_builder import MAP_PARAMETERS, TEXT_KEYS, CustomRegionBuilder
from sim.evidence.what_if import WHAT_IF, apply_what_if_values_to_evidence


def select_custom_actor_entries(tree: YamlNode) -> YamlNode:
    """Return the entries of a scenario that do more than change the parameters of a known actor.

    If the scenario has its own challenger, all its powers are selected: their values then describe its base year, and
    are not changes to the present-day ones.
    """
    sections: dict[str | int, YamlNode] = {}
    for section, text_keys in TEXT_KEYS.items():
        entries = tree.get_mapping(section)
        structural_keys = {*text_keys, *COORDINATES, *MAP_PARAMETERS[section]}
        select_all = section == "powers" and any(entry.get_text("role") == "challenger" for entry in entries.values())
        selected: dict[str | int, YamlNode] = {}
        for code, entry in entries.items():
            if not entry.is_mapping or (section == "countries" and is_group_entry(code, entry)):
                continue
            if select_all or not structural_keys.isdisjoint(entry.get_mapping()):
                selected[code] = entry.without_keys(WHAT_IF)
        if selected:
            sections[section] = replace(tree, children=selected)
    return replace(tree, children=sections)


def entry_adds_country(entry: Container[str]) -> bool:
    """Return whether an entry under `countries` adds the country to the simulation."""
    return "like" in entry or "name" in entry


def is_group_entry(key: str, entry: YamlNode) -> bool:
    """Return whether an entry under `countries` holds a group's values, and does not define a country of its name."""
    if key.casefold() in INSTITUTION_GROUPS:
        return not entry_adds_country(entry.get_mapping())
    return key in RESERVED_GROUPS


def iter_added_countries(tree: YamlNode) -> Iterator[str]:
    """Yield the codes of the countries that a scenario adds."""
    for code, entry in tree.get_mapping("countries").items():
        if code not in RESERVED_GROUPS and entry_adds_country(entry.get_mapping()):
            yield code


def resolve_country_overrides(
    countries: Mapping[str, Mapping[str, Any]], codes: Iterable[str]
) -> dict[str, Mapping[str, Any]]:
    """Return the values that a scenario gives each country, including what-ifs and the values for all countries.

    Args:
        countries: The `countries` section of the scenario.
        codes: The simulated countries.
    """
    overrides = apply_what_if_values_to_evidence(
        {code: entry for code, entry in countries.items() if code != ALL_COUNTRIES}
    )
    if shared := countries.get(ALL_COUNTRIES):
        for code in codes:
            overrides[code] = {**shared, **overrides.get(code, {})}
    return overrides


def add_custom_actors_to_evidence[RegionT: RegionActorsAndRelations](
    evidence: RegionT, tree: YamlNode, problems: list[InputProblem]
) -> RegionT:
    """Return the evidence with a scenario's custom entries, adding any errors to `problems`.

    Invalid entries are included as well, so that references to them are not reported as further errors.
    """
    entries = select_custom_actor_entries(tree)
    base = evidence.without_custom_actors
    if not entries.children:
        return base
    try:
        extended: RegionT = add_custom_entries_to_evidence(base, json.dumps(entries.data, default=str))
    except InputError:
        # Build again from the original nodes, which know their lines and columns.
        extended = CustomRegionBuilder(base, entries, problems).build()
    return extended


@lru_cache(maxsize=64)
def add_custom_entries_to_evidence[RegionT: RegionActorsAndRelations](evidence: RegionT, text: str) -> RegionT:
    """Return the evidence with custom entries, which are given as JSON so that the result can be cached.

    Raises:
        InputError: An entry is invalid.
    """
    problems: list[InputProblem] = []
    entries = yaml_node_from_data(json.loads(text), SourceLocation("scenario"))
    extended = CustomRegionBuilder(evidence, entries, problems).build()
    if problems:
        raise InputError(problems)
    return extended


def add_template_based_countries[RegionT: RegionActorsAndRelations](
    evidence: RegionT, tree: YamlNode, problems: list[InputProblem]
) -> RegionT:
    """Return the evidence with the countries whose files have `like`, given as a scenario's `countries` section.

    Unlike the countries of a scenario, they are part of the base evidence.
    """
    extended = CustomRegionBuilder(evidence, tree, problems).build()
    notes = dict.fromkeys(tree.get_mapping("countries"), "") | dict(extended.custom_country_notes)
    return replace(extended, before=None, custom_country_notes=notes)
