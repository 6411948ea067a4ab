"""Build the country table of a scenario, and save it as a CSV file or a workbook."""

from __future__ import annotations

import csv
import io
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

lazy from xlsxwriter import Workbook

from sim.common.schema.parameter_names import to_display_parameter_name
from sim.common.utils.csv_writer import escape_spreadsheet_formula
from sim.scenario.country_table.columns import (
    STATUS_COLUMNS,
    describe_parameter,
    label_parameter_unit,
    list_editable_parameters,
)
from sim.scenario.country_table.values import CHANGED, CountryValue, collect_evidence_values, collect_scenario_values
from sim.scenario.country_table.written import WRITTEN_COLUMN, format_written_cell
from sim.scenario.models import Scenario

_LABEL_COLUMNS = 2  # the code and the name stay in view when a workbook is scrolled
_MIN_COLUMN_WIDTH = 13


class CountryTableColumn(NamedTuple):
    """A column of the country table.

    Attributes:
        name: Its name, such as `trust_in_us` or `trust_in_us_low`.
        cells: One value per country; None for an empty cell.
        unit: The label of its unit; empty for a column of words.
        meaning: What its parameter measures; empty for a column of words.
    """

    name: str
    cells: Sequence[float | str | None]
    unit: str = ""
    meaning: str = ""

    @property
    def header(self) -> str:
        """The name with the unit, such as `trust_in_us (0-1)`."""
        return f"{self.name} ({self.unit})" if self.unit else self.name


def build_country_table(scenario: Scenario, codes: Sequence[str]) -> list[CountryTableColumn]:
    """Return the columns of the table of some countries. Ranges are included only where the scenario changes them."""
    evidence = scenario.evidence
    countries = [collect_scenario_values(scenario, code) for code in codes]
    columns = [
        CountryTableColumn("country", codes),
        CountryTableColumn("name", [evidence.countries[code].name for code in codes]),
    ]
    for parameter in list_editable_parameters(evidence):
        values = [country[parameter] for country in countries]
        cells_by_suffix: dict[str, Sequence[float | str | None]] = {"": [value.value for value in values]}
        lows, highs = zip(*map(_get_changed_bounds, values), strict=True)
        if any(low is not None for low in lows):
            cells_by_suffix |= {"_low": lows, "_high": highs}
        unit = label_parameter_unit(parameter, evidence)
        meaning = describe_parameter(parameter, evidence)
        for suffix, cells in cells_by_suffix.items():
            columns.append(CountryTableColumn(to_display_parameter_name(parameter) + suffix, cells, unit, meaning))
    columns += [CountryTableColumn(name, [country[name].value for country in countries]) for name in STATUS_COLUMNS]
    written = [_describe_written_row(scenario, code, values) for code, values in zip(codes, countries, strict=True)]
    if any(written):
        columns.append(CountryTableColumn(WRITTEN_COLUMN, written))
    return columns


def _describe_written_row(scenario: Scenario, code: str, values: Mapping[str, CountryValue]) -> str | None:
    """Return a country's cell in the column `written`. What the scenario changes goes with the table."""
    country = scenario.evidence.without_custom_actors.countries.get(code)
    if country is None:
        return None
    estimates = collect_evidence_values(country)
    unedited = {}
    for name in (*list_editable_parameters(scenario.evidence), *STATUS_COLUMNS):
        unedited[name] = values[name].value if values[name] == estimates[name] else None
    return format_written_cell(code, scenario.edition, unedited)


def _get_changed_bounds(value: CountryValue) -> tuple[float, float] | tuple[None, None]:
    return value.bounds if value.bounds and value.provenance == CHANGED else (None, None)


def render_country_csv(columns: Sequence[CountryTableColumn]) -> bytes:
    """Return the content of a CSV file. It has a byte order mark only if Excel needs one."""
    output = io.StringIO()
    writer = csv.writer(output, lineterminator="\n")
    writer.writerow(column.header for column in columns)
    for row in zip(*(column.cells for column in columns), strict=True):
        writer.writerow(f"{cell:.12g}" if isinstance(cell, float) else escape_spreadsheet_formula(cell) for cell in row)
    text = output.getvalue()
    return text.encode("ascii" if text.isascii() else "utf-8-sig")


def render_country_workbook(columns: Sequence[CountryTableColumn]) -> bytes:
    """Return the content of an Excel workbook. Each parameter's header has its meaning as a comment."""
    output = io.BytesIO()
    with Workbook(output, {"in_memory": True}) as workbook:
        # A fixed date gives the same bytes each time, so that --force keeps no copy of an unedited table.
        workbook.set_properties({"created": datetime(2026, 1, 1)})
        header_format = workbook.add_format({"bold": True, "text_wrap": True, "valign": "top"})
        sheet = workbook.add_worksheet("countries")
        sheet.freeze_panes(1, _LABEL_COLUMNS)
        for index, column in enumerate(columns):
            sheet.set_column(index, index, max(len(column.name) + 2, _MIN_COLUMN_WIDTH))
            sheet.write_string(0, index, column.header, header_format)
            if column.meaning:
                sheet.write_comment(0, index, column.meaning, {"x_scale": 2})
            for row, cell in enumerate(column.cells, start=1):
                if isinstance(cell, str):
                    sheet.write_string(row, index, cell)
                elif cell is not None:
                    sheet.write_number(row, index, cell)
    return output.getvalue()
