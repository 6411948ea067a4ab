"""Rename a user's own column or outcome whose name has become that of a built-in one since the study was stored.

The column `alignment` becomes `own_alignment`, and the outcome `alignment.end` becomes `own_alignment.end`.
The built-in column or outcome is then missing, like any other that the study did not record.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Mapping
from typing import Any

from sim.common.schema.manifest import Manifest, ManifestTableEntry
lazy from sim.common.schema.outcomes.reserved_names import BUILTIN_COLUMNS, BUILTIN_OUTCOME_NAMES

_RENAMED_KEY = "renamed"
"""The key of an upgraded manifest with the new names, by the checksum of each file that still has the old ones."""


def rename_in_manifest(manifest: Manifest) -> Manifest:
    """Return a manifest in which none of the user's names is built in. `find_new_names` then applies to its tables."""
    records = manifest.options.get("agent", {}).get("records", {})
    if not records and not manifest.facts.outcomes:
        return manifest

    columns = _choose_new_names(records, BUILTIN_COLUMNS)
    outcomes = _choose_new_names([outcome["name"] for outcome in manifest.facts.outcomes], BUILTIN_OUTCOME_NAMES)
    if not columns and not outcomes:
        return manifest

    content: dict[str, Any] = manifest.model_dump(mode="json")
    for key in ("options", "levers", "facts"):
        content[key] = json.loads(rename(json.dumps(content[key]), outcomes))
    if columns:
        content["options"]["agent"]["records"] = {columns.get(name, name): text for name, text in records.items()}
    for outcome in content["facts"]["outcomes"]:
        if outcome["table"] == "countries":
            outcome["column"] = columns.get(outcome["column"], outcome["column"])

    names = outcomes | {f"countries.{old}": f"countries.{new}" for old, new in columns.items()}
    content[_RENAMED_KEY] = {
        entry.sha256: {**find_new_names(manifest, entry), **names} for entry in manifest.tables.values()
    }
    return Manifest.model_validate(content)


def _choose_new_names(own: Collection[str], builtin: Collection[str]) -> dict[str, str]:
    new_names = {}
    for name in set(own).intersection(builtin):
        new_names[name] = f"own_{name}"
        while new_names[name] in own:
            new_names[name] = f"own_{new_names[name]}"
    return new_names


def find_new_names(manifest: Manifest, entry: ManifestTableEntry) -> Mapping[str, str]:
    """Return the new name of each outcome, and of each column such as `countries.alignment`, in a table's file."""
    names: Mapping[str, str] = getattr(manifest, _RENAMED_KEY, {}).get(entry.sha256, {})
    return names


def rename(text: str, new_names: Mapping[str, str]) -> str:
    """Replace whole names in a text, such as the outcome in `alignment.end@2035` or `alignment.end.JPN`."""
    for old, new in new_names.items():
        text = re.sub(rf"(?<!\w){re.escape(old)}(?!\w)", new, text)
    return text


def rename_column(table: str, column: str, new_names: Mapping[str, str]) -> str:
    """Return today's name of a stored column."""
    return rename(f"{table}.{column}", new_names).removeprefix(f"{table}.")
