"""Read a number for each pair of actors: propensities to cooperate, or the worth of alliances."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from itertools import combinations
from typing import NamedTuple

import numpy as np

from sim.common.utils.quoting import format_shell_command
from sim.extras.analyses.networks.io.context import NetworkReadContext, format_truncated_name_list
from sim.extras.analyses.networks.io.pairs import (
    NetworkInputPairRecord,
    check_ambiguous_country_names,
    match_names_to_network_actors,
    read_actor_pair_records,
)
from sim.extras.analyses.networks.io.table import NetworkInputTable
from sim.model.numerics import Floats


class _ActorPairValue(NamedTuple):
    """The record of an ordered pair of actors and its value, which is None if it is missing."""

    entry: NetworkInputPairRecord
    value: float | None


_ValuesByPair = dict[tuple[int, int], _ActorPairValue]


def read_propensity_matrix(
    context: NetworkReadContext,
    table: NetworkInputTable,
    actors: Sequence[str],
    neutral: float,
    *,
    prefer_distance: bool,
) -> Floats:
    """Return the symmetric matrix of propensities minus `neutral`, shape (n, n), with a zero diagonal.

    A column of distances is used, with the opposite sign, if there are no propensities or `prefer_distance` is set.
    """
    role = _choose_distance_or_propensity(context, table, prefer_distance)
    direction = -1.0 if role == "distance" else 1.0
    values = _read_actor_pair_values(
        context, table, role, actors, lambda entry: f"the {role} of {entry.a} and {entry.b}"
    )
    if table.is_square:
        values = _drop_all_zero_matrix_triangle(values)

    # An actor without any value is reported once, not once for each pair.
    covered: set[int] = set()
    for pair, (_, value) in values.items():
        if value is not None:
            covered.update(pair)
    if not covered:
        covered = set(range(len(actors)))
    for index, actor in enumerate(actors):
        if index not in covered:
            table.sheet.report(0, f"{actor} has no {role} with any other actor; remove it from the actors", position=0)

    matrix = np.zeros((len(actors), len(actors)))
    for i, j in combinations(sorted(covered), 2):
        records = [values[pair] for pair in ((i, j), (j, i)) if pair in values]
        value = _merge_both_pair_orders(table, records, f"the {role} of {actors[i]} and {actors[j]}")
        matrix[i, j] = matrix[j, i] = direction * (value - neutral)
    table.sheet.raise_if_invalid()
    return matrix


def read_alliance_value_matrix(context: NetworkReadContext, table: NetworkInputTable, actors: Sequence[str]) -> Floats:
    """Return what an alliance of i and j is worth to i, shape (n, n). Absent and missing values are 0."""
    values = _read_actor_pair_values(context, table, "worth", actors, lambda entry: "the worth of an alliance")
    table.sheet.raise_if_invalid()

    matrix = np.zeros((len(actors), len(actors)))
    missing_pairs = []
    for (i, j), (_, worth) in values.items():
        matrix[i, j] = worth or 0.0
        if (j, i) not in values:
            matrix[j, i] = matrix[i, j]
        if worth is None:
            missing_pairs.append(f"{actors[i]} and {actors[j]}")
    if not values:
        context.add_note(table, "contains no pair of actors, so every alliance has a worth of 0")
    if missing_pairs:
        context.add_note(table, f"missing values are treated as 0: {format_truncated_name_list(missing_pairs)}")
    return matrix


def _choose_distance_or_propensity(context: NetworkReadContext, table: NetworkInputTable, prefer_distance: bool) -> str:
    """Return "distance" or "propensity", and add a note if the direction of the values could be misunderstood."""
    has_distances = "distance" in table.columns and (prefer_distance or "propensity" not in table.columns)
    if has_distances and not table.is_square:
        context.add_note(table, f"'{table.columns['distance']}' is read as a distance: higher means further apart")
        return "distance"
    column = table.columns.get("propensity", "")
    if "distan" in column.casefold():
        advice = f"if they mean further apart, use {format_shell_command(['--columns', f'distance={column}'])}"
        context.add_note(table, f"higher values of '{column}' are read as closer; {advice}")
    return "propensity"


def _read_actor_pair_values(
    context: NetworkReadContext,
    table: NetworkInputTable,
    role: str,
    actors: Sequence[str],
    get_label: Callable[[NetworkInputPairRecord], str],
) -> _ValuesByPair:
    """Read the value of each ordered pair of actors, and report pairs that are repeated with a different value.

    `get_label` returns the words by which an error message refers to the value of an entry.
    """
    entries = read_actor_pair_records(context, table, role, actors)
    check_ambiguous_country_names(context, table, entries, actors)
    _, indices = match_names_to_network_actors(context, table, entries, actors)

    values: _ValuesByPair = {}
    for entry in entries:
        i = indices.get(entry.a)
        j = indices.get(entry.b)
        if i is None or j is None or i == j:
            continue
        value = None
        if not table.is_weight_missing(entry.row, entry.column):
            value = table.sheet.read_number(entry.row, entry.column, get_label(entry))
        first = values.setdefault((i, j), _ActorPairValue(entry, value))
        is_invalid = value is not None and math.isnan(value)  # already reported by read_number
        if value != first.value and not is_invalid:
            message = f"{entry.a} and {entry.b} have a different value in line {first.entry.line}"
            suggestion = table.suggest_row_filter(first.entry.line, entry.row)
            table.sheet.report_cell(entry.row, entry.column, message + suggestion)
    return values


def _drop_all_zero_matrix_triangle(values: _ValuesByPair) -> _ValuesByPair:
    """Drop one triangle of a square table if it alone contains only zeros, which are then placeholders."""
    upper = {(i, j): record for (i, j), record in values.items() if i < j}
    lower = {(i, j): record for (i, j), record in values.items() if i > j}
    if _is_all_zero(upper) and not _is_all_zero(lower):
        return lower
    if _is_all_zero(lower) and not _is_all_zero(upper):
        return upper
    return values


def _is_all_zero(values: _ValuesByPair) -> bool:
    """Return whether there are values and all of them are zero or missing."""
    return bool(values) and not any(record.value for record in values.values())


def _merge_both_pair_orders(table: NetworkInputTable, records: Sequence[_ActorPairValue], label: str) -> float:
    """Return the value of a pair from its records in either order. Report it if they are missing or disagree."""
    entries = sorted((record.entry for record in records), key=lambda entry: entry.line)
    numbers = {record.value for record in records if record.value is not None}
    if not entries:
        table.sheet.report(0, f"{label} is missing", position=0)
    elif not numbers:
        table.sheet.report_cell(entries[-1].row, entries[-1].column, f"{label} is missing")
    elif len(numbers) > 1 and math.isfinite(sum(numbers)):
        first, second = entries
        first_text = table.sheet.get_cell(first.row, first.column)
        second_text = table.sheet.get_cell(second.row, second.column)
        message = f"{label} is {second_text} here but {first_text} in line {first.line}; the values must be equal"
        table.sheet.report_cell(second.row, second.column, message)
    return min(numbers, default=0.0)
