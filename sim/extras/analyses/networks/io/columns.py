"""Detect the role of each column of a network table, and recognise missing values."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping, Sequence
from functools import cached_property
from itertools import islice

from sim.common.parsing.country_names import find_unique_country_code
from sim.common.parsing.csv_reader import InputTable
from sim.common.parsing.table_numbers import looks_like_number
from sim.extras.analyses.networks.io.country_codes import (
    canonical_country_key,
    detect_country_code_system,
    looks_like_countries,
)
from sim.extras.analyses.networks.io.years import (
    is_year_header,
    looks_like_dates,
    looks_like_years,
    parse_plain_year,
    parse_year_range,
)

COLUMN_ROLES: Mapping[str, tuple[str, ...]] = {
    "actor": ("actor", "country", "country name", "entity", "statenme", "state_name", "stateabb", "ccode"),
    "strength": ("strength", "cinc"),
    "spoils": ("spoils",),
    "a": ("a", "source", "from", "state_name1", "stateabb1", "ccode1", "mem1"),
    "b": ("b", "target", "to", "state_name2", "stateabb2", "ccode2", "mem2"),
    "sign": ("sign", "defense", "weight"),
    "begin": ("begin", "start", "styear", "dyad_st_year", "mem_st_year", "yrent"),
    "end": ("end", "endyear", "dyad_end_year", "mem_end_year", "yrexit"),
    "propensity": ("propensity", "agree", "weight"),
    "distance": ("distance", "idealpointdistance"),
    "worth": ("worth", "weight"),
    "year": ("year", "refyear", "time_period"),
    "treaty": ("treaty", "alliance", "version4id", "atopid", "dispnum"),
    "side": ("side", "sidea"),
}
"""The roles that a column can have, and the column names recognised for each, in order of preference.

The names are those used by Pactsim, graph programs, the World Bank, Our World in Data, the Correlates of War, ATOP,
trade statistics and UN voting data. Countries, years and a single numeric column are also detected from their values.
"""

NUMERIC_ROLES = ("strength", "worth", "propensity", "spoils")

_PAIR_ROLES = ("a", "b", "sign", "propensity", "worth")
"""Roles that describe a pair of actors. A square table needs no column for them."""

_POSITIVE_WORDS = (
    "+",
    "yes",
    "true",
    "positive",
    "friend",
    "friends",
    "friendly",
    "ally",
    "allies",
    "allied",
    "alliance",
)
_NEGATIVE_WORDS = ("-", "\u2212", "\u2013", "negative", "rival", "rivals", "rivalry", "enemy", "enemies", "hostile")
SIGN_WORDS = dict.fromkeys(_POSITIVE_WORDS, 1) | dict.fromkeys(_NEGATIVE_WORDS, -1) | {"no": 0, "false": 0}
"""The sign of a tie for each word or symbol that may be used instead of a number."""

MAX_ACTORS = 1000
"""Maximum number of actors in a network."""

SAMPLE_ROWS = 400
"""Number of rows that are inspected to detect what a column contains."""

TOTAL_LABELS = frozenset(
    ("total", "totals", "sum", "all", "summe", "gesamt", "insgesamt", "합계", "총계", "合计", "总计", "合計", "總計")
)
"""Labels of a final row or column that contains totals."""

_MISSING_MARKERS = frozenset(
    ("", ".", "..", "...", "\N{HORIZONTAL ELLIPSIS}", "-", "\N{EN DASH}", "\N{EM DASH}", "x", "xx", "xxx", "na", "n/a",
     "#n/a", "n.a.", "n.d.", "nd", "k.a.", "nan", "null", "none", "nodata", "notavailable", "notapplicable", "unknown",
     "--", ":", "*", "不明", "不详", "미상")
)  # fmt: skip
"""Texts that mark a missing value."""

_MISSING_CODES = frozenset((-9.0, -8.0, -7.0, -99.0, -88.0, -77.0, -999.0, -9999.0))
"""Numbers that mark a missing value, if the other values of the column are all non-negative or all within [-1, 1]."""

_COUNTRY_HEADER = re.compile(r"^code|ccode|iso|m49|cow|state|mem|country|area|geo|reporter|partner", re.IGNORECASE)
"""Names of columns whose numbers may be country codes."""

_IDENTIFIER_HEADER = re.compile(
    r".*code(\W.*)?|(.*[\W_])?id|no\.?|nr\.?|#|order|rank(ing)?|rang|순위|排名|順位", re.IGNORECASE
)
"""Names of columns whose numbers are identifiers or ranks, not amounts."""

_END_HEADER = re.compile(r"end|exit|left|leav|until|terminat|expir|abrogat|bis\b|fin\b", re.IGNORECASE)
"""Names of columns whose dates are the ends of ties."""


class NetworkTableColumnRoles:
    """The roles of a table's columns, detected from their names or their values.

    Attributes:
        sheet: The cells of the table.
        columns: The name of the column for each role in `COLUMN_ROLES` that the table has.
        notes: Messages that tell the user how the table was interpreted.
    """

    def __init__(
        self,
        sheet: InputTable,
        user_columns: Mapping[str, str],
        required_roles: Sequence[str],
        *,
        detect_dates: bool = False,
    ) -> None:
        """Assign roles to the columns.

        Args:
            sheet: The cells of the table.
            user_columns: Column names given with `--columns`, by role.
            required_roles: Roles to detect from the values if no column has a recognised name.
            detect_dates: Whether to also detect the first and last year of ties from the values.
        """
        self.sheet = sheet
        self.columns: dict[str, str] = {}
        self.notes: list[str] = []
        self._regular_ranges: dict[str, tuple[float, float]] = {}

        self._check_header()
        self._assign_roles_by_name(user_columns)
        for role in required_roles:
            if role not in self.columns and role not in user_columns:
                self._assign_role_by_values(role)
        if detect_dates and not self.has_any_role("begin", "end", "year"):
            self._assign_date_roles()
        if not self.has_any_role("begin", "year") and not self.year_columns:
            # In a list of pairs, years under an arbitrary header could be the years in which the ties began.
            self._assign_year_role(require_year_header="a" in required_roles or "b" in required_roles)

    def has_any_role(self, *roles: str) -> bool:
        """Return whether the table has a column for at least one of the roles."""
        return any(role in self.columns for role in roles)

    @cached_property
    def is_square(self) -> bool:
        """Whether the table is a matrix with the same actors in its header and its first column."""
        column_labels = {label for label in self.sheet.header[1:] if not is_total_label(label)}
        row_labels = {cells[0] for _, cells in self.sheet.rows if not is_total_label(cells[0])}
        if "a" in self.columns and "b" in self.columns:
            return len(column_labels & row_labels) > len(row_labels) / 2
        if len(row_labels) > MAX_ACTORS:
            return False
        column_keys = {canonical_country_key(label) for label in column_labels}
        return any(canonical_country_key(label) in column_keys for label in row_labels)

    @cached_property
    def year_columns(self) -> dict[int, str]:
        """The columns that are named after a year, as in World Bank data, by year."""
        return {year: column for column in self.sheet.header if (year := parse_plain_year(column)) is not None}

    @cached_property
    def numeric_columns(self) -> list[str]:
        """The columns without a role that mostly contain amounts. Constant columns count only if none varies."""
        used = {*self.columns.values(), *self._country_columns, *self.year_columns.values()}
        numeric = []
        varying = []
        for column in dict.fromkeys(self.sheet.header):
            if not column or column in used or _IDENTIFIER_HEADER.fullmatch(column) or self._contains_years(column):
                continue
            values = self._get_distinct_values(column)
            if sum(map(looks_like_number, values)) * 2 > len(values):
                numeric.append(column)
                if len(values) > 1:
                    varying.append(column)
        return varying or numeric

    def is_missing(self, text: str, column: str) -> bool:
        """Return whether the text of a cell marks a missing value, such as "n/a" or -9."""
        marker = "".join(text.split()).strip("()[]").casefold()
        if marker in _MISSING_MARKERS:
            return True
        if not column or not text.startswith(("-", "\N{MINUS SIGN}")):
            return False
        low, high = self._find_regular_range(column)
        return (low >= 0 or -1 <= low <= high <= 1) and self._try_parse_number(text, column) in _MISSING_CODES

    # Assigning roles

    def _check_header(self) -> None:
        """Reject a table without a header, and name a first column of countries whose header is empty."""
        first_header = self.sheet.header[0]
        if len(first_header) > 3 and find_unique_country_code(first_header):
            self.sheet.raise_error(f"the first line must contain the column names, but it starts with '{first_header}'")
        if not first_header:
            labels = {cells[0] for _, cells in self.sheet.rows[:SAMPLE_ROWS]}
            if looks_like_countries(list(labels)):
                self.sheet.name_first_column("country")

    def _assign_roles_by_name(self, user_columns: Mapping[str, str]) -> None:
        """Assign roles to the columns that the user named or that have a recognised name."""
        for role, candidates in COLUMN_ROLES.items():
            if role in user_columns and self.sheet.has_column(user_columns[role]):
                candidates = (user_columns[role],)
            column = self._find_column(candidates)
            if not column:
                continue
            if role in ("a", "b") and role not in user_columns and self._is_date_bound(column):
                continue
            self.columns[role] = column

    def _assign_role_by_values(self, role: str) -> None:
        """Assign a role to the first column whose values fit it, if there is one."""
        if role in _PAIR_ROLES and self.is_square:
            return
        column = None
        if role == "actor":
            column = next(iter(self._select_country_columns(1)), None)
        elif role in ("a", "b"):
            column = self._find_pair_column()
        elif role == "sign":
            column = next((name for name in self.sheet.header if name and self._contains_signs(name)), None)
        elif role in NUMERIC_ROLES and len(self.numeric_columns) == 1 and not self.year_columns:
            column = self.numeric_columns[0]
        if column is not None:
            self._assign_with_note(role, column)

    def _assign_date_roles(self) -> None:
        """Assign `begin` and `end` to one column of date ranges, or to the first and last column of dates."""
        used = {*self.columns.values(), *self._country_columns}
        unused = [column for column in self.sheet.header if column and column not in used]
        date_columns = [column for column in unused if looks_like_dates(self._get_distinct_values(column))]
        if not date_columns:
            return
        first = date_columns[0]
        if len(date_columns) == 1 and self._contains_years(first) and is_year_header(first):
            return  # This is the year of observation.
        if len(date_columns) > 1 or self._contains_date_ranges(first):
            self._assign_with_note("begin", first)
            self._assign_with_note("end", date_columns[-1])
        else:
            self._assign_with_note("end" if _END_HEADER.search(first) else "begin", first)

    def _assign_year_role(self, *, require_year_header: bool) -> None:
        """Assign `year` to the first column of plain years."""
        for column in self.sheet.header:
            if self._contains_years(column) and (is_year_header(column) or not require_year_header):
                self.columns["year"] = column
                return

    def _assign_with_note(self, role: str, column: str) -> None:
        self.columns[role] = column
        self.notes.append(f"column '{column}' is used as '{role}'")

    def _find_column(self, candidates: Sequence[str]) -> str:
        """Return the column that matches the first possible candidate, ignoring case and punctuation, or ""."""
        for name in candidates:
            if self.sheet.has_column(name):
                return self.sheet.header[self.sheet.column_indices[name.casefold()]]
            for column in self.sheet.header:
                if column and _normalize_header(column) == _normalize_header(name):
                    return column
        return ""

    # Columns of countries

    @cached_property
    def _country_columns(self) -> list[str]:
        """The columns in which most cells name countries."""
        columns = []
        for column in dict.fromkeys(self.sheet.header):
            if not column or self._contains_years(column):
                continue
            values = {text for text in self._sample_cells(column) if text}
            if looks_like_countries(list(values), has_country_header=bool(_COUNTRY_HEADER.search(column))):
                columns.append(column)
        return columns

    def _select_country_columns(self, required_count: int) -> list[str]:
        """Return one column for each country that a row refers to, preferring full names to codes.

        Countries that are given only as numbers are left out if at least `required_count` columns remain.
        """
        groups: list[list[str]] = []
        for column in self._country_columns:
            for group in groups:
                if self._have_same_countries(group[0], column):
                    group.append(column)
                    break
            else:
                groups.append([column])
        text_groups = [group for group in groups if not all(map(self._contains_only_numbers, group))]
        if len(text_groups) >= required_count:
            groups = text_groups
        return [max(group, key=self._contains_full_names) for group in groups]

    def _find_pair_column(self) -> str | None:
        """Return a column of countries that does not duplicate the column already assigned to `a` or `b`."""
        assigned = [self.columns[role] for role in ("a", "b") if role in self.columns]
        for column in self._select_country_columns(2):
            if not any(self._have_same_countries(other, column) for other in assigned):
                return column
        return None

    def _have_same_countries(self, first: str, second: str) -> bool:
        """Return whether two columns refer to the same country in most rows, as a name and its code do."""
        first_keys = self._sample_country_keys(first)
        second_keys = self._sample_country_keys(second)
        matches = sum(a == b for a, b in zip(first_keys, second_keys, strict=True))
        return matches * 2 > len(second_keys)

    def _sample_country_keys(self, column: str) -> list[str]:
        cells = self._sample_cells(column)
        system = detect_country_code_system(cells)
        return [system.to_key(cell) for cell in cells]

    # Inspecting values

    def _sample_cells(self, column: str) -> list[str]:
        """Return the first `SAMPLE_ROWS` cells of a column."""
        return [self.sheet.get_cell(row, column) for row in islice(self.sheet.rows, SAMPLE_ROWS)]

    def _get_distinct_values(self, column: str) -> set[str]:
        """Return the distinct sampled cells of a column, without zeros and missing values."""
        return {text for text in self._sample_cells(column) if text != "0" and not self.is_missing(text, column)}

    def _is_date_bound(self, column: str) -> bool:
        """Return whether a column named `from` or `to` is empty or contains dates, rather than actors."""
        values = self._get_distinct_values(column)
        return column.casefold() in ("from", "to") and (not values or looks_like_dates(values))

    def _contains_signs(self, column: str) -> bool:
        """Return whether a column without a role contains only signs, at least one of them negative."""
        if column in self.columns.values():
            return False
        signs = set()
        for value in self._get_distinct_values(column):
            text = value.casefold()
            if text in SIGN_WORDS:
                signs.add(SIGN_WORDS[text])
            elif looks_like_number(text):
                signs.add(-1 if text.startswith("-") else 1)
            else:
                return False
        return -1 in signs

    def _contains_years(self, column: str) -> bool:
        """Return whether a column without a role contains only plain years."""
        if column in self.columns.values():
            return False
        texts = [text for text in self._sample_cells(column) if text]
        return looks_like_years(texts, strict=not is_year_header(column))

    def _contains_date_ranges(self, column: str) -> bool:
        """Return whether any cell of a column spans more than one year."""
        ranges = map(parse_year_range, self._get_distinct_values(column))
        return any(years is not None and years[0] != years[1] for years in ranges)

    def _contains_only_numbers(self, column: str) -> bool:
        return all(map(looks_like_number, self._get_distinct_values(column)))

    def _contains_full_names(self, column: str) -> bool:
        """Return whether most values of a column are too long to be codes."""
        values = self._get_distinct_values(column)
        return sum(len(value) > 4 for value in values) * 2 > len(values)

    def _find_regular_range(self, column: str) -> tuple[float, float]:
        """Return the lowest and highest number of a column, apart from those that may be codes for missing values."""
        if column not in self._regular_ranges:
            texts = {self.sheet.get_cell(row, column) for row in self.sheet.rows}
            numbers = {self._try_parse_number(text, column) for text in texts}
            regular = [number for number in numbers if number is not None and number not in _MISSING_CODES]
            self._regular_ranges[column] = (min(regular, default=-math.inf), max(regular, default=math.inf))
        return self._regular_ranges[column]

    def _try_parse_number(self, text: str, column: str) -> float | None:
        try:
            return self.sheet.parse_number(text, column)
        except ValueError:
            return None


def is_total_label(label: str) -> bool:
    """Return whether the label of a row or column means "total"."""
    return label.casefold() in TOTAL_LABELS


def _normalize_header(name: str) -> str:
    return re.sub(r"[\W_]+", "", name).casefold()
