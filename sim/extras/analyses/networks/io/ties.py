"""Read alliances and rivalries, and combine them into a matrix of signs."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from sim.common.utils.formatting import format_count
from sim.extras.analyses.networks.io.context import NetworkReadContext, format_truncated_name_list
from sim.extras.analyses.networks.io.country_codes import canonical_country_key, normalise_case_and_punctuation
from sim.extras.analyses.networks.io.pairs import (
    NetworkInputPairRecord,
    index_actors_by_country_key,
    match_names_to_network_actors,
    parse_imported_tie_weight,
    read_actor_pair_records,
)
from sim.extras.analyses.networks.io.table import NetworkInputTable
from sim.extras.analyses.networks.options import make_invalid_option_error
from sim.model.numerics import Ints


class NetworkTie(NamedTuple):
    """A tie that is in force in the chosen year.

    Attributes:
        table: The table that lists the tie.
        entry: Its record in the table.
        sign: 1 for friends, -1 for rivals.
    """

    table: NetworkInputTable
    entry: NetworkInputPairRecord
    sign: int

    def report(self, message: str) -> None:
        """Record a problem with the sign of the tie, or with its row if the table has no signs."""
        if self.entry.column:
            self.table.sheet.report_cell(self.entry.row, self.entry.column, message)
        else:
            self.table.sheet.report(self.entry.line, message)


def read_ties_in_force(
    context: NetworkReadContext, table: NetworkInputTable, actors: Sequence[str], *, signed: bool, all_rivals: bool
) -> list[NetworkTie]:
    """Return the ties of a table that are in force in the chosen year.

    Args:
        context: The chosen year and the notes.
        table: The table of ties.
        actors: The actors that are known so far.
        signed: Whether to keep negative ties.
        all_rivals: Whether every tie in the table is negative.
    """
    ties = []
    skipped_rows = 0
    has_dates = False
    has_weights = False
    for entry in read_actor_pair_records(context, table, "sign", actors):
        _validate_tie_record(table, entry)
        weight = parse_imported_tie_weight(table, entry, signed=signed)
        has_weights |= abs(weight) not in (0.0, 1.0)
        has_dates |= math.isfinite(entry.begin) or math.isfinite(entry.end)
        if not entry.applies_in(context.year):
            continue
        if weight > 0.0 and not all_rivals:
            ties.append(NetworkTie(table, entry, 1))
        elif weight < 0.0 or (all_rivals and weight != 0.0):
            ties.append(NetworkTie(table, entry, -1))
        elif not table.is_square:
            skipped_rows += 1
    table.sheet.raise_if_invalid()

    if has_dates and context.year is None:
        raise make_invalid_option_error("--year", f"the ties in {table.sheet.name} have dates; choose a year")
    if skipped_rows:
        value = "0 or missing" if signed else "not positive"
        rows = format_count(skipped_rows, "row")
        context.add_note(table, f"skipped {rows} in which '{table.columns['sign']}' is {value}")
    if has_weights and signed and not all_rivals:
        context.add_note(table, "only the sign of each weight is used")
    return ties


def build_signed_adjacency_matrix(
    context: NetworkReadContext, tables: Sequence[NetworkInputTable], ties: Sequence[NetworkTie], actors: Sequence[str]
) -> tuple[tuple[str, ...], Ints]:
    """Return the n actors and the symmetric matrix of their ties, shape (n, n).

    If `actors` is empty, they are all who have a tie, in alphabetical order.
    """
    actors = _collect_actors_from_ties(context, tables, ties, actors)
    signs = np.zeros((len(actors), len(actors)), dtype=np.intp)
    changed_pairs = []
    for (i, j), pair_ties in _group_ties_by_actor_pair(ties, actors).items():
        sign = _choose_sign_of_latest_tie(pair_ties)
        signs[i, j] = signs[j, i] = sign
        if any(tie.sign != sign for tie in pair_ties):
            changed_pairs.append(f"{actors[i]} and {actors[j]}")
    for table in tables:
        table.sheet.raise_if_invalid()
    if changed_pairs:
        message = "both friends and rivals in this year, so the tie that began last is used"
        context.add_note(tables[0], f"{format_truncated_name_list(changed_pairs)}: {message}")
    return actors, signs


def _validate_tie_record(table: NetworkInputTable, entry: NetworkInputPairRecord) -> None:
    """Report a tie that lacks an actor, connects an actor to itself or ends before it begins."""
    if not entry.a or not entry.b or entry.a == entry.b:
        table.report(entry.row, "b", f"a tie needs two different actors, not '{entry.a}' and '{entry.b}'")
    if entry.begin > entry.end:
        table.report(entry.row, "end", f"the tie between {entry.a} and {entry.b} ends before it begins")


def _collect_actors_from_ties(
    context: NetworkReadContext, tables: Sequence[NetworkInputTable], ties: Sequence[NetworkTie], actors: Sequence[str]
) -> tuple[str, ...]:
    """Return the given actors, or else all who have a tie, after checking that the tables spell them alike."""
    names_by_key: dict[str, str] = {}
    first_by_spelling: dict[str, tuple[str, NetworkInputTable]] = {}
    for table in tables:
        entries = [tie.entry for tie in ties if tie.table is table]
        table_actors, _ = match_names_to_network_actors(context, table, entries, actors)
        for name in table_actors:
            names_by_key.setdefault(canonical_country_key(name), name)
            first_name, first_table = first_by_spelling.setdefault(normalise_case_and_punctuation(name), (name, table))
            if canonical_country_key(name) != canonical_country_key(first_name):
                line = next(entry.line for entry in entries if name in (entry.a, entry.b))
                message = f"'{name}' is spelled '{first_name}' in {first_table.sheet.name}; use one spelling"
                table.sheet.report(line, message)
        table.sheet.raise_if_invalid()
    return tuple(actors) or tuple(sorted(names_by_key.values()))


def _group_ties_by_actor_pair(
    ties: Sequence[NetworkTie], actors: Sequence[str]
) -> dict[tuple[int, int], list[NetworkTie]]:
    """Group ties by the sorted indices of their actors, skipping ties with anyone else."""
    indices = index_actors_by_country_key(actors)
    groups: dict[tuple[int, int], list[NetworkTie]] = defaultdict(list)
    for tie in ties:
        entry = tie.entry
        i = indices.get(canonical_country_key(entry.a))
        j = indices.get(canonical_country_key(entry.b))
        if i is None or j is None:
            continue
        groups[min(i, j), max(i, j)].append(tie)
        if i == j:
            tie.table.sheet.report(entry.line, f"'{entry.a}' and '{entry.b}' are the same country")
    return groups


def _choose_sign_of_latest_tie(ties: Sequence[NetworkTie]) -> int:
    """Return the sign of the tie that began last, and report opposite ties that began in the same year."""
    latest_begin = max(tie.entry.begin for tie in ties)
    first, *others = (tie for tie in ties if tie.entry.begin == latest_begin)
    for tie in others:
        if tie.sign != first.sign:
            location = f"line {first.entry.line}"
            if tie.table is not first.table:
                location += f" of {first.table.sheet.name}"
            tie.report(f"the tie between {tie.entry.a} and {tie.entry.b} has the opposite sign in {location}")
    return first.sign
