"""Upgrade a stored study in memory when it is opened. No other package knows what earlier releases stored.

A manifest, or the plan of an unfinished sweep, records its format version:

1. Has no `format_version` key and no model version (`law`). Both are taken to be 1.
2. Its scenarios follow earlier rules, which `scenarios` describes.
3. So do these, for fewer rules.
4. The current format.

If a change to stored data would make the current program misread it, increase `FORMAT_VERSION`, add a function to
`MIGRATIONS`, and add a set of small studies to the tests of released formats. A new key with a default needs no new
version, because unknown keys are preserved and ignored.

Tables are not versioned. A table can be older than its manifest, because answers can be added to a finished study.
Instead, a column that a stored table lacks is read as missing values. `retired` describes the tables and columns that
are no longer written, and `own_names` renames a user's column or outcome whose name has since become built in.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import Any

from sim.common.schema.migrations.scenarios import migrate_from_format_2, migrate_from_format_3
from sim.errors import InputError, InputProblem, SourceLocation
from sim.version import program_version

FORMAT_VERSION = 4
FORMAT_VERSION_KEY = "format_version"

RELEASED_EVIDENCE = (
    "16eea179",  # 0.1.0
    "61df951a",  # 0.1.0
    "0f3e8c1f",  # 0.2.0
    "81fcdfc9",  # 0.4.1
    "c9a07248",  # 0.5.0
    "f6e05a27",  # 0.6.0
    "7569319f",  # 0.7.0
    "d578299c",  # 0.8.0 and 0.9.0
    "19421e2a",  # 0.10.0 and 0.11.0
    "2212fa6d",  # 0.12.0
    "7e1c39e3",  # 0.13.0
    "3c54a01d",  # 0.14.0
    "ef3e112f",  # 0.15.0
    "0618d64f",  # 0.16.0
    "cb44a035",  # 0.17.0
    "759737d7",  # 0.18.0
    "cbe2ebe7",  # 0.19.0
)
"""How the fingerprint of each release's evidence begins. A sweep plan with another used the user's own."""

_RETIRED_FIELDS = {"formal_pact": ("exit_price", "notice"), "burden_demand": ("penalty",)}

JsonObject = dict[str, Any]


class NewerFormatError(InputError):
    """A study was stored by a later version of the program, in a format that this version cannot read."""


def _drop_retired_fields(content: JsonObject) -> JsonObject:
    """Remove from a stored policy the fields that its type has lost. Any other object stays as it is."""
    retired = _RETIRED_FIELDS.get(str(content.get("type")), ())
    return {key: value for key, value in content.items() if key not in retired}


def _migrate_from_format_1(content: JsonObject) -> JsonObject:
    """Add the model version, which format 1 did not record."""
    return {"law": 1, **content}


def _migrate_from_format_3(content: JsonObject) -> JsonObject:
    """Restate the scenarios, and rename the options in the commands that are printed to be repeated."""
    migrated: JsonObject = migrate_from_format_3(content)
    for owner in (migrated, migrated.get("ranking")):
        if isinstance(owner, dict) and isinstance(command := owner.get("command"), list):
            renamed = {"--seeds": "--evidence"} | ({} if "discover" in command[:2] else {"--worlds": "--runs"})
            words = (str(word).partition("=") for word in command)
            owner["command"] = [renamed.get(option, option) + equals + value for option, equals, value in words]
    return migrated


MIGRATIONS: Mapping[int, Callable[[JsonObject], JsonObject]] = MappingProxyType(
    {1: _migrate_from_format_1, 2: migrate_from_format_2, 3: _migrate_from_format_3}
)
"""For each old format version, the function that converts a manifest or plan to the next version."""


def read_and_migrate_study_json(path: Path) -> JsonObject:
    """Read a manifest or sweep plan and convert it to the current format.

    Raises:
        NewerFormatError: If the file has a newer format.
        InputError: If the file does not contain a JSON object.
        OSError: If the file cannot be read.
    """
    try:
        content: Any = json.loads(path.read_text(encoding="utf-8"), object_hook=_drop_retired_fields)
    except json.JSONDecodeError as error:
        location = SourceLocation(str(path), error.lineno, error.colno)
        raise InputError([InputProblem(location, "", f"not JSON: {error.msg}")]) from None
    except UnicodeDecodeError, RecursionError:
        raise InputError.at(path, "is not valid JSON") from None
    if not isinstance(content, dict):
        raise InputError.at(path, "must be a mapping of keys to values")
    return migrate_to_current_format(content, path)


def migrate_to_current_format(content: JsonObject, path: Path) -> JsonObject:
    """Convert the content of a manifest or sweep plan to the current format. `path` is used in error messages."""
    location = SourceLocation(str(path))
    version = content.get(FORMAT_VERSION_KEY, 1)
    if not isinstance(version, int) or version < 1:
        raise InputError([InputProblem(location, FORMAT_VERSION_KEY, f"cannot be {version!r:.60}")])
    if version > FORMAT_VERSION:
        message = (
            f"was stored by pactsim {content.get('version', 'of a later version')} in format {version}, and this is "
            f"pactsim {program_version()}, which reads formats up to {FORMAT_VERSION}; install that version or a "
            "later one"
        )
        raise NewerFormatError([InputProblem(location, "", message)])
    for old_version in range(version, FORMAT_VERSION):
        content = MIGRATIONS[old_version](content)
    return {**content, FORMAT_VERSION_KEY: FORMAT_VERSION}
