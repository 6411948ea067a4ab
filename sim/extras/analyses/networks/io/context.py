"""State that is shared while the files of one network are read, and the selection of a year."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, field

from sim.extras.analyses.networks.io.ambiguity import AmbiguousCountryNameCheck
from sim.extras.analyses.networks.io.table import NetworkInputTable
from sim.extras.analyses.networks.options import make_invalid_option_error

_MAX_LISTED_NAMES = 5  # in a note


@dataclass
class NetworkReadContext:
    """The year of a network, and what has been learned from the files read so far.

    Attributes:
        year: The year given with `--year`, if any.
        notes: Messages that tell the user what was left out or assumed.
        ambiguity: The check for names that are ambiguous across files.
    """

    year: float | None = None
    notes: list[str] = field(default_factory=list)
    ambiguity: AmbiguousCountryNameCheck = field(default_factory=AmbiguousCountryNameCheck)

    def add_note(self, table: NetworkInputTable, message: str) -> None:
        """Add a note about a table, prefixed with the name of its file."""
        self.notes.append(f"{table.sheet.name}: {message}")

    def select_year_column(self, table: NetworkInputTable) -> str:
        """Return the column for the chosen year in a table that has one column per year."""
        first = min(table.year_columns)
        last = max(table.year_columns)
        coverage = _describe_years_covered(table, first, last)
        if self.year is None:
            if last > first:
                raise make_invalid_option_error("--year", f"{coverage}; choose a year")
            return table.year_columns[first]
        if int(self.year) not in table.year_columns:
            raise make_invalid_option_error("--year", f"{coverage}, not {self.year:g}")
        return table.year_columns[int(self.year)]

    def select_year_rows[Item](
        self, table: NetworkInputTable, items: list[Item], *, is_snapshot: bool = False
    ) -> list[Item]:
        """Return the items that belong to the chosen year, if the table has a column of years.

        Args:
            table: The table.
            items: One item for each row of the table.
            is_snapshot: Whether each actor appears only once. Different years then date the latest observation of
                each actor, so all rows are kept.
        """
        if "year" not in table.columns or "begin" in table.columns:
            return items
        row_years = [table.read_year(row, "year", math.nan) for row in table.sheet.rows]
        table.sheet.raise_if_invalid()
        years = sorted({year for year in row_years if not math.isnan(year)})
        if len(years) < 2 and self.year is None:
            return items
        if not years:
            self.add_note(table, f"the column '{table.columns['year']}' is empty, so all rows are used")
            return items
        if is_snapshot and len(years) > 1:
            if self.year is not None:
                self.add_note(table, "the column 'year' is not used, because each actor appears only once")
            return items

        coverage = _describe_years_covered(table, years[0], years[-1])
        if self.year is None:
            raise make_invalid_option_error("--year", f"{coverage}; choose a year")
        selected = [item for item, year in zip(items, row_years, strict=True) if year == int(self.year)]
        if not selected:
            raise make_invalid_option_error("--year", f"{coverage}, not {self.year:g}")
        if len(years) > 1:
            self.add_note(table, f"using {self.year:g} of the years {years[0]:g} to {years[-1]:g}")
        return selected


def format_truncated_name_list(names: Sequence[str]) -> str:
    """Join the first few names for a note, and say how many more there are."""
    text = "; ".join(names[:_MAX_LISTED_NAMES])
    if len(names) > _MAX_LISTED_NAMES:
        text += f"; {len(names) - _MAX_LISTED_NAMES} more"
    return text


def _describe_years_covered(table: NetworkInputTable, first: float, last: float) -> str:
    if last > first:
        return f"{table.sheet.name} covers {first:g} to {last:g}"
    return f"{table.sheet.name} covers {first:g}"
