"""Open the input files of a network and read its actors, ties, propensities and alliance worths."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from sim.common.parsing.csv_reader import InputTable
from sim.errors import InputError, InputProblem, SourceLocation, suggest_similar_name
from sim.extras.analyses.networks.io.actor_list import read_network_actor_role_table
from sim.extras.analyses.networks.io.columns import COLUMN_ROLES
from sim.extras.analyses.networks.io.context import NetworkReadContext
from sim.extras.analyses.networks.io.country_codes import canonical_country_key
from sim.extras.analyses.networks.io.graph_files import GRAPH_FORMATS, read_graph_file_as_rows
from sim.extras.analyses.networks.io.pair_values import read_alliance_value_matrix, read_propensity_matrix
from sim.extras.analyses.networks.io.pairs import check_ambiguous_country_names
from sim.extras.analyses.networks.io.table import NetworkInputTable
from sim.extras.analyses.networks.io.ties import NetworkTie, build_signed_adjacency_matrix, read_ties_in_force
from sim.extras.analyses.networks.options import make_invalid_option_error
from sim.model.numerics import Floats, Ints


class NetworkFileLoader:
    """Reads the files of one network: edge lists, lists of members, square tables and graph files.

    Use one loader for all the files of a network, so that they interpret ambiguous country names in the same way.
    The `read_*` methods raise `InputError` with all the problems that they find in a file.

    Attributes:
        year: The year of the network, or None if the files have no dates.
        columns: Column names by role (see `COLUMN_ROLES`), where they differ from the recognised ones.
        aliases: Replacements for names in the files.
        row_filters: The value that a row must have to be read, by column.
        notes: Messages about what was skipped or assumed; `collect_notes` adds how each table was interpreted.
    """

    def __init__(
        self,
        year: float | None = None,
        columns: Mapping[str, str] | None = None,
        aliases: Mapping[str, str] | None = None,
        row_filters: Mapping[str, str] | None = None,
    ) -> None:
        self.year = year
        self.columns = dict(columns or {})
        self.aliases = dict(aliases or {})
        self.row_filters = dict(row_filters or {})
        self.notes: list[str] = []
        self._context = NetworkReadContext(year, self.notes)
        self._tables: list[NetworkInputTable] = []

    @classmethod
    def from_options(
        cls,
        year: float | None,
        columns: Sequence[str] | None = None,
        names: Sequence[str] | None = None,
        rows: Sequence[str] | None = None,
    ) -> NetworkFileLoader:
        """Create a loader from the values of `--year`, `--columns`, `--name` and `--rows`."""
        return cls(
            year,
            columns=_parse_column_roles(columns or ()),
            aliases=_parse_name_value_options("--name", "TEXT=COUNTRY", names or ()),
            row_filters=_parse_name_value_options("--rows", "COLUMN=VALUE", rows or ()),
        )

    def read_actors(self, path: Path, *roles: str) -> tuple[tuple[str, ...], list[Floats]]:
        """Read the names of n actors, and an array of non-negative values, shape (n,), for each role."""
        return read_network_actor_role_table(self._context, self._open_table(path, "actor", *roles), roles)

    def read_ties(
        self, path: Path | None, actors: Sequence[str] = (), *, signed: bool = True, rivals: Path | None = None
    ) -> tuple[tuple[str, ...], Ints]:
        """Read the ties that are in force in the chosen year.

        If two actors have both a positive and a negative tie in that year, the one that began last is used.

        Args:
            path: The file of ties, or None to read only `rivals`.
            actors: The actors of the network. By default, all who have a tie, in alphabetical order.
            signed: Whether ties can be negative. If not, pairs that are marked as negative have no tie.
            rivals: A file in which all ties are negative. If it is given, the ties in `path` are positive by default.

        Returns:
            The n actors, and the sign (1, -1 or 0) of each pair, shape (n, n).
        """
        roles = ("a", "b", "sign") if signed and not rivals else ("a", "b")
        tables = []
        ties: list[NetworkTie] = []
        for file in (path, rivals):
            if file is None:
                continue
            table = self._open_table(file, *roles)
            table.defines_actors = not actors
            known_actors = actors or [name for tie in ties for name in (tie.entry.a, tie.entry.b)]
            new_ties = read_ties_in_force(self._context, table, known_actors, signed=signed, all_rivals=file is rivals)
            check_ambiguous_country_names(self._context, table, [tie.entry for tie in new_ties], actors)
            tables.append(table)
            ties += new_ties

        if not ties and not actors:
            files = " and ".join(table.sheet.name for table in tables)
            in_year = "" if self.year is None else f" in {self.year:g}"
            raise make_invalid_option_error("--year", f"no tie in {files} is in force{in_year}")
        return build_signed_adjacency_matrix(self._context, tables, ties, actors)

    def read_propensities(self, path: Path, actors: Sequence[str], neutral: float = 0.0) -> Floats:
        """Read the propensity of each pair of actors to cooperate. A pair may be listed in one order or in both.

        Args:
            path: The file of propensities or distances.
            actors: The n actors, all of which must be in the file.
            neutral: The value that means indifference. It is subtracted from all values.

        Returns:
            A symmetric matrix with a zero diagonal, shape (n, n). Distances are negated, so higher is always closer.
        """
        table = self._open_table(path, "a", "b", "propensity")
        return read_propensity_matrix(self._context, table, actors, neutral, prefer_distance="distance" in self.columns)

    def read_worths(self, path: Path, actors: Sequence[str]) -> Floats:
        """Read what alliances are worth apart from defence.

        A pair that is listed once has the same worth for both members. If it is listed in both orders, each row gives
        the worth to its first actor.

        Returns:
            What an alliance of i and j is worth to i, shape (n, n); 0 where the file has no value.
        """
        return read_alliance_value_matrix(self._context, self._open_table(path, "a", "b", "worth"), actors)

    @property
    def has_years(self) -> bool:
        """Whether any table read so far has years or dates."""
        return any(table.has_any_role("year", "begin", "end") or table.year_columns for table in self._tables)

    def find_actor(self, name: str, actors: Sequence[str]) -> str:
        """Return the actor that a name in an option refers to, read as in the files; else the name itself."""
        resolved = self.aliases.get(name, name)
        for table in self._tables:
            resolved = table.readings.get(resolved, resolved)
        return next(
            (actor for actor in actors if canonical_country_key(actor) == canonical_country_key(resolved)), name
        )

    def collect_notes(self) -> list[str]:
        """Return all notes for the user: how each table was interpreted, then what was skipped or assumed."""
        notes = [f"{table.sheet.name}: {'; '.join(table.notes)}" for table in self._tables if table.notes]
        notes += self.notes
        if self._tables and self.year is not None and not self.has_years:
            notes.append(f"no table has years, so --year {self.year:g} has no effect")
        return notes

    def collect_options(self) -> dict[str, Any]:
        """Return the options to record in the manifest. Raise `InputError` if one names a column that no table has."""
        sheets = [table.sheet for table in self._tables]
        headers = [column for sheet in sheets for column in sheet.header]
        problems = []
        for option, columns in (("--columns", self.columns.values()), ("--rows", self.row_filters.keys())):
            for column in columns:
                if not any(sheet.has_column(column) for sheet in sheets):
                    message = f"no table has a column '{column}'"
                    problems.append(
                        InputProblem(SourceLocation(option), "", message, suggest_similar_name(column, headers))
                    )
        if problems:
            raise InputError(problems)
        options = {"year": self.year, "columns": self.columns, "names": self.aliases, "rows": self.row_filters}
        return {name: value for name, value in options.items() if value not in (None, {})}

    def _open_table(self, path: Path, *roles: str) -> NetworkInputTable:
        """Open a file and find the columns with the required roles."""
        sheet = self._read_sheet(path, lists_actors="actor" in roles)
        value_role = next((role for role in roles if role in ("strength", "worth", "propensity")), None)
        lists_ties = "b" in roles and value_role is None
        table = NetworkInputTable(
            sheet, self.columns, roles, self.aliases, detect_dates=lists_ties and self.year is not None
        )
        for earlier in self._tables:
            table.earlier_readings |= earlier.readings
        if value_role is not None and value_role not in table.columns and table.year_columns:
            table.columns[value_role] = self._context.select_year_column(table)
        self._check_required_roles(table, roles, allow_member_list=lists_ties)
        self._tables.append(table)
        self.notes.extend(sheet.notes)
        return table

    def _read_sheet(self, path: Path, *, lists_actors: bool) -> InputTable:
        """Read the cells of a table or graph file, keeping only the rows that pass the row filters."""
        known_columns = set(self.columns.values()).union(*COLUMN_ROLES.values())
        graph_rows = read_graph_file_as_rows(path, nodes=lists_actors) if path.suffix.lower() in GRAPH_FORMATS else None
        sheet = InputTable(path, optional_columns=known_columns, rows=graph_rows)
        for column, value in self.row_filters.items():
            if sheet.has_column(column):
                _filter_rows_by_column_value(sheet, column, value)
        return sheet

    def _check_required_roles(self, table: NetworkInputTable, roles: Sequence[str], *, allow_member_list: bool) -> None:
        """Raise `InputError` if a table lacks a required column. A square table of pairs requires none."""
        for role in roles:
            if _has_column_for_role(table, role) or ("actor" not in roles and table.is_square):
                continue
            if role == "b" and allow_member_list and "a" in table.columns and "treaty" in table.columns:
                continue  # A list of members has only one actor per row.
            advice = f"use --columns {role}=NAME to select another column"
            if role == "b" and "a" in table.columns:
                advice = f"each row needs two countries, but only '{table.columns['a']}' contains any; {advice}"
            if role == "sign":
                advice += ", or list the rivals in a separate file with --rivals"
            table.report_missing_role(role, self.columns.get(role, role), advice)
        table.sheet.raise_if_invalid()


def _has_column_for_role(table: NetworkInputTable, role: str) -> bool:
    """Return whether a table has a column with a role. Distances can replace propensities."""
    return role in table.columns or (role == "propensity" and "distance" in table.columns)


def _filter_rows_by_column_value(sheet: InputTable, column: str, value: str) -> None:
    """Keep the rows with a value in a column, ignoring case. Raise `InputError` if there are none."""
    rows = [row for row in sheet.rows if sheet.get_cell(row, column).casefold() == value.casefold()]
    if not rows:
        values = sorted({sheet.get_cell(row, column) for row in sheet.rows})
        message = f"no row has the value '{value}' in this column"
        sheet.report(sheet.header_line, message, column, suggestion=suggest_similar_name(value, values))
        sheet.raise_if_invalid()
    sheet.rows = rows


def _parse_column_roles(texts: Iterable[str]) -> dict[str, str]:
    """Parse the values of `--columns`, such as `a=exporter,b=importer`, into column names by role."""
    columns = {}
    for text in texts:
        # A column name may contain commas, so split only where the next assignment starts.
        for assignment in re.split(r",(?=\s*\w+=)", text):
            role, _, column = map(str.strip, assignment.partition("="))
            if role not in COLUMN_ROLES or not column:
                message = f"'{assignment}' must have the form ROLE=NAME, where ROLE is one of {', '.join(COLUMN_ROLES)}"
                raise make_invalid_option_error("--columns", message, suggest_similar_name(role, COLUMN_ROLES))
            columns[role] = column
    return columns


def _parse_name_value_options(option: str, expected_form: str, texts: Iterable[str]) -> dict[str, str]:
    """Parse the `NAME=VALUE` values of a repeatable option."""
    assignments = {}
    for text in texts:
        name, _, value = map(str.strip, text.rpartition("="))
        if not name or not value:
            raise make_invalid_option_error(option, f"'{text}' must have the form {expected_form}")
        assignments[name] = value
    return assignments
