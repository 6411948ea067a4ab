"""Write a scenario's values into the country table of the file that it came from, when the page saves it."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from copy import deepcopy
from typing import Any

from sim.common.parsing.yaml_reader import parse_yaml
from sim.common.parsing.yaml_tree import YamlNode
from sim.errors import InputError
from sim.evidence.what_if import WHAT_IF
from sim.scenario.country_table.inline import InlineTableReader
from sim.scenario.country_table.values import collect_scenario_values
from sim.scenario.files.table_references import COUNTRY_TABLE
from sim.scenario.models import Scenario

_EMPTY_CELL = "n/a"
_UNQUOTED_CELL = re.compile(r"[-+.\w][-+.\w %()/]*")

Content = Mapping[str, Any]
Rows = list[list[str]]
"""The cells of a table as YAML text."""


def move_values_into_table(
    content: Content, table: YamlNode, load: Callable[[Content], Scenario]
) -> tuple[Content, list[str]]:
    """Return a scenario without the values that a table can hold, and the lines of the table with those values.

    A value moves only if the scenario then loads as before. Any other, such as a shifted range, stays under
    `countries`, and its cells are emptied.

    Args:
        content: The content of a scenario file that has no table.
        table: The table as the user wrote it.
        load: Loads such content.

    Raises:
        InputError: The scenario or the table is invalid.
    """
    scenario = load(content)
    reader = InlineTableReader(table, scenario)
    outdated = {(value.code, value.name) for value in reader.read_differing_values()}
    written = [[_format_cell(cell) for cell in row.child_nodes()] for row in table.child_nodes()]
    cells = {
        key: positions
        for key, positions in reader.locate_values().items()
        if key in outdated or _drop_value(content, *key) != content
    }

    rows = _fill(written, {position: _EMPTY_CELL for positions in cells.values() for position in positions})
    for (code, name), positions in cells.items():
        texts = {(row, column): written[row][column] for row, column in positions}
        if code not in scenario.evidence.countries:
            rows = _fill(rows, texts)
            continue
        attempts = [{positions[0]: str(collect_scenario_values(scenario, code)[name].value)}]
        if (code, name) not in outdated:
            attempts.insert(0, texts)
        others = _drop_value(content, code, name)
        for attempt in attempts:
            filled = _fill(rows, attempt)
            with suppress(InputError):
                data = parse_yaml("\n".join(_format_table(filled)), COUNTRY_TABLE).data
                if load({**others, **data}).resolved() == scenario.resolved():
                    content, rows = others, filled
                    break
    return content, _format_table(rows)


def _drop_value(content: Content, code: str, name: str) -> Content:
    """Return a scenario without its entry for a country's parameter, and without the sections that are then empty."""
    countries = deepcopy(dict(content.get("countries", {})))
    country = countries.get(code, {})
    what_if = country.get(WHAT_IF, {})
    if name not in country and name not in what_if:
        return content
    del (what_if if name in what_if else country)[name]
    if not what_if:
        country.pop(WHAT_IF, None)
    if not country:
        del countries[code]
    others = {key: value for key, value in content.items() if key != "countries"}
    return {**others, "countries": countries} if countries else others


def _fill(rows: Rows, texts: Mapping[tuple[int, int], str]) -> Rows:
    return [[texts.get((row, column), text) for column, text in enumerate(cells)] for row, cells in enumerate(rows)]


def _format_cell(cell: YamlNode) -> str:
    return cell.text if _UNQUOTED_CELL.fullmatch(cell.text) else json.dumps(cell.data, ensure_ascii=False, default=str)


def _format_table(rows: Sequence[Sequence[str]]) -> list[str]:
    """Return the lines of a table with aligned columns."""
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    lines = [f"{COUNTRY_TABLE}:"]
    for label, *cells in rows:
        values = ", ".join(cell.rjust(width) for cell, width in zip(cells, widths[1:], strict=True))
        lines.append(f"- [{label + ',':{widths[0] + 1}} {values}]")
    return lines
