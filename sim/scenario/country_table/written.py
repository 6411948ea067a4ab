"""Tell the cells that Pactsim wrote from those that a user typed. Only the latter count.

A table that Pactsim writes starts from the values in `seeds/released.csv`, which never changes. Where a row starts from
others, its cell in the column `written` says so:

- `trust_in_us=0.5`: Pactsim wrote 0.5, so that is the unedited value.
- `trust_in_us`: the cell holds a scenario's own value, and counts whatever it is.
"""

from __future__ import annotations

import csv
import re
from collections.abc import Collection, Mapping
from functools import cache

from sim.common.parsing.csv_reader import InputTable
from sim.common.schema.parameter_names import to_display_parameter_name, to_stored_parameter_name
from sim.evidence.paths import find_evidence_folder
from sim.scenario.country_table.values import CountryValue

RELEASED_VALUES_FILE = "released.csv"
WRITTEN_COLUMN = "written"

STARTER_COLUMNS = ("hub_trust", "export_share_challenger", "working_age_change", "median_age")
"""The parameters in the table of a starter file, by which it is recognised."""


def looks_exported(table: InputTable, headers_with_units: Collection[str]) -> bool:
    """Return whether a table is an export or a part of one.

    An export has codes under `country`, the column `name` and units in its header, and may have lost one of these.
    People type codes and names too, so a table without units needs the column `written` or the main parameters.
    """
    has_codes = any(re.fullmatch("[A-Z]{3}", table.get_cell(row, "country")) for row in table.rows)
    has_names = "name" in table.header
    if any(header in table.header for header in headers_with_units):
        return has_codes or has_names
    return has_codes and has_names and (WRITTEN_COLUMN in table.header or has_starter_columns(table))


def has_starter_columns(table: InputTable) -> bool:
    """Return whether a table has the parameters of a starter file. One of them may have been deleted."""
    return sum(to_display_parameter_name(name) not in table.header for name in STARTER_COLUMNS) <= 1


def get_released_values(code: str, edition: int | None) -> Mapping[str, CountryValue]:
    """Return the values that a country's row starts from, by stored name; none for a country that was added later."""
    return _load_released_values().get((str(edition or ""), code), {})


def format_written_cell(code: str, edition: int | None, unedited: Mapping[str, float | str | None]) -> str | None:
    """Return a row's cell in the column `written`, if it needs one. A value of None counts even if it is not edited."""
    released = get_released_values(code, edition)
    entries = []
    for name, value in unedited.items():
        if value is None:
            entries.append(to_display_parameter_name(name))
        elif name not in released or released[name].value != value:
            entries.append(f"{to_display_parameter_name(name)}={value}")
    return " ".join(entries) or None


def parse_written_cell(text: str) -> dict[str, list[CountryValue]]:
    """Return the unedited value of each parameter that a cell of the column `written` names, if it has one."""
    unedited = {}
    for entry in text.split():
        name, _, value = entry.partition("=")
        unedited[to_stored_parameter_name(name)] = [_parse_value(value)] if value else []
    return unedited


@cache
def _load_released_values() -> dict[tuple[str, str], dict[str, CountryValue]]:
    text = (find_evidence_folder() / RELEASED_VALUES_FILE).read_text(encoding="utf-8")
    values = {}
    for row in csv.DictReader(text.splitlines()):
        key = (row.pop("edition"), row.pop("country"))
        values[key] = {name: _parse_value(cell) for name, cell in row.items()}
    return values


def _parse_value(text: str) -> CountryValue:
    try:
        return CountryValue(float(text))
    except ValueError:
        return CountryValue(text)
