"""Recognise published statistics whose layout is not that of a country table, and say how to convert them."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from sim.common.parsing.csv_reader import InputTable
from sim.evidence.records import CountryRecord
from sim.scenario.country_table.header import normalise_label

_YEAR_HEADER = re.compile(r"(?:yr|y|x|fy)?_?((?:19|20)\d\d)(?:\.0|_?[\[(].*|_\d{2,4}|_?[qm]\d\d?)?")
_TIME_HEADER = re.compile(r"years?|time|date|period|time_?period|reference_date.*")
_SAMPLE_ROWS = 20_000  # downloads begin with regions, each of which has a row for every year

TEMPLATE_ADVICE = (
    "`pactsim countries -o mine.csv` writes a table with the model's countries, column names and units; "
    "copy the values into it, converted to these units"
)


def diagnose_table_layout(
    table: InputTable,
    country_columns: Sequence[int],
    unknown_columns: Collection[int],
    has_parameters: bool,
    countries: Mapping[str, CountryRecord],
) -> list[str]:
    """Return the reasons why a table as a whole is no country table, each with its remedy.

    Args:
        table: The table.
        country_columns: The columns whose header says that they name the country.
        unknown_columns: The columns whose header is not understood.
        has_parameters: Whether any column holds a parameter.
        countries: The known countries, by code.
    """
    labels = {index: normalise_label(table.header[index]) for index in unknown_columns}
    names = {text.casefold() for code, country in countries.items() for text in (code, country.name)}
    if sum(table.header[index].casefold() in names for index in labels) > len(labels) / 2:
        return ["has a column for each country; transpose it, so that each country has one row"]

    reasons = []
    country_column = country_columns[0] if country_columns else _find_column_of_countries(table, names)
    if not country_columns:
        rename = "" if country_column is None else f"; rename '{table.header[country_column]}'"
        reasons.append(f"the table needs a column called 'country', and one row per country{rename}")

    years = [match[1] for label in labels.values() if (match := _YEAR_HEADER.fullmatch(label))]
    time_column = next((index for index, label in labels.items() if _TIME_HEADER.fullmatch(label)), None)
    has_repeats = country_column is not None and _repeats_countries(table, country_column)
    if years:
        columns = f"each year ({min(years)} to {max(years)})" if len(years) > 1 else f"the year {years[0]}"
        advice = "keep one year, and name its column after the parameter, such as gdp or median_age"
        reasons.append(f"has a column for {columns}, but a country table has one for each parameter; {advice}")
    if time_column is not None and has_repeats:
        advice = f"keep one row per country, and delete the column '{table.header[time_column]}'"
        reasons.append(f"has a row for each country and year; {advice}")
    elif reasons and has_repeats:
        reasons.append("has several rows for a country; keep one row per country")
    if reasons and not years and not has_parameters:
        reasons.append(
            "no column is named after a parameter; give the column of values a name such as gdp or median_age"
        )
    return reasons


def is_time_header(text: str) -> bool:
    """Return whether a column dates the values of its row."""
    return _TIME_HEADER.fullmatch(normalise_label(text)) is not None


def _find_column_of_countries(table: InputTable, names: Collection[str]) -> int | None:
    """Return the column that most often has one of some case-folded names, or None if there is none."""
    counts = Counter(
        index for _, cells in table.rows[:_SAMPLE_ROWS] for index, cell in enumerate(cells) if cell.casefold() in names
    )
    return max(counts, key=counts.__getitem__, default=None)


def _repeats_countries(table: InputTable, column: int) -> bool:
    """Return whether the countries have two rows or more on average, which is a layout and not a slip."""
    names = [cells[column] for _, cells in table.rows if cells[column]]
    return len(names) >= 2 * len(set(names)) > 0
