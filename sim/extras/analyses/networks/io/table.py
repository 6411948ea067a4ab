"""Read actor names, numbers and years from the cells of a network table."""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import islice

from sim.common.parsing.country_names import (
    find_country_codes,
    find_unique_country_code,
    get_country_name,
    normalize_unicode_and_spaces,
)
from sim.common.parsing.csv_reader import InputTable
from sim.common.parsing.table_layout import TableRow
from sim.common.utils.quoting import format_shell_command
from sim.extras.analyses.networks.io.columns import (
    MAX_ACTORS,
    NUMERIC_ROLES,
    SAMPLE_ROWS,
    NetworkTableColumnRoles,
    is_total_label,
)
from sim.extras.analyses.networks.io.country_codes import (
    NAMES,
    CountryCodeSystem,
    canonical_country_key,
    detect_country_code_system,
    get_unambiguous_country_name,
)
from sim.extras.analyses.networks.io.years import parse_year_range

_WORLDWIDE_COUNTRIES = 30  # A table with more countries than this counts as worldwide.
_MAX_LISTED_COLUMNS = 8  # in an error message
_COW_HEADER = re.compile(r"(ccode|stateabb|cowcode|mem)[12]?", re.IGNORECASE)


class NetworkInputTable(NetworkTableColumnRoles):
    """One input table of a network, with access to its cells by role.

    Attributes:
        aliases: Replacements for names, given with `--name`.
        actor_codes: ISO codes of the network's actors, used to resolve ambiguous names in a square table.
        defines_actors: Whether every name in the table becomes an actor, because there is no file of actors.
        earlier_readings: How the files read before this one resolved each ambiguous name.
        readings: How this table resolves each ambiguous name.
        assumed: The ambiguous names that were given their default meaning, each with the columns of names.
    """

    def __init__(
        self,
        sheet: InputTable,
        user_columns: Mapping[str, str],
        required_roles: Sequence[str],
        aliases: Mapping[str, str],
        *,
        detect_dates: bool = False,
    ) -> None:
        super().__init__(sheet, user_columns, required_roles, detect_dates=detect_dates)
        self.aliases = aliases
        self.actor_codes: frozenset[str | None] = frozenset()
        self.defines_actors = False
        self.earlier_readings: dict[str, str] = {}
        self.readings: dict[str, str] = {}
        self.assumed: dict[str, list[str]] = {}

    # Cells

    def get_text(self, row: TableRow, role: str) -> str:
        """Return the text of a cell, or an empty string if no column has this role."""
        return self.sheet.get_cell(row, self.columns.get(role, ""))

    def is_cell_missing(self, row: TableRow, role: str) -> bool:
        """Return whether a cell is empty or marks a missing value."""
        return self.is_missing(self.get_text(row, role), self.columns.get(role, ""))

    def is_weight_missing(self, row: TableRow, column: str) -> bool:
        """Return whether a number that can be negative is missing. Report a code such as -9 that may also be a value.

        Such a code is certain only beside values from -1 to 1, or in a table of the Correlates of War or of ATOP.
        """
        text = self.sheet.get_cell(row, column)
        if not self.is_missing(text, column):
            return False
        code = self._try_parse_number(text, column)
        if code and self._find_regular_range(column)[1] > 1 and not any(map(_COW_HEADER.fullmatch, self.sheet.header)):
            advice = f"write n/a if the value is missing, or {code:g}.001 if it is negative"
            self.sheet.report_cell(row, column, f"'{text}' may be a code for a missing value; {advice}")
        return True

    def read_number(self, row: TableRow, role: str, label: str, minimum: float = -math.inf) -> float:
        """Return the number in a cell. If it is invalid, report a problem about `label` and return NaN."""
        return self.sheet.read_number(row, self.columns[role], label, minimum)

    def read_year(self, row: TableRow, role: str, default: float) -> float:
        """Return the year of the date in a cell, or `default` if there is none. Report an invalid date as a problem."""
        text = self.get_text(row, role)
        if role not in self.columns or text == "0" or self.is_cell_missing(row, role):
            return default
        if years := parse_year_range(text):
            first, last = years
            return last if role == "end" else first
        if re.search(r"\d\D+\d|\d{5}", text):
            self.report(row, role, f"'{text}' has no four-digit year")
            return math.nan
        return self.read_number(row, role, "the year" if role == "year" else f"the {role} year")

    # Names of actors

    def read_names(self, *roles: str, actors: Sequence[str] = ()) -> list[list[str]]:
        """Return the actor names in the columns with the given roles, as one list per column.

        Codes are converted to names, and ambiguous names such as Korea are resolved.

        Args:
            *roles: Roles of the columns to read.
            actors: The actors of the network, if another file lists them.
        """
        cells = {role: self._get_column(role) for role in roles}
        systems = self._detect_code_systems(cells)
        labels = dict.fromkeys(system.label for system in systems.values() if system is not NAMES)
        self.notes += [f"countries are identified by {label}" for label in labels]

        names: dict[str, str] = {}
        for role, texts in cells.items():
            for text in set(texts):
                name = systems[role].lookup(text) or text
                names[text] = normalize_unicode_and_spaces(self.aliases.get(text, name))
        if NAMES in systems.values():
            self._resolve_ambiguous_names(names, roles, actors)
            self.sheet.raise_if_invalid()
        return [[names[text] for text in cells[role]] for role in roles]

    def read_square_label(self, text: str) -> str:
        """Return the actor name for a label in the header or the first column of a square table."""
        if text in self.aliases:
            return self.aliases[text]
        name = normalize_unicode_and_spaces(text)
        codes = find_country_codes(text)
        if len(codes) < 2:
            return name
        candidates = [code for code in codes if code in self.actor_codes]
        if name in self.earlier_readings:
            reading = self.earlier_readings[name]
        elif len(candidates) == 1:
            reading = get_country_name(candidates[0])
        else:
            reading = name
        self.readings[name] = reading
        self._note_reading(text, reading)
        return reading

    def iter_square_cells(self) -> Iterator[tuple[TableRow, str, str, str]]:
        """Yield the row, row actor, column actor and column of each off-diagonal cell of a square table.

        Totals, and columns without a matching row, are skipped.
        """
        row_actors = [self.read_square_label(cells[0]) for _, cells in self.sheet.rows]
        actors_by_key = {canonical_country_key(name): name for name in row_actors if not is_total_label(name)}
        column_actors = []
        for column in self.sheet.header[1:]:
            key = canonical_country_key(self.read_square_label(column))
            if key in actors_by_key:
                column_actors.append((column, actors_by_key[key]))

        for row, a in zip(self.sheet.rows, row_actors, strict=True):
            if canonical_country_key(a) not in actors_by_key:
                continue
            for column, b in column_actors:
                if canonical_country_key(a) != canonical_country_key(b):
                    yield row, a, b, column

    def _get_column(self, role: str) -> list[str]:
        return [self.sheet.get_cell(row, self.columns[role]) for row in self.sheet.rows]

    def _detect_code_systems(self, cells: Mapping[str, list[str]]) -> dict[str, CountryCodeSystem]:
        """Return the code system for each role. The columns share one, unless only some of them are numeric."""
        is_numeric = {_are_all_digits(texts) for texts in cells.values()}
        if len(is_numeric) == 1:
            return dict.fromkeys(cells, self._detect_shared_code_system(list(cells)))
        return {role: self._detect_shared_code_system([role]) for role in cells}

    def _detect_shared_code_system(self, roles: Sequence[str]) -> CountryCodeSystem:
        """Detect one code system from the values of several columns together."""
        columns = [self.columns[role] for role in roles]
        texts = {text for role in roles for text in self._get_column(role)}

        def count_confirmed(system: CountryCodeSystem) -> int:
            """Count the codes whose country is also named in full in the same row."""
            count = 0
            for row in islice(self.sheet.rows, SAMPLE_ROWS):
                named_in_full = {find_unique_country_code(cell) for cell in row[1] if len(cell) > 3}
                for column in columns:
                    name = system.lookup(self.sheet.get_cell(row, column)) or ""
                    count += canonical_country_key(name) in named_in_full
            return count

        return detect_country_code_system(texts, count_confirmed, prefer_cow=any(map(_COW_HEADER.fullmatch, columns)))

    def _resolve_ambiguous_names(self, names: dict[str, str], roles: Sequence[str], actors: Sequence[str]) -> None:
        """Replace the ambiguous values of `names`, which maps the text of each cell to a name, in place."""
        table_codes = {find_unique_country_code(name) for name in names.values()}
        is_worldwide = len(table_codes) > _WORLDWIDE_COUNTRIES or any("OECD" in text for text in names)
        for text, name in names.items():
            codes = find_country_codes(name)
            if len(codes) < 2:
                continue
            if adjacent_code := self._find_adjacent_code(text, codes, roles):
                names[text] = get_country_name(adjacent_code)
            else:
                candidates = [code for code in codes if code not in table_codes]
                names[text], is_assumed = self._choose_country(name, candidates, actors, is_worldwide)
                if is_assumed:
                    self.assumed[text] = [self.columns[role] for role in roles]
                self._note_reading(text, names[text])
            self.readings[name] = names[text]

    def _find_adjacent_code(self, text: str, codes: Sequence[str], roles: Sequence[str]) -> str | None:
        """Return the one of `codes` that other cells identify in the rows with an ambiguous name, if it is unique."""
        adjacent: set[str | None] = set()
        for row in self.sheet.rows:
            names = [self.get_text(row, role) for role in roles]
            if text in names:
                partners = {find_unique_country_code(name) for name in names if name != text}
                other_cells = {find_unique_country_code(cell) for cell in row[1] if cell not in names}
                adjacent |= other_cells - partners
        matches = [code for code in codes if code in adjacent]
        return matches[0] if len(matches) == 1 else None

    def _choose_country(
        self, name: str, candidates: list[str], actors: Sequence[str], is_worldwide: bool
    ) -> tuple[str, bool]:
        """Choose the country that an ambiguous name such as Korea stands for.

        Args:
            name: The ambiguous name.
            candidates: Codes of the countries that the table has no other name for, the usual one first.
            actors: The actors, if another file lists them.
            is_worldwide: Whether the table covers much of the world.

        Returns:
            The name to use, and whether the usual country was assumed because nothing else decided.
        """
        if not candidates:  # The name refers to another state, such as Korea before its division.
            return name, False
        if len(candidates) > 1 and name in self.earlier_readings:
            return self.earlier_readings[name], False
        if len(candidates) > 1 and not self.defines_actors:
            actor_keys = {canonical_country_key(actor) for actor in actors}
            candidates = [code for code in candidates if code in actor_keys] or candidates
        if "KOR" in candidates and is_worldwide:
            candidates = ["KOR"]  # International data sets with only one Korea mean South Korea.
        return get_country_name(candidates[0]), len(candidates) > 1

    def _note_reading(self, text: str, name: str) -> None:
        """Tell the user how an ambiguous name was read."""
        code = canonical_country_key(name)
        possible_codes = find_country_codes(self.aliases.get(text, text))
        if code not in possible_codes:
            return
        note = f"'{text}' is read as {get_unambiguous_country_name(code)}"
        if text in self.assumed:
            alternative = next(other for other in possible_codes if other != code)
            note += f' (to change this: --name "{text}={get_unambiguous_country_name(alternative)}")'
        if note not in self.notes:
            self.notes.append(note)

    # Errors

    def report(self, row: TableRow, role: str, message: str, suggestion: str | None = None) -> None:
        """Record a problem with a cell, or with its row if no column has this role."""
        if role in self.columns:
            self.sheet.report_cell(row, self.columns[role], message, suggestion)
        else:
            self.sheet.report(row[0], message, suggestion=suggestion)

    def report_missing_role(self, role: str, expected_column: str, advice: str) -> None:
        """Record that no column has a required role, and list the columns that the user can choose from."""
        if role in NUMERIC_ROLES and self.numeric_columns:
            choices = _format_column_names(self.numeric_columns)
            message = f"cannot tell which column is the {role}; choose from {choices} with --columns {role}=NAME"
            self.sheet.report(self.sheet.header_line, message, expected_column)
        else:
            available = _format_column_names(self.sheet.header)
            self.sheet.report_missing_column(expected_column, f"{advice}; the columns are {available}")

    def check_actor_count(self, actors: Collection[object]) -> None:
        """Raise `InputError` if the table has more actors than a network may have."""
        if len(actors) > MAX_ACTORS:
            self.sheet.raise_error(f"has {len(actors):,} actors, but the maximum is {MAX_ACTORS:,}")

    def suggest_row_filter(self, first_line: int, duplicate: TableRow) -> str:
        """Return a clause that suggests a `--rows` option to separate two rows about the same actors, or ""."""
        first = next((row for row in self.sheet.rows if row[0] == first_line), duplicate)
        used = {column for role, column in self.columns.items() if role != "year"}
        used.update(self.numeric_columns)
        for column in self.sheet.header:
            duplicate_value = self.sheet.get_cell(duplicate, column)
            first_value = self.sheet.get_cell(first, column)
            if column and column not in used and first_value and duplicate_value and first_value != duplicate_value:
                option = format_shell_command(["--rows", f"{column}={first_value}"])
                return (
                    f"; the rows differ in '{column}' ({first_value}, {duplicate_value}), so select one with {option}"
                )
        return ""


def _are_all_digits(texts: Sequence[str]) -> bool:
    return all(text.replace(".", "").isdecimal() for text in texts if text)


def _format_column_names(columns: Sequence[str]) -> str:
    return ", ".join(f"'{column}'" for column in columns[:_MAX_LISTED_COLUMNS] if column)
