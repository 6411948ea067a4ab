"""Extract pairs of actors from an edge list, a square table or a list of treaty members."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterable, Sequence
from difflib import get_close_matches
from itertools import combinations
from typing import NamedTuple

from sim.common.parsing.country_names import find_unique_country_code, normalize_unicode_and_spaces
from sim.common.parsing.table_layout import TableRow
from sim.errors import suggest_similar_name
from sim.extras.analyses.networks.io.columns import SIGN_WORDS
from sim.extras.analyses.networks.io.context import NetworkReadContext, format_truncated_name_list
from sim.extras.analyses.networks.io.country_codes import (
    canonical_country_key,
    is_current_or_former_state,
    is_region_or_aggregate_name,
    normalise_case_and_punctuation,
    successor_country_key,
)
from sim.extras.analyses.networks.io.table import NetworkInputTable

_MAX_EXTRA_COUNTRIES = 10
"""A table with more countries than this besides the actors is taken to be a published data set."""


class NetworkInputPairRecord(NamedTuple):
    """One record about two actors in a table.

    Attributes:
        row: The row of the record.
        a: Name of the first actor.
        b: Name of the second actor.
        column: The column with the value or sign; empty if there is none.
        begin: First year in which the record applies.
        end: Last year in which the record applies.
    """

    row: TableRow
    a: str
    b: str
    column: str
    begin: float = -math.inf
    end: float = math.inf

    @property
    def line(self) -> int:
        """The line number of the record."""
        return self.row[0]

    def applies_in(self, year: float | None) -> bool:
        """Return whether the record applies in a year. All records apply if the year is None."""
        return year is None or self.begin <= year <= self.end


def read_actor_pair_records(
    context: NetworkReadContext, table: NetworkInputTable, role: str, actors: Sequence[str]
) -> list[NetworkInputPairRecord]:
    """Return a table's records about pairs of actors, restricted to the chosen year if it has a column of years.

    Args:
        context: The chosen year and the notes.
        table: An edge list, a square table or a list of treaty members.
        role: Role of the column with the value of each pair.
        actors: The actors of the network, if they are already known.
    """
    if table.is_square:
        table.check_actor_count(table.sheet.rows)
        table.actor_codes = frozenset(map(find_unique_country_code, actors))
        return [NetworkInputPairRecord(*cell) for cell in table.iter_square_cells()]
    if "b" in table.columns:
        entries = _read_edge_list(context, table, role, actors)
    else:
        entries = _read_member_list_as_pairs(context, table, actors)
    return _match_successor_states(context, table, entries, actors)


def parse_imported_tie_weight(table: NetworkInputTable, entry: NetworkInputPairRecord, *, signed: bool) -> float:
    """Return the weight of a tie, where 0 means no tie. Unless `signed`, negative weights become 0."""
    text = table.sheet.get_cell(entry.row, entry.column)
    if table.is_square and not (entry.column and text):
        return 0.0
    if not entry.column:
        return 1.0

    weight: float | None = SIGN_WORDS.get(text.casefold())
    if weight is None:
        is_missing = (
            table.is_weight_missing(entry.row, entry.column) if signed else table.is_missing(text, entry.column)
        )
        if text and is_missing:
            return 0.0
        try:
            weight = table.sheet.parse_number(text, entry.column)
        except ValueError as error:
            table.sheet.report_cell(entry.row, entry.column, str(error))
            return 1.0
    if weight is None:
        if signed:
            table.sheet.report_cell(entry.row, entry.column, f"the sign must be + or -, not '{text}'")
        return 1.0
    return weight if signed else max(weight, 0.0)


def check_ambiguous_country_names(
    context: NetworkReadContext,
    table: NetworkInputTable,
    entries: Iterable[NetworkInputPairRecord],
    actors: Sequence[str],
) -> None:
    """Pass the entries that count towards the result to the check for ambiguous names."""
    actor_keys = {canonical_country_key(actor) for actor in actors}
    rows = []
    names: set[str] = set()
    for entry in entries:
        is_actor = [not actors or canonical_country_key(name) in actor_keys for name in (entry.a, entry.b)]
        if all(is_actor):
            rows.append(entry.row)
        if any(is_actor):
            names.update((entry.a, entry.b))
    context.ambiguity.add_file(table, rows, names, actor_keys)


def match_names_to_network_actors(
    context: NetworkReadContext,
    table: NetworkInputTable,
    entries: Sequence[NetworkInputPairRecord],
    actors: Sequence[str],
) -> tuple[tuple[str, ...], dict[str, int]]:
    """Match the names in a table to the actors of the network, and report names that look misspelled.

    Args:
        context: Receives notes on the names that were merged or skipped.
        table: The table that the entries come from.
        entries: The records to match.
        actors: The actors of the network. If empty, all names in the entries become actors, in alphabetical order.

    Returns:
        The actors, and the index of the actor for each name in the entries that matches one.
    """
    first_entries: dict[str, NetworkInputPairRecord] = {}
    for entry in entries:
        first_entries.setdefault(entry.a, entry)
        first_entries.setdefault(entry.b, entry)
    names_by_key = _first_spelling_by_country(context, table, first_entries)

    actors = tuple(actors) or tuple(sorted(names_by_key.values()))
    indices = index_actors_by_country_key(actors)
    if table.is_square:
        _check_square_matrix_labels(table, actors)

    unmatched_names = {
        name: entry for name, entry in first_entries.items() if canonical_country_key(name) not in indices
    }
    if unmatched_names:
        unmatched_actors = [actor for actor in actors if canonical_country_key(actor) not in names_by_key]
        _report_misspelled_names(table, unmatched_names, unmatched_actors, actors)
        context.add_note(
            table, f"skipped names that are not among the actors: {format_truncated_name_list([*unmatched_names])}"
        )
    return actors, {name: indices[canonical_country_key(name)] for name in first_entries if name not in unmatched_names}


def index_actors_by_country_key(actors: Sequence[str]) -> dict[str, int]:
    """Return the index of each actor by its `canonical_country_key`."""
    return {canonical_country_key(actor): index for index, actor in enumerate(actors)}


def _read_dated_pair_record(
    table: NetworkInputTable, row: TableRow, a: str, b: str, column: str
) -> NetworkInputPairRecord:
    begin = table.read_year(row, "begin", -math.inf)
    end = table.read_year(row, "end", math.inf)
    return NetworkInputPairRecord(row, a, b, column, begin, end)


def _read_edge_list(
    context: NetworkReadContext, table: NetworkInputTable, role: str, actors: Sequence[str]
) -> list[NetworkInputPairRecord]:
    """Read a table with one pair of actors per row."""
    column = table.columns.get(role, "")
    first_names, second_names = table.read_names("a", "b", actors=actors)
    table.check_actor_count({*first_names, *second_names})
    entries = [
        _read_dated_pair_record(table, row, a, b, column)
        for row, a, b in zip(table.sheet.rows, first_names, second_names, strict=True)
    ]
    return context.select_year_rows(table, entries)


def _read_member_list_as_pairs(
    context: NetworkReadContext, table: NetworkInputTable, actors: Sequence[str]
) -> list[NetworkInputPairRecord]:
    """Read a table with one member of a treaty or dispute per row, and pair the members that overlap in time."""
    (names,) = table.read_names("a", actors=actors)
    sign_column = table.columns.get("sign", "")
    memberships = [
        _read_dated_pair_record(table, row, name, "", sign_column)
        for row, name in zip(table.sheet.rows, names, strict=True)
    ]
    members_by_treaty: dict[str, list[NetworkInputPairRecord]] = defaultdict(list)
    for member in context.select_year_rows(table, memberships):
        if parse_imported_tie_weight(table, member, signed=False) > 0.0:
            treaty = normalize_unicode_and_spaces(table.get_text(member.row, "treaty"))
            members_by_treaty[treaty].append(member)

    lists_disputes = "side" in table.columns
    if lists_disputes:
        table.notes.append(f"actors on opposite sides of the same '{table.columns['treaty']}' are rivals")
    else:
        table.notes.append(f"members of the same '{table.columns['treaty']}' are allies")

    entries = []
    for members in members_by_treaty.values():
        for first, second in combinations(members, 2):
            if canonical_country_key(first.a) == canonical_country_key(second.a):
                continue
            if lists_disputes and table.get_text(first.row, "side") == table.get_text(second.row, "side"):
                continue
            begin = max(first.begin, second.begin)
            end = min(first.end, second.end)
            if begin <= end:
                entries.append(NetworkInputPairRecord(second.row, first.a, second.a, "", begin, end))
    return entries


def _match_successor_states(
    context: NetworkReadContext, table: NetworkInputTable, entries: list[NetworkInputPairRecord], actors: Sequence[str]
) -> list[NetworkInputPairRecord]:
    """Rename a state to its predecessor or successor if only that is an actor, as Russia to the Soviet Union."""
    current_entries = [entry for entry in entries if entry.applies_in(context.year)]
    names = {name for entry in current_entries for name in (entry.a, entry.b)}
    table_keys = {canonical_country_key(name) for name in names}
    actor_keys = {canonical_country_key(actor) for actor in actors}
    unmatched_actors = {
        successor_country_key(actor): actor for actor in actors if canonical_country_key(actor) not in table_keys
    }

    renames = {}
    for name in sorted(names):
        if canonical_country_key(name) not in actor_keys and successor_country_key(name) in unmatched_actors:
            renames[name] = unmatched_actors[successor_country_key(name)]
            table.notes.append(f"'{name}' is read as {renames[name]}")
    if not renames:
        return entries
    return [
        entry._replace(a=renames.get(entry.a, entry.a), b=renames.get(entry.b, entry.b)) for entry in current_entries
    ]


def _first_spelling_by_country(
    context: NetworkReadContext, table: NetworkInputTable, first_entries: dict[str, NetworkInputPairRecord]
) -> dict[str, str]:
    """Return the first spelling of each actor by its `canonical_country_key`.

    Different names of one country are merged with a note. Other names that are nearly the same raise `InputError`.
    """
    first_by_spelling: dict[str, str] = {}
    first_by_country: dict[str, str] = {}
    for name, entry in first_entries.items():
        first = first_by_spelling.setdefault(normalise_case_and_punctuation(name), name)
        first = first_by_country.setdefault(canonical_country_key(name), first)
        if first == name:
            continue
        both = f"'{first}' (line {first_entries[first].line}) and '{name}' (line {entry.line})"
        if canonical_country_key(first) == canonical_country_key(name) == find_unique_country_code(name):
            context.add_note(table, f"{both} are read as the same country")
        else:
            table.sheet.report(entry.line, f"{both} differ only in case or punctuation; use one spelling")
    table.sheet.raise_if_invalid()
    return first_by_country


def _report_misspelled_names(
    table: NetworkInputTable,
    unmatched_names: dict[str, NetworkInputPairRecord],
    unmatched_actors: Sequence[str],
    actors: Sequence[str],
) -> None:
    """Report the names that match no actor and are likely to be typing errors.

    Published data sets cover more countries than the network. In them, a name is only an error if it resembles an
    actor that is neither in the table nor a known country.
    """
    unrecognised_actors = [actor for actor in unmatched_actors if find_unique_country_code(actor) is None]
    recognised_names = {name for name in unmatched_names if _is_country_or_region(name)}
    is_published = table.is_square or len(recognised_names) > _MAX_EXTRA_COUNTRIES
    for name, entry in unmatched_names.items():
        is_expected = is_published or name in recognised_names
        if not is_expected or get_close_matches(name, unrecognised_actors, n=1, cutoff=0.8):
            role = "a" if entry.a == name else "b"
            table.report(entry.row, role, f"unknown actor '{name}'", suggest_similar_name(name, actors))


def _is_country_or_region(name: str) -> bool:
    return (
        find_unique_country_code(name) is not None
        or is_current_or_former_state(name)
        or is_region_or_aggregate_name(name)
        or name.isdecimal()
    )


def _check_square_matrix_labels(table: NetworkInputTable, actors: Sequence[str]) -> None:
    """Raise `InputError` unless each actor has exactly one row and one column in a square table."""
    sheet = table.sheet
    actor_keys = {canonical_country_key(actor) for actor in actors}
    labels_by_axis = {
        "column": [(sheet.header_line, table.read_square_label(text)) for text in sheet.header[1:]],
        "row": [(line, table.read_square_label(cells[0])) for line, cells in sheet.rows],
    }
    for axis, labels in labels_by_axis.items():
        label_keys = {canonical_country_key(name) for _, name in labels}
        seen_keys = set()
        for line, name in labels:
            key = canonical_country_key(name)
            if key in actor_keys and key in seen_keys:
                sheet.report(line, f"'{name}' has more than one {axis}")
            elif key not in actor_keys and not actor_keys <= label_keys:
                sheet.report(line, f"unknown actor '{name}'", suggestion=suggest_similar_name(name, actors))
            seen_keys.add(key)
        for actor in actors:
            if canonical_country_key(actor) not in label_keys:
                sheet.report(sheet.header_line, f"'{actor}' has no {axis}")
    sheet.raise_if_invalid()
