"""Reject an ambiguous country name, such as Korea, if another file contains both countries that it could mean."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from sim.common.parsing.country_names import find_country_codes, normalize_unicode_and_spaces
from sim.common.parsing.table_layout import TableRow
from sim.extras.analyses.networks.io.country_codes import canonical_country_key, get_unambiguous_country_name
from sim.extras.analyses.networks.io.table import NetworkInputTable


class _FileCountryNames(NamedTuple):
    """A table, its rows that count towards the result, and the keys of the countries that it names."""

    table: NetworkInputTable
    rows: Sequence[TableRow]
    countries: set[str]


class AmbiguousCountryNameCheck:
    """Compares the ambiguous names in each file with the countries that the other files name.

    Where no file has both Koreas, the usual reading is taken with a note. Where one has, the choice changes the result.
    """

    def __init__(self) -> None:
        self._files: list[_FileCountryNames] = []

    def add_file(
        self, table: NetworkInputTable, rows: Sequence[TableRow], names: Iterable[str], actors: Collection[str] = ()
    ) -> None:
        """Add a file, and raise InputError if a name in any file is now ambiguous.

        Args:
            table: The file.
            rows: Its rows that count towards the result.
            names: The actors that it names in the chosen year.
            actors: Keys of the actors of the network, if they are listed elsewhere.
        """
        self._files.append(_FileCountryNames(table, rows, {canonical_country_key(name) for name in names}))
        for file in self._files:
            for text in file.table.assumed:
                name = normalize_unicode_and_spaces(file.table.aliases.get(text, text))
                if set(find_country_codes(name)) <= set(actors) or self._is_contested(name, file.table.readings[name]):
                    _report_ambiguous_name(file, text, find_country_codes(name))
            file.table.sheet.raise_if_invalid()

    def _is_contested(self, name: str, reading: str) -> bool:
        """Return whether a file has all countries that `name` may mean and does not confirm `reading`."""
        for file in self._files:
            if file.countries.issuperset(find_country_codes(name)) and file.table.readings.get(name) != reading:
                return True
        return False


def _report_ambiguous_name(file: _FileCountryNames, text: str, codes: Sequence[str]) -> None:
    """Report a problem at the first cell with an ambiguous name that affects the result, if there is one."""
    sheet = file.table.sheet
    names = [get_unambiguous_country_name(code) for code in codes]
    choices = " or ".join(names)
    example = f'--name "{text}={names[0]}"'
    message = f"'{text}' may be {choices}, and another file has both; choose one, for example with {example}"
    for row in file.rows:
        for column in file.table.assumed[text]:
            if sheet.get_cell(row, column) == text:
                sheet.report_cell(row, column, message)
                return
