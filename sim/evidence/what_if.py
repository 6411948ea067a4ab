"""Keep changes to an added country, power or flashpoint apart from the values that define it.

The entry that adds a country is its evidence: the base year is calibrated to it. A later change, from a child scenario,
`--set` or a sweep lever, is a what-if, as it is for a built-in country. It is stored under the entry's key `what_if`.
For any country, a what-if under that key may also be a range, from which each run draws.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from dataclasses import replace
from typing import Any

from sim.common.parsing.yaml_tree import YamlNode, copy_yaml_tree_without_node, insert_yaml_node
from sim.evidence.records import ALL_COUNTRIES, COORDINATES, FLASHPOINT_PARAMETERS

WHAT_IF = "what_if"

DEFINING_KEYS = {"countries": ("name", "like"), "powers": ("name", "role"), "flashpoints": ("name", "adversary")}
"""The keys that make an entry a definition, by section of a scenario."""

BASE_YEAR_KEYS = (*COORDINATES, "near")
"""Scalar keys that describe the base year and cannot be what-ifs."""

Entries = Mapping[str, Mapping[str, Any]]


def defines_new_actor_or_flashpoint(section: str, entry: Container[str]) -> bool:
    """Return whether an entry defines a country, power or flashpoint instead of changing one."""
    if any(key in entry for key in DEFINING_KEYS.get(section, ())):
        return True
    return section == "countries" and "gdp" in entry and ("near" in entry or "latitude" in entry)  # needs no name


def list_new_entity_codes(section: str, entries: Entries) -> list[str]:
    """Return the codes of the entries in a section that are definitions.

    A scenario that defines a challenger is set in another time or place, so all its powers count as defined.
    """
    if section == "powers" and any(entry.get("role") == "challenger" for entry in entries.values()):
        return list(entries)
    return [
        code
        for code, entry in entries.items()
        if code != ALL_COUNTRIES and defines_new_actor_or_flashpoint(section, entry)
    ]


def apply_what_if_values_to_evidence(entries: Entries) -> dict[str, Mapping[str, Any]]:
    """Return the entries of a section with their what-if values in place of the defined ones."""
    merged: dict[str, Mapping[str, Any]] = {}
    for code, entry in entries.items():
        defined = {name: value for name, value in entry.items() if name != WHAT_IF}
        merged[code] = {**defined, **entry.get(WHAT_IF, {})}
    return merged


def copy_shared_values_to_countries(countries: Entries, codes: Iterable[str]) -> dict[str, Mapping[str, Any]]:
    """Return an equivalent `countries` section in which the values under `all` are copied to each country."""
    shared = countries.get(ALL_COUNTRIES, {})
    expanded = {code: entry for code, entry in countries.items() if code != ALL_COUNTRIES}
    if not shared:
        return expanded
    for code in codes:
        entry = expanded.get(code, {})
        if not defines_new_actor_or_flashpoint("countries", entry):
            expanded[code] = {**shared, **entry}
        elif undefined := {name: value for name, value in shared.items() if name not in entry}:
            expanded[code] = {**entry, WHAT_IF: {**undefined, **entry.get(WHAT_IF, {})}}
    return expanded


def list_countries_without_override(scenario: Mapping[str, Any], parameter: str) -> list[str]:
    """Return the countries of a resolved scenario to which a later value for all countries would apply."""
    countries = scenario["countries"]
    shared = countries.get(ALL_COUNTRIES, {}).get(parameter)
    codes = []
    for code in scenario["include"]:
        entry = countries.get(code, {})
        is_set = parameter in entry and not defines_new_actor_or_flashpoint("countries", entry)
        if not is_set and entry.get(WHAT_IF, {}).get(parameter, shared) == shared:
            codes.append(code)
    return codes


def split_what_ifs_from_definitions(parent: YamlNode, child: YamlNode) -> tuple[YamlNode, YamlNode]:
    """Prepare two scenarios for merging, so that the child's values do not overwrite the parent's definitions."""
    for section in DEFINING_KEYS:
        entries = {code: entry.data for code, entry in parent.get_mapping(section).items() if entry.is_mapping}
        defined_codes = list_new_entity_codes(section, entries)
        for code in entries:
            entry = child.get((section, code))
            stated = child.get_mapping(section, code)
            if code not in defined_codes or defines_new_actor_or_flashpoint(section, stated):
                # A value for a built-in actor, like a new definition, replaces the earlier what-if.
                for name in stated:
                    parent = copy_yaml_tree_without_node(parent, (section, code, WHAT_IF, name))
                continue
            changes = _select_all_country_overrides(parent, child, code) if section == "countries" else {}
            if entry is not None:
                scalar_values = _select_scalar_values(section, entry)
                changes |= scalar_values
                child = insert_yaml_node(child, (section, code), entry.without_keys(*scalar_values))
            child = _add_what_ifs(child, (section, code), changes.items())
    return parent, child


def _select_scalar_values(section: str, entry: YamlNode) -> dict[str, YamlNode]:
    """Return the values of an entry that can be what-ifs; ranges, places and relations describe the base year."""
    values = {name: value for name, value in entry.get_mapping().items() if value.children is None}
    if section == "flashpoints":
        return {name: value for name, value in values.items() if name in FLASHPOINT_PARAMETERS}
    return {name: value for name, value in values.items() if name not in (*BASE_YEAR_KEYS, WHAT_IF)}


def _select_all_country_overrides(parent: YamlNode, child: YamlNode, code: str) -> dict[str, YamlNode]:
    """Return the values that a child sets for all countries and that must override the definition of one."""
    definition = parent.get_mapping("countries", code)
    what_ifs = parent.get_mapping("countries", code, WHAT_IF)
    earlier = parent.get_mapping("countries", ALL_COUNTRIES)
    changes = {}
    for name, value in _select_scalar_values(
        "countries", child.get(("countries", ALL_COUNTRIES)) or _make_empty_mapping(child)
    ).items():
        set_for_this_country = name in what_ifs and (name not in earlier or earlier[name].data != what_ifs[name].data)
        keeps_own_value = set_for_this_country and what_ifs[name].layer >= value.layer
        if (name in definition or name in what_ifs) and not keeps_own_value:
            changes[name] = value
    return changes


def _add_what_ifs(tree: YamlNode, path: tuple[str, str], values: Iterable[tuple[str, YamlNode]]) -> YamlNode:
    for name, value in values:
        if tree.get((*path, WHAT_IF, name)) is None:
            tree = insert_yaml_node(tree, (*path, WHAT_IF, name), value)
    return tree


def _make_empty_mapping(tree: YamlNode) -> YamlNode:
    return replace(tree, value=None, children={}, is_list=False)
