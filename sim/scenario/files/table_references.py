"""Find the country tables that a scenario uses. `sim.scenario.country_table` reads and applies them.

A scenario file names a table with the key `countries_file`, or holds its rows under `country_table`. The option
`--countries FILE` travels with the other overrides, as `countries_file=FILE`, so it reaches every command with `--set`.
"""

from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from sim.common.parsing.files import display_path
from sim.common.parsing.yaml_tree import YamlNode, yaml_node_from_data
from sim.errors import InputError, SourceLocation

COUNTRIES_FILE = "countries_file"
COUNTRY_TABLE = "country_table"
"""This key never names a file, so that web pages can accept it."""

TABLE_KEYS = (COUNTRIES_FILE, COUNTRY_TABLE)
"""The keys of a scenario's tables, in the order of application."""


class CountryTableReference(NamedTuple):
    """A country table that is to be applied to a scenario.

    Attributes:
        source: The path of the table, or its rows as lists of text.
        later_countries: The `countries` sections that take precedence over it.
        is_option: Whether it was given as an option instead of in a scenario file.
        is_inline: Whether it was given as `country_table`.
    """

    source: YamlNode
    later_countries: Sequence[YamlNode] = ()
    is_option: bool = False
    is_inline: bool = False


def prepend_country_table(table: Path | Sequence[Sequence[str]] | None, sets: Sequence[str] | None) -> list[str]:
    """Return the overrides that stand for `--countries` and `--set` together."""
    if table is None:
        return list(sets or ())
    value = json.dumps(display_path(table) if isinstance(table, Path) else table, ensure_ascii=False)
    return [f"{COUNTRIES_FILE}={value}", *(sets or ())]


def link_country_files(merged: YamlNode, layers: Mapping[Path, YamlNode]) -> YamlNode:
    """Record in a merged scenario the tables of all its files, which are given with the remotest ancestor first.

    Each table is stored as a list: its key, its path or rows, and the `countries` sections of its own and later files.
    """
    entries = []
    for position, (file, layer) in enumerate(layers.items()):
        for key in TABLE_KEYS:
            source = layer.child(key)
            if source is None:
                continue
            if isinstance(source.value, str) and source.value:
                source = replace(source, value=str(file.parent / os.path.expanduser(source.value)))  # noqa: PTH111
            later_sections = [later.child("countries") for later in list(layers.values())[position:]]
            key_node = yaml_node_from_data(key, source.key_location)
            entries.append(source.with_items([key_node, source, *filter(None, later_sections)]))
    merged = merged.without_keys(COUNTRY_TABLE)
    return merged.with_child(COUNTRIES_FILE, merged.with_items(entries)) if entries else merged


def list_table_files(tables: Sequence[CountryTableReference]) -> list[str]:
    """Return the absolute paths of those tables that are files."""
    return [str(Path(table.source.value).resolve()) for table in tables if isinstance(table.source.value, str)]


def extract_country_tables(
    tree: YamlNode, sets: Sequence[str]
) -> tuple[YamlNode, list[str], list[CountryTableReference]]:
    """Return a merged scenario and its overrides without their tables, and the tables in the order of application."""
    references = []
    if linked := tree.child(COUNTRIES_FILE):
        for entry in linked.child_nodes():
            key, source, *later_countries = entry.child_nodes()
            references.append(CountryTableReference(source, later_countries, is_inline=key.value == COUNTRY_TABLE))

    other_sets = []
    for override in sets:
        path, _, value = override.partition("=")
        if path.strip().startswith(COUNTRY_TABLE):
            raise InputError.at(f"--set {override}", "name the value instead, as in --set Japan.trust_in_us=0.3")
        if path.strip() != COUNTRIES_FILE:
            other_sets.append(override)
            continue
        try:
            table = json.loads(value)
        except ValueError:
            table = value.strip()  # a path that was typed after --set, without quotes
        source = yaml_node_from_data(table, SourceLocation("--countries"))
        references.append(CountryTableReference(source, is_option=True))
    return tree.without_keys(COUNTRIES_FILE), other_sets, references
